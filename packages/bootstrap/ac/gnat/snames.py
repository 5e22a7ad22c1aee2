"""Writes snames.ads, snames.adb and snames.h, GNAT's table of predefined names, from their templates.

    python3 snames.py GCC/gcc/ada OUTPUT-DIRECTORY

gcc does this with xsnamest, an Ada program that needs the Spitbol library and so most of Ada. The output is the same.
"""

import re
import sys
from pathlib import Path

# "   Name_Abort : constant Name_Id := N + $;". Constants that begin with First_ and Last_ only mark a range.
NUMBERED = re.compile(r" +(\S+) +: constant Name_Id := N \+ \$;")
LITERAL = re.compile(r" +(Attribute|Convention|Pragma)_([^,)]*)[,)]")
CONVENTIONS = re.compile(r" +subtype (\S+) is (Convention_.*)\n +range (\S+) \.\. (\S+);")
INSERTION_POINT = re.compile(r"^(?:  (\w+)_ )?!! TEMPLATE.INSERTION.POINT\n", re.MULTILINE)


def number_names(template: str) -> tuple[str, list[str]]:
    """Returns the package specification with a number for each $, and the names in that order, without Name_."""
    lines: list[str] = []
    names: list[str] = []
    for line in template.splitlines(keepends=True):
        if match := NUMBERED.match(line):
            constant = match[1]
            number = len(names) - 1 if constant.startswith("Last_") else len(names)
            line = line.replace("$", f"{number:03}", 1)
            if constant.startswith("Name_"):
                names.append(constant.removeprefix("Name_"))
        lines.append(line)
    return "".join(lines), names


def spelling(name: str) -> str:
    """The text in the table of names: uParent is _parent, UP_RESULT is RESULT, Op_Add is Oadd, and Abort is abort."""
    if name.startswith("UP_"):
        return name.removeprefix("UP_").upper()
    if name.startswith("Op_"):
        return "O" + name.removeprefix("Op_").lower()
    return name.lstrip("u").lower().rjust(len(name), "_")


def body(template: str, names: list[str]) -> str:
    # Names of one character are in the table from the start.
    rows = "".join(f'     "{text}#" &\n' for text in map(spelling, names) if not re.fullmatch("[a-z]", text))
    return INSERTION_POINT.sub(lambda _: rows, template)


def header(template: str, specification: str, names: list[str]) -> str:
    members = {"Name": names, "Attr": [], "Convention": [], "Pragma": []}
    for line in specification.splitlines():
        if match := LITERAL.match(line):
            members[match[1].replace("Attribute", "Attr")].append(match[2])

    def enumerators(point: re.Match[str]) -> str:
        prefix = point[1]
        value = "(First_Name_Id + 256 + {})" if prefix == "Name" else "{}"
        return "".join(f"  {prefix}_{name:29}  = {value.format(n)},\n" for n, name in enumerate(members[prefix]))

    subtypes = "".join("\nSUBTYPE ({}, {}, \n   {}, {})".format(*parts) for parts in CONVENTIONS.findall(specification))
    declarations = INSERTION_POINT.sub(enumerators, template) + subtypes
    return f'#ifdef __cplusplus\nextern "C" {{\n#endif\n{declarations}\n\n#ifdef __cplusplus\n}}\n#endif\n'


def main(source: Path, output: Path) -> None:
    def template(suffix: str) -> str:
        return (source / f"snames.{suffix}-tmpl").read_text()

    specification, names = number_names(template("ads"))
    (output / "snames.ads").write_text(specification)
    (output / "snames.adb").write_text(body(template("adb"), names))
    (output / "snames.h").write_text(header(template("h"), specification, names))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(Path(sys.argv[1]), Path(sys.argv[2]))
