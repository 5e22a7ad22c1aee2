// Funs, exceptions, mutable state, files and the parser.
#include "natives.h"
#include "syntax.h"

static Term state = empty_map();

static Term store(Term key, Term value) {
    state = map_put(state, key, value);
    return "ok"_a;
}

static Term fetch(Term key, Term fallback) {
    Term value = map_find(state, key);
    return value ? value : fallback;
}

static Term send(Term message) {
    mailbox.push_back(message);
    return message;
}

static Term raise_exception(Term type, Term reason) { throw Exception{type, reason}; }

static Term unsupported(Term what) { fatal("unsupported: " + show(what)); }

static Term read_binary(const std::string &path) {
    std::string contents;
    return read_file(path, contents) ? tuple("ok"_a, binary(contents)) : tuple("error"_a, "enoent"_a);
}

static Term write_binary(const std::string &path, const std::string &bytes) {
    FILE *file = fopen(path.c_str(), "wb");
    if (!file || fwrite(bytes.data(), 1, bytes.size(), file) != bytes.size() || fclose(file))
        fatal("cannot write " + path);
    return "ok"_a;
}

static Term print(const std::string &bytes) {
    fwrite(bytes.data(), 1, bytes.size(), stdout);
    return "ok"_a;
}

void define_system_natives() {
    NATIVE("erlang", "!", 2, send(a[1]));
    NATIVE("erlang", "apply", 2, apply_fun(a[0], items(a[1])));
    NATIVE("erlang", "make_fun", 3,
           make_fun(find_function(of_kind(Kind::Atom, a[0]), of_kind(Kind::Atom, a[1]), small_value(a[2]))));
    NATIVE("erlang", "raise", 3, raise_exception(a[0], a[1]));
    NATIVE("persistent_term", "get", 2, fetch(a[0], a[1]));
    NATIVE("persistent_term", "put", 2, store(a[0], a[1]));
    NATIVE("file", "read_file", 1, read_binary(text_of(a[0])));
    NATIVE("file", "write_file", 2, write_binary(text_of(a[0]), bytes_of(a[1])));
    NATIVE("erli", "fun_name", 1, unbox<Fun>(of_kind(Kind::Fun, a[0])).function->name);
    NATIVE("erli", "parse_module", 1, parse_module(text_of(a[0])));
    NATIVE("erli", "parse_terms", 1, parse_terms(text_of(a[0])));
    NATIVE("erli", "print", 1, print(bytes_of(a[0])));
    NATIVE("erli", "unsupported", 1, unsupported(a[0]));
}
