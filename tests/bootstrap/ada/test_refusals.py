"""What ac cannot translate is reported by name and position."""

import re

from support import AC, InDirectory

CONVERSION = "function F is new Ada.Unchecked_Conversion"

# The construct, and declarations that contain it.
UNSUPPORTED = {
    "tagged type": "type T is tagged null record;",
    "interface type": "type T is interface;",
    "fixed point type": "type T is delta 0.1 range 0.0 .. 1.0;",
    "tasking": "task T;",
    "use all type": "use all type Integer;",
    "declare expression": "X : Integer := (declare begin 1);",
    "extension or delta aggregate": "X : String := (\"a\" with delta 1 => 'b');",
    "iterated component association": "X : String := (for I in 1 .. 2 => 'a');",
    "integer type of more than 64 bits": "type T is range 0 .. 2**70;",
    "large modulus that is not a power of two": "type T is mod 2**32 - 1;",
    "derived type with discriminants of its own": (
        "type R (A : Boolean) is null record; type T (B : Boolean) is new R (B);"
    ),
    "type derived from one that is not yet complete": (
        "package Q is type T is private; type U is new T; private type T is range 1 .. 2; end Q;"
    ),
    "constraint on a type that is not known to be an array or a record": (
        "type T (D : Boolean); type A is access T (True); type T (D : Boolean) is null record;"
    ),
    "variable whose size can change": "type R (N : Natural := 1) is record S : String (1 .. N); end record; X : R;",
    "aggregate whose variant is not static": (
        "type R (B : Boolean) is record case B is when others => null; end case; end record;"
        "V : Boolean := True; X : R := (B => V);"
    ),
    "aggregate with `others` whose bounds are not known here": "X : String := (others => 'a');",
    "iteration over anything but a one-dimensional array": (
        "X : array (1 .. 2, 1 .. 2) of Boolean; B : Boolean := (for all E of X => E);"
    ),
    "two subprograms named f with the same profile": (
        "generic type T is private; package G is procedure F (X : T); procedure F (X : Integer); end G;"
        "package I is new G (Integer);"
    ),
    "use of c in a local body that precedes its full declaration": (
        "package Q is C : constant Integer; function F return Integer is (C);"
        ' private C : constant Integer := Integer\'Value ("1"); end Q;'
    ),
    "equality of components whose record type declares its own": (
        'package Q is type R is null record; function "=" (A, B : R) return Boolean is (False); end Q;'
        "X : array (1 .. 2) of Q.R; B : Boolean := X = X;"
    ),
    "formal derived type": "generic type T is new Integer; package G is end G; package I is new G (Integer);",
    "private subprogram that overrides a visible one": (
        "package Q is type T is (A); procedure F (X : T) is null; end Q;"
        "package R is type U is new Q.T; private procedure F (X : U) is null; end R;"
    ),
    "attribute width": "X : Integer := Integer'Width;",
    "attribute Value of this type": 'X : Float := Float\'Value ("1.0");',
    "image of a real number, a wide character or a composite value": "X : String := Float'Image (1.0);",
    "pragma atomic": "X : Integer; pragma Atomic (X);",
    "aspect default_value": "type T is range 1 .. 2 with Default_Value => 1;",
    "convention fortran": "procedure F with Import, Convention => Fortran;",
    "intrinsic subprogram f": "function F return Integer with Import, Convention => Intrinsic; X : Integer := F;",
    "access to an intrinsic subprogram": (
        "function F return Boolean renames True; X : access function return Boolean := F'Access;"
    ),
    "body with convention C that takes a record or an unconstrained array": (
        "procedure F (S : String) is null with Convention => C;"
    ),
    "enumeration whose codes are not its positions": "type E is (A, B); for E use (1, 2);",
    "record clause that leaves out a component, or places one that is not discrete": (
        "type R is record A, B : Boolean; end record; for R use record A at 0 range 0 .. 0; end record;"
    ),
    "record clause with a component that is not aligned": (
        "type R is record A : Integer; end record; for R use record A at 1 range 0 .. 31; end record; X : R;"
    ),
    "unchecked conversion that would have to invent bounds": (
        f"type S is access String; {CONVERSION} (Integer, S); X : S := F (1);"
    ),
    "conversion between access to constrained and to unconstrained arrays": (
        "type S is access all String; type T is access all String (1 .. 2); X : T; Y : S := S (X);"
    ),
    "object of type t, which is not complete": "type T; X : T;",
}
UNSUPPORTED_UNITS = {
    "limited with clause": {"p.ads": "limited with Q; package P is end P;"},
    "child of a generic unit": {
        "p.ads": "with G.C; package P is end P;",
        "g.ads": "generic package G is end G;",
        "g-c.ads": "generic package G.C is end G.C;",
    },
    "code nested this deeply": {"p.ads": f"package P is X : Integer := {'(' * 5000}1{')' * 5000}; end P;"},
}
INVALID = {
    "expected ;, found begin": "X : Integer",
    'expected an expression, found "': 'X : String := "open;',
    "malformed literal 2#3#": "X : Integer := 2#3#;",
    "expected integer, found boolean": "X : Integer := True;",
    'no "+" takes (boolean, universal_integer)': "X : Integer := True + 1;",
    "ambiguous expression": "type A is (E); type B is (E); X : Boolean := E = E;",
    "the expression is not static": "V : Integer := 1; N : constant := V;",
    "the aggregate has no value for b": "type R is record A, B : Integer; end record; X : R := (A => 1);",
    "no actual parameter for t": "generic type T is private; package G is end G; package I is new G;",
    "cannot find subunit": "procedure F is separate;",
    "f has no body": "procedure F;",
}


class Refusals(InDirectory):
    def test_each_refusal_names_its_line_and_construct_and_writes_nothing(self) -> None:
        cases = {f"not supported: {name}": text for name, text in UNSUPPORTED.items()} | INVALID
        for message, text in cases.items():
            with self.subTest(message):
                source = f"with Ada.Unchecked_Conversion; procedure P is\n{text} begin null; end P;"
                result = self.translate({"p.adb": source}, "p")
                self.assertRegex(result.stderr, rf"p\.adb:2:\d+: {re.escape(message)}")
                self.assertEqual(result.returncode, 1)
                self.assertFalse(self.output.exists())

    def test_whole_units_are_refused_too(self) -> None:
        for message, files in UNSUPPORTED_UNITS.items():
            with self.subTest(message):
                self.assertIn(f"not supported: {message}", self.translate(files, "p").stderr)

    def test_every_unsupported_construct_has_a_case(self) -> None:
        texts = [path.read_text(encoding="utf-8") for path in AC.rglob("*.py")]
        starts = [start for text in texts for start in re.findall(r'unsupported\(\s*f?"([^"{]+)', text)]
        self.assertGreater(len(starts), 30)
        for start in starts:
            self.assertTrue(any(name.startswith(start) for name in UNSUPPORTED | UNSUPPORTED_UNITS), start)
