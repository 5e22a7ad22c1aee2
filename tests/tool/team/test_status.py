"""Situations in which `cairn status` must lead on."""

import json
import re
import unittest

from team import HOST, PALLET, SITE, WORLD, Team


def kinds(status: dict) -> set[str]:
    return {task["kind"] for task in status["due"]}


class Status(unittest.TestCase):
    def test_a_revert_is_called_a_step_back_and_undone(self) -> None:
        team = Team()
        first = team.run("ada", "git rev-parse HEAD").strip()
        team.define(PALLET, "fixed")
        team.work()
        fixed = team.image()
        team.turn("eve", f"git restore --source={first} packages digests")
        self.assertIn("step-back", kinds(team.status("eve")))
        self.assertRegex(team.run("eve", "cairn review --due"), r"(?s)a step back to snapshot 1.*-fixed\n\+first")
        team.obey("ada")
        self.assertEqual((team.image(), team.status()["due"]), (fixed, []))

    def test_two_proposed_roots_become_one_with_both_changes(self) -> None:
        team = Team()
        renew = "cairn key renew {0} --not-after 2099-01-01 && cairn policy sign --as {0}"
        team.turn("ada", renew.format("ada"))
        team.run("eve", renew.format("eve") + " && git add -A && git commit -qm renew && git pull --no-rebase", 1)
        self.assertEqual(kinds(team.status("eve")), {"resolve"})
        team.run("eve", " && ".join([*team.status("eve")["next"]["eve"], "git commit -qm merge"]))
        team.obey("eve")
        team.work()
        self.assertEqual(team.run("ada", "cairn verify && cairn key list").count("2099-01-01"), 2)

    def test_the_daily_job_notices_a_site_that_lacks_a_withdrawal(self) -> None:
        team = Team()
        team.run("ada", f"cp -a {SITE} ../old")
        team.turn("ada", "cairn withdraw --as ada docs")
        team.publish()
        self.assertIn("replace", kinds(team.status("bob")), "a clone learns it from the site")
        team.run("ada", f"rm -r {SITE} && mv ../old {SITE}")
        self.assertRegex(team.run("bob", "cairn status"), f"an update of http://{HOST}.*lacks the withdrawal")
        self.assertNotIn("publish", kinds(json.loads(team.run("bob", "cairn status --json --offline"))))
        self.assertEqual(team.status()["next"]["ada"][0], f"cairn publish {SITE}")

    def test_a_deleted_snapshot_is_restored_even_if_the_site_still_has_it(self) -> None:
        team = Team()
        team.turn("ada", "cairn withdraw --as ada docs")
        team.turn("bob", "cairn sign --as bob --snapshot")
        team.publish()
        team.turn("eve", "rm -r snapshots/2")
        team.pull("ada")
        self.assertRegex(team.status()["next"]["ada"][0], "^git restore .* snapshots/2")

    def test_people_are_asked_to_renew_a_machine_s_key(self) -> None:
        team = Team()
        add = "cairn key add ci --role machine --ssh ../ci.pub --not-after $(date -d '30 days' +%F)"
        team.turn("ada", f"ssh-keygen -q -t ed25519 -N '' -f ../ci && {add}")
        team.work()
        self.assertIn("cairn key renew ci", str(team.typed))
        self.assertEqual(team.status()["due"], [])

    def test_somebody_without_their_key_is_told_how_to_replace_it(self) -> None:
        team = Team()
        team.day = 25
        key = re.search(r'SHA256:[^"]+', (WORLD / "eve/trust/keys/eve/person.toml").read_text())[0]
        self.assertIn(f"cairn key retire eve --key {key}", team.run("eve", "HOME=$PWD cairn status --as eve"))
        self.assertEqual(team.status("eve")["notes"], [])
