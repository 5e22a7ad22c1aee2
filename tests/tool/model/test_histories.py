"""One history for each kind of dishonest party, and some that have found dead ends."""

import unittest

import histories


class Histories(unittest.TestCase):
    def test_one_member_cannot_decide_what_users_run(self) -> None:
        histories.play(8)

    def test_one_machine_cannot_decide_what_users_run(self) -> None:
        histories.play(14)

    def test_one_site_cannot_decide_what_users_run(self) -> None:
        histories.play(7)

    def test_refusing_an_uncommitted_root_leaves_a_working_clone(self) -> None:
        histories.play(297, has_upheavals=False)

    def test_a_root_in_force_is_restored_after_a_late_proposal_overwrites_it(self) -> None:
        histories.play(427, has_upheavals=False)

    def test_a_fix_for_an_image_that_was_disputed_before_its_release_gets_built(self) -> None:
        histories.play(489, has_upheavals=False)
