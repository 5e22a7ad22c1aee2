"""Translates Ada units to GNU C, for bootstrapping GNAT."""

import argparse
import gc
import sys
from pathlib import Path

from ac import errors
from ac.check import library
from ac.emit import elaboration, units
from ac.model import sources

RUNTIME = Path(__file__).parent / "runtime"


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="ac", description=__doc__)
    parser.add_argument(
        "-I", dest="sources", action="append", required=True, type=Path, metavar="DIR", help="look for sources here"
    )
    parser.add_argument("-d", dest="output", required=True, type=Path, metavar="DIR", help="write C files here")
    parser.add_argument(
        "--bind", action="store_true", help="also translate the units that they need, and write adainit"
    )
    parser.add_argument("--main", action="store_true", help="like --bind, and write a main that calls the first unit")
    parser.add_argument("units", nargs="+", type=str.lower, metavar="UNIT", help="a library unit, such as gen_il.main")
    return parser.parse_args()


def translate(options: argparse.Namespace) -> dict[str, str]:
    """Returns the files to write."""
    files = {name: (RUNTIME / name).read_text(encoding="ascii") for name in ("ac.h", "ac.c")}
    wanted = [library.load(name) for name in dict.fromkeys(options.units)]
    uses = elaboration.Uses()
    for unit in wanted:  # With --bind or --main, the list grows as each unit's needs become known.
        body = library.complete(unit)
        if not errors.reported:
            files[unit.name.replace(".", "-") + ".c"] = units.translate(unit, body, uses)
        # This only saves memory: later units need the entities, but not the typed trees.
        unit.specification.statements.clear()
        body.statements.clear()
        gc.collect(0)
        if options.bind or options.main:
            wanted += [each for each in dict.fromkeys(unit.specification.needs + body.needs) if each not in wanted]
    if options.bind or options.main:
        files["ac-bind.c"] = units.binder(elaboration.order(wanted, uses), wanted[0] if options.main else None)
    return files


def write(directory: Path, files: dict[str, str]) -> None:
    """A file that would not change keeps its time stamp, for make."""
    directory.mkdir(parents=True, exist_ok=True)
    for name, text in files.items():
        path = directory / name
        if not path.exists() or path.read_bytes() != text.encode():
            path.write_bytes(text.encode())


def main() -> int:
    options = parse_arguments()
    sources.directories += options.sources
    sys.setrecursionlimit(10000)  # A long chain of operators is a deep tree, and units load the units that they need.
    gc.disable()  # Collecting once after each unit is much quicker.
    try:
        files = translate(options)
        if not errors.reported:
            write(options.output, files)
    except errors.CompileError as error:
        errors.report(error)
    except RecursionError:
        errors.report(errors.unsupported("code nested this deeply"))
    except OSError as error:
        errors.report(errors.CompileError(f"cannot write {error.filename}: {error.strerror}"))
    for message in errors.reported:
        print(message, file=sys.stderr)
    return 1 if errors.reported else 0


if __name__ == "__main__":
    sys.exit(main())
