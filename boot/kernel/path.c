/* path.c: from a path to the place that it names. */

struct place {
    char *path;                         /* the kernel's copy */
    struct node *directory;             /* in which the last part was looked up */
    char *text;                         /* that part */
    int length, slash;                  /* whether a slash follows it */
    struct name *name;                  /* 0 if it does not exist, and for ".", ".." and "/" */
    struct node *node;                  /* 0 if it does not exist */
};

enum { MOST_LINKS = 40, KEEP_LINK = 0, FOLLOW = 1 };

struct place *here, *there;             /* only link and rename need the second */
int links_followed;

struct place *new_place() {
    struct place *place = allocate(sizeof(struct place));
    place->path = allocate(PATH_MAX);
    return place;
}

/* Returns 0 if all but the last part exists. `follow` applies to the last part only. */
int walk(struct place *place, struct node *from, char *path, int follow) {
    place->node = *path == '/' ? self->root : from;
    place->name = 0;
    place->slash = 0;
    while (*path == '/') path++;
    while (*path) {
        struct node *directory = place->node;
        char *text = path;
        if (!directory) return ENOENT;
        if (!is(directory, S_IFDIR)) return ENOTDIR;
        if (!may(directory, X_OK)) return EACCES;
        while (*path && *path != '/') path++;
        int n = path - text, slash = *path == '/';
        if (n > NAME_MAX) return ENAMETOOLONG;
        while (*path == '/') path++;
        place->directory = directory;
        place->text = text;
        place->length = n;
        place->name = 0;
        if (*text == '.' && (n == 1 || n == 2 && text[1] == '.')) {
            if (n == 2 && directory != self->root) place->node = parent_of(directory);
        } else {
            place->name = look_up(directory, text, n);
            place->node = place->name ? place->name->node : 0;
        }
        if (place->node && (follow || slash) && is(place->node, S_IFLNK)) {
            if (++links_followed > MOST_LINKS) return ELOOP;
            int error = walk(place, directory, file_byte(place->node, 0), FOLLOW);
            if (error) return error;
        }
        place->slash = slash;
    }
    return place->slash && place->node && !is(place->node, S_IFDIR) ? ENOTDIR : 0;
}

/* The same for a path in the caller's memory, relative to the descriptor `at`. */
int find_place(struct place *place, int at, int path, int follow) {
    struct node *from = self->directory;
    int n = get_string(place->path, path, PATH_MAX);
    if (n <= 0) return n ? n : ENOENT;
    if (at != AT_FDCWD && *place->path != '/') {
        if (!file_of(at)) return EBADF;
        from = file_of(at)->node;
    }
    links_followed = 0;
    return walk(place, from, place->path, follow);
}

/* Finds a file that must exist, as here->node. */
int find(int at, int path, int follow) {
    int error = find_place(here, at, path, follow);
    return error ? error : here->node ? 0 : ENOENT;
}

/* The same for calls that have AT_ flags. With AT_EMPTY_PATH and no path, the descriptor itself is meant. */
int find_by_flags(int at, int path, int flags) {
    if (!(flags & AT_EMPTY_PATH) || path && get_string(here->path, path, 1))
        return find(at, path, !(flags & AT_SYMLINK_NOFOLLOW));
    if (!file_of(at)) return EBADF;
    here->node = file_of(at)->node;
    return 0;
}

/* Why a place cannot be given to a new file with this mode, or 0. */
int refuse_new(struct place *place, int mode) {
    if (place->node) return EEXIST;
    if (!place->directory->links || place->slash && (mode & S_IFMT) != S_IFDIR) return ENOENT;
    return may(place->directory, W_OK) ? 0 : EACCES;
}

/* Makes here->node. */
int create(int mode) {
    int error = refuse_new(here, mode);
    if (error) return error;
    here->node = new_node((mode & S_IFMT) == S_IFLNK ? mode : mode & ~self->umask);
    here->node->owner = self->user;
    here->node->group = self->group;
    add_name(here->directory, here->text, here->length, here->node);
    return 0;
}

int create_at(int path, int mode) {
    int error = find_place(here, AT_FDCWD, path, KEEP_LINK);
    return error ? error : create(mode);
}
