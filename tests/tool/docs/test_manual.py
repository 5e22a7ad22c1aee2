"""The manual agrees with the program. Tiny packages with the same names stand in for the real ones."""

import re
import shutil
import sys

from application import SHELL, ApplicationTest
from guide import GuideTest
from manual import PAGES, dockerfiles, mentions, section, with_version_1
from programs import static_busybox
from world import CAIRN, CHECKOUT, run

# The page on packaging shows a definition, which only cairn and its scripts build.
USERS_PAGES = [page for page in PAGES if page.name != "packaging.md"]
EXAMPLES = sorted(CHECKOUT.glob("examples/**/Dockerfile"))


def pallets() -> dict[str, str]:
    """The last stage of each pallet."""
    return {file.parent.name: file.read_text().split("\nFROM ")[-1] for file in CHECKOUT.glob("packages/pallet/*/Containerfile")}


class Reference(ApplicationTest):
    def test_every_documented_command_and_option_exists(self) -> None:
        found = [(page.name, arguments) for page in PAGES for arguments in mentions(page.read_text())]
        self.assertGreater(len(found), 100)
        for page, arguments in found:
            with self.subTest(page=page, command=arguments):
                words = arguments.split()
                depth = 2 if words[0] in ("key", "policy") else 1
                text = self.cairn("help", *words[:depth])
                for option in re.findall(r"(?<= )(--[a-z-]+|-[a-z])", arguments):
                    self.assertRegex(text, rf" {option}(?![a-z-])")

    def test_no_sentence_is_displayed_as_code(self) -> None:
        for page in PAGES:
            with self.subTest(page=page.name):
                outside_fences = re.sub(r"(?ms)^```.*?^```", "", page.read_text())
                self.assertEqual(re.findall(r"(?m)^\n {4}[A-Z][a-z]+ .*[.:]$", outside_fences), [])

    def test_every_pallet_that_runs_as_root_is_named(self) -> None:
        as_root = {name for name, text in pallets().items() if not re.search(r"(?m)^USER [1-9]", text)}
        exceptions = re.search(r"(?s)Only (.*?) run as root", section("docs/guides/running.md", "Pallets"))[1]
        named = set(re.findall(r"`pallet/(.*?)`", exceptions))
        self.assertEqual(as_root, named | {name for name in pallets() if name.endswith("-dev")})

    def test_the_pallets_to_build_in_are_listed(self) -> None:
        listed = re.search(r"(?s)exists for (.*?)\.", section("docs/guides/running.md", "Pallets to build in"))[1]
        self.assertEqual({f"{name}-dev" for name in re.findall(r"\w+", listed) if name != "and"}, {name for name in pallets() if name.endswith("-dev")})

    def test_the_servers_have_the_users_in_the_table(self) -> None:
        rows = re.findall(r"(?m)^\| ([a-z, ]+) \| (\d+) \|", section("docs/guides/running.md", "Servers"))
        self.assertGreater(len(rows), 5)
        for names, user in rows:
            for name in names.split(", "):
                self.assertIn(f"\nUSER {user}:", pallets()[name], name)

    def test_no_example_sends_docker_to_a_name_that_a_stranger_can_own(self) -> None:
        short_name = r"(?:FROM (?:--\S+ )?|--from=|image: |(?:docker|podman) (?:run|pull) (?:[^`\n]* )?)(?:bootstrap|core|pallet|user)/\S+"
        for file in USERS_PAGES + EXAMPLES:
            self.assertEqual(re.findall(short_name, file.read_text()), [], file)

    def test_every_package_script_and_variable_that_is_named_exists(self) -> None:
        code = run("git", "-C", CHECKOUT, "grep", "-hoE", "CAIRN_[A-Z0-9_]+", "--", ":!*.md").stdout.split()
        # The changelog names what is gone, a draft what is to come, and the page for auditors writes modules like packages.
        for page in (page for page in PAGES if page.name not in ("CHANGELOG.md", "audit.md") and page.parent.name != "drafts"):
            text = page.read_text()
            packages = set(re.findall(r"(?:`|localhost/)((?:bootstrap|core|pallet|user)/[a-z][\w.-]*\w)\b(?!/)", text)) - {"user/hello"}
            paths = [*(f"packages/{name}" for name in packages), *re.findall(r"(?:`|    )((?:ci|examples|plain|tests|tools)/[\w./-]+)", text)]
            with self.subTest(page=page.name):
                self.assertEqual([path for path in paths if not (CHECKOUT / path).exists()], [])
                self.assertEqual(set(re.findall("CAIRN_[A-Z0-9_]+", text)) - set(code), set())

    def test_generated_tables_are_current(self) -> None:
        ended = run(sys.executable, CHECKOUT / "tools/packages/figures", "--check", CAIRN=CAIRN)
        self.assertEqual(ended.returncode, 0, ended.stderr)


class Guides(GuideTest):
    def test_an_image_is_reproduced_but_not_trusted(self) -> None:
        alone = {"reproduce": "reproduce --with none"}
        self.assertIn("equal pallet/python", self.follow("docs/guides/using.md", "Check an image", alone, status=4))
        self.assertIn("equal user/vim", self.follow("docs/guides/reproduce.md", "Reproducing a build", alone))
        self.follow("docs/guides/reproduce.md", "Recording the result", alone)
        self.assertIn("core/zlib", self.read("reproduced.tsv"))

    def test_an_archive_becomes_a_recorded_package(self) -> None:
        workbench = self.write(
            "packages/core/workbench/Containerfile",
            f"{SHELL}COPY --chmod=755 install make /bin/\nRUN mkdir -pm 777 /home/user /tmp\nUSER 1000:1000\nWORKDIR /home/user\n",
        )
        shutil.copy(static_busybox(), workbench.parent)
        shutil.copytree(self.dir / "packages/bootstrap/stage0", self.dir / "packages/bootstrap/stage3")
        self.write("packages/core/workbench/make", "#!/bin/sh\ncase $* in *install) install -D hello rootfs/usr/bin/hello ;; esac\n")
        # Debian's busybox lacks install.
        self.write("packages/core/workbench/install", '#!/bin/sh\nmkdir -p "${3%/*}" && cp "$2" "$3"\n')
        finish = self.write("packages/core/finish/Containerfile", "FROM scratch\nCOPY --chmod=755 finish /bin/\n")
        shutil.copy(CHECKOUT / "packages/core/finish/finish", finish.parent)
        self.write("hello-1.0/Makefile", "")
        self.write("hello-1.0/hello", "#!/bin/sh\necho Hello 1.0\n").chmod(0o755)
        shutil.copy(CHECKOUT / "LICENSE", self.dir / "hello-1.0")
        self.call("tar", "cf", "hello-1.0.tar", "hello-1.0")
        self.cairn("build", "--update")
        edit = "sed -i 's/<[^<>]*>/hello/g' packages/user/hello/*"
        changes = {
            "hello hello": f"hello hello-1.0.tar --url https://hello.example/hello-1.0.tar\n{edit}",
            "reproduce": "reproduce --with none",
        }
        self.assertIn("equal user/hello", self.follow("docs/guides/packaging.md", "Adding a package", changes))
        self.assertIn(" hello 1.0\n", self.read("digests/user.txt"))

    def test_the_readme_leads_from_an_official_image_to_a_reproduced_application(self) -> None:
        shutil.rmtree(self.environment["CAIRN_HOME"])
        self.leave_the_tree("FROM python\nCOPY Dockerfile /\n")
        self.assertIn("equal app/main", self.follow("README.md", "Your own application", {"reproduce": "reproduce --with none"}))

    def test_every_dockerfile_with_our_images_can_be_pinned(self) -> None:
        listings = [listing for page in USERS_PAGES for listing in dockerfiles(with_version_1(page))]
        listings = [text for text in listings + [file.read_text() for file in EXAMPLES] if "FROM localhost/" in text]
        self.assertGreater(len(listings), 10)
        for name in set(re.findall(r"localhost/([\w/-]+)", "".join(listings))):
            self.stand_in(name)
        self.cairn("build", "--update")
        for listing in listings:
            self.leave_the_tree(listing)
            # The stand-ins lack the files that some lines copy, which is a problem left.
            said = self.call("sh", "-c", '"$0" pin --unvouched || test $? = 3', CAIRN)
            self.assertNotRegex(said, "cannot translate (?!.*has no such file)")
            self.assertEqual(self.read("Dockerfile").count("@sha256:"), listing.count("localhost/"), listing)

    def test_a_team_signs_a_fix_and_withdraws_it(self) -> None:
        self.call("git", "init")
        for person in ("ada", "bob", "ada"):
            if not (key := self.root / f".ssh/{person}").exists():
                key.parent.mkdir(exist_ok=True)
                self.call("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key)
            self.cairn("policy", "setup", person, "--organisation", person, "--ssh", f"{key}.pub", *["--people", "2"] * (not (self.dir / "trust").exists()))
        self.follow("docs/guides/team.md", "A fix", {"cairn build\n": "export CAIRN_HOME=$CAIRN_HOME-bob\ncairn build\n"})
        self.assertIn("trusted user/vim", self.cairn("verify", "vim"))
        self.follow("docs/guides/team.md", "Withdrawing an image", {"hello@sha256:DIGEST": "vim"})
        self.assertIn("withdrawn", self.cairn("verify", "vim", status=4))

    def test_a_package_is_tested(self) -> None:
        self.assertIn("\ntested", self.follow("docs/guides/packaging.md", "The test"))

    def test_sources_and_mirrors_are_set_up(self) -> None:
        self.follow("docs/guides/sources.md", "Sources and mirrors")
        self.follow("docs/guides/sources.md", "Setting a mirror")
        self.assertIn("deb.example", (self.root / ".config/cairn/mirrors").read_text())
