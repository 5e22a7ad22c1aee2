// The choice among the kinds of expression, and the simple ones.
#include "translate.h"

std::vector<Code> Translator::expressions(Term parts) {
    std::vector<Code> result;
    for (Term part : items(parts))
        result.push_back(expression(part));
    return result;
}

Code Translator::sequence(Term parts, Position position) {
    if (tail(parts) == NIL)
        return expression(head(parts), position);
    Code first = expression(head(parts)), rest = sequence(tail(parts), position);
    return [=](Frame frame) {
        first(frame);
        return rest(frame);
    };
}

Code Translator::match(Term syntax) {
    Code right = expression(at(syntax, 4));
    Pattern left = pattern(at(syntax, 3));
    return [=](Frame frame) {
        Term value = right(frame);
        if (!left(frame, value))
            raise_error(tuple("badmatch"_a, value));
        return value;
    };
}

Code Translator::operation(Term syntax, Position position) {
    Term symbol = at(syntax, 3);
    if (arity(syntax) == 4)
        return call_builtin(symbol, {at(syntax, 4)});
    if (symbol != "andalso"_a && symbol != "orelse"_a)
        return call_builtin(symbol, {at(syntax, 4), at(syntax, 5)});
    Code left = expression(at(syntax, 4)), right = expression(at(syntax, 5), position);
    Term proceed = boolean(symbol == "andalso"_a), stop = boolean(symbol == "orelse"_a);
    return [=](Frame frame) {
        Term value = left(frame);
        if (value != proceed && value != stop)
            raise_error(tuple("badarg"_a, value));
        return value == stop ? stop : right(frame);
    };
}

Code Translator::map_expression(Code base, Term fields) {
    if (fields == NIL)
        return [=](Frame frame) { return map_merge(base(frame), empty_map()); }; // fails unless it is a map
    Code key = expression(at(head(fields), 3)), value = expression(at(head(fields), 4));
    bool must_exist = type_of(head(fields)) == "map_field_exact"_a;
    Code updated = [=](Frame frame) {
        Term map = base(frame), name = key(frame), result = map_put(map, name, value(frame));
        if (must_exist && map_size(result) != map_size(map))
            raise_error(tuple("badkey"_a, name));
        return result;
    };
    return tail(fields) == NIL ? updated : map_expression(updated, tail(fields));
}

static Code tuple_expression(const std::vector<Code> &parts) {
    return [=](Frame frame) {
        Term result = new_tuple(parts.size()), *next = &at(result, 1);
        for (const Code &part : parts)
            *next++ = part(frame);
        return result;
    };
}

Code Translator::expression(Term syntax, Position position) {
    if (is_literal(syntax))
        return constant(literal_value(syntax));
    Term type = type_of(syntax), first = at(syntax, 3);
    if (type == "var"_a) {
        if (auto slot = find_variable(first))
            return *slot;
        fail("unbound variable: " + show(first));
    }
    if (type == "cons"_a) {
        Code front = expression(first), rest = expression(at(syntax, 4));
        return [=](Frame frame) {
            Term value = front(frame);
            return cons(value, rest(frame));
        };
    }
    if (type == "tuple"_a)
        return tuple_expression(expressions(first));
    if (type == "map"_a)
        return map_expression(arity(syntax) == 3 ? constant(empty_map()) : expression(first), elements(syntax).back());
    if (type == "bin"_a)
        return bits_expression(syntax);
    if (type == "record"_a)
        return arity(syntax) == 4 ? expression(record_tuple(syntax, false)) : record_update(syntax);
    if (type == "record_field"_a)
        return record_access(syntax);
    if (type == "record_index"_a)
        return constant(small(field_index(first, at(syntax, 4))));
    if (type == "match"_a)
        return match(syntax);
    if (type == "op"_a)
        return operation(syntax, position);
    if (type == "call"_a)
        return call(syntax, position);
    if (type == "fun"_a)
        return fun_expression(first);
    if (type == "named_fun"_a)
        return closure(at(syntax, 4), first);
    if (type == "block"_a)
        return sequence(first, position);
    if (type == "case"_a)
        return case_expression(expression(first), at(syntax, 4), "case_clause"_a, position);
    if (type == "if"_a)
        return case_expression(constant(NIL), first, "if_clause"_a, position);
    if (type == "try"_a)
        return try_expression(syntax, position);
    if (type == "catch"_a)
        return catch_expression(first);
    if (type == "maybe"_a)
        return maybe_expression(syntax, position);
    if (type == "receive"_a)
        return receive_expression(syntax, position);
    if (type == "lc"_a || type == "bc"_a || type == "mc"_a)
        return comprehension(syntax);
    fail("unsupported expression: " + show(type));
}
