// Splits source text into tokens, and tokens into forms.
#include "number.h"
#include "syntax.h"
#include <cstring>
#include <set>

namespace {

bool is_keyword(Term name) {
    static const std::set<Term> keywords{"after"_a,  "and"_a,     "andalso"_a, "band"_a,  "begin"_a, "bnot"_a, "bor"_a,
                                         "bsl"_a,    "bsr"_a,     "bxor"_a,    "case"_a,  "catch"_a, "div"_a,  "else"_a,
                                         "end"_a,    "fun"_a,     "if"_a,      "maybe"_a, "not"_a,   "of"_a,   "or"_a,
                                         "orelse"_a, "receive"_a, "rem"_a,     "try"_a,   "when"_a,  "xor"_a};
    return keywords.contains(name);
}

int digit_value(int c) { return isdigit(c) ? c - '0' : isalpha(c) ? tolower(c) - 'a' + 10 : 99; }

struct Scanner {
    const std::string &text;
    Term file;
    size_t position = 0;
    int line = 1;

    [[noreturn]] void fail(const std::string &message) const {
        fatal(show(file) + ":" + std::to_string(line) + ": " + message);
    }
    int peek(size_t ahead = 0) const { return position + ahead < text.size() ? uint8_t(text[position + ahead]) : 0; }
    Token token(Term type, Term value) const { return {type, value, file, line}; }

    int next() {
        int code = decode_utf8(text, position);
        if (code < 0)
            fail("invalid UTF-8, or the file ends too early");
        line += code == '\n';
        return code;
    }

    bool accept(std::string_view word) {
        if (peek() != word[0] || text.compare(position, word.size(), word))
            return false;
        position += word.size();
        return true;
    }

    // Returns false at the end of the file.
    bool skip_space() {
        while (isspace(peek()) || peek() == '%')
            if (next() == '%')
                position = std::min(text.find('\n', position), text.size());
        return position < text.size();
    }

    int escape_digits(int base, int most) {
        int value = 0;
        while (most-- && digit_value(peek()) < base)
            value = value * base + digit_value(next());
        return value;
    }

    int character() {
        if (!accept("\\"))
            return next();
        if (digit_value(peek()) < 8)
            return escape_digits(8, 3);
        if (accept("x{")) {
            int code = escape_digits(16, 7);
            if (!accept("}"))
                fail("expected } after \\x{");
            return code;
        }
        if (accept("x"))
            return escape_digits(16, 2);
        if (accept("^"))
            return accept("?") ? 127 : next() & 31;
        size_t index = std::string_view("bdefnrstv").find(peek());
        int code = next();
        return index == std::string::npos ? code : "\b\177\033\f\n\r \t\v"[index];
    }

    Term quoted(const char *quote) {
        Terms codes;
        while (!accept(quote))
            codes.push_back(small(character()));
        return list(codes);
    }

    // The indentation of the closing quotes is removed from every line.
    Term triple_quoted() {
        std::string quotes = "\"\"\"", result;
        while (accept("\""))
            quotes += '"';
        std::vector<std::string> lines;
        size_t start = position;
        do {
            while (next() != '\n') {
            }
            lines.push_back(text.substr(start, position - 1 - start));
            start = position;
            while (peek() == ' ' || peek() == '\t')
                position++;
        } while (!accept(quotes));
        size_t indentation = position - quotes.size() - start;
        for (size_t i = 1; i < lines.size(); i++)
            result += (i > 1 ? "\n" : "") + lines[i].erase(0, indentation);
        return characters(result);
    }

    Term integer(int base) {
        Term value = small(0);
        while (digit_value(peek()) < base) {
            value = add(multiply(value, small(base)), small(digit_value(next())));
            accept("_");
        }
        return value;
    }

    Token number() {
        size_t start = position;
        Term value = integer(10);
        if (accept("#"))
            return token("integer"_a, integer(small_value(value)));
        if (!isdigit(peek(1)) || !accept("."))
            return token("integer"_a, value);
        integer(10);
        if (accept("e") || accept("E")) {
            position += peek() == '+' || peek() == '-';
            integer(10);
        }
        std::string digits = text.substr(start, position - start);
        std::erase(digits, '_');
        return token("float"_a, make_float(strtod(digits.c_str(), nullptr)));
    }

    Token word() {
        size_t start = position;
        while (isalnum(peek()) || peek() == '_' || peek() == '@')
            position++;
        Term name = atom(text.substr(start, position - start));
        return token(!islower(text[start]) ? "var"_a : is_keyword(name) ? name : "atom"_a, name);
    }

    Token punctuation() {
        for (const char *symbol : {"=:=", "=/=", "...", "->", "=>", ":=", "<-", "<=", "<<", ">>", "=<",
                                   ">=",  "==",  "/=",  "++", "--", "||", "::", "..", "?=", "??"})
            if (accept(symbol))
                return token(atom(symbol), atom(symbol));
        if (!strchr("()[]{},;:.|#=<>+-*/!?", peek()))
            fail("unsupported character: " + encode_utf8(next()));
        Term symbol = atom(std::string(1, next()));
        bool ends_form = symbol == "."_a && (!peek() || isspace(peek()) || peek() == '%');
        return token(ends_form ? "dot"_a : symbol, symbol);
    }

    Token any_token() {
        if (isdigit(peek()))
            return number();
        if (isalpha(peek()) || peek() == '_')
            return word();
        if (accept("$"))
            return token("integer"_a, small(character()));
        if (accept("'"))
            return token("atom"_a, atom(text_of(quoted("'"))));
        if (accept("\"\"\""))
            return token("string"_a, triple_quoted());
        if (accept("\""))
            return token("string"_a, quoted("\""));
        if (accept("~")) {
            if (peek() != '"')
                fail("unsupported sigil: ~" + encode_utf8(next()));
            return token("sigil"_a, any_token().value);
        }
        return punctuation();
    }
};

} // namespace

std::vector<Tokens> scan(const std::string &text, const std::string &file) {
    Scanner scanner{text, atom(file)};
    std::vector<Tokens> forms;
    Tokens form;
    while (scanner.skip_space()) {
        form.push_back(scanner.any_token());
        if (form.back().type == "dot"_a) {
            forms.push_back(form);
            form.clear();
        }
    }
    if (!form.empty())
        scanner.fail("the last form has no dot");
    return forms;
}
