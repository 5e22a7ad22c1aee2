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


class OneRootForEachNumber(unittest.TestCase):
    def test_a_root_that_was_signed_or_accepted_here_has_no_twin_on_another_branch(self) -> None:
        team = Team()
        team.turn("ada", "cairn key revoke eve && cairn policy sign --as ada")
        team.turn("bob", "cairn policy sign --as bob")
        team.turn("eve", "cairn policy show")
        for who, back, verb in ("ada", 1, "signed"), ("eve", 2, "accepted"):
            team.run(who, f"git checkout -qb older HEAD~{back} && cairn policy propose")
            for command in f"policy sign --as {who}", f"policy setup {who}":
                self.assertIn(f"another root 2 was {verb}", team.run(who, f"cairn {command} --yes", 1))
            self.assertEqual(team.run(who, "find trust/root/2 -name '*.sig'"), "")

    def test_an_unfinished_root_can_be_corrected_with_consent(self) -> None:
        team = Team()
        team.turn("ada", "cairn policy propose --days 200 && cairn policy sign --as ada")
        team.turn("bob", "cairn policy propose --days 300")
        team.pull("ada")
        self.assertIn("which you have signed", team.run("ada", f"{UNATTENDED} policy sign --as ada", 2))
        team.turn("ada", "cairn policy sign --as ada && cairn policy propose && cairn policy sign --as ada")
        self.assertIn("root 2:", team.turn("bob", "cairn policy sign --as bob && cairn policy show"))
