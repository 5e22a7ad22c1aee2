"""An application in a directory, with a store and a user who knows no package tree."""

import os
import shutil
import socket
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from world import CAIRN, ENVIRONMENT, WORK

SHELL = 'FROM scratch AS shell\nCOPY busybox /bin/\nRUN ["/bin/busybox", "--install", "-s", "/bin"]\n'


class ApplicationTest(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(tempfile.mkdtemp(dir=WORK))
        self.dir = self.root / "my app"
        self.dir.mkdir()
        self.environment = ENVIRONMENT | {"CAIRN_HOME": str(self.root / "store")}
        self.prefix: list[str] = []

    def write(self, name: str, text: str) -> Path:
        path = self.dir / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.encode())
        return path

    def read(self, name: str) -> str:
        return (self.dir / name).read_bytes().decode()

    def with_shell(self, lines: str) -> None:
        shutil.copy(shutil.which("busybox"), self.dir)
        self.write("Dockerfile", SHELL + lines + "\n")

    def call(self, *command: object, status: int = 0, **variables: str) -> str:
        """Both output streams of a command in the application's directory."""
        words = self.prefix + [str(word) for word in command]
        ended = subprocess.run(
            words, cwd=self.dir, env=self.environment | variables, capture_output=True, text=True, check=False
        )
        self.assertEqual(ended.returncode, status, f"{words}\n{ended.stdout}{ended.stderr}")
        return ended.stdout + ended.stderr

    def cairn(self, *words: object, status: int = 0, **variables: str) -> str:
        return self.call(CAIRN, *words, status=status, **variables)

    def digest(self, *options: str) -> str:
        return self.cairn("build", *options, ".").split()[0]

    def files(self, *options: str) -> Path:
        """Builds, and returns a new directory with the image's files."""
        out = Path(tempfile.mkdtemp(dir=self.root))
        self.cairn("build", *options, "--output", f"type=local,dest={out}", ".")
        return out

    def start(self, *command: object, **variables: str) -> subprocess.Popen[bytes]:
        quiet = subprocess.DEVNULL
        process = subprocess.Popen(map(str, command), env=os.environ | variables, stdout=quiet, stderr=quiet)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def require(self, condition: object, what: str) -> None:
        if not condition:
            self.skipTest(f"needs {what}")


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def wait_for(port: int) -> None:
    for _ in range(1200):
        with socket.socket() as client:
            if client.connect_ex(("127.0.0.1", port)) == 0:
                return
        time.sleep(0.05)
    raise TimeoutError(port)
