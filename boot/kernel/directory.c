/* directory.c: the calls that make, move, remove and list names. */

enum { DEV_NULL = 0x103, DEV_ZERO = 0x105, DEV_RANDOM = 0x108, DEV_URANDOM = 0x109, DEV_CONSOLE = 0x501 };

int do_mkdir(int path, int mode) { return create_at(path, S_IFDIR | mode & 0x3ff); }

int do_mknod(int path, int mode, int device) {
    int error;
    if ((mode & S_IFMT) != S_IFCHR) unsupported();
    if (device != DEV_NULL && device != DEV_ZERO && device != DEV_RANDOM && device != DEV_URANDOM) unsupported();
    if (self->user) return EPERM;
    if (error = create_at(path, mode)) return error;
    here->node->device = device;
    return 0;
}

int do_symlink(int target, int path) {
    int error, n = get_string(there->path, target, PATH_MAX);
    if (n <= 0) return n ? n : ENOENT;
    if (error = create_at(path, S_IFLNK | 0x1ff)) return error;
    fill(here->node, there->path, n);
    return 0;
}

int do_readlink(int path, int buffer, int size) {
    int error = size > 0 ? find(AT_FDCWD, path, KEEP_LINK) : EINVAL;
    if (error) return error;
    if (!is(here->node, S_IFLNK)) return EINVAL;
    size = least(size, here->node->size);
    copy_out(buffer, file_byte(here->node, 0), size);
    return size;
}

int find_both(int old, int new) {
    int error = find(AT_FDCWD, old, KEEP_LINK);
    return error ? error : find_place(there, AT_FDCWD, new, KEEP_LINK);
}

int do_link(int old, int new) {
    int error;
    if ((error = find_both(old, new)) || (error = refuse_new(there, S_IFREG))) return error;
    if (is(here->node, S_IFDIR)) return EPERM;
    add_name(there->directory, there->text, there->length, here->node);
    return 0;
}

/* Why the name at a place cannot be removed, or 0. The caller means a directory or anything but one. */
int refuse_removal(struct place *place, int directory) {
    if (!place->name) return directory ? EINVAL : EISDIR;
    if (!may(place->directory, W_OK)) return EACCES;
    if (is(place->node, S_IFDIR) != directory) return directory ? ENOTDIR : EISDIR;
    return place->node->names ? ENOTEMPTY : 0;
}

/* unlink and rmdir */
int do_remove(int path, int directory) {
    int error;
    if ((error = find(AT_FDCWD, path, KEEP_LINK)) || (error = refuse_removal(here, directory))) return error;
    remove_name(here->name);
    return 0;
}

int is_within(struct node *directory, struct node *outer) {
    while (directory != outer && directory->own_name) directory = parent_of(directory);
    return directory == outer;
}

int do_rename(int old, int new) {
    int error = find_both(old, new);
    if (error) return error;
    if (!here->name || there->node && !there->name) return EBUSY;
    if (here->node == there->node) return 0;
    if (is_within(there->directory, here->node)) return EINVAL;
    if (!may(here->directory, W_OK)) return EACCES;
    error = there->node ? refuse_removal(there, is(here->node, S_IFDIR)) : refuse_new(there, here->node->mode);
    if (error) return error;
    add_name(there->directory, there->text, there->length, here->node);
    if (there->name) remove_name(there->name);
    remove_name(here->name);
    return 0;
}

/* ---- The caller's two directories ---- */

/* chdir and chroot */
int move_to(struct node **which, int path) {
    int error = find(AT_FDCWD, path, FOLLOW);
    if (error) return error;
    if (!is(here->node, S_IFDIR)) return ENOTDIR;
    if (!may(here->node, X_OK)) return EACCES;
    hold(here->node);
    drop_node(*which);
    *which = here->node;
    return 0;
}

int do_getcwd(int buffer, int size) {
    struct node *directory;
    int at = PATH_MAX - 1;
    here->path[at] = 0;
    for (directory = self->directory; directory != self->root; directory = parent_of(directory)) {
        struct name *name = directory->own_name;
        if (!name) return ENOENT;
        at -= name->length + 1;
        if (at < 0) return ENAMETOOLONG;
        here->path[at] = '/';
        copy(here->path + at + 1, name->text, name->length);
    }
    if (at == PATH_MAX - 1) here->path[--at] = '/';
    if (size < PATH_MAX - at) return ERANGE;
    copy_out(buffer, here->path + at, PATH_MAX - at);
    return PATH_MAX - at;
}

/* ---- Listing. Positions 0 and 1 are "." and ".."; the names follow, newest first, at LAST_POSITION - serial. ---- */

enum { LAST_POSITION = 0x7ffffffe, OLD_HEAD = 10, NEW_HEAD = 19 };

int head;                               /* the bytes before an entry's name, which tell getdents from getdents64 */

/* Writes one entry and moves the file's position on, if there is room. Returns the entry's size, or 0. */
int list(struct file *file, int buffer, int room, struct node *node, char *text, int n, int position) {
    int size = head == OLD_HEAD ? head + n + 5 & ~3 : head + n + 8 & ~7;
    char *entry = record;
    if (size > room) return 0;
    blank_record(size);
    record[0] = node->number;
    record[head == OLD_HEAD ? 1 : 2] = file->position = position + 1;
    record[head == OLD_HEAD ? 2 : 4] = size;
    entry[head == OLD_HEAD ? size - 1 : head - 1] = node->mode >> 12;
    copy(entry + head, text, n);
    copy_out(buffer, entry, size);
    return size;
}

int do_getdents(int descriptor, int buffer, int room, int format) {
    struct file *file = file_of(descriptor);
    struct name *name;
    int done = 0, size = 1;
    if (!file) return EBADF;
    if (!is(file->node, S_IFDIR)) return ENOTDIR;
    head = format;
    if (file->position == 0) done += size = list(file, buffer, room, file->node, ".", 1, 0);
    if (file->position == 1) done += size = list(file, buffer + done, room - done, parent_of(file->node), "..", 2, 1);
    for (name = file->node->names; name && size; name = name->next) {
        int position = LAST_POSITION - name->serial;
        if (position < file->position) continue;
        done += size = list(file, buffer + done, room - done, name->node, name->text, name->length, position);
    }
    return done || size ? done : EINVAL;
}
