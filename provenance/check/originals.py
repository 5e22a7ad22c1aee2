"""An index of the files that projects copy from gnulib, gettext, libtool, automake and others."""

import functools
import hashlib
import json
import re
import shutil
import zipfile
from collections import defaultdict
from collections.abc import Iterator

import git_bundle
from extraction import HOME, Download, downloads, extract, files, read
from m4_text import DEFINITION, body, heading, statements

INDEX = HOME / "originals"
# How gnulib's makefiles begin.
MAKEFILES = {"GNUmakefile": "# Having a separate GNUmakefile", "maint.mk": "# -*-Makefile-*-"}
# Each text, with the release that has it.
Versions = dict[str, str]


def key(text: str) -> str:
    return hashlib.sha256(text.encode("latin-1")).hexdigest()


@functools.cache
def index() -> zipfile.ZipFile:
    return zipfile.ZipFile(INDEX)


@functools.cache
def lookup(entry: str) -> Versions:
    return json.loads(index().read(entry)) if entry in index().NameToInfo else {}


def closest(text: str, versions: Versions) -> str:
    lines = set(text.split("\n"))
    return min(versions, key=lambda version: len(lines ^ set(version.split("\n"))), default="")


def find(name: str, text: str) -> tuple[str, str] | None:
    """The closest original of a file's body, and its release. None if the file is not a copy."""
    if release := lookup("hashes").get(key(text)):
        return text, release
    versions = lookup("file/" + re.sub(r".*(?=\.(guess|sub)$)", "config", name, count=1))
    original = closest(text, versions)
    macros = set(DEFINITION.findall(original))
    shares_only_the_name = name.endswith(".m4") and not any(macro in text for macro in macros)
    if name in MAKEFILES:
        lines = set(text.split("\n"))
        shares_only_the_name = len(lines & set(original.split("\n"))) * 2 < len(lines)
    return None if not versions or shares_only_the_name else (original, versions[original])


def history(bundle: bytes) -> Iterator[tuple[str, str]]:
    """Macro files and scripts. Their names are taken from their text, and serve only to find a close version."""
    def is_wanted(data: bytes) -> bool:
        return len(data) < 400_000 and data.startswith((b"# ", b"#!", b"#s", b"##", b"#\n", b"dnl", b"AC_"))

    for data in git_bundle.blobs(bundle, is_wanted):
        text = data.decode("latin-1")
        if makefile := next((name for name, start in MAKEFILES.items() if text.startswith(start)), None):
            yield makefile, text
        elif text.startswith(("#!", "# Makefile")):
            yield next((name for name in ("config.guess", "config.sub") if name in text[:2500]), ""), text
        else:
            name = re.match(r"(?:#|dnl) ([\w+.-]+\.m4)", text)
            yield name[1] if name else ".m4", text


def contents(download: Download) -> Iterator[tuple[str, str, bool]]:
    """Name and text of each file that could be copied, and whether aclocal could have installed it."""
    tree = extract(download.path, HOME / "unpacked")
    # gettext keeps the files of all its releases in an inner archive.
    for inner in tree.glob("share/gettext/archive.dir.tar.*"):
        extract(inner, tree / "releases")
    for path in files(tree):
        if path.is_symlink() or {"t", "tests", "modules", "doc"} & set(path.parts):
            continue
        if path.suffix == ".bundle":
            yield from ((name, text, False) for name, text in history(path.read_bytes()))
        elif path.suffix == ".m4":
            if path.parent.name.startswith(("m4", "aclocal")) and not path.name.startswith("gnulib-ca"):
                yield path.name, read(path), True
        elif path.suffix in ("", ".sh", ".guess", ".sub", ".rpath") or path.name in ("Makefile.in.in", "maint.mk"):
            text = read(path)
            if text.startswith("#") and path.name != "configure":
                yield path.name, text, False
    shutil.rmtree(HOME / "unpacked")


def main() -> None:
    entries: dict[str, Versions] = defaultdict(dict)
    for download in downloads():
        release = str(download)
        for name, text, is_installed in contents(download):
            if name == "gnulib-comp.m4":
                continue
            # aclocal and libtoolize drop the lines that begin with ##.
            short = re.sub(r"(?m)^##.*\n", "", text) if is_installed else text
            for version in dict.fromkeys([text, short]):
                code = body(version, name.endswith(".m4"))
                entries["hashes"].setdefault(key(code), release)
                if name not in ("", ".m4"):
                    entries[f"file/{name}"].setdefault(code, release)
            for statement in statements(short) if is_installed else ():
                entries[f"statement/{heading(statement)}"].setdefault(statement, release)
    with zipfile.ZipFile(INDEX, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for entry, versions in entries.items():
            archive.writestr(entry, json.dumps(versions))


if __name__ == "__main__":
    main()
