// Variables and patterns.
#include "translate.h"

size_t Translator::new_slot() {
    function->frame_size = std::max(function->frame_size, next_slot + 1);
    return next_slot++;
}

// The slot of a bound variable. A fun captures a variable of its parent when it first mentions it.
std::optional<size_t> Translator::find_variable(Term name) {
    if (scope.bound.contains(name))
        return scope.slots[name];
    if (captured.contains(name))
        return captured[name];
    auto outer = parent ? parent->find_variable(name) : std::nullopt;
    if (!outer)
        return std::nullopt;
    capture_sources.push_back(*outer);
    function->capture_slots.push_back(new_slot());
    return captured[name] = function->capture_slots.back();
}

void Translator::bind(Term name, size_t slot) {
    scope.slots[name] = slot;
    scope.bound.insert(name);
}

Pattern Translator::variable_pattern(Term name) {
    if (name == "_"_a)
        return new_slot();
    if (shadowing && shadowing->insert(name).second)
        bind(name, new_slot());
    else if (auto known = find_variable(name))
        return [slot = *known](Frame frame, Term value) { return equal(frame[slot], value); };
    else
        bind(name, scope.slots.contains(name) ? scope.slots[name] : new_slot());
    return scope.slots[name];
}

Pattern Translator::tuple_pattern(Term parts) {
    std::vector<std::pair<size_t, Pattern>> checks;
    size_t size = 0;
    Term tag = NONE;
    for (Term part : items(parts)) {
        if (++size == 1 && type_of(part) == "atom"_a)
            tag = literal_value(part);
        else if (!is_wildcard(part))
            checks.emplace_back(size, pattern(part));
    }
    return [=](Frame frame, Term value) {
        if (!is_tuple(value) || arity(value) != size || (tag && at(value, 1) != tag))
            return false;
        for (const auto &[index, check] : checks)
            if (!check(frame, at(value, index)))
                return false;
        return true;
    };
}

Pattern Translator::map_pattern(Term fields) {
    if (fields == NIL)
        return [](Frame, Term value) { return kind(value) == Kind::Map; };
    Code key = expression(at(head(fields), 3));
    Pattern check = pattern(at(head(fields), 4)), rest = map_pattern(tail(fields));
    return [=](Frame frame, Term value) {
        Term found = kind(value) == Kind::Map ? map_find(value, key(frame)) : NONE;
        return found && check(frame, found) && rest(frame, value);
    };
}

// "ab" ++ Rest is [$a, $b | Rest].
static Term prefix_pattern(Term codes, Term rest) {
    return codes == NIL ? rest : node("cons"_a, node("integer"_a, head(codes)), prefix_pattern(tail(codes), rest));
}

Pattern Translator::pattern(Term syntax) {
    Term type = type_of(syntax);
    if (type == "var"_a)
        return variable_pattern(at(syntax, 3));
    if (type == "tuple"_a)
        return tuple_pattern(at(syntax, 3));
    if (type == "record"_a)
        return pattern(record_tuple(syntax, true));
    if (type == "map"_a)
        return map_pattern(at(syntax, 3));
    if (type == "bin"_a)
        return bits_pattern(syntax);
    if (type == "cons"_a || type == "match"_a) {
        Pattern first = pattern(at(syntax, 3)), second = pattern(at(syntax, 4));
        if (type == "match"_a)
            return [=](Frame frame, Term value) { return first(frame, value) && second(frame, value); };
        return [=](Frame frame, Term value) {
            return is_cons(value) && first(frame, head(value)) && second(frame, tail(value));
        };
    }
    if (is_literal(syntax))
        return [wanted = literal_value(syntax)](Frame, Term value) { return equal(wanted, value); };
    if (type == "op"_a && at(syntax, 3) == "++"_a) {
        if (!is_literal(at(syntax, 4)))
            fail("unsupported pattern: ++ after anything but a string");
        return pattern(prefix_pattern(literal_value(at(syntax, 4)), at(syntax, 5)));
    }
    if (type == "op"_a || type == "record_index"_a)
        return [wanted = expression(syntax)](Frame frame, Term value) { return equal(wanted(frame), value); };
    fail("unsupported pattern: " + show(type));
}
