"""No answer is no: what scripts can do without a terminal, and how they say yes."""

import unittest

from team import SITE, Team

UNATTENDED = "CAIRN_YES= cairn"


class Consent(unittest.TestCase):
    def setUp(self) -> None:
        self.team = Team()

    def change(self) -> None:
        self.team.define("core/docs", "nobody has read this")
        self.team.turn("ada", "cairn build --update")

    def refuses(self, who: str, command: str) -> str:
        before = self.team.run(who, "git status --short -uall")
        said = self.team.run(who, f"{UNATTENDED} {command}", 2)
        self.assertIn("--yes", said)
        self.assertEqual(self.team.run(who, "git status --short -uall"), before)
        return said

    def test_a_script_signs_no_change_unless_it_says_yes(self) -> None:
        self.change()
        for options in "--propose --vote --snapshot", "--propose docs", "--review docs", "--snapshot":
            self.assertIn("+nobody has read this", self.refuses("ada", f"sign --as ada {options}"))
        said = self.team.run("ada", f"{UNATTENDED} sign --as ada --propose --yes")
        self.assertRegex(said, r"(?s)\+nobody has read this.*core/docs maintainer ada")

    def test_the_variable_does_not_answer_at_a_terminal(self) -> None:
        self.change()
        said = self.team.run("ada", "echo | CAIRN_YES=1 script -qec 'cairn sign --as ada --propose' /dev/null", 1)
        self.assertIn("nothing was signed", said)

    def test_a_script_locks_nobody_out(self) -> None:
        self.change()
        self.team.turn("ada", "cairn sign --as ada --snapshot")
        self.team.pull("bob")
        self.team.run("bob", "cairn review --as bob")
        self.assertIn("locks out its users", self.refuses("bob", "sign --as bob --snapshot"))
        self.team.run("bob", "cairn sign --as bob --snapshot")
        self.refuses("bob", f"publish {SITE}")
        self.assertEqual(self.team.verdict(), "trusted")

    def test_a_renewal_that_changes_nothing_asks_nothing(self) -> None:
        self.team.day = 5
        self.team.turn("ada", "cairn policy propose")
        for who in "ada", "bob":
            self.team.turn(who, f"{UNATTENDED} policy sign --as {who}")
        for who in "ada", "bob":
            said = self.team.turn(who, f"{UNATTENDED} sign --as {who} --vote --snapshot --renew")
        self.assertIn("has 2 of 2 signatures", said)

    def test_a_root_that_lasts_longer_than_usual_is_not_a_plain_renewal(self) -> None:
        self.team.run("ada", "cairn policy propose --days 3000")
        self.refuses("ada", "policy sign --as ada")
