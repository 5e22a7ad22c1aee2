// Memory, errors, atoms, lists and tuples.
#include "term.h"
#include <sys/mman.h>
#include <unordered_set>

void raise_error(Term reason) { throw Exception{"error"_a, reason}; }
void badarg() { raise_error("badarg"_a); }

void fatal(const std::string &message) {
    fprintf(stderr, "erli: %s\n", message.c_str());
    exit(1);
}

Term *reserve(size_t words) {
    void *memory =
        mmap(nullptr, words * sizeof(Term), PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (memory == MAP_FAILED)
        fatal("out of memory");
    madvise(memory, words * sizeof(Term), MADV_HUGEPAGE);
    return static_cast<Term *>(memory);
}

void grow_heap(size_t words) {
    static size_t total;
    words = std::max<size_t>(words, 1 << 23);
    total += words;
    if (total > 1 << 30)
        fatal("the heap has reached its limit of 8 GiB");
    heap_next = reserve(words);
    heap_end = heap_next + words;
}

Term atom(const std::string &name) {
    static std::unordered_set<std::string> names;
    return Term(&*names.insert(name).first) + ATOM_TAG;
}

Term list(const Terms &elements, Term rest) {
    for (size_t i = elements.size(); i--;)
        rest = cons(elements[i], rest);
    return rest;
}

Terms items(Term proper_list) {
    Terms result;
    for (; is_cons(proper_list); proper_list = tail(proper_list))
        result.push_back(head(proper_list));
    require(proper_list == NIL);
    return result;
}

Term tuple_from(std::span<const Term> values) {
    Term t = new_tuple(values.size());
    for (size_t i = 0; i < values.size(); i++)
        at(t, i + 1) = values[i];
    return t;
}
