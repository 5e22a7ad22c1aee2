"""A year in which the team types only what `cairn status` prints, apart from the events themselves."""

import unittest

from team import HOST, PALLET, SITE, WORLD, Team


class Year(unittest.TestCase):
    def stranger_pulls(self, team: Team, image: str) -> None:
        self.assertIn(f"{image} {PALLET}\n", team.run("uma", f"cairn pull {HOST}/{PALLET}"))

    def fix_deep_in_the_tree(self, team: Team) -> None:
        old = team.image()
        team.typed.clear()
        for who in team.people:
            team.touches(who)
        team.define("core/ssl", "fixed")
        change = team.status()["change"]
        self.assertEqual((change["contain"], change["tool"]), ([PALLET, "core/curl"], ["core/docs"]))
        self.assertIn("4 packages: about 2 h 00 m", team.run("ada", "cairn status"))
        team.obey("ada")
        team.publish()
        self.stranger_pulls(team, old)
        self.assertTrue(team.skopeo_takes())
        team.work()
        for who in team.people:
            self.assertLessEqual(len([line for line in team.typed[who] if "publish" not in line]), 3, team.typed)
            self.assertLessEqual(team.touches(who), 4 + 1, who)
        self.assertNotEqual(team.image(), old)
        self.assertEqual(team.verdict(f"{PALLET}@{old}"), "replaced")
        self.assertRegex((SITE / PALLET / "index.html").read_text(), f">replaced<.*{old}")

    def dispute(self, team: Team) -> None:
        team.dispute("eve", "core/ssl")
        team.obey("ada")
        self.assertIn("eve signed a dispute", team.run("uma", f"cairn pull {HOST}/{PALLET}", 4))
        self.assertFalse(team.skopeo_takes())

    def newcomer(self, team: Team) -> None:
        team.gpg_key("dan")
        team.clone("dan")
        team.turn("dan", "cairn policy setup dan --organisation dan --yes")
        team.people.append("dan")

    def leaver(self, team: Team) -> None:
        team.people.remove("bob")
        team.turn("ada", "cairn key retire bob")
        team.typed.clear()
        team.work()
        self.assertNotRegex(str(team.typed), "--propose|--review")

    def test_a_stranger_is_never_locked_out_and_never_gets_an_untrusted_image(self) -> None:
        team = Team()
        self.assertEqual(team.verdict(), "trusted")
        events = {1: self.newcomer, 2: self.leaver, 5: self.fix_deep_in_the_tree, 8: self.dispute}
        for month in range(1, 16):
            team.day = month * 27
            self.assertIn("expires on", team.run("uma", f"cairn verify {HOST}/{PALLET}"))
            if month in events:
                events[month](team)
            team.work()
            self.assertEqual(team.status()["due"], [])
            self.stranger_pulls(team, team.image())
            self.assertTrue(team.skopeo_takes(), month)
        # Roots: the ceremony, the newcomer, the leaver, a renewal.
        self.assertEqual(len(list((WORLD / "ada/trust/root").iterdir())), 4)
        self.assertGreaterEqual(len(list((SITE / "snapshots").iterdir())), 16)
        self.assertEqual(team.verdict(who="latecomer"), "trusted")
        self.assertEqual(team.second_verifier(), "accepted\n")
