"""Nobody signs a change without being shown it."""

import unittest

from team import Team


class Unseen(unittest.TestCase):
    def test_every_signature_shows_an_unread_change_and_asks_at_a_terminal(self) -> None:
        team = Team()
        for content in "slipped in", "slipped in\nharmless":
            team.define("core/ssl", content, "eve")
            team.turn("eve", "cairn build --update")
        team.pull("bob")
        for kind in "--propose", "--propose ssl", "--review ssl", "--snapshot", "--snapshot --platform arm64":
            with self.subTest(kind):
                said = team.run("bob", f"echo n | script -qec 'cairn -q sign --as bob {kind}' /dev/null", 1)
                self.assertIn("-first\n+slipped in\n+harmless\n", said)
        self.assertEqual(team.touches("bob"), 0)
        self.assertIn("+slipped in", team.run("bob", "cairn --json sign --as bob --propose >/dev/null"))
        self.assertIn("+slipped in", team.run("bob", "cairn review --due"))
        self.assertNotIn("slipped in", team.run("bob", "script -qec 'cairn sign --as bob --snapshot' /dev/null"))

    def test_what_cannot_be_shown_needs_consent(self) -> None:
        team = Team()
        team.define("core/docs", "\0" * 99)
        self.assertIn(
            "not shown: BINARY packages/core/docs/file", team.run("ada", "cairn build --update && cairn review")
        )
        team.run("ada", "echo n | script -qec 'cairn sign --as ada --propose' /dev/null", 1)
        self.assertEqual(team.touches("ada"), 0)

    def test_a_snapshot_names_the_package_that_it_drops(self) -> None:
        team = Team()
        for line in "rm -r packages/core/docs && cairn sign --as ada --snapshot", "cairn review --due":
            self.assertIn("core/docs: REMOVED", team.run("ada", line))
