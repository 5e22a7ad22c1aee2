"""Starts pallets in Docker for a test, and removes them afterwards. No container has a network but its loopback."""

import functools
import gzip
import lzma
import os
import subprocess
import tempfile
import time
import unittest
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

KILLS = int(os.environ.get("KILLS", "2"))
LOCKED_DOWN = ("--read-only", "--tmpfs=/tmp", "--cap-drop=ALL", "--security-opt=no-new-privileges")
TESTS_OF_OUR_BUILD: set[Callable[..., None]] = set()


def needs_our_build(test: Callable[..., None]) -> Callable[..., None]:
    """Marks a test that depends on our patches, paths or C library, so that it is not run on Debian's server."""
    TESTS_OF_OUR_BUILD.add(test)
    return test


def run(*command: str | Path, stdin: str = "", cwd: Path | None = None) -> str:
    done = subprocess.run(command, input=stdin, cwd=cwd, capture_output=True, text=True, timeout=600, check=False)
    if done.returncode:
        raise AssertionError(f"{command} exited with {done.returncode}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
    return done.stdout.strip()


def sql_files() -> dict[str, str | bytes]:
    """One init file of each SQL suffix. Together they fill the table t with 1, 2 and 3."""
    return {
        "0.sql": "\ufeffCREATE TABLE t (n int);\r\n",
        "1.sql.gz": gzip.compress(b"INSERT INTO t VALUES (1)"),
        "2.sql.xz": lzma.compress(b"INSERT INTO t VALUES (2)"),
        "3.sql.zst": subprocess.check_output("zstd", input=b"INSERT INTO t VALUES (3)"),
    }


@functools.cache
def image(pallet: str) -> str:
    cairn, name = os.environ["CAIRN"], f"pallet/{pallet}"
    if run(cairn, "build", "--quiet", "--dry-run", name):
        print(f"\nnot run: the store lacks {name}", flush=True)
        raise unittest.SkipTest(f"cairn build {name}")
    run("sh", "-c", '"$0" --quiet export --local "$1" - | docker load', cairn, name)
    return f"localhost/{name}"


class Container:
    def __init__(self, name: str) -> None:
        self.name = name

    def exec(self, *command: str, stdin: str = "") -> str:
        return run("docker", "exec", "-i", self.name, *command, stdin=stdin)

    def sh(self, script: str) -> str:
        return self.exec("sh", "-ec", script)

    def logs(self) -> str:
        return run("sh", "-c", 'docker logs "$0" 2>&1', self.name)

    def state(self, field: str) -> str:
        return run("docker", "inspect", "--format", "{{.State." + field + "}}", self.name)

    def docker(self, *command: str) -> str:
        return run("docker", *command, self.name)

    def until(self, script: str) -> str:
        """Repeats the script until it succeeds."""
        try:
            return self.exec("timeout", "180", "sh", "-c", 'until out=$(sh -c "$0"); do sleep .4; done; echo "$out"', script)
        except AssertionError:
            raise AssertionError(f"`{script}` never succeeded:\n{self.logs()[-4000:]}") from None


class ServiceTest(unittest.TestCase):
    pallet: str
    # A command that succeeds once the server accepts clients.
    health: str

    @classmethod
    def setUpClass(cls) -> None:
        image(cls.pallet)

    def directory(self, files: Mapping[str, str | bytes] | None = None, owner: str = "0:0", mode: int = 0o755) -> Path:
        """A directory to mount. Files that begin with #! are executable."""
        top = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, content in (files or {}).items():
            data = content.encode() if isinstance(content, str) else content
            (top / name).parent.mkdir(parents=True, exist_ok=True)
            (top / name).write_bytes(data)
            (top / name).chmod(0o755 if data.startswith(b"#!") else 0o644)
        run("chown", "-R", owner, top)
        top.chmod(mode)
        return top

    def mount(self, path: str, content: str | Mapping[str, str | bytes]) -> str:
        """The option that mounts a file or directory with this content, read-only."""
        source = self.directory({"file": content}) / "file" if isinstance(content, str) else self.directory(content)
        return f"--volume={source}:{path}:ro"

    def launch(
        self, *options: str, command: Sequence[str] = (), beside: Container | None = None, pallet: str = ""
    ) -> Container:
        network = f"--network=container:{beside.name}" if beside else "--network=none"
        container = Container(run("docker", "run", "-d", network, *options, image(pallet or self.pallet), *command))
        self.addCleanup(container.docker, "rm", "--force", "--volumes")
        return container

    def start(self, *options: str, command: Sequence[str] = (), beside: Container | None = None) -> Container:
        container = self.launch(*options, command=command, beside=beside)
        container.until(self.health)
        return container

    def stop(self, container: Container) -> None:
        container.docker("stop", "-t", "60")
        self.assertEqual(container.state("ExitCode"), "0", container.logs())

    def refuses(self, pattern: str, *options: str, command: Sequence[str] = ()) -> str:
        container = self.launch(*options, command=command)
        self.assertNotEqual(run("timeout", "90", "docker", "wait", container.name), "0")
        self.assertRegex(container.logs(), pattern)
        return container.logs()

    def survives_kills(self, server: Container, writer: str, stored: Callable[[], int]) -> None:
        """`writer` adds one record after another, and prints their total each time one is acknowledged."""
        for kill in range(KILLS):
            command = ["docker", "exec", server.name, "sh", "-c", writer]
            with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as client:
                first = client.stdout.readline()
                time.sleep(kill % 5 / 20)
                server.docker("kill")
                acknowledged = max(int(line) for line in (first + client.stdout.read()).split() if line.isdigit())
            server.docker("start")
            server.until(self.health)
            self.assertGreaterEqual(stored(), acknowledged)

    def released_volume(self, name: str, release: str = "db8c1b0") -> Path:
        """A volume that a released pallet wrote, or its scripts."""
        top = self.directory()
        run("tar", "--numeric-owner", "-xpf", Path(__file__).with_name(f"volumes-{release}.tar.zst"), "-C", top, name)
        return top / name
