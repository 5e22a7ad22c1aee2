"""A few of the random histories."""

import unittest
from unittest import mock

import histories
from world import ENVIRONMENT


class Histories(unittest.TestCase):
    def test_cairn_and_skopeo_agree_with_the_model(self) -> None:
        # The histories put a caching gpg on the PATH.
        with mock.patch.dict(ENVIRONMENT):
            histories.main()
