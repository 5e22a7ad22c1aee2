"""Machines with a clone and a store each, a git remote, a site and a registry. There is one world at a time.

Every text that goes into an image is a *mark* such as `good-7`, so a test can tell who has seen it and who runs it.
"""

import atexit
import contextlib
import dataclasses
import functools
import io
import json
import os
import re
import shlex
import shutil
import subprocess
import tarfile
import tempfile
from collections.abc import Callable
from pathlib import Path

import registry
from programs import shifted_clock
from webserver import read_published, serve

CHECKOUT = Path(__file__).resolve().parents[3]
CAIRN = os.path.abspath(shutil.which(os.environ.get("CAIRN", "")) or CHECKOUT / "target/debug/cairn")
WORK = Path(tempfile.mkdtemp(prefix="model."))
atexit.register(shutil.rmtree, WORK)
ROOT = WORK / "world"
SITE_FILES, SOURCES = ROOT / "site", ROOT / "sources"
SITE, REGISTRY = serve(functools.partial(read_published, SITE_FILES)), registry.start()
LIB, TOOL, WEB = "core/lib", "core/tool", "pallet/web"
PLATFORMS = "linux/amd64", "linux/arm64"
MARK = re.compile(r"(?:good|evil|hole)-\d+")
GIT_SETTINGS = """[user]
name = somebody
email = somebody@example.org
[init]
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


@dataclasses.dataclass
class Result:
    status: int
    text: str

    def objects(self) -> list[dict]:
        return [json.loads(line) for line in self.text.splitlines() if line.startswith("{")]


class World:
    def __init__(self) -> None:
        self.day, self.marks = 0, 0
        self.log: list[str] = []
        # The marks that have been written into each package, and those of the images that somebody has objected to.
        self.written: dict[str, set[str]] = {LIB: set(), TOOL: set(), WEB: set()}
        self.objected: set[str] = set()

    def mark(self, kind: str) -> str:
        self.marks += 1
        return f"{kind}-{self.marks}"

    def object_to(self, name: str) -> None:
        """To every version that exists."""
        self.objected |= self.written[name]

    def start(self, who: str, line: str, **streams: int) -> subprocess.Popen[bytes]:
        home = ROOT / who
        (home / "clone").mkdir(parents=True, exist_ok=True)
        variables = {"PATH": f"{WORK}/bin", "HOME": home, "CAIRN_HOME": home / "store", "CAIRN_SOURCES": SOURCES}
        variables |= {"GIT_CONFIG_GLOBAL": WORK / "gitconfig", "GIT_CEILING_DIRECTORIES": WORK, "TMPDIR": WORK}
        variables |= {"DOCKER_HOST": f"unix://{WORK}/no-docker", "CAIRN_YES": "1"}
        variables |= shifted_clock(self.day if "cairn" in line else 0)
        words = ["sh", "-c", line] if re.search("[&|>;*]", line) else shlex.split(line)
        return subprocess.Popen(words, cwd=home / "clone", env=variables, stderr=subprocess.STDOUT, **streams)

    def record(self, who: str, line: str, status: int, output: bytes) -> Result:
        text = output.decode(errors="replace").replace("\r\n", "\n")
        self.log.append(f"day {self.day}, {who}$ {line}    # {status}\n{text}")
        assert "panicked at" not in text, text
        return Result(status, text)

    def attempt(self, who: str, line: str) -> Result:
        with self.start(who, line, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE) as process:
            output = process.stdout.read()
        return self.record(who, line, process.returncode, output)

    def run(self, who: str, line: str) -> str:
        result = self.attempt(who, line)
        assert result.status == 0, self.log[-1]
        return result.text

    def at_terminal(self, who: str, line: str, agrees: Callable[[str], bool]) -> Result:
        """`agrees` answers each question from what is on the screen."""
        (keyboard, terminal), screen = os.openpty(), b""
        with self.start(who, line, stdin=terminal, stdout=terminal) as process, contextlib.suppress(OSError):
            os.close(terminal)
            while more := os.read(keyboard, 65536):
                screen += more
                if screen.endswith(b"[y/N] "):
                    os.write(keyboard, b"y\n" if agrees(screen.decode(errors="replace")) else b"n\n")
        os.close(keyboard)
        return self.record(who, line, process.returncode, screen)

    def new_key(self, who: str, name: str = "id_ed25519") -> Path:
        """Returns the file with the public half."""
        file = ROOT / who / ".ssh" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.unlink(missing_ok=True)
        self.run(who, f"ssh-keygen -q -t ed25519 -N '' -f {file}")
        return file.with_suffix(".pub")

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
