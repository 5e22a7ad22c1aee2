"""Repacks an archive with originals and regenerated files. Prints the replaced paths on one line, then the archive."""

import gzip
import sys
import tarfile
from pathlib import Path

import originals
from extraction import HOME, extract, read, write
from inventory import may_be_copy, survey
from m4_text import DEFINITION, body
from regenerate import Regeneration
from report import spell


def same_time(member: tarfile.TarInfo) -> tarfile.TarInfo:
    """With equal times, make does not try to run the generators."""
    member.mtime = 1_000_000_000
    return member


def main() -> None:
    tree = extract(Path("/archive"), HOME / "unpacked")
    generated, others = survey(tree)
    copies = list(filter(may_be_copy, others))
    replaced = {file.path for file in generated}
    # A file that cannot be regenerated stays empty, which shows whether the image needs it.
    for file in generated:
        write(tree / file.path, "")
    for path in copies:
        code = body(read(path), path.suffix == ".m4")
        found = originals.find(path.name, code)
        # The original cannot stand in for a file that defines other macros. Such a file stays, and must be read.
        if found and found[0] != code and set(DEFINITION.findall(code)) <= set(DEFINITION.findall(found[0])):
            write(path, found[0])
            path.chmod(0o755)
            replaced.add(str(path.relative_to(tree)))
    macros = "".join(read(path) for path in copies if path.name == "aclocal.m4")
    write(HOME / "aclocal/pkg.m4", originals.closest(macros, originals.lookup("file/pkg.m4")))
    regeneration = Regeneration(tree, generated, run_aclocal=True)
    regeneration.all()
    print(*map(spell, sorted(replaced | set(regeneration.results))), flush=True)
    with gzip.GzipFile("", "wb", 1, sys.stdout.buffer, 0) as packed, tarfile.open(fileobj=packed, mode="w|") as archive:
        for entry in sorted((HOME / "unpacked").iterdir()):
            archive.add(entry, entry.name, filter=same_time)


if __name__ == "__main__":
    main()
