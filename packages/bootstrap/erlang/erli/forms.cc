// The grammar of whole files: attributes and functions, or plain terms.
#include "syntax.h"

// The value of a constant expression. Name/Arity becomes {Name, Arity}.
static Term value_of(Term syntax, const Cursor &in) {
    Term type = type_of(syntax);
    if (type == "atom"_a || type == "integer"_a || type == "float"_a || type == "string"_a)
        return at(syntax, 3);
    if (type == "nil"_a)
        return NIL;
    if (type == "cons"_a)
        return cons(value_of(at(syntax, 3), in), value_of(at(syntax, 4), in));
    if (type == "op"_a && at(syntax, 3) == "/"_a)
        return tuple(value_of(at(syntax, 4), in), value_of(at(syntax, 5), in));
    if (type != "tuple"_a)
        in.fail("unsupported constant: " + show(type));
    Terms parts = items(at(syntax, 3));
    for (Term &part : parts)
        part = value_of(part, in);
    return tuple_from(parts);
}

static Term parse_term(Cursor &in) { return value_of(parse_expression(in), in); }

static Term record_fields(Cursor &in) {
    Terms fields;
    in.expect("{"_a);
    while (!in.accept("}"_a)) {
        if (!fields.empty())
            in.expect(","_a);
        Term name = node("atom"_a, in.expect("atom"_a));
        fields.push_back(in.accept("="_a) ? node("record_field"_a, name, parse_expression(in))
                                          : node("record_field"_a, name));
        if (in.accept("::"_a))
            for (int depth = 0; depth || !(in.sees(","_a) || in.sees("}"_a)); in.next())
                depth += in.bracket();
    }
    return list(fields);
}

static Term attribute(Cursor &in) {
    Term name = in.expect("atom"_a);
    bool parenthesized = in.accept("("_a);
    Term value = parse_term(in);
    if (in.accept(","_a))
        value = tuple(value, name == "record"_a ? record_fields(in) : parse_term(in));
    if (parenthesized)
        in.expect(")"_a);
    return node("attribute"_a, name, value);
}

static Term function(Cursor &in) {
    Term name = in.token->value;
    Terms clauses;
    auto parameters = [](Term clause) { return small(items(at(clause, 3)).size()); };
    do {
        Term repeated = in.expect("atom"_a);
        clauses.push_back(parse_function_clause(in));
        if (repeated != name || parameters(clauses.back()) != parameters(clauses[0]))
            in.fail("the clauses of " + show(name) + " differ in name or arity");
    } while (in.accept(";"_a));
    return node("function"_a, name, parameters(clauses[0]), list(clauses));
}

static Term parse_file(const std::string &path, Term (*rule)(Cursor &)) {
    Terms forms;
    for (const Tokens &form : preprocess(path)) {
        Cursor in{form.data()};
        forms.push_back(rule(in));
        in.expect("dot"_a);
    }
    return list(forms);
}

Term parse_module(const std::string &path) {
    return parse_file(path, [](Cursor &in) { return in.accept("-"_a) ? attribute(in) : function(in); });
}

Term parse_terms(const std::string &path) { return parse_file(path, parse_term); }
