/* descriptor.c: opening, duplicating and closing files. */

int can_read(struct file *file) { return (file->flags & O_ACCMODE) != O_WRONLY; }
int can_write(struct file *file) { return (file->flags & O_ACCMODE) != O_RDONLY; }

struct file *new_file(struct node *node, int flags) {
    struct file *file = allocate(sizeof(struct file));
    file->node = hold(node);
    file->flags = flags & (O_ACCMODE | O_APPEND | O_NONBLOCK | O_LARGEFILE);
    node->readers += can_read(file);
    node->writers += can_write(file);
    return file;
}

int do_close(int descriptor) {
    struct file *file = file_of(descriptor);
    if (!file) return EBADF;
    self->files[descriptor] = 0;
    if (--file->users) return 0;
    file->node->readers -= can_read(file);
    file->node->writers -= can_write(file);
    drop_node(file->node);
    release(file, sizeof(struct file));
    return 0;
}

int free_descriptor(int from) {
    while (from < DESCRIPTORS && self->files[from]) from++;
    return from < DESCRIPTORS ? from : EMFILE;
}

int install(int descriptor, struct file *file, int flags) {
    file->users++;
    do_close(descriptor);
    self->files[descriptor] = file;
    self->close_on_exec[descriptor] = (flags & O_CLOEXEC) != 0;
    if (descriptor >= self->files_end) self->files_end = descriptor + 1;
    return descriptor;
}

/* Why an existing file cannot be opened with these flags, or 0. */
int refuse_open(struct node *node, int flags) {
    int access = flags & O_ACCMODE;
    int wanted = (access != O_WRONLY ? R_OK : 0) | (access != O_RDONLY || flags & O_TRUNC ? W_OK : 0);
    if (flags & O_CREAT && flags & O_EXCL) return EEXIST;
    if (flags & O_DIRECTORY && !is(node, S_IFDIR)) return ENOTDIR;
    if (is(node, S_IFLNK)) return ELOOP;
    if (is(node, S_IFDIR) && (wanted & W_OK || flags & O_CREAT)) return EISDIR;
    return may(node, wanted) ? 0 : EACCES;
}

int do_open(int at, int path, int flags, int mode) {
    int descriptor = free_descriptor(0), follow = !(flags & O_NOFOLLOW || flags & O_CREAT && flags & O_EXCL);
    int error = descriptor < 0 ? descriptor : find_place(here, at, path, follow);
    if (error) return error;
    if (here->node) error = refuse_open(here->node, flags);
    else if (flags & O_CREAT) error = here->slash ? EISDIR : create(S_IFREG | mode & PERMISSIONS);
    else error = ENOENT;
    if (error) return error;
    if (flags & O_TRUNC && is(here->node, S_IFREG)) resize(here->node, 0);
    return install(descriptor, new_file(here->node, flags), flags);
}

int do_pipe(int result, int flags) {
    int reader = free_descriptor(0), writer = reader < 0 ? reader : free_descriptor(reader + 1);
    if (writer < 0) return writer;
    struct node *pipe = new_node(S_IFIFO | 0x180);
    put_word(result, install(reader, new_file(pipe, O_RDONLY | flags), flags));
    put_word(result + 4, install(writer, new_file(pipe, O_WRONLY | flags), flags));
    return 0;
}

/* To the first free descriptor that is at least `from`. */
int do_dup(int descriptor, int from, int flags) {
    if (!file_of(descriptor)) return EBADF;
    if (from < 0 || from >= DESCRIPTORS) return EINVAL;
    from = free_descriptor(from);
    return from < 0 ? from : install(from, file_of(descriptor), flags);
}

int do_dup2(int old, int new) {
    if (!file_of(old) || new < 0 || new >= DESCRIPTORS) return EBADF;
    return old == new ? new : install(new, file_of(old), 0);
}

enum { F_DUPFD, F_GETFD, F_SETFD, F_GETFL, F_SETFL, F_DUPFD_CLOEXEC = 1030, CHANGEABLE = O_APPEND | O_NONBLOCK };

int do_fcntl(int descriptor, int command, int value) {
    struct file *file = file_of(descriptor);
    if (!file) return EBADF;
    if (command == F_DUPFD) return do_dup(descriptor, value, 0);
    if (command == F_DUPFD_CLOEXEC) return do_dup(descriptor, value, O_CLOEXEC);
    if (command == F_GETFD) return self->close_on_exec[descriptor];
    if (command == F_GETFL) return file->flags;
    if (command == F_SETFD) self->close_on_exec[descriptor] = value & 1;
    else if (command == F_SETFL) file->flags = file->flags & ~CHANGEABLE | value & CHANGEABLE;
    else unsupported();
    return 0;
}

enum { TCGETS = 0x5401, TIOCGPGRP = 0x540f, TIOCGWINSZ = 0x5413 };

/* Programs ask whether a file is a terminal. As in a container, none is. */
int do_ioctl(int descriptor, int request) {
    if (request != TCGETS && request != TIOCGPGRP && request != TIOCGWINSZ) unsupported();
    return file_of(descriptor) ? ENOTTY : EBADF;
}

enum { SEEK_SET, SEEK_CUR, SEEK_END };

int do_lseek(int descriptor, int offset, int whence) {
    struct file *file = file_of(descriptor);
    if (!file) return EBADF;
    if (is(file->node, S_IFIFO)) return ESPIPE;
    if (is(file->node, S_IFCHR)) return 0;
    if (whence == SEEK_CUR) offset += file->position;
    else if (whence == SEEK_END) offset += file->node->size;
    else if (whence != SEEK_SET) return EINVAL;
    if (offset < 0) return EINVAL;
    return file->position = offset;
}

int do_llseek(int descriptor, int high, int low, int result, int whence) {
    int position = high == low >> 31 ? do_lseek(descriptor, low, whence) : EINVAL;
    if (position < 0) return position;
    put_word(result, position);
    put_word(result + 4, 0);
    return 0;
}

int do_ftruncate(int descriptor, int size, int high) {
    struct file *file = file_of(descriptor);
    if (!file) return EBADF;
    if (high < 0 || !can_write(file) || !is(file->node, S_IFREG)) return EINVAL;
    if (high || size < 0 || size > LARGEST_FILE) return EFBIG;
    resize(file->node, size);
    return 0;
}
