"""The order in which library units are elaborated (RM 10.2(9)).

As in GNAT's static model, a part comes after the specifications that it depends on, and after each part that defines
something that its elaboration can reach through calls. Apart from that, each body comes as early as possible.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from ac.check.library import Part, Unit
from ac.errors import CompileError
from ac.model.entities import Linked


@dataclass
class Uses:
    """What translation has found out about the entities that have symbols."""

    by: dict[Part | Linked, set[Linked]] = field(default_factory=dict)  # The objects named, and the subprograms called.
    home: dict[Linked, Part] = field(default_factory=dict)  # Where one is defined, if that part has code to elaborate.

    def parts_reached(self, start: Part) -> set[Part]:
        reached: set[Linked] = set()
        new = self.by.get(start, set())
        while new:
            reached |= new
            new = {used for each in new for used in self.by.get(each, ())} - reached
        return {self.home[each] for each in reached if each in self.home} - {start}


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
    done: dict[Part, None] = {}

    def place(part: Part, waiting: list[Part]) -> None:
        if part in waiting:
            cycle = dict.fromkeys(parts[each].name for each in waiting[waiting.index(part) :])
            raise CompileError(f"no order of elaboration is safe for {', '.join(cycle)}")
        if part not in done:
            specifications = {each.specification for each in [parts[part], *part.needs]} - {part}
            for each in filter((specifications | uses.parts_reached(part)).__contains__, parts):
                place(each, [*waiting, part])
            done[part] = None

    for part in parts:
        place(part, [])
    return [(parts[part], part) for part in done]
