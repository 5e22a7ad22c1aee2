"""messages.py NAME.properties: prints the class NameProperties, through which javac's code names its messages.

`compiler.err.not.stmt` becomes the field `Errors.NotStmt`. A message that follows a comment such as `# 0: symbol, 1: type`
becomes a method instead. Upstream's generator gives the parameters those types; here they are all Object.
"""

import re
import sys
from pathlib import Path

CLASSES = {"err": "Error", "warn": "Warning", "note": "Note", "misc": "Fragment"}
MESSAGE = re.compile(r"^(?:(# 0: .*)\n)?(\w+)\.(\w+)\.([\w.-]+) *=", re.MULTILINE)


def member(type_: str, prefix: str, key: str, comment: str) -> str:
    name = "".join(word[0].upper() + word[1:] for word in re.split("[.-]", key))
    parameters = [f"arg{number}" for number in re.findall(r"(\d+):", comment)]
    value = f'new {type_}("{prefix}", "{key}"{"".join(", " + each for each in parameters)})'
    if not parameters:
        return f"public static final {type_} {name} = {value};"
    return f"public static {type_} {name}({', '.join('Object ' + each for each in parameters)}) {{ return {value}; }}"


def main() -> None:
    path = Path(sys.argv[1])
    messages = MESSAGE.findall(path.read_text())
    print("package com.sun.tools.javac.resources;")
    print("import com.sun.tools.javac.util.JCDiagnostic;")
    print(f"public class {path.stem.capitalize()}Properties {{")
    for wanted, name in CLASSES.items():
        print(f"    public static class {name}s {{")
        for comment, prefix, kind, key in messages:
            if kind == wanted:
                print("        " + member(f"JCDiagnostic.{name}", prefix, key, comment))
        print("    }")
    print("}")


if __name__ == "__main__":
    main()
