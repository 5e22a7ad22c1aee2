"""What jc cannot compile is reported by name."""

import re
import tempfile
import unittest
from pathlib import Path

from compilers import ROOT, try_java, try_jc

# The message, and the body of a method that causes it.
UNSUPPORTED = {
    "type annotation": "Object o = new @A Object();",
    "escaped backslash before a Unicode escape": r'String s = "\u005c\\u005d";',
    "field named $VALUES in an enum": "enum E { $VALUES }",
    "receiver parameter": "class L { void f(L this) {} }",
    "type arguments for a constructor": "new <String>Object();",
    "pattern in a switch": "switch (this) { case Object o: }",
    "case label that is not a constant": 'switch ("") { case null: }',
    "floating-point number in a constant string": 'String s = "" + 1.5;',
    "Unicode white space in a text block": 'String s = """\n\u2003a""";',
    "supplementary character in a name": "Object o = new Object() { int \U00010400; };",
    "constant loop condition other than `true`": "while (1 < 2) {}",
    "signature-polymorphic call of MethodHandle.invoke": "((java.lang.invoke.MethodHandle) null).invoke();",
    "intersection of several functional interfaces": "interface R { void run(); } Object o = (R & Runnable) () -> {};",
    "try or synchronized in a switch expression that is an operand": (
        "int i = 1 + switch (1) { default: try { yield 1; } finally {} };"
    ),
    "jump over more than 32 KB of code": f"if (this != null) {{ int[] a = {{ {'1,' * 5000} }}; }}",
    "code or types nested this deeply": f"int i = {'~' * 6000}1;",
}
INVALID = {
    "expected ;, found }": "int i = 1",
    "{ is never closed": "{{",
    "malformed literal 1x": "int i = 1x;",
    "cannot find class Missing": "Missing m;",
    "cannot find variable missing": "missing++;",
    "cannot find method f(int)": "f(1);",
    "cannot convert java/lang/String to int": 'int i = "";',
    "the call of append is ambiguous": "new StringBuilder().append(null);",
    "a variable is used before it is set": "int i = i;",
}


class Refusals(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_each_refusal_names_its_file_and_construct_and_writes_nothing(self) -> None:
        cases = {f"not supported: {name}": body for name, body in UNSUPPORTED.items()} | INVALID
        paths = [self.work / f"C{index}.java" for index in range(len(cases))]
        for path, body in zip(paths, cases.values()):
            path.write_text(f"class {path.stem} {{ void f() {{ {body} }} }}", encoding="utf-8")
        result = try_jc(self.work / "out", *paths)
        for path, message in zip(paths, cases):
            with self.subTest(message):
                self.assertRegex(result.stderr, f"{path.name}:.*{re.escape(message)}")
        self.assertEqual(result.returncode, 1)
        self.assertFalse((self.work / "out").exists())

    def test_every_unsupported_construct_has_a_case(self) -> None:
        for path in (ROOT / "packages/bootstrap/jc").rglob("*.py"):
            for start in re.findall(r'"not supported: (\w[^"{]*)', path.read_text(encoding="utf-8")):
                self.assertTrue(any(name.startswith(start) for name in UNSUPPORTED), start)

    def test_a_stub_throws_its_reason_and_the_other_methods_run(self) -> None:
        path = self.work / "S.java"
        path.write_text("""class S {
            public static void main(String[] a) { System.out.print("ran"); f(1L); }
            static void f(long x) { while (1 < 2) {} }
        }""")
        result = try_jc(self.work, "--stubs", path)
        message = "S.f: not supported: constant loop condition other than `true`"
        self.assertEqual((result.returncode, result.stderr), (0, f"{path}:3: {message}\n"))
        result = try_java("-cp", self.work, "S")
        self.assertEqual(result.stdout, "ran")
        self.assertIn(f"not compiled by jc: {message}", result.stderr)
