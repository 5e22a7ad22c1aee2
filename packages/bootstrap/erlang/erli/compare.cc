// Erlang's order of terms.
#include "bits.h"
#include "code.h"
#include "number.h"
#include <cmath>

template <class T> static int order(T a, T b) { return (a > b) - (a < b); }

static int compare_floats(double a, double b, bool exact) {
    return exact && a == b ? order(std::signbit(b), std::signbit(a)) : order(a, b);
}

static int compare_mixed(Term whole, double real) {
    int result = compare_integers(whole, truncate_float(real));
    return result ? result : order(std::trunc(real), real);
}

static int compare_bits(const Bits &a, const Bits &b) {
    for (size_t i = 0; i < a.size && i < b.size; i++)
        if (int result = bit_at(a, i) - bit_at(b, i))
            return result;
    return order(a.size, b.size);
}

static int compare_maps(Term a, Term b, bool exact) {
    if (int result = order(map_size(a), map_size(b)))
        return result;
    if (int result = compare(map_keys(a), map_keys(b), true))
        return result;
    return compare(map_values(a), map_values(b), exact);
}

static int compare_funs(const Fun &a, const Fun &b) {
    int result = compare(a.function->name, b.function->name, true);
    return result ? result : compare(a.captured, b.captured, true);
}

// Kept apart from compare, whose common cases then need few registers.
[[gnu::noinline]] static int compare_others(Term a, Term b, bool exact) {
    Kind left = kind(a), right = kind(b);
    if (left != right) {
        if (exact || left > Kind::Float || right > Kind::Float)
            return order(left, right);
        return left == Kind::Integer ? compare_mixed(a, to_double(b)) : -compare_mixed(b, to_double(a));
    }
    switch (left) {
    case Kind::Integer:
        return compare_integers(a, b);
    case Kind::Float:
        return compare_floats(to_double(a), to_double(b), exact);
    case Kind::Atom:
        return atom_name(a).compare(atom_name(b));
    case Kind::Fun:
        return compare_funs(unbox<Fun>(a), unbox<Fun>(b));
    case Kind::Map:
        return compare_maps(a, b, exact);
    case Kind::Bits:
        return compare_bits(unbox<Bits>(a), unbox<Bits>(b));
    default:
        for (; a != b && is_cons(a) && is_cons(b); a = tail(a), b = tail(b))
            if (int result = compare(head(a), head(b), exact))
                return result;
        return compare(a, b, exact);
    }
}

int compare(Term a, Term b, bool exact) {
    if (a == b || is_small(a & b))
        return order<int64_t>(a, b);
    if (!is_tuple(a | b))
        return compare_others(a, b, exact);
    if (arity(a) != arity(b))
        return order(arity(a), arity(b));
    for (size_t i = 1; i <= arity(a); i++) {
        Term x = at(a, i), y = at(b, i);
        if (x == y)
            continue;
        if (int result = is_small(x & y) ? order<int64_t>(x, y) : compare(x, y, exact))
            return result;
    }
    return 0;
}
