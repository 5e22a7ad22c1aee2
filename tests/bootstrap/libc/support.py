"""Paths and process helpers shared by the tests."""

import atexit
import os
import shutil
import subprocess
import tempfile
from functools import cache
from pathlib import Path

HERE = Path(__file__).resolve().parent
MUSL = HERE.parents[2] / "packages/core/musl"
WORK = Path(tempfile.mkdtemp(prefix="cairn-libc-"))
atexit.register(shutil.rmtree, WORK)


def run(*command: str | Path, data: bytes = b"") -> subprocess.CompletedProcess[bytes]:
    environment = {**os.environ, "LC_ALL": "C.UTF-8"}
    return subprocess.run(command, input=data, capture_output=True, cwd=WORK, env=environment, check=False)


def output(*command: str | Path, data: bytes = b"") -> str:
    """The output of a command that must succeed."""
    result = run(*command, data=data)
    assert result.returncode == 0, f"{command}: status {result.returncode}\n{result.stderr.decode()[:2000]}"
    return result.stdout.decode()


@cache
def program(name: str) -> Path:
    output("musl-gcc", "-O2", "-Wall", "-Werror", "-static", MUSL / f"programs/{name}.c", "-o", name)
    return WORK / name
