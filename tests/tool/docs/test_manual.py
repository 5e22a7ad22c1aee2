"""The manual agrees with the program. Tiny packages with the same names stand in for the real ones."""

import re
import shutil
import sys

from application import SHELL, ApplicationTest
from guide import GuideTest
from manual import PAGES, mentions, section
from programs import static_busybox
from world import CAIRN, CHECKOUT, run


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
        pallets = {file.parent.name: file.read_text() for file in CHECKOUT.glob("packages/pallet/*/Containerfile")}
        as_root = {name for name, text in pallets.items() if not re.search(r"(?m)^USER [1-9]", text.split("\nFROM ")[-1])}
        exceptions = re.search(r"(?s)Only (.*?) run as root", section("docs/guides/running.md", "Pallets"))[1]
        named = set(re.findall(r"`pallet/(.*?)`", exceptions))
        self.assertEqual(as_root, named | {name for name in pallets if name.endswith("-dev")})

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
        self.environment["CAIRN_TREE"] = str(self.dir)
        self.dir = self.root / "shop"
        self.write("Dockerfile", "FROM python\nCOPY Dockerfile /\n")
        self.assertIn("equal app/main", self.follow("README.md", "Your own application", {"reproduce": "reproduce --with none"}))

    def test_a_package_is_tested(self) -> None:
        self.assertIn("\ntested", self.follow("docs/guides/packaging.md", "The test"))

    def test_sources_and_mirrors_are_set_up(self) -> None:
        self.follow("docs/guides/sources.md", "Sources and mirrors")
        self.follow("docs/guides/sources.md", "Setting a mirror")
        self.assertIn("deb.example", (self.root / ".config/cairn/mirrors").read_text())
