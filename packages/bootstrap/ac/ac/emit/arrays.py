"""Arrays. C has no array values, so an expression of an array type is translated to a view."""

from __future__ import annotations

import math
from typing import NamedTuple

from ac import ir
from ac.emit import calls, images, objects, records, statements, storage, values
from ac.emit.file import File, is_atom, string
from ac.errors import CompileError, unsupported
from ac.model import layout
from ac.model.entities import DISCRETE_KINDS, Kind, Subtype, Type

Term = int | str
"""A static number, or a C expression without side effects."""

Bounds = list[tuple[Term, Term]]


class View(NamedTuple):
    data: str  # The address of the first component. It may have side effects, unless `stable` made the view.
    bounds: Bounds
    stored_bounds: str = ""  # Their address, if they are in memory already.


def term(c: File, bound: ir.Expression) -> Term:
    if isinstance(bound, ir.Literal):
        return int(bound.value)
    if isinstance(bound, ir.Reference) and bound.object.mode in ("constant", "in"):
        return values.value(c, bound)
    return c.save(storage.c_type(c, bound.subtype), values.value(c, bound))


def terms(c: File, bounds: ir.Range) -> tuple[Term, Term]:
    return term(c, bounds.low), term(c, bounds.high)


def bounds_of(c: File, subtype: Subtype) -> Bounds:
    if not subtype.ranges:
        raise CompileError("an array needs a constraint here")
    return [terms(c, each) for each in subtype.ranges]


def length(bounds: tuple[Term, Term]) -> Term:
    low, high = bounds
    if isinstance(low, int) and isinstance(high, int):
        return max(high - low + 1, 0)
    return f"({high} < {low} ? 0 : (i64){high} - ({low}) + 1)"


def count(bounds: Bounds) -> Term:
    lengths = [length(each) for each in bounds]
    numbers = [each for each in lengths if isinstance(each, int)]
    return math.prod(numbers) if numbers == lengths else " * ".join(map(str, lengths))


def size(c: File, type: Type, bounds: Bounds) -> str:
    return f"({count(bounds)} * {storage.size(c, type.component)})"


def stable(c: File, value: ir.Expression) -> View:
    found = view(c, value)
    return found._replace(data=c.once("void *", found.data))


def through(c: File, reference: str, subtype: Subtype) -> View:
    """The array that a reference, as `storage` defines it, refers to."""
    if subtype.ranges:
        return View(reference, bounds_of(c, subtype))
    fat = c.once("ac_fat", reference)
    stored = f"(({storage.bound_type(subtype.type)} *){fat}.bounds)"
    dimensions = range(len(subtype.type.structure.indexes))
    return View(f"{fat}.data", [(f"{stored}[{2 * n}]", f"{stored}[{2 * n + 1}]") for n in dimensions], f"{fat}.bounds")


def reference(array: View, subtype: Subtype) -> str:
    """The opposite of `through`. New bounds last until the end of the current C block."""
    if subtype.ranges:
        return array.data
    listed = ", ".join(str(bound) for each in array.bounds for bound in each)
    return f"(ac_fat){{{array.data}, {array.stored_bounds or f'({storage.bound_type(subtype.type)}[]){{{listed}}}'}}}"


def allocate(c: File, subtype: Subtype, bounds: Bounds, components: bool = True) -> View:
    """As in GNAT, the bounds of an unconstrained array come first in its block of the heap."""
    bytes = size(c, subtype.type, bounds) if components else "0"
    if subtype.ranges:
        return View(storage.on_heap(c, bytes), bounds)
    type, flat = storage.bound_type(subtype.type), [bound for each in bounds for bound in each]
    block = storage.on_heap(c, f"sizeof({type}[{len(flat)}]) + {bytes}")
    for index, bound in enumerate(flat):
        c.write(f"(({type} *){block})[{index}] = {bound};")
    return View(f"(({type} *){block} + {len(flat)})", bounds, block)


def on_heap(c: File, subtype: Subtype, value: ir.Expression) -> str:
    """A reference to a new copy."""
    if subtype.ranges:
        target = allocate(c, subtype, bounds_of(c, subtype))
        store(c, target, value)
    else:
        source = view(c, value)
        target = allocate(c, subtype, source.bounds)
        copy(c, subtype.type, target, source)
    return reference(target, subtype)


def from_heap(c: File, reference: str, subtype: Subtype) -> View:
    """Moves the result of `on_heap` to a temporary."""
    source = through(c, c.save(storage.reference_type(subtype), reference), subtype)
    bounds = source.bounds
    if source.stored_bounds:
        bounds = [(c.save("i64", str(low)), c.save("i64", str(high))) for low, high in bounds]
    target = temporary(c, subtype.type, bounds)
    copy(c, subtype.type, target, source)
    c.write(f"ac_free({source.stored_bounds or source.data});")
    return target


def view(c: File, value: ir.Expression) -> View:
    """That of a name, such as `S (2 .. 3)`, is of the object itself. `S & "x"` is first built in a temporary."""
    subtype = value.subtype
    match value:
        case ir.Reference(object=entity):
            return through(c, storage.name(c, entity), entity.subtype)
        case ir.String(value=text):
            bits = subtype.type.component.type.structure.bits
            data = string(text) if bits == 8 else f"((u{bits}[]){{{', '.join(str(ord(each)) for each in text)}}})"
            return View(data, bounds_of(c, subtype))
        case ir.Dereference(access=access):
            return through(c, values.value(c, access), subtype)
        case ir.Component():
            return records.array_component(c, value)
        case ir.Index():
            return through(c, index(c, value), subtype)
        case ir.Slice(array=array):
            whole, bounds = view(c, array), terms(c, value.range)
            return View(element_address(c, subtype.type, whole, [bounds[0]]), [bounds])
        case ir.Call():
            return from_heap(c, calls.call(c, value), subtype)
        case ir.Conversion(operand=operand):  # To a constrained subtype, the value slides (RM 4.6(37)).
            source = view(c, operand)
            return View(source.data, bounds_of(c, subtype) if subtype.ranges else source.bounds)
        case ir.UncheckedConversion(operand=operand):
            return View(values.address(c, operand), bounds_of(c, subtype))
        case ir.ArrayAggregate():
            target = temporary(c, subtype.type, aggregate_bounds(c, value))
            fill(c, target, value, [])
            return target
        case ir.Operation(operator="&"):
            return concatenation(c, value)
        case ir.Operation():
            return logical(c, value)
        case ir.Image():
            return images.image(c, value)
        case ir.Conditional():  # The temporaries of a branch end with it, so its value moves to the heap.
            base = subtype.type.base
            return from_heap(c, values.conditional(c, value, lambda each: on_heap(c, base, each)), base)
        case ir.Sequence():
            statements.sequence(c, value.statements)
            return view(c, value.value) if value.value else View("0", [(1, 0)] * len(subtype.type.structure.indexes))
    raise AssertionError(value)


def temporary(c: File, type: Type, bounds: Bounds) -> View:
    return View(storage.on_stack(c, size(c, type, bounds)), bounds)


def element_address(c: File, type: Type, array: View, indexes: list[Term]) -> str:
    offset = ""
    for position, bounds in zip(indexes, array.bounds):
        step = f"(i64){position} - ({bounds[0]})" if bounds[0] else str(position)
        offset = f"({offset}) * {length(bounds)} + {step}" if offset else step
    if layout.is_fixed(type.component):
        return f"(({storage.c_type(c, type.component)} *){array.data} + ({offset}))"
    return f"((char *){array.data} + ({offset}) * {storage.size(c, type.component)})"


def element(c: File, type: Type, array: View, indexes: list[Term]) -> str:
    address = element_address(c, type, array, indexes)
    is_typed = layout.is_fixed(type.component) and type.component.type.kind is not Kind.ARRAY
    return f"(*{address})" if is_typed else storage.at(c, address, type.component)


def index(c: File, value: ir.Index) -> str:
    """The indexes come first: in `Table (F (X))`, F may move the table."""
    indexes: list[Term] = [values.settled(c, each) for each in value.indexes]
    return element(c, value.array.subtype.type, view(c, value.array), indexes)


def copy(c: File, type: Type, target: View, source: View) -> None:
    c.write(f"__builtin_memmove({target.data}, {source.data}, {size(c, type, target.bounds)});")


def store(c: File, target: View, value: ir.Expression) -> None:
    """Gives an array a value that does not depend on it."""
    if isinstance(value, ir.ArrayAggregate):
        fill(c, target if is_atom(target.data) else target._replace(data=c.save("void *", target.data)), value, [])
    else:
        copy(c, value.subtype.type, target, view(c, value))


def aggregate_bounds(c: File, aggregate: ir.ArrayAggregate) -> Bounds:
    bounds: Bounds = []
    row: ir.Expression | None = aggregate
    for _ in aggregate.subtype.type.structure.indexes:
        if not isinstance(row, ir.ArrayAggregate) or not row.range:
            raise unsupported("aggregate with `others` whose bounds are not known here")
        bounds.append(terms(c, row.range))
        row = [*row.positional, *(each for _, each in row.named), row.others][0]
    return bounds


def fill(c: File, target: View, aggregate: ir.ArrayAggregate, outer: list[Term]) -> None:
    """Builds one dimension of an aggregate, in the row that the outer indexes select."""
    type = aggregate.subtype.type
    first, last = target.bounds[len(outer)]

    def put(position: Term, value: ir.Expression | None) -> None:
        if len(outer) + 1 == len(target.bounds):
            objects.initialize(c, element(c, type, target, [*outer, position]), type.component, value)
        else:
            row = value if isinstance(value, ir.ArrayAggregate) else ir.ArrayAggregate(type.base, None, has_others=True)
            fill(c, target, row, [*outer, position])

    def repeat(low: Term, high: Term, value: ir.Expression | None, unless: str = "") -> None:
        counter = c.fresh("i")
        with c.block(f"for (i64 {counter} = {low}; {counter} <= {high}; {counter}++){unless.replace('@', counter)}"):
            put(counter, value)

    for offset, each in enumerate(aggregate.positional):
        put(plus(first, offset), each)
    if aggregate.has_others:
        # The named choices overwrite these components, unless evaluating them too often could be noticed.
        is_harmless = isinstance(aggregate.others, ir.Literal | ir.Null | ir.Reference | None)
        taken = [] if is_harmless else [terms(c, part) for part, _ in aggregate.named]
        unless = "".join(f" if (@ < {low} || @ > {high})" for low, high in taken)
        repeat(plus(first, len(aggregate.positional)), last, aggregate.others, unless)
    for part, given in aggregate.named:
        if aggregate.has_others:
            low, high = terms(c, part)
        elif aggregate.range and len(aggregate.named) > 1:  # It slides to the bounds of the target (RM 5.2(11)).
            start = term(c, aggregate.range.low)
            low, high = (plus(first, minus(each, start)) for each in terms(c, part))
        else:
            low, high = first, last
        if low == high:
            put(low, given)
        else:
            repeat(low, high, given)


def plus(left: Term, right: Term) -> Term:
    return left + right if isinstance(left, int) and isinstance(right, int) else f"({left} + {right})"


def minus(left: Term, right: Term) -> Term:
    return left - right if isinstance(left, int) and isinstance(right, int) else f"((i64){left} - {right})"


def concatenation(c: File, value: ir.Operation) -> View:
    """RM 4.5.3(5-7). `S (3 .. 4) & "x"` starts at 3, unless the type is constrained. Null operands do not count."""
    type = value.subtype.type
    first = term(c, type.structure.indexes[0].range.low)
    parts = [
        stable(c, each)
        if each.subtype.type is type
        else View(c.save("void *", values.address(c, each)), [(first, first)])
        for each in value.operands
    ]
    lengths = [c.once("i64", str(count(each.bounds))) for each in parts]
    lows = "".join(f"{length} ? {each.bounds[0][0]} : " for each, length in zip(parts[:-1], lengths))
    (last_low, last_high), total = parts[-1].bounds[0], c.save("i64", " + ".join(lengths))
    low = c.save("i64", f"{total} ? {first} : {last_low}" if type.structure.is_constrained else f"{lows}{last_low}")
    result = temporary(c, type, [(low, c.save("i64", f"{total} ? {low} + {total} - 1 : {last_high}"))])
    end, step = c.save("char *", result.data), storage.size(c, type.component)
    for each, length in zip(parts, lengths):
        c.write(f"{end} = __builtin_memcpy({end}, {each.data}, {length} * {step}) + {length} * {step};")
    return result


def logical(c: File, value: ir.Operation) -> View:
    """`and`, `or`, `xor` or `not` on arrays of Booleans (RM 4.5.1(4))."""
    type, counter = value.subtype.type, c.fresh("i")
    operands = [stable(c, each) for each in value.operands]
    result = temporary(c, type, operands[0].bounds)
    target, *bits = (f"(({storage.c_type(c, type.component)} *){each.data})[{counter}]" for each in [result, *operands])
    bit = f"!{bits[0]}" if value.operator == "not" else f" {values.INFIX[value.operator]} ".join(bits)
    c.write(f"for (i64 {counter} = 0; {counter} < {count(result.bounds)}; {counter}++) {target} = {bit};")
    return result


def equal(c: File, type: Type, left: View, right: View) -> str:
    """The bounds may differ: only the lengths and the components count (RM 4.5.2(18-23))."""
    same_lengths = " && ".join(f"{length(a)} == {length(b)}" for a, b in zip(left.bounds, right.bounds))
    if len(left.bounds) > 1:  # All null arrays are equal.
        same_lengths = f"({same_lengths} || !({count(left.bounds)} + {count(right.bounds)}))"
    if type.component.type.kind in DISCRETE_KINDS:
        return f"({same_lengths} && !__builtin_memcmp({left.data}, {right.data}, {size(c, type, left.bounds)}))"
    result, counter = c.save("u8", same_lengths), c.fresh("i")
    rows = [View(c.once("void *", each.data), [(0, 0)]) for each in (left, right)]
    with c.block(f"for (i64 {counter} = 0; {result} && {counter} < {count(left.bounds)}; {counter}++)"):
        pair = [element(c, type, each, [counter]) for each in rows]
        c.write(f"{result} = {values.equal_components(c, type.component, *pair)};")
    return result


def comparison(c: File, value: ir.Operation) -> str:
    type = value.operands[0].subtype.type
    left, right = stable(c, value.operands[0]), stable(c, value.operands[1])
    if value.operator in ("=", "/="):
        return f"({'!' * (value.operator == '/=')}{equal(c, type, left, right)})"
    # The first components that differ decide the order, or else the lengths do (RM 4.5.2(26)).
    m, n = (c.save("i64", str(count(each.bounds))) for each in (left, right))
    a, b = (c.save(f"{storage.c_type(c, type.component)} *", each.data) for each in (left, right))
    c.write(f"while ({m} && {n} && *{a} == *{b}) {m}--, {n}--, {a}++, {b}++;")
    return f"({m} && {n} ? *{a} {value.operator} *{b} : {m} {value.operator} {n})"


def attribute(c: File, value: ir.ArrayAttribute) -> str:
    bounds = view(c, value.array).bounds[value.dimension]
    found = length(bounds) if value.attribute == "length" else bounds[value.attribute == "last"]
    return f"(({storage.c_type(c, value.subtype)}){found})"
