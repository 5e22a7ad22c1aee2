"""One history for each kind of dishonest party."""

import unittest

import histories


class Histories(unittest.TestCase):
    def test_one_member_cannot_decide_what_users_run(self) -> None:
        histories.play(8)

    def test_one_machine_cannot_decide_what_users_run(self) -> None:
        histories.play(14)

    def test_one_site_cannot_decide_what_users_run(self) -> None:
        histories.play(7)
