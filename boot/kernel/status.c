/* status.c: the calls that read and change a file's mode, owner and time.
 * A file has one time, which stands for all three of Linux's. A directory has one link, as on btrfs. */

enum { STAT64_SIZE = 96, STATX_SIZE = 256, STATX_BASIC_STATS = 0x7ff, UTIME_NOW = 0x3fffffff, UTIME_OMIT = 0x3ffffffe };

int visible_size(struct node *node) { return is(node, S_IFIFO) ? 0 : node->size; }
int blocks(struct node *node) { return (visible_size(node) + IN_PAGE) / PAGE * 8; }

/* musl uses statx for every kind of stat. */
int do_statx(int at, int path, int flags, int buffer) {
    int i, error = find_by_flags(at, path, flags);
    struct node *node = here->node;
    if (error) return error;
    blank_record(STATX_SIZE);
    record[0] = STATX_BASIC_STATS;
    record[1] = PAGE;
    record[4] = is(node, S_IFIFO) ? 1 : node->links;
    record[5] = node->owner;
    record[6] = node->group;
    record[7] = node->mode;
    record[8] = node->number;
    record[10] = visible_size(node);
    record[12] = blocks(node);
    for (i = 16; i < 32; i += 4) {
        record[i] = node->seconds;
        record[i + 2] = node->nanoseconds;
    }
    record[32] = node->device >> 8;
    record[33] = node->device & 0xff;
    record[35] = 1;                     /* the device that all files are on */
    copy_out(buffer, record, STATX_SIZE);
    return 0;
}

/* For the walker: a program in Small C cannot pass the five arguments of statx. */
int do_lstat64(int path, int buffer) {
    int i, error = find(AT_FDCWD, path, KEEP_LINK);
    struct node *node = here->node;
    if (error) return error;
    blank_record(STAT64_SIZE);
    record[0] = 1;
    record[3] = record[22] = node->number;
    record[4] = node->mode;
    record[5] = node->links;
    record[6] = node->owner;
    record[7] = node->group;
    record[8] = node->device;
    record[11] = node->size;
    record[13] = PAGE;
    record[14] = blocks(node);
    for (i = 16; i < 22; i += 2) {
        record[i] = node->seconds;
        record[i + 1] = node->nanoseconds;
    }
    copy_out(buffer, record, STAT64_SIZE);
    return 0;
}

int do_access(int path, int wanted) {
    int error = find(AT_FDCWD, path, FOLLOW);
    return error ? error : may(here->node, wanted) ? 0 : EACCES;
}

/* Finds a file that the caller owns, as here->node. */
int find_own(int at, int path, int flags) {
    int error = find_by_flags(at, path, flags);
    return error ? error : self->user && self->user != here->node->owner ? EPERM : 0;
}

int do_chmod(int at, int path, int flags, int mode) {
    int error = find_own(at, path, flags);
    if (!error) here->node->mode = here->node->mode & S_IFMT | mode & PERMISSIONS;
    return error;
}

/* An owner or group of -1 stays as it is. */
int do_chown(int at, int path, int flags, int owner, int group) {
    int error = find_own(at, path, flags);
    if (error) return error;
    if (owner == -1) owner = here->node->owner;
    if (group == -1) group = here->node->group;
    if (self->user && (owner != self->user || group != self->group && group != here->node->group)) return EPERM;
    here->node->owner = owner;
    here->node->group = group;
    return 0;
}

/* `times` has the time of access and that of change. Each is two numbers, which have `width` bytes. */
int do_utimensat(int at, int path, int times, int flags, int width) {
    int error = find_own(at, path, path ? flags : AT_EMPTY_PATH);
    int nanoseconds = times ? get_word(times + 3 * width) : UTIME_NOW;
    if (error == EPERM && nanoseconds == UTIME_NOW) error = may(here->node, W_OK) ? 0 : EACCES;
    if (error || nanoseconds == UTIME_OMIT) return error;
    stamp(here->node);
    if (nanoseconds == UTIME_NOW) return 0;
    here->node->seconds = get_word(times + 2 * width);
    here->node->nanoseconds = nanoseconds;
    return 0;
}

int do_umask(int mask) {
    int old = self->umask;
    self->umask = mask & 0x1ff;
    return old;
}
