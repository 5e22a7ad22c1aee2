"""`cairn pin`, `cairn compose`, and the verdicts on a publisher's images."""

import re
import shutil

from application import ApplicationTest
from programs import shifted_clock
from world import BASE, HOST, TOP, World, signed


class Pins(ApplicationTest):
    def setUp(self) -> None:
        super().setUp()
        self.world = World(signed())
        self.fingerprint = re.search(
            "sha256:[0-9a-f]{64}", self.world.cairn("ada", "policy", "show")
        )[0]
        self.site = ["--from", HOST, "--root", self.fingerprint]

    def pinned(self) -> None:
        self.write("Dockerfile", f"FROM {HOST}/{TOP}\nCOPY . /app\n")
        self.cairn("pin", "Dockerfile", *self.site)

    def test_pin_changes_nothing_but_the_tags_and_digests(self) -> None:
        def text(top: str, base: str, digits: str) -> str:
            return (
                f'\ufeff# é {HOST}/{TOP}\r\nARG IMAGE="{HOST}/{TOP}{top}"\r\nARG HEX={digits}\r\nfrom  $IMAGE  as a\r\n'
                f"ONBUILD RUN a \\\r\n b\r\nFROM {HOST}/{BASE}:1@sha256:${{HEX}}\r\nCOPY --from=a / /\r\n"
                f"RUN --mount=from={HOST}/{BASE}{base},target=/m <<END\r\nFROM {HOST}/{TOP}\r\nEND"
            )

        self.write("Dockerfile", text("", ":latest", "0")).chmod(0o600)
        self.write("cairn.toml", "# Ours.\n")
        self.cairn("pin", "--from", HOST, "--unvouched", status=4)
        self.assertIn("Dockerfile:5: ONBUILD", self.cairn("pin", *self.site, status=3))
        top, base = map(self.world.recorded, (TOP, BASE))
        self.assertEqual(self.read("Dockerfile"), text(f":1@{top}", f":1@{base}", base[7:]))
        self.assertEqual((self.dir / "Dockerfile").stat().st_mode & 0o777, 0o600)
        self.assertEqual(
            self.read("cairn.toml"),
            f'# Ours.\n\n[publishers]\n"{HOST}" = "{self.fingerprint}"\n',
        )

    def test_a_replaced_pin_builds_with_a_warning_and_fails_the_check(self) -> None:
        self.pinned()
        self.cairn("pin", "--check")
        self.world.release(TOP, "2")
        self.world.publish()
        self.cairn("pin", "--check", status=3)
        self.assertRegex(self.cairn("build", "."), "Warning.*replaced")
        self.cairn("pin")
        self.assertNotIn("Warning", self.cairn("build", "."))

    def test_an_objection_below_a_pin_stops_even_a_cached_or_offline_build(
        self,
    ) -> None:
        self.pinned()
        self.digest()
        self.world.dispute(BASE)
        self.world.publish()
        for words in (
            "build .",
            "build --offline .",
            "shell . -- true",
            "export . x.tar",
            "pin --check",
            "pin --unvouched",
        ):
            self.assertIn(BASE, self.cairn(*words.split(), status=4))
        self.write("cairn.toml", f'[publishers]\n"{HOST}" = "unsigned"\n')
        self.cairn("build", ".", status=4)

    def test_a_build_works_without_the_publisher_until_the_snapshot_expires(
        self,
    ) -> None:
        self.write("ci/Dockerfile", f"FROM images.example/{TOP}\n")
        self.environment["CAIRN_IMAGES"] = str(self.world.site)
        self.cairn("pin", "ci/Dockerfile", "--root", self.fingerprint)
        build = ["build", "-f", "ci/Dockerfile", "."]
        self.cairn(*build)
        shutil.rmtree(self.world.site)
        self.cairn(*build, "--offline", "--no-cache")
        self.assertIn(
            "expired", self.cairn(*build, "--offline", status=4, **shifted_clock(31))
        )

    def test_pin_leaves_no_root_behind_whose_keys_may_be_revoked(self) -> None:
        self.pinned()
        self.world.cairn("ada", "key", "revoke", "dan")
        self.world.cairn("ada", "policy", "sign")
        self.world.publish()
        self.assertIn("now names the root in force", self.cairn("pin", "Dockerfile"))
        in_force = re.search("sha256:[0-9a-f]{64}", self.world.cairn("ada", "policy", "show"))[0]
        self.assertIn(in_force, self.read("cairn.toml"))
        self.assertNotIn(self.fingerprint, self.read("cairn.toml"))

    def test_a_misspelt_setting_stops_the_build(self) -> None:
        self.pinned()
        right = self.read("cairn.toml")
        for name, settings in [
            ("MODE", f'args = {{ MODE = "a" }}\n{right}'),
            ("web-lock", f'locks = {{ web-lock = "package-lock.json" }}\n{right}'),
            ("typo.example", right.replace(HOST, "typo.example")),
        ]:
            self.write("cairn.toml", settings)
            self.assertRegex(self.cairn("build", ".", status=2), f"{name} in .* matches nothing")
        self.write("cairn.toml", f'args = {{ MODE = "a" }}\n{right}"former.example" = "unsigned"\n')
        self.write("Dockerfile.test", "FROM scratch\nARG MODE\n")
        self.cairn("build", ".")

    def test_an_unreachable_publisher_gives_a_warning(self) -> None:
        self.pinned()
        self.digest()
        shutil.rmtree(self.world.site)
        self.assertIn("last signatures", self.cairn("build", "."))
        self.cairn("pin", "--check", status=1)

    def test_a_digest_that_the_publisher_never_signed_is_refused(self) -> None:
        self.pinned()
        self.write("Dockerfile", f"FROM {HOST}/{TOP}@{self.world.recorded(BASE)}\n")
        self.cairn("build", ".", status=4)

    def unsigned(self, packages: dict[str, str]) -> None:
        self.world = World()
        for name, path in packages.items():
            self.world.define(name, "3.13.1", lines=f"COPY file {path}\n")
        self.world.cairn("ada", "build", "--update")
        self.world.publish()

    def test_a_file_moves_from_stagex_and_the_official_images(self) -> None:
        self.unsigned(
            {
                "pallet/python-dev": "/a",
                "pallet/python": "/b",
                "pallet/go-dev": "/c",
                "user/jq": "/usr/bin/jq",
            }
        )
        old = f"@sha256:{'0' * 64}"
        self.write(
            "Dockerfile",
            f"FROM stagex/user-jq{old} AS jq\nFROM stagex/pallet-go:sx2026.01.0{old}\nFROM stagex/user-none{old}\n"
            "FROM python:3.12-slim AS build\nRUN apt-get install -y a\nFROM python\nCOPY --from=jq /bin/jq /nsm.ko /\n"
            "COPY --from=build /usr/local/lib/python3.12/site-packages /p\n",
        )
        self.cairn("pin", "--from", HOST, status=4)
        said = self.cairn("pin", "--from", HOST, "--unvouched", "--yes", status=3)
        self.assertIn("the package a", self.cairn("pin", "--check", status=3))
        self.assertEqual(
            re.sub("@sha256:[0-9a-f]{64}", "@", self.read("Dockerfile")).replace(
                HOST, ""
            ),
            "FROM /user/jq:3.13.1@ AS jq\nFROM /pallet/go-dev:3.13.1@\nFROM stagex/user-none@\n"
            "FROM /pallet/python-dev:3.13.1@ AS build\nRUN apt-get install -y a\nFROM /pallet/python:3.13.1@\n"
            'USER 0:0\nWORKDIR /\nENTRYPOINT []\nCMD ["python3"]\n'
            "COPY --from=jq /usr/bin/jq /nsm.ko /\nCOPY --from=build /usr/local/lib/python3.13/site-packages /p\n",
        )
        self.assertEqual(
            re.findall(r"Dockerfile:(\d+): cannot translate", said), ["3", "5", "11"]
        )
        self.assertIn("\n RUN apt-get install -y a\n-FROM python\n", said)
        self.assertIn("not 3.12", said)
        self.assertRegex(self.cairn("build", "--target=jq", "."), "Warning.*nobody has signed this image")

    def test_another_series_needs_consent_even_if_the_old_pin_has_no_tag(self) -> None:
        self.unsigned({"pallet/python": "/a"})
        pin = ["pin", "--from", HOST, "--unvouched"]
        self.write("Dockerfile", "FROM pallet/python\n")
        self.cairn(*pin)
        old = self.read("Dockerfile").replace(":3.13.1@", "@")
        self.digest()
        for version, status in ("3.13.2", 0), ("3.14.0", 2):
            self.world.define("pallet/python", version)
            self.world.cairn("ada", "build", "--update")
            self.world.publish()
            self.write("Dockerfile", old)
            said = self.cairn(*pin, status=status, CAIRN_YES="")
        self.assertRegex(said, "(?s)has version 3.14.0, not 3.13.1.*--yes")
        self.assertEqual(self.read("Dockerfile"), old)
        self.cairn(*pin, "--yes", CAIRN_YES="")
        self.assertIn("/pallet/python:3.14.0@", self.read("Dockerfile"))

    def test_a_misspelt_name_in_our_groups_is_not_looked_up_elsewhere(self) -> None:
        self.unsigned({"pallet/python": "/a"})
        self.write("../bin/skopeo", f"#!/bin/sh\ntouch '{self.root}/asked'; exit 1\n").chmod(0o755)
        for name in "pallet/pyhton", "docker.io/user/none:1", "localhost/core/None":
            self.write("Dockerfile", f"FROM {name}\n")
            said = self.cairn("pin", "--from", HOST, "--unvouched", status=1, PATH=f"{self.root}/bin:/usr/bin:/bin")
            self.assertIn("the publisher has no such image", said)
        self.assertFalse((self.root / "asked").exists())

    def test_a_later_run_corrects_paths_and_installs_packages_by_the_publishers_names(
        self,
    ) -> None:
        self.unsigned(
            {
                "pallet/base": "/a",
                "user/jq": "/usr/bin/jq",
                "user/tool": "/usr/bin/tool",
            }
        )
        (self.world.site / "package-names.tsv").write_text("user/tool\ttool-cli\t-\n")
        self.write(
            "Dockerfile",
            f"FROM {HOST}/pallet/base\nRUN apk add tool-cli\nCOPY --from={HOST}/user/jq /bin/jq /",
        )
        self.cairn("pin", "--from", HOST, status=4)
        self.assertRegex(
            self.cairn("pin", "--from", HOST, "--unvouched"),
            "tool-cli becomes user/tool.*not signed",
        )
        out = self.files()
        self.assertTrue((out / "jq").exists() and (out / "usr/bin/tool").exists())

    def test_an_unsigned_table_cannot_make_a_package_disappear_into_a_pallet(self) -> None:
        self.unsigned({"pallet/base": "/a", "user/jq": "/usr/bin/jq"})
        (self.world.site / "package-names.tsv").write_text("pallet/base\tuser/jq\n")
        self.write("Dockerfile", f"FROM {HOST}/pallet/base\nRUN apk add jq\n")
        self.cairn("pin", "--from", HOST, "--unvouched")
        self.assertIn("/user/jq:", self.read("Dockerfile"))

    def test_an_install_command_does_not_bring_in_a_disputed_package(self) -> None:
        self.world.define("pallet/shell", "1")
        self.world.cairn("ada", "build", "--update")
        self.world.dispute(BASE)
        self.world.publish()
        self.write("Dockerfile", "FROM pallet/shell\nRUN apk add base\n")
        said = self.cairn(
            "pin", "--unvouched", status=4, CAIRN_TREE=str(self.world.tree)
        )
        self.assertIn(f"Dockerfile:2: {BASE}", said)
        self.assertNotIn("COPY", self.read("Dockerfile"))

    def test_compose_writes_an_image_and_lint_sees_a_file_overwritten(self) -> None:
        self.cairn("compose", "base", "top", *self.site)
        self.cairn("compose", "base", status=2)
        self.assertEqual((self.files() / "below/file").read_text(), "core/base 1")
        self.assertRegex(
            self.cairn("lint", ".", status=1), "Containerfile:3: .*overwrites.*/file"
        )

    def test_a_team_signs_its_application_and_loses_it_with_a_withdrawn_pin(
        self,
    ) -> None:
        def by(who: str, *words: object, status: int = 0) -> str:
            # They are also the distribution's signers, with the same stores.
            return self.cairn(
                "--home", self.world.root / who, *words, status=status, CAIRN_PERSON=who
            )

        self.pinned()
        for who in "ada", "bob", "dan", "ada":
            by(
                who,
                "policy",
                "setup",
                who,
                "--people=3",
                "--organisation=a",
                "--repository=apps.example",
                "--gpg",
                who,
            )
        by("ada", "build", "--update", "--allow-network", ".")
        by("ada", "sign", "--propose", "--vote", "--snapshot")
        self.cairn("verify", status=4)
        self.dir = self.dir.rename(self.root / "another clone")
        by("bob", "build")
        self.assertIn("+COPY . /app", by("bob", "review"))
        by("bob", "sign", "--review", "--vote", "--snapshot")
        self.assertRegex(
            self.cairn("verify"), f"(?s)by ada[^\n]*--allow-network.*pins {HOST}/{TOP}"
        )
        by("bob", "publish", self.root / "site")

        self.world.cairn("ada", "withdraw", TOP, "--reason=broken")
        self.world.publish()
        self.assertIn("broken", self.cairn("verify", ".", status=4))
        self.assertRegex(self.cairn("pin", "--check", status=4), "is withdrawn: (?!withdrawn).*broken")
        published = ["verify", "--from", self.root / "site", "--root", self.cairn("policy", "show").split()[2]]
        self.assertIn("broken", by("stranger", *published, status=4))
        by("bob", "sign", ".", status=1)
        by("bob", "publish", self.root / "site", ".", status=4)
        (self.world.site / "evidence.gz").unlink()
        self.assertIn("its publisher reports", by("cut-off", *published, status=4))
        shutil.rmtree(self.dir / "trust")
        shutil.copytree(self.world.tree / "trust", self.dir / "trust")
        self.cairn("policy", "show", status=4)
