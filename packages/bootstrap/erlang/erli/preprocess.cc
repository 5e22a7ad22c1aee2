// Include files, conditions and macros. Types and documentation are dropped here.
#include "syntax.h"
#include <map>
#include <set>
#include <unistd.h>

namespace {

struct Macro {
    Terms parameters;
    Tokens body;
};
constexpr int NO_PARENTHESES = -1;

bool is_dropped(Term attribute) {
    static const std::set<Term> names{"callback"_a, "dialyzer"_a,  "doc"_a,    "export_type"_a,
                                      "file"_a,     "moduledoc"_a, "opaque"_a, "optional_callbacks"_a,
                                      "spec"_a,     "type"_a};
    return names.contains(attribute);
}

bool opens_block(const Cursor &in) {
    if (in.sees("fun"_a))
        return in.token[in.token[1].type == "var"_a ? 2 : 1].type == "("_a;
    return in.sees("begin"_a) || in.sees("case"_a) || in.sees("if"_a) || in.sees("maybe"_a) || in.sees("receive"_a) ||
           in.sees("try"_a);
}

std::vector<Tokens> arguments(Cursor &in) {
    in.expect("("_a);
    std::vector<Tokens> result(in.sees(")"_a) ? 0 : 1);
    for (int depth = 0; depth || !in.accept(")"_a);) {
        depth += in.bracket() + opens_block(in) - in.sees("end"_a);
        if (!depth && in.accept(","_a))
            result.emplace_back();
        else
            result.back().push_back(in.next());
    }
    return result;
}

Tokens substitute(const Macro &macro, const std::vector<Tokens> &values, const Token &call) {
    Tokens result;
    for (const Token &token : macro.body) {
        if (token.type == "??"_a)
            Cursor{&call}.fail("unsupported: ?? in the macro " + show(call.value));
        size_t index = std::ranges::find(macro.parameters, token.value) - macro.parameters.begin();
        if (token.type == "var"_a && index < values.size())
            result.insert(result.end(), values[index].begin(), values[index].end());
        else
            result.push_back({token.type, token.value, call.file, call.line});
    }
    return result;
}

struct Preprocessor {
    std::vector<Tokens> output;
    std::map<Term, std::map<int, Macro>> macros; // by name and number of parameters
    std::vector<bool> conditions;
    Term module = NIL;

    // Reads what follows a question mark in `form`, and returns its replacement.
    Tokens replacement(Cursor &in, const Tokens &form) {
        Token name = in.next();
        auto constant = [&](Term type, Term value) { return Tokens{{type, value, name.file, name.line}}; };
        if (name.value == "MODULE"_a)
            return constant("atom"_a, module);
        if (name.value == "MODULE_STRING"_a)
            return constant("string"_a, characters(show(module)));
        if (name.value == "FILE"_a)
            return constant("string"_a, characters(show(name.file)));
        if (name.value == "LINE"_a)
            return constant("integer"_a, small(name.line));
        if (name.value == "FUNCTION_NAME"_a)
            return constant("atom"_a, form[0].value);
        if (name.value == "FUNCTION_ARITY"_a) {
            Cursor parameters{&form[1]};
            return constant("integer"_a, small(arguments(parameters).size()));
        }
        auto &variants = macros[name.value];
        bool plain = !in.sees("("_a) || (variants.size() == 1 && variants.contains(NO_PARENTHESES));
        auto values = plain ? std::vector<Tokens>() : arguments(in);
        auto found = variants.find(plain ? NO_PARENTHESES : int(values.size()));
        if (found == variants.end())
            in.fail("undefined macro: " + show(name.value));
        return substitute(found->second, values, name);
    }

    Tokens expand(Tokens form) {
        for (size_t i = 0; i < form.size(); i++) {
            while (form[i].type == "?"_a) {
                Cursor in{&form[i + 1]};
                Tokens tokens = replacement(in, form);
                auto gap = form.erase(form.begin() + i, form.begin() + (in.token - form.data()));
                form.insert(gap, tokens.begin(), tokens.end());
            }
        }
        return form;
    }

    void define(Cursor in) {
        in.expect("("_a);
        Term name = in.next().value;
        Macro macro;
        int count = NO_PARENTHESES;
        if (in.sees("("_a)) {
            for (const Tokens &parameter : arguments(in))
                macro.parameters.push_back(parameter.at(0).value);
            count = macro.parameters.size();
        }
        in.expect(","_a);
        while (!in.sees(")"_a) || in.token[1].type != "dot"_a)
            macro.body.push_back(in.next());
        macros[name][count] = macro;
    }

    static Term operand(Cursor in) {
        in.expect("("_a);
        return in.next().value;
    }

    void include(Cursor in) {
        std::string name = text_of(operand(in)), parent = show(in.token->file);
        std::vector<std::string> candidates{parent.substr(0, parent.rfind('/') + 1) + name};
        for (const std::string &directory : search_path)
            candidates.push_back(directory + "/" + name);
        for (const std::string &path : candidates)
            if (access(path.c_str(), F_OK) == 0)
                return file(path);
        in.fail("cannot find the include file " + name);
    }

    // Returns false if the directive is not about conditions.
    bool conditional(Term directive, Cursor in) {
        if (directive == "if"_a || directive == "elif"_a)
            in.fail("unsupported directive: -" + show(directive));
        if ((directive == "else"_a || directive == "endif"_a) && conditions.empty())
            in.fail("-" + show(directive) + " without -ifdef");
        if (directive == "ifdef"_a || directive == "ifndef"_a)
            conditions.push_back(macros.contains(operand(in)) == (directive == "ifdef"_a));
        else if (directive == "else"_a)
            conditions.back().flip();
        else if (directive == "endif"_a)
            conditions.pop_back();
        else
            return false;
        return true;
    }

    void process(const Tokens &form) {
        Cursor in{form.data()};
        Term directive = in.accept("-"_a) ? in.next().value : NONE;
        if (conditional(directive, in) || std::count(conditions.begin(), conditions.end(), false) ||
            is_dropped(directive))
            return;
        if (directive == "module"_a)
            module = operand(in);
        if (directive == "define"_a)
            define(in);
        else if (directive == "undef"_a)
            macros.erase(operand(in));
        else if (directive == "include"_a || directive == "include_lib"_a)
            include(in);
        else if (directive == "error"_a)
            in.fail("reached -error");
        else
            output.push_back(expand(form));
    }

    void file(const std::string &path) {
        std::string text;
        if (!read_file(path, text))
            fatal("cannot open " + path);
        for (const Tokens &form : scan(text, path))
            process(form);
    }
};

} // namespace

std::vector<Tokens> preprocess(const std::string &path) {
    Preprocessor preprocessor;
    for (const Tokens &form : scan(predefined, "-D"))
        preprocessor.process(form);
    preprocessor.file(path);
    if (!preprocessor.conditions.empty())
        fatal(path + ": -ifdef without -endif");
    return std::move(preprocessor.output);
}
