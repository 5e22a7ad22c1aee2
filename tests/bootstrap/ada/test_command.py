"""The command line, the files that ac writes, and the symbols in them."""

import re

from support import PROGRAMS, InDirectory, Result, ac, compile_and_run, run

NOTHING = "procedure P is begin null; end P;"


class Command(InDirectory):
    def test_the_output_does_not_depend_on_the_run_or_the_order_of_units(self) -> None:
        names = ["generics_build_on_instances", "subunits_see_the_place_of_their_stub", "print"]
        for seed, order in ("1", names), ("2", names[::-1]):
            self.assert_succeeded(ac(PROGRAMS, self.work / seed, *order, PYTHONHASHSEED=seed))
        first, second = ({each.name: each.read_bytes() for each in (self.work / seed).iterdir()} for seed in "12")
        self.assertEqual(first, second)
        self.assertEqual(len(first), 5)

    def test_make_need_not_compile_an_unchanged_file_again(self) -> None:
        self.assert_succeeded(self.translate({"p.adb": NOTHING}, "p"))
        before = (self.output / "p.c").stat().st_mtime_ns
        self.assert_succeeded(self.translate({"p.adb": "--  A comment.\n" + NOTHING}, "P"))
        self.assertEqual((self.output / "p.c").stat().st_mtime_ns, before)

    def test_c_code_can_link_to_the_symbols_that_gnat_would_define(self) -> None:
        package = """package Pkg is
           Count : constant Integer := 3;
           function F (X : Integer) return Integer is (X);
           function F (X : Boolean) return Integer is (1);
           function "+" (X : Boolean) return Integer is (2);
           package Inner is V : Integer; end Inner;
           W : Integer with Export, External_Name => "from_ada";
        end Pkg;"""
        self.assert_succeeded(self.translate({"pkg.ads": package, "p.adb": NOTHING}, "pkg", "p"))
        symbols = set()
        for name in "pkg", "p":
            self.assert_succeeded(run("gcc", "-c", self.output / f"{name}.c", "-o", self.work / "unit.o"))
            symbols |= set(run("nm", "-gj", "--defined-only", self.work / "unit.o").stdout.split())
        wanted = {"pkg__count", "pkg__f", "pkg__f__2", "pkg__Oadd", "pkg__inner__v", "from_ada", "_ada_p"}
        self.assertEqual({each for each in symbols if "___elab" not in each}, wanted)

    def test_a_main_function_sets_the_exit_status(self) -> None:
        self.assert_succeeded(self.translate({"p.adb": "function P return Integer is (7);"}, "--main", "p"))
        self.assertEqual(compile_and_run(self.output).returncode, 7)

    def test_an_unhandled_exception_is_named(self) -> None:
        program = 'procedure P is E : exception; begin raise E with "why"; end P;'
        self.assert_succeeded(self.translate({"p.adb": program}, "--main", "p"))
        result = compile_and_run(self.output)
        self.assertEqual((result.returncode, result.stderr), (1, "\nraised P.E : why\n"))

    def test_an_exception_without_a_message_names_its_line(self) -> None:
        for name, report in ("E", "P.E : p.adb:2"), ("Program_Error", "PROGRAM_ERROR : p.adb:2 explicit raise"):
            program = f"procedure P is E : exception; begin\nraise {name}; end P;"
            self.assert_succeeded(self.translate({"p.adb": program}, "--main", "p"))
            self.assertEqual(compile_and_run(self.output).stderr, f"\nraised {report}\n")

    def test_a_file_saved_on_windows_is_read(self) -> None:
        self.assert_succeeded(self.translate({"p.adb": "\ufeffprocedure P is\r\nbegin\r\n\tnull;\r\nend P;\r\n"}, "p"))

    def test_one_run_reports_every_error_with_its_position(self) -> None:
        result = self.translate({"p.adb": "procedure P is\n  X : Y;\nbegin\n    Z;\nend P;"}, "p")
        path = self.work / "p.adb"
        self.assertEqual(result.stderr, f"{path}:2:3: cannot find y\n{path}:4:5: cannot find z\n")
        self.assertEqual(result.returncode, 1)
        self.assertFalse(self.output.exists())

    def test_a_missing_unit_or_body_is_named(self) -> None:
        self.assertEqual(self.translate({}, "absent").stderr, "ac: cannot find unit absent\n")
        result = self.translate({"q.ads": "package Q is end Q;"}, "--main", "q")
        self.assertEqual(result.stderr, "ac: q is not a subprogram without parameters\n")

    def test_units_that_depend_on_each_other_are_refused(self) -> None:
        files = {"a.ads": "with B; package A is end A;", "b.ads": "with A; package B is end B;"}
        self.assertIn("b.ads:1:1: unit a has errors or depends on itself", self.translate(files, "a").stderr)

    def cycle(self, first: str, second: str) -> Result:
        """Two packages that name each other, with these initial values for a variable in each body."""
        files = {"p.adb": "with A; function P return Integer is (A.Get);"}
        for name, other, initial in ("A", "B", first), ("B", "A", second):
            files[f"{name.lower()}.ads"] = f"package {name} is function Get return Integer; end {name};"
            files[f"{name.lower()}.adb"] = (
                f"with {other}; package body {name} is V : Integer := {initial};"
                f"function Get return Integer is (V); end {name};"
            )
        return self.translate(files, "--main", "p")

    def test_a_body_is_elaborated_before_another_unit_calls_it(self) -> None:
        self.assert_succeeded(self.cycle("""Integer'Value ("5")""", "A.Get + 1"))
        order = re.findall(r"^  (.)___elabb", (self.output / "ac-bind.c").read_text(), re.MULTILINE)
        self.assertEqual(order, ["a", "b", "p"])
        self.assert_succeeded(self.cycle("B.Get + 1", """Integer'Value ("5")"""))
        self.assertEqual(compile_and_run(self.output).returncode, 6)

    def test_bodies_that_call_each_other_during_elaboration_are_refused(self) -> None:
        message = f"{self.work}/b.ads:1:1: not supported: cycle in the elaboration of b, a\n"
        self.assertEqual(self.cycle("B.Get", "A.Get").stderr, message)

    def status(self, files: dict[str, str]) -> int:
        self.assert_succeeded(self.translate(files, "--main", "p"))
        return compile_and_run(self.output).returncode

    def test_a_call_through_an_access_value_waits_for_the_body_that_it_reaches(self) -> None:
        files = {
            "p.adb": "with A; function P return Integer is (A.Result);",
            "a.ads": """package A is
               function Get return Integer; function Result return Integer;
               type Getter is access function return Integer; type Other is access function return Integer;
               Hook : Getter := Get'Access;
            end A;""",
            "b.ads": "package B is Copy : Integer; procedure Need_Body; end B;",
            "a.adb": """with B; package body A is V : Integer := Integer'Value ("5");
               function Get return Integer is (V); function Result return Integer is (B.Copy); end A;""",
        }
        through = "function Through (F : access function return Integer) return Integer is (F.all);"
        for call in "A.Hook.all", "A.Other (A.Hook).all", "Through (A.Hook)":
            with self.subTest(call):
                files["b.adb"] = f"""with A; package body B is {through}
                   procedure Need_Body is null; begin Copy := {call}; end B;"""
                self.assertEqual(self.status(files), 5)

    def test_elaboration_pragmas_put_a_body_before_its_users(self) -> None:
        """A's body names B, so B would come first. Nothing but the pragma says that B needs what that body does."""
        for context, aspect, pragma in [
            ("pragma Elaborate (A);", "", ""),
            ("with Middle; pragma Elaborate_All (Middle);", "", ""),
            ("", "with Elaborate_Body", ""),
            ("", "", "pragma Elaborate_Body;"),
        ]:
            files = {
                "p.adb": "with A, B; function P return Integer is (B.Get);",
                "a.ads": f"package A {aspect} is {pragma} V : Integer := 1; procedure Need_Body; end A;",
                "a.adb": "with B; package body A is procedure Need_Body is null; begin V := 5; end A;",
                "middle.ads": "with A; package Middle is end Middle;",
                "b.ads": "package B is function Get return Integer; end B;",
                "b.adb": f"with A; {context} package body B is C : Integer := A.V;"
                "function Get return Integer is (C); end B;",
            }
            with self.subTest(context + aspect + pragma):
                self.assertEqual(self.status(files), 5)

    def test_a_use_clause_does_not_replace_the_operators_of_standard(self) -> None:
        """RM 8.4(10). GNAT calls these ambiguous, so they cannot be among the programs."""
        program = """function P return Integer is
           package Odd is
              function "+" (A, B : Integer) return Integer is (0);
              function "&" (A, B : String) return String is ("");
           end Odd;
           use Odd;
           function Sum (A, B : Integer) return Integer renames "+";
           S : String := "ab" & "c";
           N : Integer := S'Length;
        begin return Sum (N + 1, "+" (N, 2)); end P;"""
        self.assertEqual(self.status({"p.adb": program}), 9)

    def test_a_private_child_sees_the_full_types_of_its_parent(self) -> None:
        files = {
            "q.ads": "package Q is type T is private; private type T is range 0 .. 9; end Q;",
            "q-c.ads": "private package Q.C is X : T := 1 + 2; end Q.C;",
        }
        self.assert_succeeded(self.translate(files, "q.c"))
        self.assertIn("q__c__x = 3;", (self.output / "q-c.c").read_text())

    def test_an_output_directory_that_cannot_be_made_is_reported(self) -> None:
        result = self.translate({"p.adb": NOTHING, "out": ""}, "p")
        self.assertEqual((result.returncode, result.stderr), (1, f"ac: cannot write {self.output}: File exists\n"))
