"""Installs AutoGen and each version of autoconf and automake in a directory of its own, and chooses among them."""

import os
import re
import shutil
import subprocess
from pathlib import Path

from extraction import HOME, Download, downloads, extract, files, read, write

AUTOGEN = HOME / "tools/autogen"


def prefix(tool: Download) -> Path:
    return HOME / "tools" / tool.path.name


def numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)]


def choose(name: str, version: str, supplier: str = "") -> Download | None:
    """That version, or else the next one, or else the newest."""
    tools = [tool for tool in downloads() if tool.name == name]
    tools.sort(key=lambda tool: (numbers(tool.version), tool.supplier != supplier))
    # A development snapshot such as 2.72.90 is closest to the release that follows it.
    later = [tool for tool in tools if numbers(tool.version) >= numbers(version)]
    return next(iter(later + tools[-1:]), None)


def relocate(tree: Path, target: Path) -> None:
    """Moves the scripts of a binary package, and the paths in them."""
    shutil.move(tree / "usr" if (tree / "usr").is_dir() else tree, target)
    old_prefix = r"(?:/usr|/opt/anaconda1anaconda2anaconda3)(?=/(?:bin|share)/(?:auto|aclocal))"
    for path in files(target):
        if not path.is_symlink() and (path.parent.name == "bin" or path.name in ("autom4te.cfg", "Config.pm")):
            write(path, re.sub(old_prefix, str(target), read(path)))
            path.chmod(0o755)
    for program in list((target / "bin").iterdir()):
        plain = program.with_name(re.sub(r"(-dickey|-?\d\.\d+)$", "", program.name))
        if not plain.exists():
            plain.symlink_to(program.name)


def install(tool: Download) -> None:
    tree, target = extract(tool.path, HOME / "unpacked"), prefix(tool)
    target.parent.mkdir(exist_ok=True)
    if (tree / "configure").exists():
        subprocess.run(f"./configure -q --prefix={target} && make -s install", shell=True, cwd=tree, check=True)
    else:
        relocate(tree, target)
    shutil.rmtree(HOME / "unpacked", ignore_errors=True)
    # automake refuses the aclocal.m4 of any other version, so it must be able to take that version's number.
    for path in target.glob("share/automake-*/Automake/Config.pm"):
        write(path, read(path).replace("our $VERSION = ", "our $VERSION = $ENV{STATED_VERSION} || "))
    # Its parser of versions rejects a snapshot's fourth number.
    for path in target.glob("share/automake-*/Automake/Version.pm"):
        write(path, read(path).replace("my ($ver) = @_;", r"my ($ver) = @_; $ver =~ s/^\d+\.\d+\.\d+\K\.\d+$//;"))
    # automake's own configure script needs an autoconf.
    os.environ["PATH"] += f":{target}/bin"


def autogen_command() -> list[str]:
    """Debian's program runs on Debian's libraries, through their loader."""
    libraries = f"{AUTOGEN}/usr/lib/x86_64-linux-gnu"
    glibc = f"{AUTOGEN}/lib/x86_64-linux-gnu"
    return [
        "env", "GUILE_AUTO_COMPILE=0", f"GUILE_SYSTEM_PATH={AUTOGEN}/usr/share/guile/3.0",
        f"GUILE_SYSTEM_COMPILED_PATH={libraries}/guile/3.0/ccache", f"GCONV_PATH={libraries}/gconv",
        f"{glibc}/ld-linux-x86-64.so.2", "--library-path", f"{glibc}:{libraries}",
        f"{AUTOGEN}/usr/bin/autogen", "--shell=/bin/sh",
    ]


if __name__ == "__main__":
    for download in downloads():
        if download.name in ("autoconf", "automake"):
            install(download)
        elif download.name.startswith("autogen"):
            extract(download.path, AUTOGEN)
