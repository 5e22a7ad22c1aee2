// Finds functions. The first definition counts: a native one, or else one in MODULE.erl along the search path.
// So a file early in the path can replace some functions of a module and leave the others to upstream's file.
#include "translate.h"
#include <unistd.h>

Function *find_function(Term module, Term name, size_t count) {
    static std::map<std::tuple<Term, Term, size_t>, Function> functions;
    Function &function = functions[{module, name, count}];
    if (!function.name) {
        function.name = tuple(module, name, small(count));
        function.arity = function.frame_size = count;
    }
    return &function;
}

std::string describe(Term function_name) {
    if (arity(function_name) == 2)
        return "a fun in " + describe(at(function_name, 1));
    return show(at(function_name, 1)) + ":" + show(at(function_name, 2)) + "/" + show(at(function_name, 3));
}

void define_native(Term module, const char *name, size_t count, Native native) {
    Function *function = find_function(module, atom(name), count);
    function->native = native;
    function->body = native;
}

static void load(Term module, const std::string &path) {
    auto *source = new Source;
    for (Term form : items(parse_module(path))) {
        Term name = at(form, 3), value = at(form, 4);
        if (type_of(form) == "function"_a) {
            Function *function = find_function(module, name, small_value(value));
            source->module_of[{name, function->arity}] = module;
            if (!function->clauses) {
                function->source = source;
                function->clauses = at(form, 5);
            }
        } else if (name == "record"_a) {
            source->records[at(value, 1)] = items(at(value, 2));
        } else if (name == "import"_a) {
            for (Term imported : items(at(value, 2)))
                source->module_of[{at(imported, 1), small_value(at(imported, 2))}] = at(value, 1);
        }
    }
}

void prepare(Function *function) {
    static std::map<Term, size_t> directories_searched;
    Term module = at(function->name, 1);
    for (size_t &next = directories_searched[module]; !function->clauses; next++) {
        if (next == search_path.size())
            fatal(describe(function->name) + ": undefined function");
        std::string path = search_path[next] + "/" + show(module) + ".erl";
        if (access(path.c_str(), F_OK) == 0)
            load(module, path);
    }
    Translator(function, nullptr).function_body(NONE);
}
