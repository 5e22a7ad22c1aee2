"""Machines with a clone and a store each, a git remote, a site and a registry. There is one world at a time.

Every text that goes into an image is a *mark* such as `good-7`, so a test can tell who has seen it and who runs it.
"""

import contextlib
import functools
import io
import json
import os
import re
import shutil
import tarfile
from collections.abc import Callable
from pathlib import Path

import registry
from simulation import CAIRN, Result, Simulation, work_directory
from webserver import read_published, serve

WORK = work_directory("model")
ROOT = WORK / "world"
SITE_FILES, SOURCES = ROOT / "site", ROOT / "sources"
SITE, REGISTRY = serve(functools.partial(read_published, SITE_FILES)), registry.start()
LIB, TOOL, WEB = "core/lib", "core/tool", "pallet/web"
PLATFORMS = "linux/amd64", "linux/arm64"
MARK = re.compile(r"(?:good|evil|hole)-\d+")
GIT_SETTINGS = """[init]
defaultBranch = main
templateDir =
[maintenance]
auto = false
[receive]
autogc = false
"""


def install_programs() -> None:
    """Nothing else is on the PATH, so no command finds a container engine."""
    (WORK / "bin").mkdir(exist_ok=True)
    (WORK / "gitconfig").write_text(GIT_SETTINGS)
    others = {name: shutil.which(name) for name in ("diff", "git", "sh", "skopeo", "ssh-keygen", "timeout")}
    for name, path in (others | {"cairn": CAIRN}).items():
        if path:
            (WORK / "bin" / name).symlink_to(path)


class World(Simulation):
    root = ROOT

    def __init__(self) -> None:
        super().__init__()
        self.marks = 0
        # The marks that have been written into each package, and those of the images that somebody has objected to.
        self.written: dict[str, set[str]] = {LIB: set(), TOOL: set(), WEB: set()}
        self.objected: set[str] = set()

    def mark(self, kind: str) -> str:
        self.marks += 1
        return f"{kind}-{self.marks}"

    def object_to(self, name: str) -> None:
        """To every version that exists."""
        self.objected |= self.written[name]

    def variables(self, who: str) -> dict[str, str]:
        git = {"GIT_CONFIG_GLOBAL": f"{WORK}/gitconfig", "GIT_CEILING_DIRECTORIES": str(WORK)}
        places = {"PATH": f"{WORK}/bin", "CAIRN_SOURCES": str(SOURCES), "TMPDIR": str(WORK)}
        return super().variables(who) | git | places

    def attempt(self, who: str, line: str, status: int | None = None) -> Result:
        return self.execute(who, line, status, self.day if "cairn" in line else 0)

    def run(self, who: str, line: str) -> str:
        return self.attempt(who, line, 0).text

    def at_terminal(self, who: str, line: str, agrees: Callable[[str], bool]) -> Result:
        """`agrees` answers each question from what is on the screen."""
        (keyboard, terminal), screen = os.openpty(), b""
        with self.start(who, line, self.day, stdin=terminal, stdout=terminal) as process, contextlib.suppress(OSError):
            os.close(terminal)
            while more := os.read(keyboard, 65536):
                screen += more
                if screen.endswith(b"[y/N] "):
                    os.write(keyboard, b"y\n" if agrees(screen.decode(errors="replace")) else b"n\n")
        os.close(keyboard)
        return self.note(who, line, process.returncode, screen)

    def commit(self, who: str) -> None:
        self.attempt(who, "git add -A && git commit -qm work")

    def pull(self, who: str) -> bool:
        """Returns false after a conflict."""
        return is_level(who) or self.attempt(who, "git pull -q --no-rebase --no-edit").status == 0

    def push(self, who: str) -> None:
        if not is_level(who):
            self.run(who, "git push -q")


def clone(who: str) -> Path:
    return ROOT / who / "clone"


def is_level(who: str) -> bool:
    heads = clone(who) / ".git/refs/heads/main", clone("origin") / "refs/heads/main"
    return all(head.exists() for head in heads) and heads[0].read_text() == heads[1].read_text()


def define(who: str, name: str, text: str, first_stage: str = "") -> None:
    """pallet/web has the text in a file, and contains core/lib. That has it in an archive named by its hash."""
    directory = clone(who) / "packages" / name
    directory.mkdir(parents=True, exist_ok=True)
    if name == WEB:
        (directory / "file").write_text(f"{text}\n")
        lines = f"COPY file /\nCOPY --from={LIB} . /"
    elif name == TOOL:
        lines = "COPY Containerfile /"
    else:
        packed = io.BytesIO()
        with tarfile.open(fileobj=packed, mode="w") as archive:
            for path, content in ("src/main.c", f"{text}\n".encode()), ("tests/main.c", b"test\n"):
                entry = tarfile.TarInfo(path)
                entry.size = len(content)
                archive.addfile(entry, io.BytesIO(content))
        checksum = registry.digest(packed.getvalue())
        (SOURCES / checksum[7:]).write_bytes(packed.getvalue())
        lines = f"ADD --checksum={checksum} https://upstream.invalid/{checksum[7:]} /lib.tar"
    label = "LABEL org.opencontainers.image.version=1"
    recipe = f"# {name}: a text.\n{first_stage}FROM scratch AS package\n{label}\n{lines}\n"
    (directory / "Containerfile").write_text(recipe)


def digests_file(who: str, platform: str) -> Path:
    return clone(who) / ("digests/pallet.txt" if platform == PLATFORMS[0] else "digests/arm64/pallet.txt")


def recorded(who: str, platform: str) -> str:
    """The image of pallet/web."""
    return "sha256:" + digests_file(who, platform).read_text()[:64]


def blob(digest: str) -> bytes:
    files = [*ROOT.glob(f"*/store/blobs/sha256/{digest[7:]}"), *SITE_FILES.glob(f"blobs/sha256/{digest[7:]}")]
    assert files, f"nobody has {digest}"
    return files[0].read_bytes()


def marks_in(image: str) -> set[str]:
    return marks_of(blob(image))


def marks_of(manifest: bytes) -> set[str]:
    """For an index, those of every image that some client could take from it. Go ignores the case of JSON keys."""
    document = json.loads(manifest)
    images = [
        value for entry in document.get("manifests", []) for key, value in entry.items() if key.lower() == "digest"
    ]
    layers = b"".join(blob(layer["digest"]) for layer in document.get("layers", []))
    return set(MARK.findall(layers.decode(errors="replace"))).union(*map(marks_in, images))
