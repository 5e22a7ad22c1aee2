"""spp.py [-be] [-nel] [-KKEY]… [-DNAME=VALUE]… -iIN -oOUT: expands a source template, and appends it to OUT.

It takes the place of upstream's Spp, which is written in Java.

    #if[key] … #else[key] … #end[key]    lines that depend on -Kkey; `!key` negates
    {#if[key]?yes:no}                    the same within a line
    $name$                               the value from -D
    #begin … #end                        with -be, the part of the template to use

Lines that are dropped become empty, unless -nel is given.
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

DIRECTIVE = re.compile(r"#(if|else|end)\[(!?\w+)\]")
CHOICE = re.compile(r"\{#if\[(!?\w+)\]\?([^{#:}]+)(?::([^{#:}]+))?\}")
VARIABLE = re.compile(r"\$([\w-]+)\$")
WARNING = "// -- This file was mechanically generated: Do not edit! -- //"


def expand(lines: list[str], keys: list[str], values: dict[str, str]) -> Iterator[str | None]:
    """Yields None for a line that is dropped."""

    def holds(test: str) -> bool:
        return test[1:] not in keys if test[0] == "!" else test in keys

    conditions: list[bool] = []
    for line in lines:
        if directive := DIRECTIVE.match(line):
            if directive[1] == "end":
                conditions.pop()
            else:
                conditions.append(holds(directive[2]) if directive[1] == "if" else not conditions.pop())
        if directive or not all(conditions):
            yield None
        elif line.startswith("#warn"):
            yield WARNING
        elif line.lstrip().startswith("// ##"):
            yield ""
        else:
            line = CHOICE.sub(lambda match: match[2] if holds(match[1]) else match[3] or "", line)
            yield VARIABLE.sub(lambda match: values[match[1]], line)


def option(prefix: str) -> list[str]:
    return [each.removeprefix(prefix) for each in sys.argv[1:] if each.startswith(prefix)]


def main() -> None:
    lines = Path(option("-i")[0]).read_text().splitlines()
    if option("-be"):
        lines = lines[lines.index("#begin") + 1 : [*lines, "#end"].index("#end")]
    # In a value, a backslash quotes the next character.
    values = dict(re.sub(r"\\(.)", r"\1", each).split("=", 1) for each in option("-D"))
    dropped = "" if option("-nel") else "\n"
    with open(option("-o")[0], "a") as output:
        output.writelines(dropped if line is None else line + "\n" for line in expand(lines, option("-K"), values))


if __name__ == "__main__":
    main()
