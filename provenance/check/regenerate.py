"""Generates files again from their inputs, with the closest generator that is available."""

import json
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

import macro_files
from extraction import HOME, Download, read, write
from generators import autogen_command, choose, numbers, prefix
from inventory import Generated, load, stated

TIMEOUT_SECONDS = 1800
MISSING_FILE = r"required file '(.*)' not found|cannot open < (\S+\.texi):"
# The output of older versions has too little in common with ours for a comparison.
OLDEST = {
    "autoconf": [2, 68], "autogen": [], "autoheader": [], "automake": [1, 11], "bison": [2, 3], "flex": [2, 5, 35],
    "gperf": [3],
}


def is_comparable(file: Generated) -> bool:
    is_dickeys_autoconf = file.version.startswith("2.52.20")
    return file.generator in OLDEST and (
        not file.version or is_dickeys_autoconf or numbers(file.version) >= OLDEST[file.generator]
    )


def bison_command(file: Generated, source: str, grammar: str, header: Generated | None) -> list[str]:
    hints = file.hints + "\n" + (header.hints if header else "")
    command = ["bison", "-Wnone", source]
    command += ["-y"] if "YYEMPTY" in hints else []
    command += ["-t"] if "YYDEBUG" in hints else []
    if "api.prefix" not in grammar and (name := stated(r"#define yyparse +(\w+)parse", hints)):
        command += ["-p", name]
    if "tokentype" in file.hints:
        # Only under this name does bison repeat the header in the parser.
        return [*command, "-o", "y.tab.c", *(["-d"] if "_INCLUDED" in file.hints else [])]
    return [*command, "-d", "-o", Path(file.path).name]


def flex_command(file: Generated, source: str, header: Generated | None) -> list[str]:
    command = ["flex", "-o", Path(file.path).name]
    if name := stated(r"#define yy_create_buffer (\w+)_create_buffer", file.hints):
        command += [f"-P{name}"]
    options = {"FLEX_DEBUG": "-d", "ignores case": "-i", "yy_accept": "-Ca", "yy_transition": "-CF"}
    options["yy_nxt[]"] = "-Cfe" if "yy_ec" in file.hints else "-Cf"
    command += [option for hint, option in options.items() if hint in file.hints]
    command += [f"--header-file={Path(header.path).name}"] if header else []
    return [*command, source]


class Regeneration:
    """Fills in the generated files of a tree, which must have been emptied."""

    def __init__(self, tree: Path, generated: list[Generated], run_aclocal: bool = False) -> None:
        self.tree, self.generated, self.run_aclocal = tree, generated, run_aclocal
        self.projects = {Path(file.path).parent for file in generated if file.generator == "autoconf"}
        # By path: the generator that ran, and its error if it failed.
        self.results: dict[str, tuple[str, str]] = {}

    def all(self) -> None:
        for file in self.generated:
            if file.generator == "autoconf":
                self.autotools(file)
            elif file.generator == "autogen":
                self.template(file)
            elif file.generator == "gperf":
                self.table(file)
            elif file.generator in ("bison", "flex") and not Path(file.path).suffix.startswith(".h"):
                self.parser(file)

    def run(self, command: list[str], directory: Path, outputs: list[Generated], tool: Download | None) -> None:
        result = subprocess.run(
            command, cwd=directory, capture_output=True, encoding="latin-1", timeout=TIMEOUT_SECONDS, check=False
        )
        lines = result.stderr.splitlines()
        error = next((line for line in lines if "error" in line), "".join(lines[:1])) if result.returncode else ""
        if tool:
            label = str(tool)
        else:
            version = subprocess.check_output([command[0], "--version"], text=True).split("\n")[0].split()[-1]
            label = f"{command[0]} {version} (tree)"
        self.results.update({file.path: (label, error) for file in outputs})

    def members(self, configure: Generated, generator: str) -> list[Generated]:
        """The files of one generator that belong to a configure script."""
        def project(file: Generated) -> Path | None:
            return next((parent for parent in Path(file.path).parents if parent in self.projects), None)

        return [file for file in self.generated if file.generator == generator and project(file) == project(configure)]

    def autotools(self, configure: Generated) -> None:
        script = self.tree / configure.path
        # vim keeps the script in auto/, below its input.
        directory = script.parents[1] if script.parent.name == "auto" else script.parent
        # In 2.69, --runstatedir is the mark of a distribution's autoconf.
        supplier = "Debian" if "runstatedir" in configure.hints else ""
        # 2.72a is a snapshot before 2.72.
        autoconf = choose("autoconf", re.sub(r"(?<=^2\.\d\d)[a-z].*", "", configure.version) or "2.72", supplier)
        if not autoconf:
            return
        os.environ.update(PATH=f"{prefix(autoconf)}/bin:/usr/bin:/bin", WARNINGS="none")
        os.environ.update(AUTOCONF="autoconf", AUTOM4TE=f"{prefix(autoconf)}/bin/autom4te")
        shutil.rmtree(directory / "autom4te.cache", ignore_errors=True)
        macro_files.supply(directory)
        # automake goes first, because the others can then use the cache of its run of m4.
        if makefiles := self.members(configure, "automake"):
            self.automake(directory, makefiles)
        script.unlink()
        includes = macro_files.include_options(self.tree, directory)
        self.run(["autoconf", *includes, "-o", str(script)], directory, [configure], autoconf)
        if headers := self.members(configure, "autoheader"):
            self.run(["autoheader", *includes], directory, headers, autoconf)
        shutil.rmtree(directory / "autom4te.cache", ignore_errors=True)

    def automake(self, directory: Path, makefiles: list[Generated]) -> None:
        version = next((file.version for file in makefiles if file.version), "1.17")
        # Snapshots and 1.18 are not available, and 1.19 rewrote the rules for `make dist`.
        automake = choose("automake", "1.17" if re.match(r"1\.(16[a-z]|1[78])", version) else version)
        if not automake:
            return
        os.environ["STATED_VERSION"] = "" if self.run_aclocal else version
        if self.run_aclocal and (macros := directory / "aclocal.m4").exists():
            folders = dict.fromkeys(re.findall(r"(?m)^m4_include\(\[(.*)/", read(macros)))
            macros.unlink()
            command = [f"{prefix(automake)}/bin/aclocal", f"--system-acdir={HOME}/aclocal"]
            output = Generated(str(macros.relative_to(self.tree)), "aclocal", version, "")
            self.run(command + [word for folder in folders for word in ("-I", folder)], directory, [output], automake)
        options = [option for option in ("--foreign", "--ignore-deps") if all(option in m.hints for m in makefiles)]
        command = [f"{prefix(automake)}/bin/automake", *options]
        self.run(command, directory, makefiles, automake)
        # Debian removes the manuals, or their whole directory, from some archives.
        while missing := stated(MISSING_FILE, self.results[makefiles[0].path][1]):
            if (directory / missing).exists():
                break
            write(directory / missing, f"@setfilename {Path(missing).stem}.info\n" if ".texi" in missing else "")
            self.run(command, directory, makefiles, automake)

    def input_of(self, file: Generated, names: list[str]) -> str | None:
        """The first of these files that is beside the output, or else anywhere in the tree."""
        directory, names = (self.tree / file.path).parent, [Path(name).name for name in names]
        found = [directory / name for name in names if (directory / name).is_file()]
        found = found or [path for name in names[:1] for path in sorted(self.tree.rglob(name))]
        if not found:
            self.results[file.path] = (file.generator, "its input is not in the archive")
        return os.path.relpath(found[0], directory) if found else None

    def parser(self, file: Generated) -> None:
        path = self.tree / file.path
        endings = (".y", ".yy") if file.generator == "bison" else (".l", ".ll")
        names = re.findall(r'#line "(.*)"', file.hints) + [path.name.split(".")[0] + ending for ending in endings]
        if not (source := self.input_of(file, names)):
            return
        header_path = path.with_suffix(path.suffix.replace("c", "h"))
        header = next((other for other in self.generated if self.tree / other.path == header_path), None)
        if file.generator == "bison":
            command = bison_command(file, source, read(path.parent / source), header)
        else:
            command = flex_command(file, source, header)
        defaults = {path.with_name(name): path for name in ("y.tab.c", "lex.yy.c")}
        defaults[path.with_name("y.tab.h")] = header_path if header else path.with_name("y.tab.unused")
        defaults = {default: target for default, target in defaults.items() if not default.exists()}
        self.run(command, path.parent, [file, header] if header else [file], None)
        for default, target in defaults.items():
            if default.exists():
                default.replace(target)

    def template(self, file: Generated) -> None:
        path = self.tree / file.path
        if autogen := choose("autogen", ""):
            self.run([*autogen_command(), path.with_suffix(".def").name], path.parent, [file], autogen)

    def table(self, file: Generated) -> None:
        path = self.tree / file.path
        words = shlex.split(stated(r"Command-line: \S+ (.*)\*/", file.hints) or "")
        inputs = [word for word in words if word.endswith((".gperf", ".perf"))]
        if source := self.input_of(file, [*inputs, path.stem + ".gperf"]):
            # These come from the shipped file, so they must not be able to carry code.
            options = [word for word in words if re.fullmatch(r"[\w,$*= -]+", word)]
            self.run(["gperf", *options, f"--output-file={path.name}", source], path.parent, [file], None)


def main() -> None:
    tree, generated = HOME / "input/files", load(HOME / "input")
    # Debian empties some manuals, and automake needs this line of them.
    for manual in tree.rglob("*.texi"):
        if manual.is_file() and manual.stat().st_size < 1000 and "@setfilename" not in read(manual):
            write(manual, f"@setfilename {manual.stem}.info\n{read(manual)}")
    regeneration = Regeneration(tree, list(filter(is_comparable, generated)))
    regeneration.all()
    texts = {path: read(tree / path) for path in regeneration.results if (tree / path).is_file()}
    # One file of plain data, so that no link can lead the comparison back to a shipped file.
    write(HOME / "output/results.json", json.dumps({"runs": regeneration.results, "texts": texts}))
    shutil.rmtree(HOME / "input")


if __name__ == "__main__":
    main()
