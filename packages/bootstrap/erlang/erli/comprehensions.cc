// List, bit string and map comprehensions. Each qualifier is a loop or a test around the remaining ones.
#include "translate.h"

// Key => Value or Key := Value, as {Key, Value}.
static Term as_pair(Term field) { return node("tuple"_a, list({at(field, 3), at(field, 4)})); }

static bool is_guard_function(Term name) {
    static const std::set<Term> names{"abs"_a,    "bit_size"_a, "byte_size"_a, "element"_a,   "hd"_a,
                                      "length"_a, "map_get"_a,  "map_size"_a,  "max"_a,       "min"_a,
                                      "size"_a,   "tl"_a,       "trunc"_a,     "tuple_size"_a};
    return names.contains(name) || atom_name(name).starts_with("is_");
}

// A filter that could be a guard is one: an exception in it counts as false.
static bool is_guard(Term syntax, const Source &source) {
    auto all = [&](std::span<const Term> parts) {
        return std::ranges::all_of(parts, [&](Term part) { return is_guard(part, source); });
    };
    Term type = type_of(syntax);
    if (type == "var"_a || is_literal(syntax))
        return true;
    Term first = at(syntax, 3);
    if (type == "op"_a)
        return first != "++"_a && first != "--"_a && first != "!"_a && all(elements(syntax).subspan(3));
    if (type == "cons"_a)
        return all(elements(syntax).subspan(2));
    if (type == "tuple"_a)
        return all(items(first));
    if (type == "record_field"_a)
        return is_guard(first, source);
    if (type != "call"_a || type_of(first) != "atom"_a)
        return false;
    Terms arguments = items(at(syntax, 4));
    return is_guard_function(at(first, 3)) && !source.module_of.contains({at(first, 3), arguments.size()}) &&
           all(arguments);
}

Loop Translator::generator(Term remaining, Term element) {
    Term syntax = head(remaining);
    bool over_map = type_of(syntax) == "m_generate"_a;
    Code source = over_map ? call_function(find_function("maps"_a, "to_list"_a, 1), list({at(syntax, 4)}), INNER)
                           : expression(at(syntax, 4));
    shadowing.emplace();
    Pattern check = pattern(over_map ? as_pair(at(syntax, 3)) : at(syntax, 3));
    shadowing.reset();
    Loop rest = qualifiers(tail(remaining), element);
    return [=](Frame frame, Terms &results) {
        Term input = source(frame);
        for (; is_cons(input); input = tail(input))
            if (check(frame, head(input)))
                rest(frame, results);
        if (input != NIL)
            raise_error(tuple("bad_generator"_a, input));
    };
}

Loop Translator::bits_generator(Term remaining, Term element) {
    Code source = expression(at(head(remaining), 4));
    shadowing.emplace();
    auto take = segments_pattern(at(head(remaining), 3));
    shadowing.reset();
    Loop rest = qualifiers(tail(remaining), element);
    return [=](Frame frame, Terms &results) {
        Bits input = bits_of(source(frame));
        for (bool matched = true; take(frame, input, matched); matched = true)
            if (matched)
                rest(frame, results);
    };
}

Loop Translator::qualifiers(Term remaining, Term element) {
    if (remaining == NIL)
        return [code = expression(element)](Frame frame, Terms &results) { results.push_back(code(frame)); };
    Term syntax = head(remaining);
    if (type_of(syntax) == "generate"_a || type_of(syntax) == "m_generate"_a)
        return generator(remaining, element);
    if (type_of(syntax) == "b_generate"_a)
        return bits_generator(remaining, element);
    Test filter;
    if (is_guard(syntax, *function->source))
        filter = guard(list({list({syntax})}));
    else
        filter = [code = expression(syntax)](Frame frame) {
            Term value = code(frame);
            if (value != "true"_a && value != "false"_a)
                raise_error(tuple("bad_filter"_a, value));
            return value == "true"_a;
        };
    Loop rest = qualifiers(tail(remaining), element);
    return [=](Frame frame, Terms &results) {
        if (filter(frame))
            rest(frame, results);
    };
}

Code Translator::comprehension(Term syntax) {
    Term type = type_of(syntax);
    if (type != "lc"_a) {
        bool is_map = type == "mc"_a;
        Term as_list = node("lc"_a, is_map ? as_pair(at(syntax, 3)) : at(syntax, 3), at(syntax, 4));
        return is_map ? call_function(find_function("maps"_a, "from_list"_a, 1), list({as_list}), INNER)
                      : call_builtin("list_to_bitstring"_a, {as_list});
    }
    Scope before = scope;
    Loop loop = qualifiers(at(syntax, 4), at(syntax, 3));
    scope = before;
    return [=](Frame frame) {
        Terms results;
        loop(frame, results);
        return list(results);
    };
}
