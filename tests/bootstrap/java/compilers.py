"""Runs jc, and Debian's JDK 17."""

import os
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
LIBRARY = ROOT / "out/java/sources/java.base"
JAVA = next(Path("/usr/lib/jvm").glob("java-17-openjdk-*/bin/java"))


def try_jc(output: Path, *arguments: str | Path) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-B", "-m", "jc", "--source-path", LIBRARY, "-d", output, *arguments]
    environment = os.environ | {"PYTHONPATH": str(ROOT / "packages/bootstrap/jc")}
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)


def try_java(*arguments: str | Path) -> subprocess.CompletedProcess[str]:
    command = [JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", f"@{HERE}/tools/options", *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def output_of(result: subprocess.CompletedProcess[str]) -> str:
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def jc(output: Path, *arguments: str | Path) -> None:
    output_of(try_jc(output, *arguments))


def java(*arguments: str | Path) -> str:
    return output_of(try_java(*arguments))


def javac(output: Path, *arguments: str | Path) -> None:
    java("com.sun.tools.javac.Main", "-encoding", "UTF-8", "-XDstringConcat=inline", "-d", output, *arguments)
