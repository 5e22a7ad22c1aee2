"""What jc compiles behaves like what javac compiles."""

import re
import tempfile
import unittest
from pathlib import Path

from compilers import HERE, LIBRARY, java, javac, jc, try_java

PROGRAMS = sorted((HERE / "programs").glob("*.java"))


class Programs(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.work = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.ours, cls.theirs, cls.tools = cls.work / "jc", cls.work / "javac", cls.work / "tools"
        javac(cls.tools, f"@{HERE}/tools/options", *(HERE / "tools").glob("*.java"))
        javac(cls.theirs, "-h", cls.theirs, *PROGRAMS)
        jc(cls.ours, "--headers", cls.ours, *PROGRAMS)
        cls.original = {each.name: each.read_bytes() for each in cls.ours.glob("*.class")}
        java("-cp", cls.tools, "Frames", cls.ours)

    def test_programs_pass_the_verifier_and_print_the_same(self) -> None:
        for program in PROGRAMS:
            with self.subTest(program.stem):
                self.assertEqual(java("-cp", self.ours, program.stem), java("-cp", self.theirs, program.stem))

    def test_output_does_not_depend_on_the_run_or_the_order_of_files(self) -> None:
        jc(self.work / "again", *reversed(PROGRAMS))
        self.assertEqual({each.name: each.read_bytes() for each in (self.work / "again").iterdir()}, self.original)

    def test_the_stream_library_calls_the_same_overloads(self) -> None:
        sources = sorted((LIBRARY / "java/util/stream").glob("*.java"))
        ours, theirs = self.work / "stream-jc", self.work / "stream-javac"
        jc(ours, *sources)
        javac(theirs, "--patch-module", f"java.base={LIBRARY}", "-implicit:none", *sources)
        self.assertEqual(java("-cp", self.tools, "Compare", ours, theirs), "")
        self.assertIn("Collectors", try_java("-cp", self.tools, "Compare", ours, self.theirs).stdout)

    def test_jni_headers_declare_the_same(self) -> None:
        def declarations(directory: Path) -> list[str]:
            return re.findall(r"#define Native_.*|JNIEXPORT[^;]*", (directory / "Native.h").read_text())

        self.assertEqual(len(declarations(self.ours)), 5)
        self.assertEqual(declarations(self.ours), declarations(self.theirs))

    def test_module_descriptors_say_the_same(self) -> None:
        source = self.work / "module"
        (source / "p").mkdir(parents=True)
        (source / "p/Task.java").write_text("package p; public class Task extends Thread {}")
        (source / "module-info.java").write_text("""module m {
            requires transitive java.xml; requires static java.sql; exports p to java.xml; opens p;
            uses java.lang.System.LoggerFinder; provides java.lang.Runnable with p.Task;
        }""")
        jc(source / "jc", "--source-path", f"{LIBRARY}:{source}", *source.rglob("*.java"))
        javac(source / "javac", *source.rglob("*.java"))
        ours, theirs = (sorted(java("-p", source / each, "-d", "m").splitlines()[1:]) for each in ("jc", "javac"))
        self.assertEqual(ours, theirs)
