"""Finds the optional programs of a test, and skips the test by name if one is missing."""

import glob
import shutil
import subprocess
import unittest

FAKETIME = glob.glob("/usr/lib*/faketime/libfaketime.so.1") + glob.glob("/usr/lib/*/faketime/libfaketime.so.1")


def need(program: str) -> str:
    """The program's path."""
    if path := shutil.which(program):
        return path
    raise unittest.SkipTest(f"needs {program}")


def static_busybox() -> str:
    path = need("busybox")
    if subprocess.run([need("ldd"), path], capture_output=True, check=False).returncode == 0:
        raise unittest.SkipTest("needs a static busybox")
    return path


def shifted_clock(days: int) -> dict[str, str]:
    """The environment variables that move a program's clock."""
    if days == 0:
        return {}
    if not FAKETIME:
        raise unittest.SkipTest("needs libfaketime")
    return {"LD_PRELOAD": FAKETIME[0], "FAKETIME": f"{days:+}d", "NO_FAKE_STAT": "1"}
