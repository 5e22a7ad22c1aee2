// Operators on numbers and Booleans, and comparisons.
#include "natives.h"
#include <cmath>

static int truth(Term t) {
    require(t == "true"_a || t == "false"_a);
    return t == "true"_a;
}
static Term number(Term t) {
    require(kind(t) <= Kind::Float);
    return t;
}

void define_number_natives() {
    NATIVE("erlang", "+", 1, multiply(a[0], small(1)));
    NATIVE("erlang", "-", 1, negate(a[0]));
    NATIVE("erlang", "+", 2, add(a[0], a[1]));
    NATIVE("erlang", "-", 2, subtract(a[0], a[1]));
    NATIVE("erlang", "*", 2, multiply(a[0], a[1]));
    NATIVE("erlang", "/", 2, make_float(to_double(a[0]) / to_double(a[1])));
    NATIVE("erlang", "div", 2, quotient(a[0], a[1]));
    NATIVE("erlang", "rem", 2, subtract(a[0], multiply(quotient(a[0], a[1]), a[1])));
    NATIVE("erlang", "band", 2, bit_and(a[0], a[1]));
    NATIVE("erlang", "bor", 2, bit_or(a[0], a[1]));
    NATIVE("erlang", "bxor", 2, bit_xor(a[0], a[1]));
    NATIVE("erlang", "bnot", 1, bit_xor(a[0], small(-1)));
    NATIVE("erlang", "bsl", 2, shift(a[0], small_value(a[1])));
    NATIVE("erlang", "bsr", 2, shift(a[0], -small_value(a[1])));
    NATIVE("erlang", "float", 1, make_float(to_double(number(a[0]))));
    NATIVE("erlang", "trunc", 1, kind(number(a[0])) == Kind::Float ? truncate_float(to_double(a[0])) : a[0]);
    NATIVE("math", "log", 1, make_float(std::log(to_double(number(a[0])))));
    NATIVE("math", "sin", 1, make_float(std::sin(to_double(number(a[0])))));

    NATIVE("erlang", "not", 1, boolean(!truth(a[0])));
    NATIVE("erlang", "and", 2, boolean(truth(a[0]) & truth(a[1])));
    NATIVE("erlang", "or", 2, boolean(truth(a[0]) | truth(a[1])));
    NATIVE("erlang", "xor", 2, boolean(truth(a[0]) ^ truth(a[1])));

    NATIVE("erlang", "=:=", 2, boolean(equal(a[0], a[1])));
    NATIVE("erlang", "=/=", 2, boolean(!equal(a[0], a[1])));
    NATIVE("erlang", "==", 2, boolean(compare(a[0], a[1], false) == 0));
    NATIVE("erlang", "/=", 2, boolean(compare(a[0], a[1], false) != 0));
    NATIVE("erlang", "<", 2, boolean(compare(a[0], a[1], false) < 0));
    NATIVE("erlang", ">", 2, boolean(compare(a[0], a[1], false) > 0));
    NATIVE("erlang", "=<", 2, boolean(compare(a[0], a[1], false) <= 0));
    NATIVE("erlang", ">=", 2, boolean(compare(a[0], a[1], false) >= 0));
    NATIVE("erts_internal", "cmp_term", 2, small(std::clamp(compare(a[0], a[1], true), -1, 1)));
}
