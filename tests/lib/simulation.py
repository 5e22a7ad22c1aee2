"""The one simulated team: people who run the real cairn, each with a home, a store, keys and a clock that can be moved.

A subclass says where their files are, and what they have released. tool/gate shares one tree, tool/team has clones and
a web server, and tool/model plays random histories.
"""

import atexit
import dataclasses
import json
import os
import shutil
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path

from programs import shifted_clock

CHECKOUT = Path(__file__).resolve().parents[2]
CAIRN = os.path.abspath(shutil.which(os.environ.get("CAIRN", "")) or CHECKOUT / "target/release/cairn")

# A line for the shell, or the words of a command.
Command = str | Sequence[object]


def work_directory(name: str) -> Path:
    """It is removed at the end, and the gpg agents in it are stopped."""
    work = Path(tempfile.mkdtemp(prefix=f"{name}."))

    @atexit.register
    def clean_up() -> None:
        for home in [*work.glob("gnupg"), *work.glob("*/.gnupg")] if shutil.which("gpgconf") else []:
            subprocess.run(["gpgconf", "--homedir", home, "--kill", "all"], check=False)
        shutil.rmtree(work)

    return work


def words_of(command: Command) -> list[str]:
    return ["sh", "-c", command] if isinstance(command, str) else [str(word) for word in command]


@dataclasses.dataclass
class Result:
    status: int
    text: str

    def objects(self) -> list[dict]:
        return [json.loads(line) for line in self.text.splitlines() if line.startswith("{")]


class Simulation:
    """All that changes is below `root`, so there is one of each subclass at a time."""

    root: Path

    def __init__(self, saved: Path | None = None) -> None:
        self.day = 0
        self.log: list[str] = []
        self.restore(saved)

    def restore(self, saved: Path | None) -> None:
        shutil.rmtree(self.root, ignore_errors=True)
        if saved:
            shutil.copytree(saved, self.root, symlinks=True)

    def save(self, name: str) -> Path:
        return Path(shutil.copytree(self.root, self.root.with_name(name), symlinks=True))

    def home(self, who: str) -> Path:
        return self.root / who

    def directory(self, who: str) -> Path:
        """Where the person types."""
        return self.home(who) / "clone"

    def store(self, who: str) -> Path:
        return self.home(who) / "store"

    def variables(self, who: str) -> dict[str, str]:
        """Nobody reaches a container engine, or is asked a question without a terminal."""
        identity = {"GIT_AUTHOR_NAME": who, "GIT_COMMITTER_NAME": who, "EMAIL": f"{who}@example.org"}
        places = {"HOME": str(self.home(who)), "CAIRN_HOME": str(self.store(who)), "PATH": os.environ["PATH"]}
        return identity | places | {"DOCKER_HOST": f"unix://{self.root}/no-docker", "CAIRN_YES": "1"}

    def start(self, who: str, command: Command, days: int = 0, **streams: int) -> subprocess.Popen[bytes]:
        """Its clock is `days` ahead. Unless `streams` say otherwise, it has no input and one pipe for all output."""
        self.directory(who).mkdir(parents=True, exist_ok=True)
        streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT} | streams
        variables = self.variables(who) | shifted_clock(days)
        return subprocess.Popen(words_of(command), cwd=self.directory(who), env=variables, **streams)

    def note(self, who: str, command: Command, status: int, output: bytes) -> Result:
        """Adds a finished command to the log."""
        text = output.decode(errors="replace").replace("\r\n", "\n")
        self.log.append(f"day {self.day}, {who}$ {command}    # {status}\n{text}")
        assert "panicked at" not in text, self.log[-1]
        return Result(status, text)

    def execute(self, who: str, command: Command, status: int | None = 0, days: int = 0) -> Result:
        """It must end with `status`, if that is given."""
        with self.start(who, command, days) as process:
            output, _ = process.communicate()
        result = self.note(who, command, process.returncode, output)
        assert status in (None, result.status), f"the status is not {status}: {self.log[-1]}"
        return result

    def gpg_key(self, who: str, usage: str = "sign", algorithm: str = "ed25519", days: int = 0) -> None:
        line = f"gpg --batch --passphrase= --quick-generate-key {who}@example.org {algorithm} {usage} never"
        self.execute(who, line, days=days)

    def ssh_key(self, who: str, name: str = "id_ed25519") -> Path:
        """Makes or replaces a key. Returns the file with the public half."""
        file = self.home(who) / ".ssh" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.unlink(missing_ok=True)
        self.execute(who, f"ssh-keygen -q -t ed25519 -N '' -f {file}")
        return file.with_suffix(".pub")
