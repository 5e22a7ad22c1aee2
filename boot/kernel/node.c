/* node.c: files, all of them in memory, and the names that directories give them. */

struct node {
    int number, mode, owner, group;
    int seconds, nanoseconds;           /* of the last change to the contents; the seconds are unsigned */
    int links, users;                   /* its names, and everything else that refers to it */
    int size;                           /* of a pipe: the bytes that wait */
    int pages;                          /* a tree of three levels of BRANCHES; a missing page is zeros */
    int device;
    int first, readers, writers;        /* of a pipe: where the bytes begin, and who has it open */
    struct name *names, *own_name;      /* of a directory: those in it, newest first, and the one that leads to it */
};

struct name {
    struct node *directory, *node;
    struct name *next, *next_in_bucket;
    int serial;                         /* a position for getdents, which stays valid while other names are removed */
    int length;
    char *text;
};

enum { BRANCHES = 64, LARGEST_FILE = 1 << 30, BUCKETS = 1 << 16 };

int node_count, name_count;
struct name *buckets[BUCKETS];

/* ---- The clock counts milliseconds, and advances only when a process starts, reads it, or has to wait for it ---- */

enum { EPOCH = 1893456000 };            /* 2030: make must find everything that it builds newer than any archive */

int now;

void stamp(struct node *node) {
    node->seconds = EPOCH + now / 1000;
    node->nanoseconds = now % 1000 * 1000000;
}

/* ---- Contents ---- */

int is(struct node *node, int type) { return (node->mode & S_IFMT) == type; }

/* The kernel's pointer to a byte of a file, valid to the end of its page. */
char *file_byte(struct node *node, int offset) {
    int *place = &node->pages, shift;
    for (shift = 24; shift >= 12; shift -= 6) {
        if (!*place) *place = allocate(4 * BRANCHES);
        place = (int *) *place + (offset >> shift & BRANCHES - 1);
    }
    if (!*place) *place = zeroed_page();
    return *place | offset & IN_PAGE;
}

/* Of the `span` bytes below a place in the tree, frees the pages that hold none of the first `keep`. */
void prune(int *place, int span, int keep) {
    int i, *branches = *place;
    if (!branches || keep >= span) return;
    if (span > PAGE)
        for (i = 0; i < BRANCHES; i++)
            if (branches[i]) prune(branches + i, span / BRANCHES, keep - span / BRANCHES * i);
    if (keep > 0) return;
    if (span > PAGE) release(branches, 4 * BRANCHES);
    else drop_page(branches);
    *place = 0;
}

void resize(struct node *node, int size) {
    prune(&node->pages, LARGEST_FILE, size);
    if (size < node->size && size & IN_PAGE) zero(file_byte(node, size), -size & IN_PAGE);
    node->size = size;
    stamp(node);
}

/* Fills an empty file from the kernel's memory. */
void fill(struct node *node, char *bytes, int size) {
    int at;
    for (at = 0; at < size; at += PAGE) copy(file_byte(node, at), bytes + at, least(PAGE, size - at));
    node->size = size;
}

struct node *new_node(int mode) {
    struct node *node = allocate(sizeof(struct node));
    node->number = ++node_count;
    node->mode = mode;
    stamp(node);
    return node;
}

struct node *hold(struct node *node) {
    node->users++;
    return node;
}

void drop_node(struct node *node) {
    if (--node->users || node->links) return;
    prune(&node->pages, LARGEST_FILE, 0);
    release(node, sizeof(struct node));
}

/* ---- Names ---- */

struct name **bucket(struct node *directory, char *text, int n) {
    int hash = directory->number;
    while (n--) hash = hash * 31 + *text++;
    return buckets + (hash & BUCKETS - 1);
}

struct name *look_up(struct node *directory, char *text, int n) {
    struct name *name = *bucket(directory, text, n);
    while (name && !(name->directory == directory && name->length == n && same_bytes(name->text, text, n)))
        name = name->next_in_bucket;
    return name;
}

void add_name(struct node *directory, char *text, int n, struct node *node) {
    struct name *name = allocate(sizeof(struct name)), **list = bucket(directory, text, n);
    name->directory = directory;
    name->node = node;
    name->serial = ++name_count;
    name->length = n;
    name->text = duplicate(text, n);
    name->next = directory->names;
    directory->names = name;
    name->next_in_bucket = *list;
    *list = name;
    node->links++;
    node->own_name = name;
    stamp(directory);
}

void remove_name(struct name *name) {
    struct node *node = hold(name->node);
    struct name **link = &name->directory->names;
    while (*link != name) link = &(*link)->next;
    *link = name->next;
    link = bucket(name->directory, name->text, name->length);
    while (*link != name) link = &(*link)->next_in_bucket;
    *link = name->next_in_bucket;
    stamp(name->directory);
    if (node->own_name == name) node->own_name = 0;
    node->links--;
    drop_node(node);
    release(name->text, name->length);
    release(name, sizeof(struct name));
}

/* The top directory, and one that has been removed, are their own parents. */
struct node *parent_of(struct node *directory) {
    return directory->own_name ? directory->own_name->directory : directory;
}
