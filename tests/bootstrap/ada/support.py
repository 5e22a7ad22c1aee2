"""Runs ac, gcc and the translated programs."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
AC = HERE.parents[2] / "packages/bootstrap/ac"
PROGRAMS = HERE / "programs"
CFLAGS = ["-w", "-fno-strict-aliasing", "-fwrapv", "-Wl,-z,execstack"]
BYTECODE = tempfile.TemporaryDirectory()  # Without it, every run of ac would compile ac again.

Result = subprocess.CompletedProcess[str]


def run(*command: object, **environment: str) -> Result:
    return subprocess.run(
        [str(each) for each in command],
        env=os.environ | environment,
        capture_output=True,
        encoding="latin-1",
        timeout=300,
        check=False,
    )


def ac(sources: Path, output: Path, *arguments: str, **environment: str) -> Result:
    path = [f"-I{each}" for each in (sources, PROGRAMS / "units", PROGRAMS / "predefined")]
    environment |= {"PYTHONPATH": str(AC), "PYTHONPYCACHEPREFIX": BYTECODE.name, "PYTHONDONTWRITEBYTECODE": ""}
    return run(sys.executable, "-m", "ac", *path, "-d", output, *arguments, **environment)


def compile_and_run(output: Path, level: str = "-O0") -> Result:
    """The result of gcc if it fails, or else of the program."""
    result = run("gcc", level, *CFLAGS, *sorted(output.glob("*.c")), "-o", output / "program")
    return result if result.returncode else run(output / "program")


class InDirectory(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.output = self.work / "out"

    def translate(self, files: dict[str, str], *arguments: str) -> Result:
        for name, text in files.items():
            (self.work / name).write_bytes(text.encode())
        return ac(self.work, self.output, *arguments)

    def assert_succeeded(self, result: Result) -> None:
        self.assertEqual((result.returncode, result.stderr), (0, ""))
