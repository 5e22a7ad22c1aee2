/* text.c: strings, and lists of them. Nothing is ever freed. */

struct item {
    struct item *next;
    char *key, *value;
};

void refuse(char *why, char *what) {
    say("walker: ");
    die(why, what);
}

char *join(char *a, char *b, char *c) {
    int first = length(a), second = length(b), third = length(c);
    char *all = alloc(first + second + third + 1);
    copy(all, a, first);
    copy(all + first, b, second);
    copy(all + first + second, c, third);
    return all;
}

/* What follows a prefix, or 0 if the text does not begin with it. */
char *after(char *prefix, char *text) {
    return same_bytes(prefix, text, length(prefix)) ? text + length(prefix) : 0;
}

/* The index of the first such character, or -1. */
int index_of(char *text, int character) {
    int i;
    for (i = 0; text[i]; i++)
        if (text[i] == character) return i;
    return -1;
}

char *decimal(int n) { return join(n > 9 ? decimal(n / 10) : "", save_bytes("0123456789" + n % 10, 1), ""); }

int number(char *text, int base) {
    int i = 0, n = 0;
    do {
        if (text[i] < '0' || text[i] >= '0' + base) refuse("not a number: ", text);
        n = n * base + text[i] - '0';
    } while (text[++i]);
    return n;
}

int is_before(char *a, char *b) {
    for (; *a && *a == *b; a++) b++;
    return (*a & 255) < (*b & 255);
}

enum { AT_END, SORTED };

/* Gives a key its value. A new key goes where `order` says. */
void set(struct item **list, char *key, char *value, int order) {
    while (*list && (order == SORTED ? is_before((*list)->key, key) : !same((*list)->key, key))) list = &(*list)->next;
    if (!*list || !same((*list)->key, key)) {
        struct item *item = alloc(sizeof(struct item));
        item->next = *list;
        item->key = key;
        *list = item;
    }
    (*list)->value = value;
}

char *get(struct item *list, char *key) {
    while (list && !same(list->key, key)) list = list->next;
    return list ? list->value : 0;
}
