"""Sets, reviews, keys, renewals and withdrawals, as the team's members meet them."""

import re
import unittest

from team import PALLET, SITE, WORLD, Team


class Sets(unittest.TestCase):
    def test_one_touch_signs_all_new_votes_and_none_is_repeated(self) -> None:
        team = Team()
        team.run("eve", "cairn build && cairn sign --as eve")
        self.assertEqual(team.touches("eve"), 1 + 1)
        self.assertIn("nothing new", team.run("eve", "cairn sign --as eve"))
        self.assertEqual(team.touches("eve"), 0)

    def test_a_set_of_reviews_covers_only_what_was_shown(self) -> None:
        team = Team()
        team.define("core/ssl", "fixed")
        team.turn("ada", "cairn build --update && cairn sign --as ada --propose")
        team.pull("bob")
        team.run("bob", "cairn review --since HEAD ssl")
        team.run("bob", "cairn sign --as bob --review", 2)
        shown = team.run("bob", "cairn review")
        self.assertIn("-first\n+fixed\n", shown)
        self.assertEqual(
            re.findall("^core/curl.*", shown, re.MULTILINE), ["core/curl: only its inputs changed: core/ssl"]
        )
        team.define("core/docs", "slipped in", "bob")
        signed = re.findall(r"(\S+) review bob", team.run("bob", "cairn sign --as bob --review"))
        self.assertEqual(signed, ["core/ssl", "core/curl", PALLET])

    def test_a_differing_image_is_a_single_dispute(self) -> None:
        team = Team()
        team.dispute("eve", "core/curl")
        self.assertEqual(len(list(WORLD.glob("eve/signatures/core-curl/*/eve.*.dispute.sig"))), 1)
        self.assertNotIn("core/curl", next(WORLD.glob("eve/signatures/sets/eve.*")).read_text())

    def test_a_library_that_an_sbom_lists_is_not_called_a_build_tool(self) -> None:
        team = Team()
        team.define("core/docs", '{"packages": [{"name": "docs"}, {"name": "ssl"}]}')
        team.run("ada", "echo 'COPY file /var/lib/db/sbom/docs.spdx.json' >>packages/core/docs/Containerfile")
        self.assertRegex(team.run("ada", "cairn build --update && cairn status ssl"), "contain it: .*core/docs")
        self.assertRegex(team.run("eve", "cairn status ssl"), "may link it.*core/docs")

    def test_a_large_tree_is_summed_up(self) -> None:
        team = Team()
        for number in range(30):
            team.define(f"user/p{number}", "new")
        team.run("ada", "cairn build --update")
        self.assertEqual(team.run("ada", "cairn verify", 4).count("NOT TRUSTED"), 30, "a script reads every line")
        for said in team.run("ada", "script -qec 'cairn verify' /dev/null", 4), team.run("ada", "cairn status"):
            self.assertIn("34 images: 4 trusted, 30 unvouched", said)
            self.assertLess(said.count("\n"), 30, said)


class Roots(unittest.TestCase):
    def test_a_weaker_policy_is_shown_and_needs_consent(self) -> None:
        team = Team()
        team.run("ada", "sed -i 's/^reproducers = 2/reproducers = 1/' trust/policy.toml")
        # A proposal that somebody slipped in is not what the change is compared with.
        for before in "true", "cairn policy propose", "rm -r trust/root":
            said = team.run("ada", f"{before} && CAIRN_YES= cairn -q policy setup ada >/dev/null", 2)
            self.assertIn("groups.default.reproducers = 1", said)
        team.run("ada", "git checkout trust/root && echo n | script -qec 'cairn policy setup ada' /dev/null", 1)
        self.assertEqual(team.touches("ada"), 0)
        said = team.run("ada", "echo y | script -qec 'cairn policy setup ada' /dev/null")
        self.assertRegex(said, "(?s)- groups.default.reproducers = 2.*ada signed root 2")

    def test_a_key_that_cannot_sign_never_joins(self) -> None:
        team = Team()
        for who, usage, algorithm in ("kim", "cert", "ed25519"), ("lee", "sign", "rsa1024"):
            team.gpg_key(who, usage, algorithm)
            team.clone(who)
            team.run(who, f"cairn policy setup {who} --organisation other --yes", 2)
            self.assertEqual(team.run(who, "git status --short"), "")

    def test_an_early_renewal_interrupts_nothing(self) -> None:
        team = Team()
        team.day = 5
        team.turn("ada", "cairn policy propose && cairn policy sign --as ada && cairn sign --as ada --snapshot")
        team.run("ada", "cairn verify")
        self.assertEqual(team.second_verifier(WORLD / "ada"), "accepted\n")
        team.work()
        team.day = 33
        self.assertEqual(team.verdict(), "trusted")

    def test_status_leads_back_when_keys_votes_root_and_snapshot_have_expired(self) -> None:
        team = Team()
        team.day = 800
        self.assertIn("expired", team.verdict())
        team.work()
        self.assertEqual(team.verdict(), "trusted")
        self.assertEqual([one for one in team.status()["expires"] if one["due"]], [])
        self.assertIn("2 of ada, bob, eve", team.run("ada", "cairn policy show"))


class Leaving(unittest.TestCase):
    def change_root(self, team: Team, line: str) -> None:
        team.turn("ada", f"{line} && cairn policy sign --as ada")
        team.turn("eve", "cairn policy sign --as eve")
        team.publish()

    def test_only_the_listed_statements_of_a_leaver_count(self) -> None:
        team = Team()
        team.day = 2
        self.change_root(team, "cairn key retire bob")
        self.assertEqual((team.verdict(), team.second_verifier()), ("trusted", "accepted\n"))
        self.assertTrue(team.skopeo_takes(f"{PALLET}@{team.image()}"))
        # bob signs again in his old clone, with a date before he left.
        team.day = 1
        team.run("bob", "rm signatures/sets/bob.*review* && cairn sign --as bob --review ssl curl app")
        team.day = 2
        team.run("ada", "rm signatures/sets/bob.*review* && cp -r ../bob/signatures .")
        self.assertIn("0 of 1 reviewers", team.run("ada", "cairn verify app", 4))
        self.assertIn("0 of 1 reviewers", team.second_verifier(WORLD / "ada"))

    def test_nothing_of_a_stolen_key_stays(self) -> None:
        team = Team()
        self.change_root(team, "cairn key retire bob")
        self.change_root(team, "cairn key revoke bob")
        self.assertIn("1 of 2 reproducers", team.run("ada", "cairn verify app", 4))
        self.assertEqual(team.verdict(), "unvouched")
        self.assertFalse(team.skopeo_takes(f"{PALLET}@{team.image()}"))
        team.people.remove("bob")
        team.work()
        self.assertEqual(team.verdict(), "trusted")

    def test_one_maintainer_withdraws_at_once_and_cannot_undo_it_alone(self) -> None:
        team = Team()
        pinned = f"{PALLET}@{team.image()}"
        team.turn("eve", "cairn withdraw curl --as eve --reason 'a back door'")
        team.publish()
        self.assertEqual([team.verdict(image) for image in (pinned, "core/ssl")], ["withdrawn", "trusted"])
        self.assertIn("a back door", team.second_verifier())
        self.assertIn("a back door", (SITE / PALLET / "index.html").read_text())
        self.assertFalse(team.skopeo_takes(pinned))
        team.work()
        for who, verdict in ("eve", "withdrawn"), ("bob", "trusted"):
            team.turn(who, f"cairn withdraw --undo curl --as {who}")
            team.publish()
            self.assertEqual(team.verdict(pinned), verdict)

    def test_a_withdrawn_image_stays_withdrawn_after_its_fix(self) -> None:
        team = Team()
        old = team.image()
        team.turn("ada", f"cairn withdraw app@{old} --as ada")
        team.work()
        team.define(PALLET, "fixed")
        team.work()
        self.assertEqual([team.verdict(), team.verdict(f"{PALLET}@{old}")], ["trusted", "withdrawn"])
        self.assertRegex((SITE / PALLET / "index.html").read_text(), f">withdrawn<.*{old}")
