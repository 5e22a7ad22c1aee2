"""Compiles Java source files, for bootstrapping javac."""

import argparse
import gc
import sys
from functools import partial
from pathlib import Path

from jc.emit import classes, headers, modules
from jc.errors import CompileError
from jc.model import library


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="jc", description=__doc__, fromfile_prefix_chars="@")
    parser.add_argument(
        "--source-path", required=True, metavar="DIR:DIR", help="the sources of every class that is used"
    )
    parser.add_argument("-d", dest="classes", required=True, type=Path, metavar="DIR", help="write class files here")
    parser.add_argument("--headers", type=Path, metavar="DIR", help="write JNI headers here")
    parser.add_argument(
        "--stubs", action="store_true", help="replace a method that cannot be compiled with one that throws"
    )
    parser.add_argument("files", nargs="+", type=Path, metavar="FILE", help="a source file, or @LIST with one per line")
    return parser.parse_args()


def compile_file(path: Path, options: argparse.Namespace, report: classes.Report) -> dict[Path, bytes]:
    """Returns the files to write."""
    if path.name == "module-info.java":
        return {options.classes / "module-info.class": modules.compile_module(library.read(path)).encode()}
    outputs = {}
    for top in library.load(path.parent.resolve() / path.name).classes.values():
        for file in classes.compile_nest(top, report):
            outputs[options.classes / f"{file.name}.class"] = file.encode()
        if options.headers:
            for cls in filter(headers.is_needed, top.nest):
                outputs[options.headers / f"{headers.c_name(cls)}.h"] = headers.header(cls).encode()
    return outputs


def main() -> int:
    options = parse_arguments()
    library.roots += [Path(each).resolve() for each in options.source_path.split(":")]
    sys.setrecursionlimit(5000)  # A long chain of `+` or `else if` is a deep tree.
    gc.disable()  # Almost everything stays in use until the end.
    failed: set[Path] = set()

    def report(path: Path, line: int, message: str, fatal: bool = True) -> None:
        print(f"{path}:{line}: {message}" if line else f"{path}: {message}", file=sys.stderr)
        if fatal:
            failed.add(path)

    for path in options.files:
        try:
            outputs = compile_file(path, options, partial(report, path, fatal=not options.stubs))
            if path not in failed:
                for output, content in outputs.items():
                    output.parent.mkdir(parents=True, exist_ok=True)
                    output.write_bytes(content)
        except CompileError as error:
            report(path, error.line, str(error))
        except RecursionError:
            report(path, 0, "not supported: code or types nested this deeply")
        except OSError as error:
            report(path, 0, str(error))
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
