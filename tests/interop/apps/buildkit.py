"""Stock Docker, with the flags of docs/guides/applications.md."""

import atexit
import functools
import json
import os
import shutil
import subprocess
from pathlib import Path

from world import CHECKOUT, WORK

SCRIPT = CHECKOUT / "tools/golden/buildkit"
HOME = Path(os.environ.get("BUILDKIT_DIR", WORK / "buildkit"))
SHARED = HOME / "shared"
DEFAULT_DATE = 315619200


@functools.cache
def start() -> bool:
    if os.geteuid() or subprocess.run([SCRIPT, "start", HOME], capture_output=True, check=False).returncode:
        return False
    atexit.register(subprocess.run, [SCRIPT, "stop", HOME], check=False)
    return True


def docker(*words: object, date: int = DEFAULT_DATE) -> str:
    command, variables = ([SCRIPT, "docker", HOME, *words], os.environ | {"SOURCE_DATE_EPOCH": str(date)})
    ended = subprocess.run(command, env=variables, capture_output=True, text=True, check=False)
    assert ended.returncode == 0, ended.stderr
    return ended.stdout


def digest(directory: Path, *options: str, date: int = DEFAULT_DATE) -> str:
    context, image = SHARED / "context", SHARED / "image"
    for old in context, image:
        shutil.rmtree(old, ignore_errors=True)
    shutil.copytree(directory, context, symlinks=True)
    output = f"type=oci,dest={image},tar=false,rewrite-timestamp=true,compression=uncompressed,force-compression=true"
    docker("buildx", "build", "--provenance=false", "--network=none", "--output", output, *options, context, date=date)
    return json.loads((image / "index.json").read_text())["manifests"][0]["digest"]
