// From source text to Erlang's abstract format, which both the interpreter and upstream's compiler read.
#pragma once
#include "term.h"

// The type is var, atom, integer, float, string, sigil, dot, or the keyword or punctuation itself.
struct Token {
    Term type, value, file;
    int line;
};
using Tokens = std::vector<Token>;

// A position in one form. A form ends with a dot, which is never passed.
struct Cursor {
    const Token *token;

    [[noreturn]] void fail(const std::string &message) const {
        fatal(show(token->file) + ":" + std::to_string(token->line) + ": " + message);
    }
    bool sees(Term type) const { return token->type == type; }
    const Token &next() {
        if (sees("dot"_a))
            fail("the form ends too early");
        return *token++;
    }
    bool accept(Term type) {
        if (!sees(type))
            return false;
        next();
        return true;
    }
    Term expect(Term type) {
        if (!sees(type))
            fail("expected " + show(type) + " before " + show(token->value));
        return type == "dot"_a ? type : next().value;
    }
    // How the current token changes the depth of brackets.
    int bracket() const {
        return (sees("("_a) || sees("["_a) || sees("{"_a) || sees("<<"_a)) -
               (sees(")"_a) || sees("]"_a) || sees("}"_a) || sees(">>"_a));
    }
};

// The directories of modules and include files, and the -define forms that precede every module.
inline std::vector<std::string> search_path;
inline std::string predefined;

// scan.cc and preprocess.cc return one list of tokens for each form.
std::vector<Tokens> scan(const std::string &text, const std::string &file);
std::vector<Tokens> preprocess(const std::string &path);

// parse.cc
Term parse_expression(Cursor &cursor);
Term parse_function_clause(Cursor &cursor);

// forms.cc
Term parse_module(const std::string &path);
Term parse_terms(const std::string &path);

// A node of the abstract format, {Type, Line, ...}. Lines are not kept.
template <class... T> Term node(Term type, T... parts) { return tuple(type, small(0), parts...); }
inline Term type_of(Term syntax) { return at(syntax, 1); }
