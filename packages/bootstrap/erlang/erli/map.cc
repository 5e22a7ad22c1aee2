// Maps: immutable weight-balanced trees, sorted by key.
#include "term.h"

using Tree = const Map *;
static const Map leaf{Kind::Map, 0, NONE, NONE, nullptr, nullptr};

static Term term(Tree t) { return Term(t) + BOX_TAG; }

static Tree tree(Term map) {
    if (kind(map) != Kind::Map)
        raise_error(tuple("badmap"_a, map));
    return &unbox<Map>(map);
}

// A node with the key and value of `entry`.
static Tree join(Tree left, Tree entry, Tree right) {
    return on_heap(Map{Kind::Map, left->size + 1 + right->size, entry->key, entry->value, left, right});
}

static size_t weight(Tree t) { return t->size + 1; }

// Like join, after one side has gained or lost an entry.
static Tree balance(Tree left, Tree entry, Tree right) {
    if (weight(right) > 3 * weight(left)) {
        Tree inner = right->left, outer = right->right;
        if (weight(inner) < 2 * weight(outer))
            return join(join(left, entry, inner), right, outer);
        return join(join(left, entry, inner->left), inner, join(inner->right, right, outer));
    }
    if (weight(left) > 3 * weight(right)) {
        Tree inner = left->right, outer = left->left;
        if (weight(inner) < 2 * weight(outer))
            return join(outer, left, join(inner, entry, right));
        return join(join(outer, left, inner->left), inner, join(inner->right, entry, right));
    }
    return join(left, entry, right);
}

static Tree with_children(Tree t, Tree left, Tree right) {
    return left == t->left && right == t->right ? t : balance(left, t, right);
}

static Tree insert(Tree t, Tree entry, bool replace) {
    if (!t->size)
        return join(&leaf, entry, &leaf);
    int order = compare(entry->key, t->key, true);
    if (order < 0)
        return with_children(t, insert(t->left, entry, replace), t->right);
    if (order > 0)
        return with_children(t, t->left, insert(t->right, entry, replace));
    return replace && entry->value != t->value ? join(t->left, entry, t->right) : t;
}

static Tree erase(Tree t, Term key) {
    if (!t->size)
        return t;
    int order = compare(key, t->key, true);
    if (order < 0)
        return with_children(t, erase(t->left, key), t->right);
    if (order > 0)
        return with_children(t, t->left, erase(t->right, key));
    if (!t->right->size)
        return t->left;
    Tree next = t->right;
    while (next->left->size)
        next = next->left;
    return balance(t->left, next, erase(t->right, next->key));
}

static Tree insert_all(Tree t, Tree from, bool replace) {
    if (!from->size || t == from)
        return t;
    return insert_all(insert_all(insert(t, from, replace), from->left, replace), from->right, replace);
}

static Term collect(Tree t, Term rest, Term (*part)(Tree)) {
    return t->size ? collect(t->left, cons(part(t), collect(t->right, rest, part)), part) : rest;
}

Term map_find(Term map, Term key) {
    Tree t = tree(map);
    while (int order = t->size ? compare(key, t->key, true) : 0)
        t = order < 0 ? t->left : t->right;
    return t->value;
}

Term map_put(Term map, Term key, Term value) {
    Map entry{Kind::Map, 1, key, value, &leaf, &leaf};
    return term(insert(tree(map), &entry, true));
}

Term map_merge(Term older, Term newer) {
    Tree a = tree(older), b = tree(newer);
    return term(a->size >= b->size ? insert_all(a, b, true) : insert_all(b, a, false));
}

Term empty_map() { return term(&leaf); }
size_t map_size(Term map) { return tree(map)->size; }
Term map_remove(Term map, Term key) { return term(erase(tree(map), key)); }
Term map_keys(Term map) {
    return collect(tree(map), NIL, [](Tree t) { return t->key; });
}
Term map_values(Term map) {
    return collect(tree(map), NIL, [](Tree t) { return t->value; });
}
Term map_to_list(Term map) {
    return collect(tree(map), NIL, [](Tree t) { return tuple(t->key, t->value); });
}
