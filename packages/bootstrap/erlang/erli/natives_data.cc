// Type tests, and functions on tuples, lists, maps and bit strings.
#include "natives.h"

static Term &element(Term index, Term t) {
    require(is_tuple(t) && size_t(small_value(index) - 1) < arity(t));
    return at(t, small_value(index));
}

static Term set_element(Term index, Term t, Term value) {
    Term copy = tuple_from(elements(of_kind(Kind::Tuple, t)));
    element(index, copy) = value;
    return copy;
}

static Term tuple_to_list(Term t) { return list(Terms(elements(t).begin(), elements(t).end())); }

// Calls `step` with each element of a proper list and the result so far.
template <class F> static Term fold(Term input, Term result, F step) {
    for (; is_cons(input); input = tail(input))
        result = step(head(input), result);
    require(input == NIL);
    return result;
}

template <class F> static Term find(Term input, F wanted) {
    for (; is_cons(input); input = tail(input))
        if (wanted(head(input)))
            return head(input);
    require(input == NIL);
    return NONE;
}

static Term count_one(Term, Term count) { return small(small_value(count) + 1); }
static Term member(Term value, Term input) {
    return boolean(find(input, [=](Term t) { return equal(t, value); }));
}

static Term key_find(Term key, size_t index, Term input) {
    require(index > 0);
    return find(input, [=](Term t) { return is_tuple(t) && arity(t) >= index && !compare(at(t, index), key, false); });
}

static Term put_pair(Term pair, Term map) {
    require(is_tuple(pair) && arity(pair) == 2);
    return map_put(map, at(pair, 1), at(pair, 2));
}

static Term or_else(Term found, Term fallback) { return found ? found : fallback; }

static Term map_get(Term key, Term map) {
    if (Term value = map_find(map, key))
        return value;
    raise_error(tuple("badkey"_a, key));
}

static Term list_to_bitstring(Term data) {
    require(is_cons(data) || data == NIL);
    BitBuilder builder;
    builder.iolist(data);
    return builder.finish();
}

void define_data_natives() {
    NATIVE("erlang", "is_atom", 1, boolean(is_atom(a[0])));
    NATIVE("erlang", "is_bitstring", 1, boolean(kind(a[0]) == Kind::Bits));
    NATIVE("erlang", "is_float", 1, boolean(kind(a[0]) == Kind::Float));
    NATIVE("erlang", "is_function", 1, boolean(kind(a[0]) == Kind::Fun));
    NATIVE("erlang", "is_function", 2,
           boolean(kind(a[0]) == Kind::Fun && small(unbox<Fun>(a[0]).function->arity) == a[1]));
    NATIVE("erlang", "is_integer", 1, boolean(kind(a[0]) == Kind::Integer));
    NATIVE("erlang", "is_list", 1, boolean(is_cons(a[0]) || a[0] == NIL));
    NATIVE("erlang", "is_map", 1, boolean(kind(a[0]) == Kind::Map));
    NATIVE("erlang", "is_tuple", 1, boolean(is_tuple(a[0])));

    NATIVE("erlang", "atom_to_list", 1, characters(atom_name(of_kind(Kind::Atom, a[0]))));
    NATIVE("erlang", "list_to_atom", 1, atom(text_of(a[0])));

    NATIVE("erlang", "element", 2, element(a[0], a[1]));
    NATIVE("erlang", "setelement", 3, set_element(a[0], a[1], a[2]));
    NATIVE("erlang", "tuple_size", 1, small(arity(of_kind(Kind::Tuple, a[0]))));
    NATIVE("erlang", "tuple_to_list", 1, tuple_to_list(of_kind(Kind::Tuple, a[0])));
    NATIVE("erlang", "list_to_tuple", 1, tuple_from(items(a[0])));

    NATIVE("erlang", "hd", 1, head(of_kind(Kind::Cons, a[0])));
    NATIVE("erlang", "tl", 1, tail(of_kind(Kind::Cons, a[0])));
    NATIVE("erlang", "length", 1, fold(a[0], small(0), count_one));
    NATIVE("erlang", "++", 2, list(items(a[0]), a[1]));
    NATIVE("lists", "reverse", 2, fold(a[0], a[1], cons));
    NATIVE("lists", "member", 2, member(a[0], a[1]));
    NATIVE("lists", "keyfind", 3, or_else(key_find(a[0], small_value(a[1]), a[2]), "false"_a));
    NATIVE("lists", "keymember", 3, boolean(key_find(a[0], small_value(a[1]), a[2])));

    NATIVE("erlang", "is_map_key", 2, boolean(map_find(a[1], a[0])));
    NATIVE("erlang", "map_get", 2, map_get(a[0], a[1]));
    NATIVE("erlang", "map_size", 1, small(map_size(a[0])));
    NATIVE("maps", "from_list", 1, fold(a[0], empty_map(), put_pair));
    NATIVE("maps", "keys", 1, map_keys(a[0]));
    NATIVE("maps", "merge", 2, map_merge(a[0], a[1]));
    NATIVE("maps", "remove", 2, map_remove(a[1], a[0]));
    NATIVE("maps", "values", 1, map_values(a[0]));
    NATIVE("erli", "map_to_list", 1, map_to_list(a[0]));

    NATIVE("erlang", "bit_size", 1, small(bits_of(a[0]).size));
    NATIVE("erlang", "list_to_bitstring", 1, list_to_bitstring(a[0]));
}
