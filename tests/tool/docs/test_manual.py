"""The manual agrees with the program. Tiny packages with the same names stand in for the real ones."""

import re
import shutil
import sys

import buildkit
from application import SHELL, ApplicationTest
from manual import PAGES, commands, mentions, section
from world import CAIRN, CHECKOUT, HOST, TOP, World, run, signed

PACKAGES = ["bootstrap/stage0", "core/curl", "core/gcc", "core/lz4", "core/zlib", "pallet/gcc", "pallet/python", "user/vim"]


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

    def test_generated_tables_are_current(self) -> None:
        ended = run(sys.executable, CHECKOUT / "tools/packages/figures", "--check", CAIRN=CAIRN)
        self.assertEqual(ended.returncode, 0, ended.stderr)


class Guides(ApplicationTest):
    def setUp(self) -> None:
        super().setUp()
        for name in PACKAGES:
            definition = self.write(
                f"packages/{name}/Containerfile",
                f"# {name.split('/')[1]}: an editor.\n{SHELL}FROM scratch AS package\nCOPY --from=shell /bin /bin\n"
                f'LABEL org.opencontainers.image.version=1\nENTRYPOINT ["/bin/echo", "{name} runs"]\n',
            )
            shutil.copy(shutil.which("busybox"), definition.parent)
            self.write(f"packages/{name}/test", f"FROM {name}\nRUN echo tested\n")
        shutil.copy(CHECKOUT / "Makefile", self.dir)
        self.program("cairn", f'{CAIRN} "$@"')
        self.program("make", f'{shutil.which("make")} --assume-old=builder --assume-old=tool CAIRN=cairn "$@"')
        self.program("docker", f'{buildkit.SCRIPT} docker {buildkit.HOME} "$@"')
        self.environment |= {"HOME": str(self.root), "PATH": f"{self.dir}/bin:{self.environment['PATH']}"}
        self.cairn("build", "--update")

    def program(self, name: str, command: str) -> None:
        self.write(f"bin/{name}", f"#!/bin/sh\nexec {command}\n").chmod(0o755)

    def follow(self, page: str, heading: str, changes: dict[str, str] | None = None, status: int = 0) -> str:
        """Runs the commands of a section in one shell."""
        script = "\n".join(commands(section(page, heading)))
        self.assertTrue(script)
        if "docker " in script:
            self.require(buildkit.start(), "Docker")
        # Docker runs in a chroot, without a terminal or a bridge.
        adapted = {"load -i ": "load <", " -it ": " ", "docker run": "docker run --network=none"}
        for old, new in (adapted | (changes or {})).items():
            script = script.replace(old, new)
        # bash -e ignores a failure before &&.
        return self.call("bash", "-eo", "pipefail", "-c", script.replace(" && ", "\n"), status=status)

    def test_the_readme_leads_to_a_running_image_and_a_dockerfile(self) -> None:
        self.assertIn("pallet/python runs -c", self.follow("README.md", "Quick start", {"make test": "make -n test"}))
        self.write("app/Dockerfile", re.search(r"(?s)```dockerfile\n(.*?)```", section("README.md", "Quick start"))[1])
        self.write("app/app.py", "")
        self.call("sh", "-c", "make out/curl.tgz && docker load <out/curl.tgz && tar -cC app . | docker build -t app -")
        self.assertIn("pallet/python runs app.py", buildkit.docker("run", "--rm", "--network=none", "app"))

    def test_a_package_is_found_built_and_run(self) -> None:
        self.assertIn("user/vim runs", self.follow("docs/using.md", "Build and run an image"))

    def test_an_image_is_reproduced_but_not_trusted(self) -> None:
        alone = {"reproduce": "reproduce --with none"}
        self.assertIn("equal pallet/python", self.follow("docs/using.md", "Check an image", alone, status=4))
        self.assertIn("equal user/vim", self.follow("docs/reproduce.md", "Reproducing a build", alone))
        self.follow("docs/reproduce.md", "Recording the result", alone)
        self.assertIn("core/zlib", self.read("reproduced.tsv"))

    def test_a_dockerfile_is_pinned_run_reproduced_and_signed(self) -> None:
        fingerprint = re.search("sha256:[0-9a-f]{64}", World(signed()).cairn("ada", "policy", "show"))[0]
        self.dir = self.root / "hello"
        self.write(".dockerignore", ".git\ndigests\nsignatures\nsnapshots\ntrust\n")
        self.with_shell(f'COPY --from={TOP} /file /\nCMD ["cat", "/file"]')
        self.call("git", "init")
        for person in ["ada", "bob", "dan"] * 2:
            self.cairn("policy", "setup", person, "--organisation", person, "--gpg", f"{person}@example.org")
        commit = "git add . && git -c user.name=ada -c user.email=ada@example.org commit -m signed"
        changes = {
            "images.example.org": HOST,
            "sha256:FINGERPRINT": fingerprint,
            "reproduce": "reproduce --with none",
            "--snapshot": f"--snapshot\n{commit}\nexport CAIRN_HOME=$CAIRN_HOME-next",
        }
        output = self.follow("docs/applications.md", "From a Dockerfile to a signed image", changes)
        self.assertRegex(output, rf"(?s){TOP} 1.*equal app/main.*trusted")

    def test_an_archive_becomes_a_recorded_package(self) -> None:
        workbench = self.write(
            "packages/core/workbench/Containerfile",
            f"{SHELL}COPY --chmod=755 install make /bin/\nRUN mkdir -pm 777 /home/user /tmp\nUSER 1000:1000\nWORKDIR /home/user\n",
        )
        shutil.copy(shutil.which("busybox"), workbench.parent)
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
        self.assertIn("equal user/hello", self.follow("docs/packaging.md", "Adding a package", changes))
        self.assertIn(" hello 1.0\n", self.read("digests/user.txt"))

    def test_a_package_is_tested(self) -> None:
        self.assertIn("\ntested", self.follow("docs/packaging.md", "The test"))

    def test_sources_and_mirrors_are_set_up(self) -> None:
        self.follow("docs/sources.md", "Sources and mirrors")
        self.follow("docs/sources.md", "Setting a mirror")
        self.assertIn("deb.example", (self.root / ".config/cairn/mirrors").read_text())

    def test_what_is_published_can_be_pulled(self) -> None:
        site = str(self.root / "site")
        self.follow("docs/publishing.md", "Publishing images", {"/srv/cairn": site})
        self.environment["CAIRN_HOME"] = str(self.root / "another")
        changes = {"https://images.example.org": site, "cairn pull": "cairn pull --unvouched"}
        self.assertIn("localhost/pallet/python", self.follow("docs/publishing.md", "Pulling", changes))
