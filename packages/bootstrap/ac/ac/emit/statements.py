"""Statements and bodies. A nested subprogram becomes a nested function, which GNU C has."""

from __future__ import annotations

from ac import ir
from ac.emit import arrays, calls, objects, storage, values
from ac.emit.file import File, indented, string
from ac.errors import CompileError, report, unsupported
from ac.model import layout
from ac.model.entities import ExceptionName, Kind, Label, Object


def sequence(c: File, statements: list[ir.Statement]) -> None:
    for each in statements:
        statement(c, each)


def statement(c: File, tree: ir.Statement) -> None:
    match tree:
        case ir.Located():
            try:
                sequence(c, tree.statements)
            except CompileError as error:
                report(error, tree.at)
        case ir.Declare():
            declare(c, tree)
        case ir.Body():
            body(c, tree)
        case ir.Block():
            with c.block():
                block(c, tree)
        case ir.Mark():
            c.write(f"{label(c, tree.label)}:;")
            if not tree.label.name:  # Nothing jumps back to it, and a predicate or a default can be translated again.
                del c.names[tree.label]
        case _:
            with c.capture() as lines:
                executable(c, tree)
            # Temporaries end with their statement, and no goto can jump past their declarations.
            is_whole = len(lines) == 1 or isinstance(tree, ir.If | ir.While)
            c.lines += lines if is_whole else ["{", *lines, "}"]


def label(c: File, target: Label) -> str:
    return c.names.get(target) or c.local(target)


def executable(c: File, tree: ir.Statement) -> None:
    match tree:
        case ir.Evaluate(call=ir.Call() as call):
            if made := calls.call(c, call):
                c.write(made + ";")
        case ir.Evaluate(call=ir.Sequence() as expanded):
            sequence(c, expanded.statements)
        case ir.If():
            for index, (condition, statements) in enumerate(tree.branches):
                with c.block(f"{'else ' * bool(index)}if ({test(c, condition)})"):
                    sequence(c, statements)
            if tree.otherwise:
                with c.block("else"):
                    sequence(c, tree.otherwise)
        case ir.Assign():
            objects.assign(c, tree.target, tree.value)
        case ir.Return():
            c.write(f"return {result(c, tree.value)};" if tree.value else "return;")
        case ir.While():
            with c.block(f"while ({test(c, tree.condition)})"):
                sequence(c, tree.statements)
        case ir.For():
            for_loop(c, tree)
        case ir.Goto():
            c.write(f"goto {label(c, tree.label)};")
        case ir.Case():
            case_statement(c, tree)
        case ir.Raise():
            raise_statement(c, tree)
        case ir.Free():
            objects.free(c, tree.access)
        case _:
            raise AssertionError(tree)


def test(c: File, condition: ir.Expression) -> str:
    return c.isolated(lambda: values.value(c, condition))


def result(c: File, value: ir.Expression) -> str:
    assert c.subprogram and c.subprogram.result
    subtype = c.subprogram.result
    return objects.on_heap(c, subtype, value) if storage.returns_reference(subtype) else values.value(c, value)


def for_loop(c: File, tree: ir.For) -> None:
    """The test is at the end, because the parameter cannot step past the last value of its type."""
    type = storage.c_type(c, tree.parameter.subtype)
    low, high = c.save(type, values.value(c, tree.range.low)), c.save(type, values.value(c, tree.range.high))
    name, (start, end, step) = c.local(tree.parameter), (high, low, "--") if tree.reverse else (low, high, "++")
    with c.block(f"if ({low} <= {high}) for ({type} {name} = {start};; {name}{step})"):
        sequence(c, tree.statements)
        c.write(f"if ({name} == {end}) break;")


def case_statement(c: File, tree: ir.Case) -> None:
    """Each choice becomes a case range, which GNU C has."""
    subtype = tree.selector.subtype
    structure = subtype.type.structure

    def constant(number: int) -> str:
        return values.literal(c, ir.Literal(subtype, min(max(number, structure.low), structure.high)))

    with c.block(f"switch ({values.value(c, tree.selector)})"):
        for choices, statements in tree.alternatives:
            labels = [f"case {constant(low)} ... {constant(high)}:" for low, high in choices or ()]
            with c.block("default:" if choices is None else " ".join(labels)):
                sequence(c, statements)
                c.write("break;")


def raise_statement(c: File, tree: ir.Raise) -> None:
    if not (tree.exception and tree.message):  # A plain `raise;`. Every other one has been given a message.
        c.write(f"ac_reraise(&{c.occurrence});")
        return
    message = arrays.view(c, tree.message)
    c.write(f"ac_raise({storage.name(c, tree.exception)}, {message.data}, {arrays.count(message.bounds)});")


def block(c: File, tree: ir.Block) -> None:
    """The handlers do not cover the declarations (RM 11.4(3))."""
    sequence(c, tree.declarations)
    if not tree.handlers:
        sequence(c, tree.statements)
        return
    with c.block(f"AC_TRY({c.fresh('frame')})"):
        sequence(c, tree.statements)
    with c.block("else"):
        outer, c.occurrence = c.occurrence, c.save("ac_occurrence", "ac_raised")
        for index, handler in enumerate(tree.handlers):
            tests = [f"{c.occurrence}.identity == {storage.name(c, each)}" for each in handler.exceptions]
            with c.block(f"{'else ' * bool(index)}if ({' || '.join(tests) or 1})"):
                if handler.parameter:
                    c.names[handler.parameter] = storage.at(c, f"&{c.occurrence}", handler.parameter.subtype)
                sequence(c, handler.statements)
        c.write(f"else ac_reraise(&{c.occurrence});")
        c.occurrence = outer


def declare(c: File, tree: ir.Declare) -> None:
    entity = tree.declared
    if isinstance(entity, Object):
        if entity.elaboration is None or entity.elaboration is tree:
            objects.declare(c, entity)
    elif isinstance(entity, ExceptionName):
        if entity.symbol:
            c.definitions.append(f"const char {storage.name(c, entity)}[] = {string(entity.full_name)};")
        else:
            c.declarations.append(f"static const char {c.local(entity)}[] = {string(entity.full_name)};")
    elif not (entity.completed or entity.imported or entity.intrinsic or entity.abstract):
        raise CompileError(f"{entity.name} has no body")
    elif entity.completed and not entity.symbol:
        c.write(f"auto {storage.prototype(c, entity, c.local(entity))};")


def body(c: File, tree: ir.Body) -> None:
    subprogram = tree.subprogram
    if subprogram.convention == "c" and any(needs_bounds_or_copy(each) for each in subprogram.parameters):
        raise unsupported("body with convention C that takes a record or an unconstrained array")
    parameters = [f"{storage.parameter_type(c, subprogram, each)} {c.local(each)}" for each in subprogram.parameters]
    heading = f"{storage.result_type(c, subprogram)} {storage.name(c, subprogram)}({', '.join(parameters) or 'void'})"
    outer, used, c.subprogram = c.subprogram, c.used, subprogram
    if subprogram.symbol:
        c.used = c.defined[subprogram] = set()
    with c.capture() as lines, c.block(heading):
        block(c, tree.block)
        if subprogram.result:  # RM 6.4(11)
            c.write('ac_raise(ac_program_error, "missing return", 14);')
    c.subprogram, c.used = outer, used
    if subprogram.symbol:
        c.definitions += indented(lines)
    else:
        c.lines += lines


def needs_bounds_or_copy(parameter: Object) -> bool:
    is_copied_record = parameter.subtype.type.kind is Kind.RECORD and not storage.by_reference(parameter)
    return is_copied_record or layout.is_unconstrained_array(parameter.subtype)
