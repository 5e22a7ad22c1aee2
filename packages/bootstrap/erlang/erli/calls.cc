// Calls, tail calls and funs. Frames are on a separate stack, which grows upwards.
#include "translate.h"

static Frame stack_limit;
static Function *tail_callee;

void create_stack() {
    constexpr size_t WORDS = 1 << 22;
    stack_top = reserve(2 * WORDS); // the second half is room for the frame that crosses the limit
    stack_limit = stack_top + WORDS;
}

// Runs a function whose arguments are in `frame`, and then its tail calls in the same frame.
static inline Term run(Function *function, Frame frame) {
    if (frame > stack_limit)
        fatal(describe(function->name) + ": the recursion is too deep");
    for (;; function = tail_callee) {
        if (!function->body)
            prepare(function);
        last_called = function;
        stack_top = frame + function->frame_size;
        if (Term result = function->body(frame)) {
            stack_top = frame;
            return result;
        }
    }
}

static inline Frame push_arguments(const std::vector<Code> &arguments, Frame frame) {
    Frame start = stack_top, next = start;
    stack_top += arguments.size();
    for (const Code &argument : arguments)
        *next++ = argument(frame);
    return start;
}

static inline void replace_arguments(const std::vector<Code> &arguments, Frame frame) {
    for (Frame next = push_arguments(arguments, frame); next < stack_top;)
        *frame++ = *next++;
}

// Adds a fun's captured variables to a frame that holds its arguments.
static Function *enter_fun(Term value, Frame frame, size_t count) {
    if (kind(value) != Kind::Fun)
        raise_error(tuple("badfun"_a, value));
    const Fun &fun = unbox<Fun>(value);
    if (fun.function->arity != count)
        raise_error(tuple("badarity"_a, tuple(value, list(Terms(frame, frame + count)))));
    frame[count] = value;
    for (size_t i = 0; i < arity(fun.captured); i++)
        frame[fun.function->capture_slots[i]] = at(fun.captured, i + 1);
    return fun.function;
}

Term apply_fun(Term fun, const Terms &arguments) {
    std::ranges::copy(arguments, stack_top);
    return run(enter_fun(fun, stack_top, arguments.size()), stack_top);
}

Term make_fun(Function *function) { return box(Fun{Kind::Fun, function, new_tuple(0)}); }

static Code call_fun(Code callee, const std::vector<Code> &arguments, Position position) {
    if (position == TAIL)
        return [=](Frame frame) {
            Term fun = callee(frame);
            replace_arguments(arguments, frame);
            tail_callee = enter_fun(fun, frame, arguments.size());
            return NONE;
        };
    return [=](Frame frame) {
        Term fun = callee(frame);
        Frame next = push_arguments(arguments, frame);
        return run(enter_fun(fun, next, arguments.size()), next);
    };
}

Code Translator::call_function(Function *callee, Term arguments, Position position) {
    std::vector<Code> codes = expressions(arguments);
    if (Native native = callee->native)
        return [=](Frame frame) {
            Term values[MOST_NATIVE_ARGUMENTS] = {}, *next = values;
            for (const Code &code : codes)
                *next++ = code(frame);
            return native(values);
        };
    if (position == TAIL)
        return [=](Frame frame) {
            replace_arguments(codes, frame);
            tail_callee = callee;
            return NONE;
        };
    return [=](Frame frame) { return run(callee, push_arguments(codes, frame)); };
}

Code Translator::call_builtin(Term name, const Terms &arguments) {
    return call_function(find_function("erlang"_a, name, arguments.size()), list(arguments), INNER);
}

Function *Translator::local_function(Term name, size_t count) const {
    auto found = function->source->module_of.find({name, count});
    return find_function(found == function->source->module_of.end() ? "erlang"_a : found->second, name, count);
}

Code Translator::call(Term syntax, Position position) {
    Term callee = at(syntax, 3), arguments = at(syntax, 4);
    size_t count = items(arguments).size();
    if (type_of(callee) == "atom"_a) {
        Term name = literal_value(callee);
        if (count == 2 && (name == "is_record"_a || name == "record_info"_a))
            return record_call(name, items(arguments));
        return call_function(local_function(name, count), arguments, position);
    }
    if (type_of(callee) == "remote"_a) {
        Term module = at(callee, 3), name = at(callee, 4);
        if (type_of(module) == "atom"_a && type_of(name) == "atom"_a) {
            // Upstream's sources have this call in place of a function that BEAM implements in C.
            if (literal_value(name) == "nif_error"_a)
                fail("unsupported built-in function");
            return call_function(find_function(literal_value(module), literal_value(name), count), arguments, position);
        }
        callee = node("fun"_a, tuple("function"_a, module, name, node("integer"_a, small(count))));
    }
    Code fun = expression(callee);
    return call_fun(fun, expressions(arguments), position);
}

Code Translator::closure(Term clauses, Term own_name) {
    auto *inner = new Function;
    inner->name = tuple(function->name, small(funs++));
    inner->arity = items(at(head(clauses), 3)).size();
    inner->source = function->source;
    inner->clauses = clauses;
    Translator translator(inner, this);
    translator.function_body(own_name);
    return [inner, sources = translator.capture_sources](Frame frame) {
        Term values = new_tuple(sources.size());
        for (size_t i = 0; i < sources.size(); i++)
            at(values, i + 1) = frame[sources[i]];
        return box(Fun{Kind::Fun, inner, values});
    };
}

Code Translator::fun_expression(Term syntax) {
    if (type_of(syntax) == "clauses"_a)
        return closure(at(syntax, 2), NONE);
    if (arity(syntax) == 3)
        return constant(make_fun(local_function(at(syntax, 2), small_value(at(syntax, 3)))));
    return call_builtin("make_fun"_a, {at(syntax, 2), at(syntax, 3), at(syntax, 4)});
}
