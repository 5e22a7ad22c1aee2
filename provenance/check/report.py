"""Compares the shipped files with regenerated ones and originals. Prints the record, an empty line, and the diffs."""

import json
import os
import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path
from urllib.parse import quote

import originals
from extraction import HOME, files, read, write
from inventory import Generated, load, may_be_copy
from m4_text import body, heading, statements

SHIPPED = HOME / "shipped/files"
# A file that cannot be regenerated is shown in full up to this length, so that it can be read and accepted.
READABLE_LINES = 2000
# What aclocal itself writes around the macros that it copies. Neither can carry a command.
ACLOCAL_LINES = re.compile(
    r"m4_include\(\[[\w./+~-]+\.m4\]\)\n"
    r"|m4_ifndef\(\[AC_CONFIG_MACRO_DIRS\], \[(?:m4_defun|_AM_CONFIG_MACRO_DIRS|AC_CONFIG_MACRO_DIRS|\$@|[][(), ])+\n"
    r"|m4_ifndef\(\[AC_AUTOCONF_VERSION\],\s+\[m4_copy\(\[m4_PACKAGE_VERSION\], \[AC_AUTOCONF_VERSION\]\)\]\)dnl\n"
    r"|m4_if\(m4_defn\(\[AC_AUTOCONF_VERSION\]\), \[[0-9a-z.-]+\],,\s+\[m4_warning\(\[[A-Za-z0-9\s.,'`-]+\]\)\]\)\n"
)
# Plain file names for `make dist`, which depend on what was in the maintainer's directory.
DISTRIBUTED_FILES = re.compile(r"(?m)^am__DIST_COMMON =(?:[\w./+~ \t-]|\\\n|\$\((?:top_)?srcdir\))*\n")


def spell(path: str) -> str:
    return quote(os.fsencode(path), safe="/+")


def normal(text: str, generator: str) -> str:
    """Without what depends on where and when the generator ran."""
    if generator in ("bison", "flex", "gperf"):
        text = re.sub(r'(?m)(?<!\\\n)^#line \d+ "[\w./<>+-]+"\n', "", text)
        text = re.sub(r"\bYY_\w+_INCLUDED\b", "YY_INCLUDED", text)
        text = re.sub(r"(?m)^/\* Command-line: (?:(?!\*/).)*\*/\n", "", text).lstrip("\n")
    if generator == "automake":
        text = re.sub(r"(?m)^(# Copyright \(C\) 1994)-\d+", r"\1", text)
        text = re.sub(r"(?m)^(# from AX_AM_MACROS_STATIC) on [\w :]+$", r"\1", text)
        text = DISTRIBUTED_FILES.sub("am__DIST_COMMON =\n", text)
        # One more target would otherwise rewrap the whole list.
        text = re.sub(r"(?m)^\.PHONY:(?:.*\\\n)*.*", lambda rule: re.sub(r" (\\\n\t)?", " \\\\\n\t", rule[0]), text)
    return text.rstrip("\n") + "\n"


def diff(expected: str, shipped: str) -> str:
    write(HOME / "expected", expected)
    write(HOME / "actual", shipped)
    result = subprocess.run(["diff", "-a", "-U2", "expected", "actual"], cwd=HOME, capture_output=True, check=False)
    if result.returncode != 1:
        sys.exit(f"diff failed: {result.stderr!r}")
    return result.stdout.decode("latin-1").split("\n", 2)[2]


class Report:
    def __init__(self) -> None:
        self.equal: dict[tuple[str, str], list[str]] = defaultdict(list)
        self.listed: dict[tuple[str, str], list[str]] = defaultdict(list)
        # Files with the same name and generator usually differ in the same way, so they are read together.
        self.diffs: dict[tuple[str, str], dict[str, str]] = defaultdict(dict)

    def compare(self, state: str, path: str, expected: str, shipped: str, tool: str) -> None:
        if expected == shipped:
            self.equal[state, tool].append(path)
        else:
            self.diffs[Path(path).name, tool][spell(path)] = diff(expected, shipped)

    def generated(self, file: Generated, run: list[str] | None, text: str) -> None:
        shipped = normal(read(SHIPPED / file.path), file.generator)
        if run and text:
            self.compare("regenerated", file.path, normal(text, file.generator), shipped, run[0])
            return
        if run:
            reason = f"{run[0]}: {run[1][:160] or 'it does not write this file'}"
        else:
            reason = f"not regenerated: needs {file.generator} {file.version}".strip()
        if shipped.count("\n") <= READABLE_LINES:
            self.compare("regenerated", file.path, "", shipped, f"an empty file ({reason})")
        else:
            self.listed["unchecked", reason].append(file.path)

    def copy(self, path: str) -> None:
        name, text = Path(path).name, read(SHIPPED / path)
        code = body(text, name.endswith(".m4"))
        if name == "aclocal.m4" and re.search(r"generated automatically by aclocal|AC_DEFUN\(\[AM_INIT_AUTOMAKE", text):
            self.collection(path, text)
        elif may_be_copy(Path(path)) and (found := originals.find(name, code)):
            self.compare("copied", path, found[0], code, found[1])
        else:
            self.listed["own", "no known original"].append(path)

    def collection(self, path: str, text: str) -> None:
        """aclocal.m4 joins macros from many files, so each is looked up by itself."""
        shipped = [one for one in statements(text) if not ACLOCAL_LINES.fullmatch(one)]
        expected = []
        for one in shipped:
            versions = originals.lookup(f"statement/{heading(one)}")
            expected.append(one if one in versions else originals.closest(one, versions))
        self.compare("copied", path, "".join(expected), "".join(shipped), "the macros in generators.tsv")

    def text(self) -> str:
        rows = [[state, str(len(paths)), tool] for (state, tool), paths in sorted(self.equal.items())]
        if equal := sorted(path for paths in self.equal.values() for path in paths):
            rows.append(["equal", " ".join(map(spell, equal))])
        rows += [[state, " ".join(map(spell, paths)), why] for (state, why), paths in sorted(self.listed.items())]
        sections = []
        for (_, tool), diffs in sorted(self.diffs.items()):
            digest, shown = originals.key("\n".join(diffs.values())), without_repeats(diffs)
            lines = len(re.findall(r"(?m)^[-+]", shown))
            rows.append(["differs", " ".join(diffs), f"{lines} line{'s' * (lines != 1)} against {tool}", digest])
            sections.append(f"difference {digest}: - is {tool}, + is the archive\n{shown}")
        record = "".join("\t".join(re.sub(r"[^ -~]", "?", field).strip() for field in row) + "\n" for row in rows)
        return f"files\t{sum(1 for _ in files(SHIPPED))}\t{spell(sys.argv[1])}\n{record}\n{''.join(sections)}"


def without_repeats(diffs: dict[str, str]) -> str:
    """Each distinct hunk, at the first place that has it."""
    hunks: dict[str, str] = {}
    for path, text in diffs.items():
        for position, hunk in re.findall(r"(?m)^(@@.*)\n((?:[^@].*\n)*)", text):
            hunks.setdefault(hunk, f"{position} {path}\n")
    return "".join(place + hunk for hunk, place in hunks.items())


def main() -> None:
    report, results = Report(), json.loads(read(HOME / "output/results.json"))
    generated = {file.path: file for file in load(HOME / "shipped")}
    for path in (str(file.relative_to(SHIPPED)) for file in files(SHIPPED)):
        if path in generated:
            report.generated(generated[path], results["runs"].get(path), results["texts"].get(path, ""))
        else:
            report.copy(path)
    sys.stdout.buffer.write(report.text().encode("latin-1"))


if __name__ == "__main__":
    main()
