// Erlang's values. A term is one word; its low three bits say how to read the rest.
#pragma once
#include <algorithm>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

using Term = uint64_t;
using Terms = std::vector<Term>;

// A word that ends in a 1 bit is a small integer. The others are pointers with these tags.
constexpr Term TUPLE_TAG = 0, CONS_TAG = 2, ATOM_TAG = 4, BOX_TAG = 6;
constexpr Term NIL = BOX_TAG;
constexpr Term NONE = 0; // not a term

// In Erlang's term order.
enum class Kind { Integer, Float, Atom, Fun, Tuple, Map, Nil, Cons, Bits };

// Every box begins with its kind.
struct Float {
    Kind kind;
    double value;
};
struct Bits {
    Kind kind;
    const char *data;
    size_t offset, size; // in bits
};
struct Map {
    Kind kind;
    uint32_t size;
    Term key, value;
    const Map *left, *right;
};
struct Fun {
    Kind kind;
    struct Function *function;
    Term captured; // a tuple
};

// An Erlang exception, which the program may catch.
struct Exception {
    Term type, reason;
};
[[noreturn]] void raise_error(Term reason);
[[noreturn]] void badarg();
// Ends the run. The program cannot catch this.
[[noreturn]] void fatal(const std::string &message);

// Memory is never freed: a run compiles one module.
inline Term *heap_next, *heap_end;
Term *reserve(size_t words);
void grow_heap(size_t words);
inline Term *allocate(size_t words) {
    if (size_t(heap_end - heap_next) < words)
        grow_heap(words);
    heap_next += words;
    return heap_next - words;
}
template <class T> const T *on_heap(const T &value) { return new (allocate(sizeof(T) / sizeof(Term))) T(value); }
template <class T> Term box(const T &value) { return Term(on_heap(value)) + BOX_TAG; }
template <class T> const T &unbox(Term t) { return *reinterpret_cast<const T *>(t - BOX_TAG); }

inline bool is_small(Term t) { return t & 1; }
inline bool is_tuple(Term t) { return (t & 7) == TUPLE_TAG; }
inline bool is_cons(Term t) { return (t & 7) == CONS_TAG; }
inline bool is_atom(Term t) { return (t & 7) == ATOM_TAG; }
inline bool is_immediate(Term t) { return is_small(t) || is_atom(t) || t == NIL; }
inline Kind kind(Term t) {
    switch (t & 7) {
    case TUPLE_TAG:
        return Kind::Tuple;
    case CONS_TAG:
        return Kind::Cons;
    case ATOM_TAG:
        return Kind::Atom;
    case BOX_TAG:
        return t == NIL ? Kind::Nil : unbox<Kind>(t);
    default:
        return Kind::Integer;
    }
}
inline void require(bool condition) {
    if (!condition)
        badarg();
}

inline Term small(int64_t n) { return Term(n) << 1 | 1; }
inline int64_t small_value(Term t) {
    require(is_small(t));
    return int64_t(t) >> 1;
}

Term atom(const std::string &name);
inline const std::string &atom_name(Term t) { return *reinterpret_cast<const std::string *>(t - ATOM_TAG); }

// "name"_a is an atom that is looked up once, before main starts.
template <size_t N> struct AtomText {
    char text[N];
    constexpr AtomText(const char (&source)[N]) { std::copy_n(source, N, text); }
};
template <AtomText A> inline const Term interned = atom(A.text);
template <AtomText A> Term operator""_a() { return interned<A>; }
inline Term boolean(bool b) { return b ? "true"_a : "false"_a; }

inline Term &head(Term t) { return reinterpret_cast<Term *>(t - CONS_TAG)[0]; }
inline Term &tail(Term t) { return reinterpret_cast<Term *>(t - CONS_TAG)[1]; }
inline Term cons(Term first, Term rest) {
    Term cell = Term(allocate(2)) + CONS_TAG;
    head(cell) = first;
    tail(cell) = rest;
    return cell;
}
Term list(const Terms &elements, Term rest = NIL);
Terms items(Term proper_list);

// A tuple is its size followed by its elements, so they count from 1, as in Erlang.
inline Term &at(Term t, size_t index) { return reinterpret_cast<Term *>(t)[index]; }
inline size_t arity(Term t) { return at(t, 0); }
inline std::span<const Term> elements(Term t) { return {&at(t, 1), arity(t)}; }
inline Term new_tuple(size_t size) {
    Term t = Term(allocate(size + 1));
    at(t, 0) = size;
    return t;
}
Term tuple_from(std::span<const Term> values);
template <class... T> Term tuple(T... values) { return tuple_from(std::initializer_list<Term>{values...}); }

// compare.cc: negative, zero or positive. An exact comparison puts all integers before all floats.
int compare(Term a, Term b, bool exact);
inline bool equal(Term a, Term b) { return a == b || (!is_immediate(a) && !is_immediate(b) && !compare(a, b, true)); }

// map.cc
Term empty_map();
size_t map_size(Term map);
Term map_find(Term map, Term key); // NONE if it is missing
Term map_put(Term map, Term key, Term value);
Term map_remove(Term map, Term key);
Term map_merge(Term older, Term newer);
Term map_keys(Term map);
Term map_values(Term map);
Term map_to_list(Term map);

// text.cc
std::string encode_utf8(int code);
int decode_utf8(const std::string &text, size_t &position); // -1 if it is invalid
Term characters(const std::string &utf8);
std::string text_of(Term string);
std::string show(Term t, int depth = 8);
bool read_file(const std::string &path, std::string &contents);
