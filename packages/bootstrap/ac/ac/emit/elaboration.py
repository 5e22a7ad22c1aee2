"""The order in which library units are elaborated (RM 10.2(9)).

As in GNAT's static model, a part comes after what its context clause asks for, and after each part that defines
something that its elaboration can reach through calls. Apart from that, each body comes as early as possible.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import NamedTuple

from ac.check.library import Part, Unit
from ac.errors import unsupported
from ac.model.entities import Linked, Package, Subprogram


class IndirectCall(NamedTuple):
    profile: Subprogram  # That of the access type, which it shares only with its derived types.


class AccessTaken(NamedTuple):
    profile: Subprogram
    subprogram: Subprogram


class Converted(NamedTuple):
    """Values can pass between all the access types with this signature."""

    signature: tuple[object, ...]


Used = Linked | IndirectCall | AccessTaken | Converted


@dataclass
class Uses:
    """What translation has found out about the entities that have symbols."""

    by: dict[Part | Used, set[Used]] = field(default_factory=dict)  # The objects named, and the subprograms called.
    home: dict[Used, Part] = field(default_factory=dict)  # Where one is defined, if that part has code to elaborate.

    def reached(self, *starts: Part) -> set[Used]:
        reached: set[Used] = set()
        new = {used for each in starts for used in self.by.get(each, ())}
        while new:
            reached |= new
            new = {used for each in new for used in self.by.get(each, ())} - reached
        return reached

    def resolve_indirect_calls(self, parts: list[Part]) -> None:
        """One can reach any subprogram whose 'Access some elaboration takes, as a value of the same type."""
        known: set[Used] = set()
        while (reached := self.reached(*parts)) != known:
            known = reached
            taken = [each for each in reached if isinstance(each, AccessTaken)]
            for call in (each for each in reached if isinstance(each, IndirectCall)):
                mixed = call.profile.signature if Converted(call.profile.signature) in reached else None
                self.by[call] = {
                    each.subprogram for each in taken if each.profile is call.profile or each.profile.signature == mixed
                }

    def parts_reached(self, start: Part) -> set[Part]:
        return {self.home[each] for each in self.reached(start) if each in self.home} - {start}


def required(unit: Unit, part: Part) -> set[Part | None]:
    """What with clauses and pragmas put before a part (RM 10.2(9), 10.2.1(26))."""
    eager = [each for each in part.needs if isinstance(each.entity, Package) and each.entity.elaborate_body]
    found = {each.specification for each in [unit, *part.needs]} | {each.body for each in eager if each is not unit}
    for pragma, named in part.elaborate:
        found.update(preferred([named]) if pragma == "elaborate_all" else [named.body])
    return found - {part}


def preferred(units: list[Unit]) -> dict[Part, Unit]:
    """Each unit, with its body, follows those that it names, as far as cycles allow."""
    parts: dict[Part, Unit] = {}
    started: set[Unit] = set()

    def visit(unit: Unit) -> None:
        assert unit.body
        if unit not in started:
            started.add(unit)
            for each in unit.specification.needs + unit.body.needs:
                visit(each)
            parts[unit.specification] = parts[unit.body] = unit

    for unit in units:
        visit(unit)
    return parts


def order(units: list[Unit], uses: Uses) -> list[tuple[Unit, Part]]:
    """The list must include every unit that one of them needs."""
    parts = preferred(units)
    uses.resolve_indirect_calls(list(parts))
    done: dict[Part, None] = {}

    def place(part: Part, waiting: list[Part]) -> None:
        if part in waiting:
            cycle = dict.fromkeys(parts[each].name for each in waiting[waiting.index(part) :])
            raise unsupported(f"cycle in the elaboration of {', '.join(cycle)}", parts[part].at)
        if part not in done:
            # Going through `parts` instead of the set makes the order the same in every run.
            for each in filter((required(parts[part], part) | uses.parts_reached(part)).__contains__, parts):
                place(each, [*waiting, part])
            done[part] = None

    for part in parts:
        place(part, [])
    return [(parts[part], part) for part in done]
