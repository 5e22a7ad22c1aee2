"""Compiles module-info.java (JLS 7.7, JVMS 4.7.25)."""

from functools import partial

from jc.emit.classfile import ClassFile, Pool, table, u2
from jc.errors import CompileError
from jc.model import library
from jc.parse import types
from jc.parse.tokens import Tokens

REQUIRES_FLAGS = {"transitive": 0x20, "static": 0x40}
MANDATED = 0x8000
NO_FLAGS = NO_VERSION = u2(0)


def compile_module(tokens: Tokens) -> ClassFile:
    file = ClassFile("module-info", {"module"}, [])
    types.modifiers(tokens)
    if tokens.peek() in ("import", "open"):
        raise CompileError(f"not supported: `{tokens.peek()}` in a module declaration", tokens.line())
    tokens.expect("module")
    own, base = module(file.pool, tokens), file.pool.named("java.base", "Module")
    tables: dict[str, list[bytes]] = {"requires": [], "exports": [], "opens": [], "uses": [], "provides": []}
    tokens.expect("{")
    while not tokens.accept("}"):
        if tokens.peek() not in tables:
            raise tokens.expected("a module directive")
        tables[tokens.peek()].append(directive(file.pool, tokens))
        tokens.expect(";")
    if own != base and not any(each.startswith(base) for each in tables["requires"]):
        tables["requires"].insert(0, base + u2(MANDATED) + NO_VERSION)
    file.add_attribute("Module", own + NO_FLAGS + NO_VERSION + b"".join(map(table, tables.values())))
    return file


def directive(pool: Pool, tokens: Tokens) -> bytes:
    if tokens.accept("requires"):
        flags = 0
        while tokens.peek() in REQUIRES_FLAGS:
            flags |= REQUIRES_FLAGS[tokens.next()]
        return module(pool, tokens) + u2(flags) + NO_VERSION
    if tokens.accept("uses"):
        return service(pool, tokens)
    if tokens.accept("provides"):
        provided = service(pool, tokens)
        tokens.expect("with")
        return provided + table(tokens.separated(partial(service, pool)))
    tokens.next()
    package = pool.named("/".join(tokens.separated(Tokens.name, ".")), "Package")
    return package + NO_FLAGS + table(tokens.separated(partial(module, pool)) if tokens.accept("to") else [])


def module(pool: Pool, tokens: Tokens) -> bytes:
    return pool.named(".".join(tokens.separated(Tokens.name, ".")), "Module")


def service(pool: Pool, tokens: Tokens) -> bytes:
    path = tokens.separated(Tokens.name, ".")
    for index, name in enumerate(path):
        package = "/".join(path[:index])
        if library.find(package, name):
            return pool.named(f"{package}/{'$'.join(path[index:])}")
    raise CompileError(f"cannot find class {'.'.join(path)}", tokens.line())
