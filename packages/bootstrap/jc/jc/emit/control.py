"""Code for statements. A `finally` block is copied to every way out of its `try`."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from jc import ir
from jc.emit import values
from jc.emit.assembler import Label
from jc.emit.frame import Frame, Region
from jc.errors import CompileError
from jc.model.library import standard
from jc.model.types import VOID, jvm_name


def code(frame: Frame, leading: list[ir.Local], function: ir.Function) -> bytes:
    """Returns the Code attribute. `leading` are the parameters before the declared ones, such as `this`."""
    for parameter in leading + function.parameters:
        frame.allocate(parameter)
    run(frame, function.body)
    if frame.reachable and function.result is not VOID:
        raise CompileError("missing return statement")
    frame.emit("return", 0)
    return frame.attribute()


def run(frame: Frame, node: ir.Node) -> None:
    if not frame.reachable:
        return
    match node:
        case ir.Block():
            if node.line:
                frame.lines[len(frame.code)] = node.line
            frame.place(enclose(frame, node, node.steps).end)
        case ir.Assign():
            values.assign(frame, node, keep=False)
        case ir.Sequence():
            run(frame, ir.Block([*node.steps, node.value]))
        case ir.Value():
            values.push(frame, node)
            if node.type.size:
                frame.emit("pop2" if node.type.size == 2 else "pop", -node.type.size)
        case ir.If():
            choose(frame, node.condition, lambda: run(frame, node.then), lambda: run(frame, node.otherwise))
        case ir.Return():
            return_statement(frame, node.value)
        case ir.Throw():
            values.push(frame, node.value)
            frame.emit("athrow", -1)
        case ir.Break():
            index = [each.node for each in frame.regions].index(node.block)
            with leaving(frame, index + 1):
                frame.jump("goto", 0, frame.regions[index].end)
        case ir.Forever():
            start = Label(len(frame.code))
            run(frame, node.body)
            frame.jump("goto", 0, start)
        case ir.Switch():
            switch(frame, node)
        case ir.Try():
            try_catch(frame, node)
        case ir.Finally():
            try_finally(frame, node)


def enclose(frame: Frame, node: ir.Node, steps: list[ir.Node]) -> Region:
    if frame.depth and not isinstance(node, ir.Block):  # An exception would clear the stack.
        raise CompileError("not supported: try or synchronized in a switch expression that is an operand")
    region = Region(node, Label(), [len(frame.code)])
    frame.regions.append(region)
    for step in steps:
        run(frame, step)
    frame.regions.pop()
    region.bounds.append(len(frame.code))
    return region


@contextmanager
def leaving(frame: Frame, remaining: int) -> Iterator[None]:
    """Leaves the inner regions before a jump. Their handlers do not cover the `finally` blocks on the way."""
    left = frame.regions[remaining:]
    for region in reversed(left):
        frame.regions.pop()
        region.bounds.append(len(frame.code))
        if isinstance(region.node, ir.Finally):
            run(frame, region.node.cleanup)
    yield
    for region in left:
        frame.regions.append(region)
        region.bounds.append(len(frame.code))


def choose(frame: Frame, condition: ir.Value, then: Callable[[], None], otherwise: Callable[[], None]) -> None:
    second, end = Label(), Label()
    values.branch(frame, condition, False, second)
    then()
    frame.jump("goto", 0, end)
    frame.place(second)
    otherwise()
    frame.place(end)


def return_statement(frame: Frame, value: ir.Value | None) -> None:
    saved = None
    if value:
        values.push(frame, value)
        if any(isinstance(each.node, ir.Finally) for each in frame.regions):
            saved = ir.Local(value.type)
            frame.store(saved)
    type_ = value.type if value else VOID
    with leaving(frame, 0):
        if saved:
            frame.load(saved)
        frame.emit(type_.prefix + "return", -type_.size)


def switch(frame: Frame, node: ir.Switch) -> None:
    labels = [Label() for _ in range(len(node.cases) + 1)]
    values.push(frame, node.selector)
    frame.switch({key: labels[index] for key, index in node.indexes.items()}, labels[node.default])
    for label, case in zip(labels, node.cases):
        frame.place(label)
        run(frame, case)
    frame.place(labels[-1])


def try_catch(frame: Frame, node: ir.Try) -> None:
    region = enclose(frame, node, [node.body])
    for catch in node.catches:
        frame.jump("goto", 0, region.end)
        for caught in catch.types:
            frame.start_handler(region.bounds, jvm_name(caught))
        frame.store(catch.variable)
        run(frame, catch.body)
    frame.place(region.end)


def try_finally(frame: Frame, node: ir.Finally) -> None:
    region = enclose(frame, node, [node.body])
    run(frame, node.cleanup)
    frame.jump("goto", 0, region.end)
    frame.start_handler(region.bounds, None)
    thrown = ir.Local(standard("Throwable"))
    frame.store(thrown)
    run(frame, ir.Block([node.cleanup, ir.Throw(thrown)]))
    frame.place(region.end)
