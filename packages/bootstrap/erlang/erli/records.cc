// Records, which are tuples that begin with the record's name.
#include "translate.h"

// Of {record_field, Line, Name} or {record_field, Line, Name, Value}.
static Term field_name(Term field) { return at(at(field, 3), 3); }

const Terms &Translator::record_fields(Term record) const {
    auto found = function->source->records.find(record);
    if (found == function->source->records.end())
        fail("undefined record: " + show(record));
    return found->second;
}

size_t Translator::field_index(Term record, Term field) const {
    const Terms &fields = record_fields(record);
    for (size_t i = 0; i < fields.size(); i++)
        if (field_name(fields[i]) == literal_value(field))
            return i + 2;
    fail("undefined field: #" + show(record) + "." + show(literal_value(field)));
}

// Rewrites #name{...} as a tuple.
Term Translator::record_tuple(Term syntax, bool is_pattern) const {
    Term record = at(syntax, 3), others = is_pattern ? node("var"_a, "_"_a) : NONE;
    const Terms &fields = record_fields(record);
    Terms parts(fields.size(), NONE);
    for (Term given : items(at(syntax, 4))) {
        if (is_wildcard(at(given, 3)))
            others = at(given, 4);
        else
            parts[field_index(record, at(given, 3)) - 2] = at(given, 4);
    }
    for (size_t i = 0; i < parts.size(); i++)
        if (!parts[i])
            parts[i] = others ? others : arity(fields[i]) == 4 ? at(fields[i], 4) : node("atom"_a, "undefined"_a);
    return node("tuple"_a, cons(node("atom"_a, record), list(parts)));
}

static Term checked(Term value, Term record, size_t size) {
    if (!is_tuple(value) || arity(value) != size || at(value, 1) != record)
        raise_error(tuple("badrecord"_a, value));
    return value;
}

Code Translator::record_access(Term syntax) {
    Code base = expression(at(syntax, 3));
    Term record = at(syntax, 4);
    size_t size = record_fields(record).size() + 1, index = field_index(record, at(syntax, 5));
    return [=](Frame frame) { return at(checked(base(frame), record, size), index); };
}

Code Translator::record_update(Term syntax) {
    Code base = expression(at(syntax, 3));
    Term record = at(syntax, 4);
    size_t size = record_fields(record).size() + 1;
    std::vector<std::pair<size_t, Code>> updates;
    for (Term given : items(at(syntax, 5)))
        updates.emplace_back(field_index(record, at(given, 3)), expression(at(given, 4)));
    return [=](Frame frame) {
        Term copy = tuple_from(elements(checked(base(frame), record, size)));
        for (const auto &[index, code] : updates)
            at(copy, index) = code(frame);
        return copy;
    };
}

// is_record/2 and record_info/2, which need the record's definition.
Code Translator::record_call(Term name, const Terms &arguments) {
    Terms fields = record_fields(literal_value(arguments[1]));
    Term size = small(fields.size() + 1);
    if (name == "is_record"_a)
        return call_builtin(name, {arguments[0], arguments[1], node("integer"_a, size)});
    std::ranges::transform(fields, fields.begin(), field_name);
    return constant(literal_value(arguments[0]) == "size"_a ? size : list(fields));
}
