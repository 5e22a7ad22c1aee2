// A function is translated into a tree of C++ closures when it is first called.
#pragma once
#include "term.h"
#include <map>

// Like std::function, but one pointer that is cheap to copy and is never freed.
template <class Result, class... Arguments> class Closure {
    struct Base {
        Result (*run)(const Base *, Arguments...);
    };
    template <class F> struct Holder : Base { F body; };
    const Base *base = nullptr;

  public:
    Closure() = default;
    template <class F> Closure(F body) {
        auto run = [](const Base *self, Arguments... arguments) -> Result {
            return static_cast<const Holder<F> *>(self)->body(arguments...);
        };
        // cppcheck-suppress [noCopyConstructor, noOperatorEq, noDestructor]
        base = new Holder<F>{{run}, std::move(body)};
    }
    Result operator()(Arguments... arguments) const { return base->run(base, arguments...); }
    explicit operator bool() const { return base; }
};

// The slots of one call: its arguments, the fun that was called, then its variables.
using Frame = Term *;

// Reading and binding a variable are most of the work, so they need no call: they have a slot instead of a closure.
struct Code {
    Code() = default;
    Code(size_t variable) : slot(variable) {}
    template <std::invocable<Frame> F> Code(F body) : closure(std::move(body)) {}
    Term operator()(Frame frame) const { return closure ? closure(frame) : frame[slot]; }
    Closure<Term, Frame> closure;
    size_t slot = 0;
};
struct Pattern {
    Pattern(size_t variable) : slot(variable) {}
    template <std::invocable<Frame, Term> F> Pattern(F body) : closure(std::move(body)) {}
    bool operator()(Frame frame, Term value) const {
        if (closure)
            return closure(frame, value);
        frame[slot] = value;
        return true;
    }
    Closure<bool, Frame, Term> closure;
    size_t slot = 0;
};
using Test = Closure<bool, Frame>;
using Native = Term (*)(const Term *arguments);
constexpr size_t MOST_NATIVE_ARGUMENTS = 3;

// What the functions of one source file share.
struct Source {
    std::map<Term, Terms> records;
    std::map<std::pair<Term, size_t>, Term> module_of; // for the functions that it defines or imports
};

struct Function {
    Term name = NONE; // {Module, Name, Arity}; for a fun, {Name of its parent, Serial number}
    size_t arity = 0, frame_size = 0;
    Closure<Term, Frame> body;
    Native native = nullptr;
    std::vector<size_t> capture_slots;
    const Source *source = nullptr;
    Term clauses = NONE;
};

// modules.cc
Function *find_function(Term module, Term name, size_t count);
void prepare(Function *function);
std::string describe(Term function_name);

// calls.cc
void create_stack();
Term apply_fun(Term fun, const Terms &arguments);
Term make_fun(Function *function);
inline Frame stack_top;
inline const Function *last_called; // for messages

// natives*.cc
void define_native(Term module, const char *name, size_t count, Native native);
void define_number_natives();
void define_data_natives();
void define_system_natives();
inline Terms mailbox;
