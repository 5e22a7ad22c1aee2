"""Unit tests of the lexer, the parser, visibility, static evaluation and the order of elaboration."""

import sys
import unittest
from fractions import Fraction

from support import AC

sys.path.insert(0, str(AC))

from ac import ir
from ac.check import attributes, expressions, static
from ac.check.library import Part, Unit
from ac.emit import elaboration, file
from ac.errors import Position, Source
from ac.model import standard
from ac.model.entities import Entity, Object, Package, Subprogram, Subtype
from ac.model.scopes import Scope
from ac.parse import expressions as grammar
from ac.parse import syntax
from ac.parse.tokens import END, Tokens, number


def tokens(text: str) -> list[str]:
    return [each for each in Tokens(Source("", text)).texts if each != END]


def parse(text: str) -> syntax.Expression:
    return grammar.expression(Tokens(Source("", text)))


class Lexer(unittest.TestCase):
    def test_an_apostrophe_after_a_name_starts_no_character(self) -> None:
        self.assertEqual(tokens("T'('a')"), ["t", "'", "(", "'a'", ")"])
        self.assertEqual(tokens("F (''')'Img"), ["f", "(", "'''", ")", "'", "img"])

    def test_a_range_is_not_a_real_literal(self) -> None:
        self.assertEqual(tokens("1..2.0E+1"), ["1", "..", "2.0e+1"])

    def test_two_hyphens_in_a_string_start_no_comment(self) -> None:
        self.assertEqual(tokens('"--""" -- "\nX'), ['"--"""', "x"])

    def test_numeric_literals_are_exact(self) -> None:
        cases = {"1_000": 1000, "1e3": 1000, "16#fe#": 254, "2#1#e8": 256, "0.1": Fraction(1, 10), "16#f.8#e1": 248}
        self.assertEqual({each: number(each) for each in cases}, cases)

    def test_a_position_counts_from_one(self) -> None:
        self.assertEqual(str(Position(Source("f", "a\n bc"), 4)), "f:2:3")


class Parser(unittest.TestCase):
    def test_literals_keep_their_case_and_names_lose_it(self) -> None:
        self.assertEqual(parse('Ab & "C""d"'), syntax.Operation("&", [syntax.Name("ab"), syntax.String('C"d')]))

    def test_one_value_in_parentheses_is_no_aggregate(self) -> None:
        self.assertEqual(parse("(1)"), syntax.Number(1))
        self.assertIsInstance(parse("(1 => 1)"), syntax.Aggregate)

    def test_precedence(self) -> None:
        cases = {"-a * b": "-(a * b)", "a - b - c": "(a - b) - c", "not a = b": "(not a) = b", "-a ** b": "-(a ** b)"}
        for text, explicit in cases.items():
            self.assertEqual(parse(text), parse(explicit))


def procedure(parameter: Subtype) -> Subprogram:
    return Subprogram("f", [Object("x", parameter, "in")], None)


class Visibility(unittest.TestCase):
    def setUp(self) -> None:
        self.outer = Scope()

    def use_package_with(self, entity: Entity) -> None:
        package = Package("p")
        package.scope = self.outer.nested(package)
        package.scope.in_visible_part = True
        package.scope.declare(entity)
        self.outer.used |= {package}

    def test_a_body_does_not_see_later_declarations(self) -> None:
        body = self.outer.nested()
        self.outer.declare(Object("x", standard.INTEGER))
        self.assertEqual(body.lookup("x"), [])

    def test_an_inner_subprogram_hides_only_its_homograph(self) -> None:
        hidden, other, hiding = procedure(standard.INTEGER), procedure(standard.BOOLEAN), procedure(standard.NATURAL)
        self.outer.declare(hidden)
        self.outer.declare(other)
        inner = self.outer.nested()
        inner.declare(hiding)
        self.assertEqual(inner.lookup("f"), [hiding, other])

    def test_a_use_clause_hides_nothing(self) -> None:
        variable = Object("f", standard.INTEGER)
        self.use_package_with(procedure(standard.INTEGER))
        self.assertEqual(len(self.outer.lookup("f")), 1)
        self.outer.declare(variable)
        self.assertEqual(self.outer.lookup("f"), [variable])


class Static(unittest.TestCase):
    def test_expressions_are_folded_as_the_manual_says(self) -> None:
        cases = {
            "(-7) / 2": -3,
            "(-7) rem 3": -1,
            "(-7) mod 3": 2,
            "-7 mod 3": -1,
            "2**100 / 2**98": 4,
            "Integer (-2.5)": -3,
            "Character'Pos (ASCII.LF)": 10,
            "Boolean'Pos (3 in 1 .. 2 | 3)": 1,
            "Natural'Size": 31,
        }
        folded = {each: expressions.static_integer(standard.SCOPE.local(), parse(each)) for each in cases}
        self.assertEqual(folded, cases)

    def test_a_predicate_gives_the_choices_of_a_case(self) -> None:
        scope = standard.SCOPE.local()
        scope.declare(Object("x", standard.INTEGER))
        test = expressions.condition(scope, parse("X in 1 .. 9 | 10 | 20 and X /= 5"))
        self.assertEqual(static.intervals(test), [(1, 4), (6, 10), (20, 20)])

    def test_a_null_range_has_no_length(self) -> None:
        self.assertEqual(static.integer(static.length(ir.Range(static.universal(5), static.universal(1)))), 0)

    def test_sizes(self) -> None:
        ranges = [(0, 255), (0, 256), (-128, 127), (-129, 0), (-1, 0)]
        self.assertEqual([attributes.bits_needed(*each) for each in ranges], [8, 9, 8, 9, 1])


class Elaboration(unittest.TestCase):
    def test_bodies_that_need_each_other_follow_both_specifications(self) -> None:
        main, a, b = (Unit(name, body=Part()) for name in ("main", "a", "b"))
        main.specification.needs, a.body, b.body = [a], Part(needs=[b]), Part(needs=[a])
        order = [(unit.name, part is unit.body) for unit, part in elaboration.order([main, a, b], elaboration.Uses())]
        self.assertEqual(sorted(order[:2]), [("a", False), ("b", False)])
        self.assertEqual(sorted(order[2:4]), [("a", True), ("b", True)])
        self.assertEqual(order[4:], [("main", False), ("main", True)])


class Emitter(unittest.TestCase):
    def test_a_string_cannot_end_early_or_form_a_trigraph(self) -> None:
        self.assertEqual(file.string('"\\??/\n1\xe9'), r'"\042\134\077\077/\0121\351"')
