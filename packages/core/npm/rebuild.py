"""rebuild.py MODULES FOLDER…: compiles each FOLDER's TypeScript, and puts it in the place of its copy in MODULES.

A FOLDER is an unpacked module whose source maps hold its sources. None of its JavaScript is kept.
"""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path


def is_module(script: Path) -> bool:
    manifest = next(folder / "package.json" for folder in script.parents if (folder / "package.json").exists())
    return bool(json.loads(manifest.read_text()).get("type") == "module")


def compiled(script: Path) -> str:
    link = re.search(r"^//# sourceMappingURL=(.+)", script.read_text(), re.MULTILINE)
    if not link:
        sys.exit(f"{script} names no source map")
    (source,) = json.loads((script.parent / link[1]).read_text())["sourcesContent"]
    command = ["esbuild", "--loader=ts", "--platform=node", "--format=" + ("esm" if is_module(script) else "cjs")]
    strict = '--tsconfig-raw={"compilerOptions": {"alwaysStrict": true}}'
    return subprocess.check_output([*command, strict], input=str(source), text=True)


def version(folder: Path) -> list[int]:
    return [int(part) for part in json.loads((folder / "package.json").read_text())["version"].split(".")]


for folder in map(Path, sys.argv[2:]):
    place = Path(sys.argv[1], json.loads((folder / "package.json").read_text())["name"])
    if version(folder) < version(place):
        sys.exit(f"{place} is newer than {folder}: update its line in the Containerfile")
    shutil.rmtree(place)
    shutil.copytree(folder, place, ignore=shutil.ignore_patterns("*.map", "*.ts", "README.md"))
    for script in folder.rglob("*.js"):
        # A minified bundle does what the file beside it does.
        (place / script.relative_to(folder)).write_text(compiled(script.with_name(script.name.replace(".min.", "."))))
