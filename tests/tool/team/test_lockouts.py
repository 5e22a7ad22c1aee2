"""A team that follows `cairn status` never takes a good image from its users, and never forgets a decision."""

import hashlib
import json
import re
import unittest

from team import PALLET, SITE, WORLD, Team

ASK = "echo {} | script -qec '{}' /dev/null"


def change_policy(team: Team, setting: str, options: str = "") -> None:
    team.turn("ada", f"sed -i 's/^{setting} = 2/{setting} = 3/' trust/policy.toml && cairn policy propose {options}")


class Releases(unittest.TestCase):
    def update_and_dispute(self, team: Team, *signers: str) -> None:
        """Nobody settles the dispute, and ada publishes when status says so."""
        team.define("core/ssl", "updated")
        for who in signers:
            team.obey(who)
        team.dispute("eve", "core/ssl")
        for who in "bob", "ada", "bob", "ada":
            team.obey(who, unless="--settle")

    def test_a_disputed_update_leaves_users_the_release(self) -> None:
        team = Team()
        released = team.image()
        self.update_and_dispute(team, "ada")
        team.day = 25
        for who in "bob", "ada":
            team.obey(who, unless="--settle")
        team.day = 35
        self.assertEqual(team.verdict(f"{PALLET}@{released}"), "trusted")
        self.assertEqual({task["kind"] for task in team.status()["due"]}, {"settle"})
        team.work()
        self.assertEqual([team.verdict(), team.verdict(f"{PALLET}@{released}")], ["trusted", "replaced"])

    def test_a_release_that_is_disputed_before_its_publication_waits(self) -> None:
        team = Team()
        self.update_and_dispute(team, "ada", "bob")
        self.assertEqual(team.verdict(), "trusted")
        self.assertIn("Do not update", str(team.status()["notes"]))
        team.turn("ada", "cairn withdraw app --as ada")
        team.obey("ada", unless="--settle")
        self.assertEqual(team.verdict(), "withdrawn", "bad news about what users have does not wait")
        self.assertEqual(team.verdict("core/curl"), "trusted", "and does not bring the disputed release along")
        team.work()
        self.assertEqual(team.verdict(f"core/curl@{team.image('core/curl')}"), "trusted")

    def test_an_update_without_votes_does_not_spoil_the_renewal(self) -> None:
        team = Team()
        released = team.image()
        team.define("core/ssl", "updated")
        team.obey("ada")
        team.day = 29
        team.turn("bob", "cairn sign --as bob --snapshot")
        team.obey("ada")
        team.day = 35
        self.assertEqual(team.verdict(f"{PALLET}@{released}"), "trusted")

    def test_a_stricter_policy_is_published_with_its_votes(self) -> None:
        for setting in "reproducers", "threshold":
            team = Team()
            change_policy(team, setting)
            for who in "ada", "bob", "ada":
                team.obey(who)
            self.assertEqual((team.verdict(), (SITE / "trust/root/2").exists()), ("trusted", False))
            team.work()
            self.assertEqual((team.verdict(), (SITE / "trust/root/2").exists()), ("trusted", True))

    def test_bad_news_and_renewals_do_not_bring_a_stricter_policy_along(self) -> None:
        for setting in "reproducers", "threshold":
            team = Team()
            change_policy(team, setting)
            team.people.remove("eve")
            team.work()
            team.turn("bob", "cairn withdraw --as bob docs")
            team.work()
            self.assertEqual([team.verdict(), team.verdict("core/docs")], ["trusted", "withdrawn"])
            team.day = 29
            team.work()
            team.day = 35
            self.assertEqual([team.verdict(), team.verdict("core/docs")], ["trusted", "withdrawn"])
            self.assertTrue(team.skopeo_takes())
            team.people.append("eve")
            team.work()
            self.assertEqual((team.verdict(), (SITE / "trust/root/2").exists()), ("trusted", True))

    def test_an_update_without_votes_does_not_prolong_the_outage_after_a_revocation(self) -> None:
        team = Team()
        released = team.image()
        for who in "ada", "eve":
            team.turn(who, f"cairn sign --as {who} --snapshot {'--renew' * (who == 'ada')}")
        team.define("core/ssl", "updated")
        team.obey("ada")
        team.turn("ada", "cairn key revoke eve")
        team.obey("ada")
        team.turn("bob", "cairn policy sign --as bob && cairn sign --as bob --snapshot")
        team.obey("ada")
        self.assertEqual((team.verdict(f"{PALLET}@{released}"), (SITE / "trust/root/2").exists()), ("trusted", True))

    def test_a_removal_needs_signatures_and_withdraws_nothing(self) -> None:
        team = Team()
        docs = f"core/docs@{team.image('core/docs')}"
        team.turn("eve", "rm -r packages/core/docs && sed -i '/ docs /d' digests/core.txt")
        team.publish()
        self.assertEqual(team.verdict("core/docs"), "trusted")
        team.obey("bob")
        team.publish()
        self.assertEqual(team.verdict("core/docs"), "trusted")
        team.work()
        self.assertEqual([team.verdict("core/docs"), team.verdict(docs)], ["refused", "replaced"])
        self.assertEqual((team.status()["due"], team.second_verifier()), ([], "accepted\n"))
        team.define("core/docs", "restored")
        team.work()
        self.assertEqual([team.verdict("core/docs"), team.verdict(docs)], ["trusted", "replaced"])


class Past(unittest.TestCase):
    def test_a_revocation_does_not_forget_the_fix(self) -> None:
        team = Team()
        first, old = team.run("ada", "git rev-parse HEAD").strip(), team.image()
        team.define(PALLET, "fixed")
        team.work()
        team.turn("ada", "cairn key revoke ada")
        team.people.remove("ada")
        team.work()
        team.turn("eve", f"git restore --source={first} packages digests")
        self.assertIn("step-back", {task["kind"] for task in team.status("eve")["due"]})
        team.run("eve", f"cairn withdraw --as eve {PALLET}@{old}")

    def test_a_root_remembers_what_was_decided_while_it_was_pending(self) -> None:
        team = Team()
        first = team.run("ada", "git rev-parse HEAD").strip()
        team.turn("ada", "cairn key revoke bob && cairn policy propose --days 200 && cairn policy sign --as ada")
        team.define(PALLET, "fixed")
        team.turn("ada", "cairn build --update && cairn sign --as ada --propose --vote --snapshot")
        team.turn("bob", "cairn build && cairn review --as bob --due && cairn sign --as bob --review --vote --snapshot")
        for who, option in ("ada", ""), ("ada", "--undo"), ("bob", "--undo"):
            team.turn(who, f"cairn withdraw {option} --as {who} docs")
        team.people = ["eve", "ada"]
        team.work()
        self.assertEqual([team.verdict(), team.verdict("core/docs")], ["trusted"] * 2)
        self.assertIn("cairn policy propose --threshold 2 --days 200", team.typed["eve"])
        team.turn("eve", f"git restore --source={first} packages digests")
        self.assertIn("step-back", {task["kind"] for task in team.status("eve")["due"]})

    def test_higher_thresholds_revive_no_bad_news(self) -> None:
        team = Team()
        team.dispute("eve", "core/curl")
        for who in "ada", "bob":
            team.turn(who, f"cairn sign --as {who} --settle {team.image('core/curl')} curl")
        for who, option in ("bob", ""), ("ada", "--undo"), ("bob", "--undo"):
            team.turn(who, f"cairn withdraw {option} --as {who} docs")
        change_policy(team, "threshold", "--threshold 3")
        team.work()
        self.assertNotIn("--settle", str(team.typed))
        self.assertEqual([team.verdict(), team.verdict("core/docs")], ["trusted"] * 2)
        self.assertEqual(team.second_verifier(), "accepted\n")

    def test_one_proposer_cannot_invent_the_past(self) -> None:
        team = Team()
        change_policy(team, "threshold")
        past, root = WORLD / "ada/trust/past.txt", WORLD / "ada/trust/root/2/root.json"

        def forge(text: str) -> None:
            before = hashlib.sha256(past.read_bytes()).hexdigest()
            past.write_text(text)
            root.write_text(root.read_text().replace(before, hashlib.sha256(text.encode()).hexdigest()))

        honest = past.read_text()
        forge("")
        self.assertIn("forgets 1 decision", team.run("ada", ASK.format("n", "cairn policy sign --as ada"), 1))
        forge(honest.replace("released 1", "released 2"))
        self.assertIn("no quorum in this clone has signed", team.run("ada", "cairn policy sign --as ada", 1))
        team.obey("ada")
        self.assertEqual(past.read_text(), honest)


class Progress(unittest.TestCase):
    def test_pasted_commands_sign_nothing_that_has_only_scrolled_past(self) -> None:
        team = Team()
        team.define(PALLET, "changed")
        team.obey("ada")
        team.pull("bob")
        team.run("bob", " && ".join(team.status("bob")["next"]["bob"]))
        self.assertEqual(team.touches("bob"), 0)
        self.assertEqual(team.status("bob")["next"]["bob"], ["cairn sign --as bob --review --vote --snapshot"])

    def test_a_missing_digest_does_not_make_status_pass_over_a_step_back(self) -> None:
        team = Team()
        team.define(PALLET, "fixed")
        team.work()
        team.define(PALLET, "first")
        team.run("ada", "sed -i '/ curl /d' digests/core.txt")
        (build,) = team.status()["next"]["ada"]
        team.run("ada", build)
        self.assertIn("step-back", {task["kind"] for task in team.status()["due"]})

    def test_a_file_that_git_ignores_does_not_start_snapshots_for_ever(self) -> None:
        team = Team()
        team.define(PALLET, "fixed")
        directory = f"packages/{PALLET}"
        team.run("ada", f"echo '*.orig' >.gitignore && mkdir {directory}/empty && echo old >{directory}/file.orig")
        self.assertIn(f"git ignores {directory}/file.orig", team.run("ada", "cairn sign --as ada --propose ssl"))
        commands = team.status()["next"]["ada"]
        self.assertEqual([command.split()[-1] for command in commands], [f"{directory}/file.orig", f"{directory}/empty/"])
        team.run("ada", " && ".join(commands))
        team.work()
        self.assertEqual((team.verdict(f"{PALLET}@{team.image()}"), len(list(WORLD.glob("ada/snapshots/*")))), ("trusted", 2))

    def test_new_advice_is_shown_before_it_is_published(self) -> None:
        team = Team()
        (WORLD / "ada/catalogue.toml").write_text(f'usage."{PALLET}" = "docker run a://elsewhere@b"\n')
        (WORLD / "ada/package-names.tsv").write_text("core/docs\topenssl-dev\n")
        publish = f"cairn --quiet publish {SITE}"
        self.assertRegex(team.run("ada", ASK.format("n", publish), 1), "(?s)a://elsewhere@b.*openssl-dev")
        self.assertNotIn("a://elsewhere", (SITE / PALLET / "index.html").read_text())
        self.assertEqual(["elsewhere" in team.run("ada", publish) for _ in range(2)], [True, False])


class Names(unittest.TestCase):
    def test_a_misspelt_group_does_not_silently_get_the_default_rule(self) -> None:
        team = Team()
        policy = WORLD / "ada/trust/policy.toml"
        right, rule = policy.read_text(), "\nmaintainers = 1\nreviewers = 1\nreproducers = 3\n"
        for word, text in [
            ("pallets", f"{right}[groups.pallets]{rule}"),
            ("cores", right.replace('["pallet"]', '["cores"]')),
            ("https://", right.replace('repository = "', 'repository = "https://')),
        ]:
            policy.write_text(text)
            for line in "policy propose", "policy setup ada --yes", "key renew ada --not-after 2099-01-01":
                self.assertIn(word, team.run("ada", f"cairn {line}", 2))
            self.assertEqual((team.status()["next"], word in str(team.status()["due"])), ({}, True))
        policy.write_text(f"{right}[groups.pallet]{rule}")
        team.work()
        self.assertRegex(team.run("ada", "cairn policy show"), "groups.pallet: .*reproducers 3, organisations 1")
        self.assertEqual(json.loads(team.run("ada", "cairn policy show --json"))["groups"]["pallet"]["reproducers"], 3)
        # A group that has lost its packages must not delay a revocation.
        team.run("ada", "rm -r packages/pallet && cairn key revoke eve")

    def test_a_line_for_a_package_that_does_not_exist_is_not_dropped_silently(self) -> None:
        team = Team()
        (WORLD / "ada/catalogue.toml").write_text('keywords = { app = "web" }\n')
        self.assertIn("names app, which is not a package", team.run("ada", f"cairn publish {SITE}", 2))
        team.turn("ada", "cairn withdraw --as ada docs")
        self.assertEqual(re.findall("cairn publish /|names app", team.run("ada", "cairn status --as ada")), ["names app"])

    def test_setup_says_what_the_lifetime_of_a_snapshot_costs(self) -> None:
        said = Team().run("ada", "cairn policy setup ada")
        self.assertRegex(said, "(?s)2 maintainers must renew it every 20 days.*hide a withdrawal for up to 30 days")
