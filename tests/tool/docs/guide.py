"""Follows sections of the manual in a small tree whose packages have the names of real ones."""

import shutil
import tempfile
from pathlib import Path

import buildkit
from application import SHELL, ApplicationTest
from manual import commands, section
from programs import static_busybox
from world import CAIRN, CHECKOUT

PACKAGES = ["bootstrap/stage0", "core/curl", "core/gcc", "core/lz4", "core/zlib", "pallet/gcc", "pallet/python", "user/vim"]


class GuideTest(ApplicationTest):
    may_use_docker = False

    def setUp(self) -> None:
        super().setUp()
        for name in PACKAGES:
            self.stand_in(name)
        shutil.copy(CHECKOUT / "Makefile", self.dir)
        self.program("cairn", f'{CAIRN} "$@"')
        self.program("make", f'{shutil.which("make")} --assume-old=builder --assume-old=tool CAIRN=cairn "$@"')
        self.program("docker", f'{buildkit.SCRIPT} docker {buildkit.HOME} "$@"')
        self.environment |= {"HOME": str(self.root), "PATH": f"{self.dir}/bin:{self.environment['PATH']}"}
        self.cairn("build", "--update")

    def stand_in(self, name: str, lines: str = "") -> None:
        definition = self.write(
            f"packages/{name}/Containerfile",
            f"# {name.split('/')[1]}: an editor.\n{SHELL}FROM scratch AS package\nCOPY --from=shell /bin /bin\n"
            "LABEL org.opencontainers.image.version=1\n" + (lines or f'ENTRYPOINT ["/bin/echo", "{name} runs"]\n'),
        )
        shutil.copy(static_busybox(), definition.parent)
        self.write(f"packages/{name}/test", f"FROM {name}\nRUN echo tested\n")

    def leave_the_tree(self, dockerfile: str) -> None:
        """Goes on in a new application's directory."""
        self.environment.setdefault("CAIRN_TREE", str(self.dir))
        self.dir = Path(tempfile.mkdtemp(dir=self.root))
        self.write("Dockerfile", dockerfile)

    def program(self, name: str, command: str) -> None:
        self.write(f"bin/{name}", f"#!/bin/sh\nexec {command}\n").chmod(0o755)

    def follow(self, page: str, heading: str, changes: dict[str, str] | None = None, status: int = 0) -> str:
        """Runs the commands of a section in one shell."""
        script = "\n".join(commands(section(page, heading)))
        self.assertTrue(script)
        if "docker " in script:
            self.assertTrue(self.may_use_docker, "a section with Docker belongs in tests/interop/guides")
            self.require(buildkit.start(), "Docker")
        # Docker runs in a chroot, without a terminal or a bridge.
        adapted = {"load -i ": "load <", " -it ": " ", "docker run": "docker run --network=none"}
        for old, new in (adapted | (changes or {})).items():
            script = script.replace(old, new)
        # bash -e ignores a failure before &&.
        return self.call("bash", "-eo", "pipefail", "-c", script.replace(" && ", "\n"), status=status)
