"""The C headers for classes with native methods, as `javac -h` writes them (JNI specification, chapter 2)."""

import re

from jc.check import names
from jc.model import members
from jc.model.library import standard
from jc.model.symbols import Class, Method
from jc.model.types import LONG, VOID, ArrayType, Primitive, Type, descriptor, erasure

ESCAPES = {"/": "_", "_": "_1", ";": "_2", "[": "_3"}


def is_needed(cls: Class) -> bool:
    return not cls.is_local and any(each.modifiers & {"native", "@Native"} for each in cls.tree.members)


def c_name(cls: Class) -> str:
    return re.sub("[/$]", "_", cls.name)


def header(cls: Class) -> str:
    """Floating-point constants are left out."""
    lines = ["#include <jni.h>", "#ifdef __cplusplus", 'extern "C" {', "#endif"]
    for field in [
        each
        for owner in reversed(cls.ancestors)
        if owner is cls or not owner.is_interface
        for each in owner.fields.values()
    ]:
        value = names.constant(field) if field.is_static else None
        if value and isinstance(value.value, int):
            macro = f"{c_name(cls)}_{field.name}"
            lines += [f"#undef {macro}", f"#define {macro} {value.value}{'LL' if value.type is LONG else 'L'}"]
    for overloads in cls.methods.values():
        natives = [each for each in overloads if "native" in each.modifiers]
        lines += [prototype(each, len(natives) > 1) for each in natives]
    return "\n".join([*lines, "#ifdef __cplusplus", "}", "#endif", ""])


def prototype(method: Method, overloaded: bool) -> str:
    name = f"Java/{method.owner.name}/{method.name}"
    if overloaded:
        name += "//" + "".join(map(descriptor, method.parameters))
    name = re.sub("[^A-Za-z0-9]", lambda match: ESCAPES.get(match[0], f"_0{ord(match[0]):04x}"), name)
    parameters = ["JNIEnv *", "jclass" if method.is_static else "jobject", *map(c_type, method.erased)]
    return f"JNIEXPORT {c_type(erasure(method.result))} JNICALL {name}\n  ({', '.join(parameters)});"


def c_type(type_: Type) -> str:
    if isinstance(type_, Primitive):
        return "void" if type_ is VOID else f"j{type_}"
    if isinstance(type_, ArrayType):
        return f"j{type_.element}Array" if isinstance(type_.element, Primitive) else "jobjectArray"
    special = [name for name in ("String", "Class", "Throwable") if members.supertype(type_, standard(name).cls)]
    return f"j{special[0].lower()}" if special else "jobject"
