"""patch_pip.py PATCH ROOT: patches both the installed pip and the wheel that venv installs, and writes them below ROOT.

PATCH may change only MODULE.
"""

import base64
import hashlib
import py_compile
import re
import subprocess
import sys
import sysconfig
from pathlib import Path
from zipfile import ZipFile

MODULE = "pip/_internal/cli/base_command.py"


def update_record(record: bytes, module: bytes) -> bytes:
    digest = base64.urlsafe_b64encode(hashlib.sha256(module).digest()).decode().rstrip("=")
    return re.sub(rf"{MODULE},\S+", f"{MODULE},sha256={digest},{len(module)}", record.decode()).encode()


def below(root: Path, path: Path) -> Path:
    target = root / path.relative_to("/")
    target.parent.mkdir(parents=True, exist_ok=True)
    return target


def patch_installed(patch: Path, root: Path) -> bytes:
    """Returns the patched module."""
    packages = Path(sysconfig.get_path("purelib"))
    original = packages / MODULE
    patched = below(root, original)
    patched.write_bytes(original.read_bytes())
    subprocess.run(["patch", "-p1"], input=patch.read_bytes(), cwd=below(root, packages), check=True)
    by_hash = py_compile.PycInvalidationMode.CHECKED_HASH
    py_compile.compile(str(patched), dfile=str(original), doraise=True, invalidation_mode=by_hash)
    module = patched.read_bytes()
    (record,) = packages.glob("pip-*.dist-info/RECORD")
    below(root, record).write_bytes(update_record(record.read_bytes(), module))
    return module


def patch_wheel(module: bytes, root: Path) -> None:
    (wheel,) = Path(sysconfig.get_path("stdlib")).glob("ensurepip/_bundled/pip-*.whl")
    with ZipFile(wheel) as old, ZipFile(below(root, wheel), "w") as new:
        for entry in old.infolist():
            content = module if entry.filename == MODULE else old.read(entry)
            new.writestr(entry, update_record(content, module) if entry.filename.endswith("/RECORD") else content)


def main(patch: Path, root: Path) -> None:
    patch_wheel(patch_installed(patch, root), root)


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
