"""Unpacks images into a directory, and measures a job inside such a directory."""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent
TREE = HERE.parents[2]
CAIRN = os.environ.get("CAIRN", str(TREE / "target/release/cairn"))


class Result(NamedTuple):
    answer: str
    cpu_seconds: float
    # Of the largest process.
    peak_megabytes: int


def output(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, cwd=TREE).stdout


def ours(work: Path, images: list[str]) -> Path:
    root = work / "root"
    (root / "dev/shm").mkdir(parents=True)
    (root / "dev/shm").chmod(0o1777)
    (root / "proc").mkdir()
    for image in images:
        output(CAIRN, "export", "-q", image, work / "image.tgz")
        output("tar", "-xf", work / "image.tgz", "-C", work)
        for layer in json.loads((work / "manifest.json").read_text())[0]["Layers"]:
            output("tar", "-xf", work / layer, "-C", root)
    output("cp", "-a", "/dev/null", "/dev/urandom", root / "dev")
    return root


def run(root: Path, script: str, job: str, settings: str = "") -> Result:
    """Runs a script of /bench as an ordinary user, with the variables in `settings`."""
    with tempfile.NamedTemporaryFile("r") as peak:
        # The peak that wait4 reports would include this interpreter, from before the exec.
        command = ["time", "--format=%M", f"--output={peak.name}"]
        command += ["unshare", f"--root={root}", "--ipc", "--pid", "--kill-child", "--mount-proc"]
        command += ["--setuid=1000", "--setgid=1000", "/usr/bin/env", "-i", "PATH=/usr/bin:/usr/sbin:/bin"]
        command += [*settings.split(), "sh", f"/bench/{script}", job]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as child:
            assert child.stdout
            answer = child.stdout.read()
            _, status, usage = os.wait4(child.pid, 0)
        if status:
            sys.exit(f"{job} failed in {root}")
        return Result(answer, usage.ru_utime + usage.ru_stime, int(peak.read()) // 1024)


def run_on_one_processor(root: Path, script: str, job: str, settings: str = "") -> Result:
    """Binds only the calling thread, so later builds keep all processors."""
    os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
    return run(root, script, job, settings)
