// Guards, and everything that chooses among clauses: functions, case, if, try, maybe and receive.
#include "translate.h"

// A summary that rules out most clauses with one comparison: a tuple's first element, or else the value itself.
static Term key_of(Term value) { return is_tuple(value) && arity(value) ? at(value, 1) : value; }

static Term pattern_key(Term syntax) {
    if (type_of(syntax) == "match"_a)
        return pattern_key(at(syntax, 3));
    if (type_of(syntax) == "record"_a)
        return at(syntax, 3);
    if (type_of(syntax) == "tuple"_a && at(syntax, 3) != NIL)
        syntax = head(at(syntax, 3));
    return is_literal(syntax) && is_immediate(literal_value(syntax)) ? literal_value(syntax) : NONE;
}

static inline bool matches(const Clause &clause, Frame frame, const Term *values) {
    for (const auto &[index, pattern] : clause.patterns)
        if (!pattern(frame, values[index]))
            return false;
    return !clause.guard || clause.guard(frame);
}

static inline const Clause *choose(const Clauses &clauses, Frame frame, const Term *values, Term key) {
    for (const Clause &clause : clauses)
        if ((!clause.key || clause.key == key) && matches(clause, frame, values))
            return &clause;
    return nullptr;
}

static const Clause *choose(const Clauses &clauses, Frame frame, Term value) {
    return choose(clauses, frame, &value, key_of(value));
}

static Term branch(const Clauses &clauses, Frame frame, Term value, Term error) {
    if (const Clause *chosen = choose(clauses, frame, value))
        return chosen->body(frame);
    raise_error(error == "if_clause"_a ? error : tuple(error, value));
}

// Returns NONE and sets `caught` if the code raises an exception.
static Term attempt(const Code &code, Frame frame, Exception &caught) {
    Frame top = stack_top;
    try {
        return code(frame);
    } catch (const Exception &exception) {
        stack_top = top;
        caught = exception;
        return NONE;
    }
}

Test Translator::guard(Term alternatives) {
    if (alternatives == NIL)
        return {};
    std::vector<Code> tests = expressions(head(alternatives));
    Test otherwise = guard(tail(alternatives));
    return [=](Frame frame) {
        Exception ignored{};
        for (const Code &test : tests)
            if (attempt(test, frame, ignored) != "true"_a)
                return otherwise && otherwise(frame);
        return true;
    };
}

Clause Translator::clause(Term syntax, Position position, bool is_head) {
    Terms parts = items(at(syntax, 3));
    Clause result{parts.empty() ? NONE : pattern_key(parts[0]), {}, {}, {}};
    if (is_head)
        shadowing.emplace();
    for (size_t i = 0; i < parts.size(); i++) {
        if (is_wildcard(parts[i]))
            continue;
        if (is_head && type_of(parts[i]) == "var"_a && shadowing->insert(at(parts[i], 3)).second)
            bind(at(parts[i], 3), i); // the argument is in its slot already
        else
            result.patterns.emplace_back(i, pattern(parts[i]));
    }
    shadowing.reset();
    result.guard = guard(at(syntax, 4));
    result.body = sequence(at(syntax, 5), position);
    return result;
}

void Translator::function_body(Term own_name) {
    size_t self_slot = new_slot();
    Clauses clauses;
    for (Term syntax : items(function->clauses)) {
        scope = {};
        if (own_name)
            bind(own_name, self_slot);
        if (!parent) // the clauses of a fun cannot share slots, because some hold captured variables
            next_slot = self_slot + 1;
        clauses.push_back(clause(syntax, TAIL, true));
    }
    function->body = [clauses, count = function->arity](Frame frame) {
        if (const Clause *chosen = choose(clauses, frame, frame, count ? key_of(frame[0]) : NONE))
            return chosen->body(frame);
        raise_error("function_clause"_a);
    };
}

// Afterwards a variable counts as bound if any branch binds it. A valid program uses it only if all do.
Clauses Translator::branches(Term clauses, Position position) {
    Clauses result;
    std::set<Term> before = scope.bound, after = before;
    for (Term syntax : items(clauses)) {
        scope.bound = before;
        result.push_back(clause(syntax, position, false));
        after.merge(scope.bound);
    }
    scope.bound = after;
    return result;
}

Code Translator::case_expression(Code subject, Term clauses, Term error, Position position) {
    Clauses choices = branches(clauses, position);
    return [=](Frame frame) { return branch(choices, frame, subject(frame), error); };
}

static Code with_cleanup(Code body, Code cleanup) {
    return [=](Frame frame) {
        Exception caught{};
        Term value = attempt(body, frame, caught);
        cleanup(frame);
        return value ? value : throw caught;
    };
}

// Stack traces are always empty.
Code Translator::try_expression(Term syntax, Position position) {
    Term after = at(syntax, 6);
    if (after != NIL)
        position = INNER;
    Scope before = scope;
    Code body = sequence(at(syntax, 3), INNER);
    Clauses results = branches(at(syntax, 4), position);
    scope = before;
    Clauses handlers = branches(at(syntax, 5), position);
    scope = before;
    Code handled = [=](Frame frame) {
        Exception caught{};
        if (Term value = attempt(body, frame, caught))
            return results.empty() ? value : branch(results, frame, value, "try_clause"_a);
        const Clause *handler = choose(handlers, frame, tuple(caught.type, caught.reason, NIL));
        return handler ? handler->body(frame) : throw caught;
    };
    return after == NIL ? handled : with_cleanup(handled, sequence(after, INNER));
}

Code Translator::catch_expression(Term syntax) {
    return [body = expression(syntax)](Frame frame) {
        Exception caught{};
        if (Term value = attempt(body, frame, caught))
            return value;
        if (caught.type == "throw"_a)
            return caught.reason;
        return tuple("EXIT"_a, caught.type == "exit"_a ? caught.reason : tuple(caught.reason, NIL));
    };
}

Code Translator::maybe_expression(Term syntax, Position position) {
    Scope before = scope;
    std::vector<std::pair<Code, Pattern>> steps;
    for (Term step : items(at(syntax, 3))) {
        bool conditional = type_of(step) == "maybe_match"_a;
        Code code = expression(conditional ? at(step, 4) : step);
        steps.emplace_back(code, conditional ? pattern(at(step, 3)) : variable_pattern("_"_a));
    }
    scope = before;
    Clauses otherwise = branches(arity(syntax) == 4 ? at(at(syntax, 4), 3) : NIL, position);
    return [=](Frame frame) {
        Term value = NONE;
        for (const auto &[code, check] : steps) {
            value = code(frame);
            if (!check(frame, value))
                return otherwise.empty() ? value : branch(otherwise, frame, value, "else_clause"_a);
        }
        return value;
    };
}

// There is one process, so no message can arrive later and a timeout expires at once.
Code Translator::receive_expression(Term syntax, Position position) {
    bool has_timeout = arity(syntax) == 5;
    Term last = has_timeout ? list({node("clause"_a, NIL, NIL, at(syntax, 5))}) : NIL;
    Clauses choices = branches(list(items(at(syntax, 3)), last), position);
    Code timeout = [name = function->name](Frame) -> Term {
        fatal(describe(name) + ": unsupported: a receive that has to wait");
    };
    if (has_timeout) {
        timeout = choices.back().body;
        choices.pop_back();
    }
    return [=](Frame frame) {
        for (size_t i = 0; i < mailbox.size(); i++) {
            if (const Clause *chosen = choose(choices, frame, mailbox[i])) {
                mailbox.erase(mailbox.begin() + i);
                return chosen->body(frame);
            }
        }
        return timeout(frame);
    };
}
