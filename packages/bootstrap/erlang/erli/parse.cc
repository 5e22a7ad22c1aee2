// The grammar of expressions and clauses. Patterns and guards are read as expressions.
#include "syntax.h"
#include <map>

namespace {

enum Level { NOT_AN_OPERATOR, MATCH, ORELSE, ANDALSO, COMPARISON, APPEND, SUM, PRODUCT };

Level level_of(Term symbol) {
    static const std::map<Term, Level> levels{
        {"="_a, MATCH},         {"!"_a, MATCH},       {"?="_a, MATCH},      {"orelse"_a, ORELSE},
        {"andalso"_a, ANDALSO}, {"=="_a, COMPARISON}, {"/="_a, COMPARISON}, {"=:="_a, COMPARISON},
        {"=/="_a, COMPARISON},  {"<"_a, COMPARISON},  {">"_a, COMPARISON},  {"=<"_a, COMPARISON},
        {">="_a, COMPARISON},   {"++"_a, APPEND},     {"--"_a, APPEND},     {"+"_a, SUM},
        {"-"_a, SUM},           {"bor"_a, SUM},       {"bxor"_a, SUM},      {"bsl"_a, SUM},
        {"bsr"_a, SUM},         {"or"_a, SUM},        {"xor"_a, SUM},       {"*"_a, PRODUCT},
        {"/"_a, PRODUCT},       {"div"_a, PRODUCT},   {"rem"_a, PRODUCT},   {"band"_a, PRODUCT},
        {"and"_a, PRODUCT}};
    auto found = levels.find(symbol);
    return found == levels.end() ? NOT_AN_OPERATOR : found->second;
}

// C++ does not order the evaluation of arguments, so no call here has two arguments that read tokens.
struct Parser : Cursor {
    using Rule = Term (Parser::*)();
    bool colon_ends_pattern = false; // in Class:Reason:Stack

    Term separated(Rule rule, Term separator) {
        Terms parts{(this->*rule)()};
        while (accept(separator))
            parts.push_back((this->*rule)());
        return list(parts);
    }
    Term closed_by(Term closer, Term result) {
        expect(closer);
        return result;
    }
    Term elements_before(Term closer, Rule rule) { return sees(closer) ? NIL : separated(rule, ","_a); }
    Term enclosed(Term opener, Rule rule, Term closer) {
        expect(opener);
        return closed_by(closer, elements_before(closer, rule));
    }
    Term body() { return separated(&Parser::expression, ","_a); }
    Term guard() { return separated(&Parser::body, ";"_a); }
    Term arguments() { return enclosed("("_a, &Parser::expression, ")"_a); }

    // Clauses

    Term clause(Term patterns, Term tests) {
        expect("->"_a);
        return node("clause"_a, patterns, tests, body());
    }
    Term guarded(Term patterns) { return clause(patterns, accept("when"_a) ? guard() : NIL); }
    Term if_clause() { return clause(NIL, guard()); }
    Term case_clause() { return guarded(list({expression()})); }
    Term case_clauses() { return separated(&Parser::case_clause, ";"_a); }
    Term fun_clause() {
        accept("var"_a);
        return guarded(arguments());
    }

    Term catch_clause() {
        colon_ends_pattern = true;
        Terms parts = items(separated(&Parser::expression, ":"_a));
        colon_ends_pattern = false;
        if (parts.size() == 1)
            parts.insert(parts.begin(), node("atom"_a, "throw"_a));
        if (parts.size() == 2)
            parts.push_back(node("var"_a, "_"_a));
        return guarded(list({node("tuple"_a, list(parts))}));
    }

    // Expressions that begin with a keyword

    Term case_expression() {
        Term subject = closed_by("of"_a, expression());
        return node("case"_a, subject, case_clauses());
    }

    Term try_expression() {
        Term tried = body();
        Term results = accept("of"_a) ? case_clauses() : NIL;
        Term handlers = accept("catch"_a) ? separated(&Parser::catch_clause, ";"_a) : NIL;
        return node("try"_a, tried, results, handlers, accept("after"_a) ? body() : NIL);
    }

    Term receive_expression() {
        Term clauses = sees("after"_a) ? NIL : case_clauses();
        if (!accept("after"_a))
            return node("receive"_a, clauses);
        Term timeout = closed_by("->"_a, expression());
        return node("receive"_a, clauses, timeout, body());
    }

    Term maybe_expression() {
        Term steps = body();
        return accept("else"_a) ? node("maybe"_a, steps, node("else"_a, case_clauses())) : node("maybe"_a, steps);
    }

    Term fun_expression() {
        if (sees("("_a) || (sees("var"_a) && token[1].type == "("_a)) {
            Token first = *token;
            Term clauses = closed_by("end"_a, separated(&Parser::fun_clause, ";"_a));
            return first.type == "var"_a ? node("named_fun"_a, first.value, clauses)
                                         : node("fun"_a, tuple("clauses"_a, clauses));
        }
        Term first = primary();
        if (accept("/"_a))
            return node("fun"_a, tuple("function"_a, at(first, 3), expect("integer"_a)));
        expect(":"_a);
        Term name = closed_by("/"_a, primary());
        return node("fun"_a, tuple("function"_a, first, name, primary()));
    }

    // Lists, bit strings, maps and records

    Term qualifier() {
        Term left = expression();
        if (accept(":="_a)) {
            Term field = node("map_field_exact"_a, left, closed_by("<-"_a, expression()));
            return node("m_generate"_a, field, expression());
        }
        if (accept("<-"_a))
            return node("generate"_a, left, expression());
        return accept("<="_a) ? node("b_generate"_a, left, expression()) : left;
    }
    bool starts_qualifiers(Term parts) { return is_cons(parts) && tail(parts) == NIL && accept("||"_a); }
    Term qualifiers() { return separated(&Parser::qualifier, ","_a); }

    Term list_contents() {
        Term parts = elements_before("]"_a, &Parser::expression);
        if (starts_qualifiers(parts))
            return node("lc"_a, head(parts), qualifiers());
        Term result = accept("|"_a) ? expression() : node("nil"_a);
        for (Terms heads = items(parts); !heads.empty(); heads.pop_back())
            result = node("cons"_a, heads.back(), result);
        return result;
    }

    Term specifier() {
        Term name = expect("atom"_a);
        return accept(":"_a) ? tuple(name, expect("integer"_a)) : name;
    }

    Term segment() {
        Term value = prefixed(&Parser::primary);
        Term size = accept(":"_a) ? primary() : "default"_a;
        return node("bin_element"_a, value, size, accept("/"_a) ? separated(&Parser::specifier, "-"_a) : "default"_a);
    }

    Term bits_contents() {
        Term parts = elements_before(">>"_a, &Parser::segment);
        return starts_qualifiers(parts) ? node("bc"_a, at(head(parts), 3), qualifiers()) : node("bin"_a, parts);
    }

    Term map_field() {
        Term key = expression();
        if (accept(":="_a))
            return node("map_field_exact"_a, key, expression());
        expect("=>"_a);
        return node("map_field_assoc"_a, key, expression());
    }

    Term map_contents(Term base) {
        Term fields = elements_before("}"_a, &Parser::map_field);
        if (base)
            return node("map"_a, base, fields);
        return starts_qualifiers(fields) ? node("mc"_a, head(fields), qualifiers()) : node("map"_a, fields);
    }

    Term record_field() {
        Term name = closed_by("="_a, primary());
        return node("record_field"_a, name, expression());
    }

    // `base` is the expression before the #, or NONE.
    Term map_or_record(Term base) {
        if (accept("{"_a))
            return closed_by("}"_a, map_contents(base));
        Term name = expect("atom"_a);
        if (accept("."_a))
            return base ? node("record_field"_a, base, name, primary()) : node("record_index"_a, name, primary());
        Term fields = enclosed("{"_a, &Parser::record_field, "}"_a);
        return base ? node("record"_a, base, name, fields) : node("record"_a, name, fields);
    }

    // From the tightest binding to the loosest

    Term strings() {
        Term first = next().value;
        return sees("string"_a) ? list(items(first), strings()) : first;
    }

    Term primary() {
        Term type = token->type;
        if (type == "var"_a || type == "atom"_a || type == "integer"_a || type == "float"_a)
            return node(type, next().value);
        if (type == "string"_a)
            return node(type, strings());
        if (type == "sigil"_a)
            return node("bin"_a,
                        list({node("bin_element"_a, node("string"_a, next().value), "default"_a, list({"utf8"_a}))}));
        if (type == "{"_a)
            return node("tuple"_a, enclosed("{"_a, &Parser::expression, "}"_a));
        if (accept("("_a))
            return closed_by(")"_a, expression());
        if (accept("["_a))
            return closed_by("]"_a, list_contents());
        if (accept("<<"_a))
            return closed_by(">>"_a, bits_contents());
        if (accept("#"_a))
            return map_or_record(NONE);
        if (accept("fun"_a))
            return fun_expression();
        if (accept("catch"_a))
            return node(type, expression());
        return closed_by("end"_a, block());
    }

    Term block() {
        if (accept("begin"_a))
            return node("block"_a, body());
        if (accept("if"_a))
            return node("if"_a, separated(&Parser::if_clause, ";"_a));
        if (accept("case"_a))
            return case_expression();
        if (accept("try"_a))
            return try_expression();
        if (accept("receive"_a))
            return receive_expression();
        if (accept("maybe"_a))
            return maybe_expression();
        fail("expected an expression before " + show(token->value));
    }

    Term suffixed() {
        Term result = primary();
        if (!colon_ends_pattern && accept(":"_a))
            result = node("remote"_a, result, primary());
        if (sees("("_a))
            return node("call"_a, result, arguments());
        while (accept("#"_a))
            result = map_or_record(result);
        return result;
    }

    Term prefixed(Rule operand) {
        if (!sees("-"_a) && !sees("+"_a) && !sees("not"_a) && !sees("bnot"_a))
            return (this->*operand)();
        Term symbol = next().type;
        return node("op"_a, symbol, prefixed(operand));
    }

    Term infix(int lowest) {
        Term left = prefixed(&Parser::suffixed);
        for (Level level; (level = level_of(token->type)) >= lowest;) {
            Term symbol = next().type;
            Term right = infix(level >= SUM ? level + 1 : level);
            if (symbol == "="_a || symbol == "?="_a)
                left = node(symbol == "="_a ? "match"_a : "maybe_match"_a, left, right);
            else
                left = node("op"_a, symbol, left, right);
        }
        return left;
    }

    Term expression() { return infix(MATCH); }
};

Term parse(Cursor &cursor, Parser::Rule rule) {
    Parser parser{cursor};
    Term result = (parser.*rule)();
    cursor.token = parser.token;
    return result;
}

} // namespace

Term parse_expression(Cursor &cursor) { return parse(cursor, &Parser::expression); }
Term parse_function_clause(Cursor &cursor) { return parse(cursor, &Parser::fun_clause); }
