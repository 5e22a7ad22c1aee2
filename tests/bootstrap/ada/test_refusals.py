"""What ac cannot translate is reported by name and position."""

import re

from support import AC, InDirectory

CONVERSION = "function F is new Ada.Unchecked_Conversion"
PACKED = "type T is array (1 .. 8) of Boolean with Pack; X : T;"
OWN_EQUALITY = 'package Q is type R is null record; function "=" (A, B : R) return Boolean is (False); end Q;'
OVERFLOW = "pragma Unsuppress (Overflow_Check); V : Integer := Integer'First;"


def instance(declarations: str, actual: str = "Integer", formals: str = "") -> str:
    return f"generic type T is private; {formals} package G is {declarations} end G; package I is new G ({actual});"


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
        OWN_EQUALITY + "X : array (1 .. 2) of Q.R; B : Boolean := X = X;"
    ),
    "formal derived type": "generic type T is new Integer; package G is end G; package I is new G (Integer);",
    "private subprogram that overrides a visible one": (
        "package Q is type T is (A); procedure F (X : T) is null; end Q;"
        "package R is type U is new Q.T; private procedure F (X : U) is null; end R;"
    ),
    "aliased parameter": "procedure F (X : aliased in out Integer) is null;",
    "attribute Mod of a type that does not fill its objects": "type M is mod 10; N : Integer; X : M := M'Mod (N);",
    "attribute Succ or Pred of a real type": "X : Float := Float'Succ (1.0);",
    "membership in an access subtype": (
        "type A is access Integer; subtype S is not null A; X : A; B : Boolean := X in S;"
    ),
    "target name": "X : Integer := 1; procedure F is begin X := @ + 1; end F;",
    "iterator filter": "B : Boolean := (for all I in 1 .. 2 when I > 1 => True);",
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
    "replacement character": "X : Integer := 16:FF:;",
    "digits or delta constraint": "subtype S is Float digits 3;",
    "component or slice of a concatenation of literals": """X : Character := "&" ("ab", "c") (1);""",
    "operator whose operands all need a type from the context": "B : Boolean := new Integer = null;",
    "attribute Range of a name that contains a call": """function F return String is ("a"); X : String (F'Range);""",
    "renaming of a dereferenced subprogram": "A : access procedure; procedure F renames A.all;",
    "formal package with a box": (
        "generic type T is private; package G is end G; package I is new G (Integer);"
        "generic with package F is new G (<>); package H is end H; package J is new H (I);"
    ),
    "formal type whose discriminants have other names than its actual's": (
        "type R (A : Boolean) is null record;"
        "generic type T (B : Boolean) is private; package G is end G; package I is new G (R);"
    ),
    "call of f that depends on telling a formal type from its actual": (
        "function F (X : Integer) return Boolean is (True);"
        + instance("function F (X : T) return Boolean is (False); B : Boolean := F (1);")
    ),
    'call of "+" that depends on telling a formal type from its actual': (
        'function "+" (A, B : Integer) return Integer is (0);'
        "generic type T is range <>; package G is X : T := T'First + 1; end G; package I is new G (Integer);"
    ),
    'call of "<" that depends on telling a formal type from its actual': instance(
        "N : Integer := 1; B : Boolean := N < 2;", 'Integer, ">"', 'with function "<" (A, B : T) return Boolean;'
    ),
    "equality of a formal type whose actual record type declares its own": (
        OWN_EQUALITY + instance("X : T; B : Boolean := X = X;", "Q.R")
    ),
    "type derived from a formal type whose actual has primitive subprograms": (
        OWN_EQUALITY + instance("type D is new T;", "Q.R")
    ),
    "expression that is ambiguous with the actual types of an instance": instance(
        "function F return T is (V); function F return Integer is (1); B : Boolean := F > 0;",
        "Long_Integer, 1",
        "V : T;",
    ),
    "pragma Unsuppress of anything but Overflow_Check": "pragma Unsuppress (Range_Check);",
    "overflow check of abs": OVERFLOW + "X : Integer := abs V;",
    "overflow check of /": OVERFLOW + "X : Integer := V / (-1);",
    "overflow check of **": OVERFLOW + "X : Integer := V ** 2;",
    "policy that turns assertions on": "pragma Assertion_Policy (Pre => Check);",
    "alignment above 16, or of a type whose size is not static": "X : Integer with Alignment => 64;",
    "array of components with an alignment clause": (
        "type T is mod 256 with Alignment => 4; X : array (1 .. 2) of T;"
    ),
    "volatile object that is not scalar, or has an address clause": "X : String (1 .. 2) with Volatile;",
    "aspect volatile": "type R is record A : Integer; pragma Volatile (A); end record;",
    "dependence on the layout of a type with aspect pack": PACKED + "N : Integer := X'Size;",
    "dependence on the layout of a type with aspect size": (
        "type T is range 0 .. 255 with Size => 8; X : T with Export;"
    ),
    "dependence on the layout of a type with aspect component_size": (
        "type T is array (1 .. 2) of Boolean with Component_Size => 4; N : Integer := T'Component_Size;"
    ),
    "dependence on the layout of a type with aspect unchecked_union": (
        "type R (B : Boolean := True) is null record with Unchecked_Union; X : R with Import;"
    ),
}
# Other forms of the constructs above.
VARIATIONS = {
    "fixed point type": ["X : Duration;"],
    "replacement character": ["X : String := %a%;", "X : String := (1 ! 2 => 'a');"],
    "dependence on the layout of a type with aspect pack": [
        PACKED + "N : Integer := T'Size;",
        PACKED + "Y : Character with Import, Address => X'Address;",
        PACKED + "C : Character; Y : T with Import, Address => C'Address;",
        PACKED + f"{CONVERSION} (T, Character); Y : Character := F (X);",
        PACKED + f"type A is access T; type B is access Character; {CONVERSION} (A, B); Y : B := F (null);",
        PACKED + "function F (A : T) return Integer with Import, Convention => C; Y : Integer := F (X);",
        PACKED + "function F (A : System.Address) return Integer with Import, Convention => C;"
        "Y : Integer := F (X'Address);",
        PACKED + "type R is record A : T; end record; Y : R with Export;",
    ],
}
UNSUPPORTED_UNITS = {
    "library-level renaming of part of a function's result": {
        "p.ads": 'package P is function F return String is ("abc"); S : String renames F (2 .. 3); end P;'
    },
    "limited with clause": {"p.ads": "limited with Q; package P is end P;"},
    "child of a generic unit": {
        "p.ads": "with G.C; package P is end P;",
        "g.ads": "generic package G is end G;",
        "g-c.ads": "generic package G.C is end G.C;",
    },
    "cycle in the elaboration of q, p": {
        "p.ads": "with Q; pragma Elaborate (Q); package P is end P;",
        "q.ads": "package Q is pragma Elaborate_Body; end Q;",
        "q.adb": "with P; package body Q is end Q;",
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
        refused = [*UNSUPPORTED.items(), *((name, text) for name, texts in VARIATIONS.items() for text in texts)]
        for message, text in [*((f"not supported: {name}", text) for name, text in refused), *INVALID.items()]:
            with self.subTest(message, text=text):
                source = f"with Ada.Unchecked_Conversion, System; procedure P is\n{text} begin null; end P;"
                result = self.translate({"p.adb": source}, "p")
                self.assertRegex(result.stderr, rf"p\.adb:2:\d+: {re.escape(message)}")
                self.assertEqual(result.returncode, 1)
                self.assertFalse(self.output.exists())

    def test_whole_units_are_refused_too(self) -> None:
        for message, files in UNSUPPORTED_UNITS.items():
            with self.subTest(message):
                self.assertIn(f"not supported: {message}", self.translate(files, "--bind", "p").stderr)

    def test_every_unsupported_construct_has_a_case(self) -> None:
        texts = [path.read_text(encoding="utf-8") for path in AC.rglob("*.py")]
        starts = [start for text in texts for start in re.findall(r'unsupported\(\s*f?"([^"{]+)', text)]
        self.assertGreater(len(starts), 30)
        for start in starts:
            self.assertTrue(any(name.startswith(start) for name in UNSUPPORTED | UNSUPPORTED_UNITS), start)
