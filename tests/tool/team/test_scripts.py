"""What scripts rely on: JSON from every command, image files, and what earlier releases promised."""

import json
import re
import shutil
import unittest

from team import CHECKOUT, HOST, SITE, WORLD, Team, free_port

# These print a script, a help text, or what another program prints.
NOT_JSON = {"completions", "help", "shell"}

# In order. `ada` types each with --json, and it must end with the status in front.
LINES = f"""
0 build app
0 build app:package
0 build --dry-run --no-cache
0 export app app.tar
0 diff app app.tar
1 test app
0 list
0 list --names
0 show app
1 log app
0 log --times app
0 graph
0 why ssl app
0 seeds app
0 fetch
0 reproduce --with none --same user ssl
0 status
0 verify
0 review ssl
0 review
0 sign --as ada --vote --snapshot ssl
0 publish {SITE}
0 pull app --from {SITE}
0 compose ssl -o ../web/Containerfile
0 pin ../web
0 fetch ../locked --locks ../locks
1 push http://127.0.0.1:{free_port()} app
1 lint
0 update
0 new crates/one ../Cargo.lock
0 update --lock ../Cargo.lock crates/one
0 withdraw docs --as ada
0 policy show
0 policy export ../policy
0 policy setup ada
0 key list
0 policy propose
0 policy sign --as ada --yes
0 key add dan --ssh ../dan.pub --role reproducer
0 key renew dan --not-after 2099-01-01
0 key retire dan
0 key revoke dan
0 gc
0 fsck
0 man ../man
? doctor
"""


def commands(team: Team, parent: str = "") -> set[str]:
    names = re.findall(r"^  ([a-z]+)  +[A-Z]", team.run("ada", f"cairn {parent} -h"), re.MULTILINE)
    return {f"{parent} {name}".strip() for name in names if name not in NOT_JSON}


class Scripts(unittest.TestCase):
    def test_every_command_prints_only_json(self) -> None:
        team = Team()
        lines = [line.split(" ", 1) for line in LINES.strip().splitlines()]
        listed = commands(team) | commands(team, "key") | commands(team, "policy")
        self.assertGreater(len(listed), 35)
        untried = {name for name in listed if not any(f"{line} ".startswith(f"{name} ") for _, line in lines)}
        self.assertEqual(untried, set())
        crate = "[[package]]\nname = 'a'\nversion = '1.0.0'\n"
        (WORLD / "Cargo.lock").write_text(f"{crate}source = 'sparse+http://{HOST}/'\nchecksum = '{1:064}'\n")
        team.run("locked", f"echo \"{crate}\" >Cargo.lock && ssh-keygen -q -t ed25519 -N '' -f ../dan")
        (WORLD / "locked/Dockerfile").write_text("FROM scratch\nCOPY --from=cargo-lock . /\n")
        for status, line in lines:
            with self.subTest(line):
                said = team.run("ada", f"cairn --json {line} 2>/dev/null", None if status == "?" else int(status))
                for value in said.splitlines():
                    self.assertIsInstance(json.loads(value), (dict, list))

    def test_image_files_have_the_format_that_their_names_ask_for(self) -> None:
        team = Team()
        team.run("ada", "cairn export --local app a.tar")
        for name, unpack in ("a.tgz", "gzip -d"), ("a.oci", "cat"):
            team.run("ada", f"cairn export --local app {name} && gzip -d <{name} | cmp a.tar -")
            team.run("ada", f"cairn pull app --from {SITE} -o pulled/{name} && {unpack} <pulled/{name} | cmp a.tar -")
        team.run("ada", f"cairn pull app --from {SITE} -o /dev/stdout | cmp a.tar -")

    def test_a_mirror_with_damaged_signatures_does_not_block_the_next(self) -> None:
        team = Team()
        team.run("damaged", "echo nonsense | gzip >evidence.gz")
        verify = f"cairn verify app --root {team.fingerprint} --from ../damaged"
        team.run("uma", verify, 4)
        self.assertIn(team.image(), team.run("uma", f"{verify} --from {SITE}"))

    def test_a_new_lint_rule_does_not_fail_a_tree_that_passed(self) -> None:
        team = Team()
        for name in "core/make", "core/workbench":
            shutil.copytree(CHECKOUT / "packages" / name, WORLD / "uma/packages" / name)
        self.assertRegex(team.run("uma", "cairn lint make"), r"Warning: .*\[second-place\]")
