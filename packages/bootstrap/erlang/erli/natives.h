// The built-in functions that are written in C++. The others are in ../library.
#pragma once
#include "bits.h"
#include "code.h"
#include "number.h"

// Defines module:name/count. The result is an expression in the arguments a[0], a[1] and a[2].
#define NATIVE(module, name, count, result)                                                                            \
    define_native(atom(module), name, count, []([[maybe_unused]] const Term *a) -> Term { return result; })

inline Term of_kind(Kind wanted, Term t) {
    require(kind(t) == wanted);
    return t;
}
