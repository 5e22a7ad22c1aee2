/* links.c: hard links, as a container engine treats them.
 *
 * An engine runs each RUN on an overlay, where changing a file from an earlier step separates it from its other names.
 * Stage 1's image shows this, because its last step strips programs that have several. So after each RUN the walker
 * gives every name a file of its own, and COPY joins those again that have not changed since. */

struct item *families;                  /* from a file's identity to a name for the files that it was one with */
int family_count;

char *append(char *text, int n) { return join(text, " ", decimal(n & 0x7fffffff)); }

/* It changes whenever the file does. */
char *identity(struct status *status) {
    char *text = append(append(append("", status->number), status->seconds), status->nanoseconds);
    return append(append(append(append(text, status->size), status->mode), status->owner), status->group);
}

int has_other_names(struct status *status) { return status->links > 1 && (status->mode & S_IFMT) == S_IFREG; }

/* What a file has in common with those that count as the same file, or 0 if there are none. */
char *family_of(struct status *status) {
    return has_other_names(status) ? identity(status) : get(families, identity(status));
}

/* The value that the list has for a key. If it has none, it gets this one, and the result is 0. */
char *earlier(struct item **list, char *key, char *value) {
    char *first = key ? get(*list, key) : 0;
    if (key && !first) set(list, key, value, AT_END);
    return first;
}

void separate(char *path, struct item **seen) {
    struct status *status = status_of(path);
    earlier(seen, identity(status), decimal(++family_count));
    char *family = get(*seen, identity(status));
    set(&families, identity(status), family, AT_END);   /* the last name will keep the file */
    copy_contents(path, "/separate");
    call(SYS_LCHOWN, "/separate", status->owner, status->group);
    call(SYS_CHMOD, "/separate", status->mode, 0);
    call(SYS_RENAME, "/separate", path, 0);
    set(&families, identity(status_of(path)), family, AT_END);
}

/* Writes the path of each file that has other names, with its zero. */
void list_linked(char *directory, int out) {
    struct item *name;
    for (name = names_in(directory); name; name = name->next) {
        char *path = join(directory, "/", name->key);
        struct status *status = status_of(path);
        if ((status->mode & S_IFMT) == S_IFDIR) list_linked(path, out);
        if (has_other_names(status)) write_all(out, path, length(path) + 1, path);
    }
}

/* A child does the search, so that the memory for it is given back. */
void separate_links(char *root) {
    struct item *seen = 0;
    int child = start_child();
    if (!child) {
        list_linked(root, create_file("/linked"));
        leave(0);
    }
    wait_for(child);
    char *path = read_file("/linked", 0);
    for (; *path; path = path + length(path) + 1)
        if (has_other_names(status_of(path))) separate(path, &seen);
}
