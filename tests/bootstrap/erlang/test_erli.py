"""Runs small programs with erli. ERLI names an interpreter that is already compiled."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
PACKAGE = HERE.parents[2] / "packages/bootstrap/erlang"
TOPICS = [
    "integers", "order", "scopes", "records", "exceptions", "bits", "maps", "comprehensions", "literals", "macros",
    "recursion", "checksums",
]
REFUSED = {
    "main() -> catch missing:f(1).": "missing:f/1: undefined function",
    "main() -> catch binary:copy(<<>>, 2).": "binary:copy/2: unsupported built-in function",
    "main() -> catch <<1/utf16>>.": "unsupported segment type: utf16",
    "main() -> catch <<1.0:32/float>>.": "unsupported float segment of 32 bits",
    "main() -> receive _ -> ok end.": "m:main/0: unsupported: a receive that has to wait",
    "main() -> catch term_to_binary(fun() -> 1 end).": "unsupported: term_to_binary of a closure",
    'main() -> ~s"a".': "m.erl:2: unsupported sigil: ~s",
    "-if(true).": "m.erl:2: unsupported directive: -if",
    "-define(S(X), ??X). main() -> ?S(1).": "m.erl:2: unsupported: ?? in the macro S",
    "-ifdef(X).": "-ifdef without -endif",
    '-include("none.hrl").': "m.erl:2: cannot find the include file none.hrl",
    "main() -> ?NONE.": "m.erl:2: undefined macro: NONE",
    "main() -> {1.": "m.erl:2: expected } before .",
    'main() -> "open': "the file ends too early",
    "main() -> X.": "m:main/0: unbound variable: X",
    "main() -> #r{}.": "m:main/0: undefined record: r",
    "main() -> 1 = 2.": "uncaught error: {badmatch,2}",
    "main() -> [main()].": "m:main/0: the recursion is too deep",
}


class Erli(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.work = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.program = os.environ.get("ERLI", str(cls.work / "erli"))
        if "ERLI" not in os.environ:
            source = "".join(f'#include "{path}"\n' for path in sorted(PACKAGE.glob("erli/*.cc")))
            flags = ["-std=c++20", "-O2", "-pthread", "-Wall", "-Wextra", "-Werror"]
            subprocess.run(["g++", *flags, "-o", cls.program, "-xc++", "-"], input=source, text=True, check=True)
        cls.stdlib = cls.beam("io:put_chars(code:lib_dir(stdlib))")

    @classmethod
    def beam(cls, expression: str) -> str:
        return subprocess.check_output(["erl", "-noshell", "-eval", f"{expression}, halt()."], cwd=cls.work, text=True)

    def erli(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        command = [self.program, "-I.", f"-I{PACKAGE}/library", f"-I{self.stdlib}/src", *arguments]
        return subprocess.run(command, cwd=self.work, capture_output=True, text=True, check=False)

    def run_module(self, text: str) -> subprocess.CompletedProcess[str]:
        (self.work / "m.erl").write_text(f"-module(m).\n{text}\n")
        return self.erli("m", "main")

    def assert_succeeded(self, result: subprocess.CompletedProcess[str]) -> None:
        self.assertEqual((result.returncode, result.stderr), (0, ""))

    def test_programs_compute_what_they_do_on_beam(self) -> None:
        shutil.copy(HERE / "programs/language.erl", self.work)
        for topic in TOPICS:
            self.assert_succeeded(self.erli("language", "main", topic, topic))
        different = self.beam(f"""
            {{ok, _}} = compile:file(language, []),
            io:write([Topic || Topic <- {TOPICS},
                               binary_to_term(element(2, file:read_file(Topic))) =/= language:Topic()])""")
        self.assertEqual(different, "[]")

    def test_syntax_that_is_newer_than_debians_erlang_works(self) -> None:
        self.assert_succeeded(self.run_module('''
            main() ->
                #{1 := a} = #{V => K || K := V <- #{a => 1}},
                [2, {other, no}] = [maybe {ok, N} ?= X, N + 1 else E -> {other, E} end || X <- [{ok, 1}, no]],
                <<195, 169>> = ~"é",
                "a\\n b" = """
                    a
                     b
                    """.'''))

    def test_beam_can_read_literals_that_span_several_blocks(self) -> None:
        data = "<< <<N:32>> || N <- lists:seq(1, 20000) >>"
        self.assert_succeeded(self.run_module(f'main() -> file:write_file("z", zlib:compress({data})).'))
        self.assertEqual(self.beam(f'io:write(zlib:uncompress(element(2, file:read_file(z))) =:= {data})'), "true")

    def test_what_cannot_run_is_named_and_cannot_be_caught(self) -> None:
        for text, message in REFUSED.items():
            with self.subTest(text):
                result = self.run_module(text)
                self.assertEqual(result.returncode, 1)
                self.assertIn(message, result.stderr)
