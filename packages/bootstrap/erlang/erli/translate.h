// From the abstract format to closures. Whether a variable is bound, and its slot, are decided here, not at run time.
#pragma once
#include "bits.h"
#include "code.h"
#include "syntax.h"
#include <optional>
#include <set>

// Code in tail position may return NONE, which asks the caller to make the call that it has set up.
enum Position { INNER, TAIL };

struct Scope {
    std::map<Term, size_t> slots; // all branches of a case use the same slot for a name
    std::set<Term> bound;
};

struct Clause {
    Term key; // of the first pattern, or NONE; see key_of
    std::vector<std::pair<size_t, Pattern>> patterns;
    Test guard;
    Code body;
};
using Clauses = std::vector<Clause>;

// The receiver of a comprehension's elements.
using Loop = Closure<void, Frame, Terms &>;

class Translator {
  public:
    Translator(Function *target, Translator *enclosing)
        : function(target), parent(enclosing), next_slot(target->arity) {}
    void function_body(Term own_name); // clauses.cc

  private:
    Function *function;
    Translator *parent;
    size_t next_slot;
    Scope scope;
    std::map<Term, size_t> captured;
    std::vector<size_t> capture_sources;     // slots of the parent
    std::optional<std::set<Term>> shadowing; // in a fun's head or a generator: the names that it has bound so far
    int funs = 0;

    [[noreturn]] void fail(const std::string &message) const { fatal(describe(function->name) + ": " + message); }

    // patterns.cc
    size_t new_slot();
    std::optional<size_t> find_variable(Term name);
    void bind(Term name, size_t slot);
    Pattern pattern(Term syntax);
    Pattern variable_pattern(Term name);
    Pattern tuple_pattern(Term parts);
    Pattern map_pattern(Term fields);

    // expressions.cc
    Code expression(Term syntax, Position position = INNER);
    std::vector<Code> expressions(Term parts);
    Code sequence(Term parts, Position position);
    Code match(Term syntax);
    Code operation(Term syntax, Position position);
    Code map_expression(Code base, Term fields);

    // clauses.cc
    Test guard(Term alternatives);
    Clause clause(Term syntax, Position position, bool is_head);
    Clauses branches(Term clauses, Position position);
    Code case_expression(Code subject, Term clauses, Term error, Position position);
    Code try_expression(Term syntax, Position position);
    Code catch_expression(Term syntax);
    Code maybe_expression(Term syntax, Position position);
    Code receive_expression(Term syntax, Position position);

    // calls.cc
    Function *local_function(Term name, size_t count) const;
    Code call(Term syntax, Position position);
    Code call_function(Function *callee, Term arguments, Position position);
    Code call_builtin(Term name, const Terms &arguments);
    Code fun_expression(Term syntax);
    Code closure(Term clauses, Term own_name);

    // records.cc
    const Terms &record_fields(Term record) const;
    size_t field_index(Term record, Term field) const;
    Term record_tuple(Term syntax, bool is_pattern) const;
    Code record_access(Term syntax);
    Code record_update(Term syntax);
    Code record_call(Term name, const Terms &arguments);

    // segments.cc
    Code segment_size(Term syntax);
    Code bits_expression(Term syntax);
    Closure<bool, Frame, Bits &, bool &> segments_pattern(Term syntax);
    Pattern bits_pattern(Term syntax);

    // comprehensions.cc
    Code comprehension(Term syntax);
    Loop qualifiers(Term remaining, Term element);
    Loop generator(Term remaining, Term element);
    Loop bits_generator(Term remaining, Term element);
};

inline Code constant(Term value) {
    return [=](Frame) { return value; };
}
inline bool is_literal(Term syntax) {
    Term type = type_of(syntax);
    return type == "atom"_a || type == "integer"_a || type == "float"_a || type == "string"_a || type == "nil"_a;
}
inline Term literal_value(Term syntax) { return type_of(syntax) == "nil"_a ? NIL : at(syntax, 3); }
inline bool is_wildcard(Term syntax) { return type_of(syntax) == "var"_a && at(syntax, 3) == "_"_a; }
