/* system.c: system calls, files and children. The walker runs as root, and any failure ends it. */

enum {
    SYS_FORK = 2, SYS_WAITPID = 7, SYS_LINK = 9, SYS_UNLINK = 10, SYS_EXECVE = 11, SYS_CHDIR = 12, SYS_MKNOD = 14,
    SYS_CHMOD = 15, SYS_RENAME = 38, SYS_MKDIR = 39, SYS_UMASK = 60, SYS_CHROOT = 61, SYS_DUP2 = 63, SYS_SYMLINK = 83,
    SYS_READLINK = 85, SYS_LSTAT = 196, SYS_LCHOWN = 198, SYS_SETUID = 213, SYS_SETGID = 214, SYS_GETDENTS = 220,
    BUFFER_SIZE = 1 << 16, USUAL_MODE = 0x1ed, KEEP = -1
};

/* Linux's stat64. */
struct status {
    int unused_0, unused_1, unused_2, number, mode, links, owner, group, device, unused_9, unused_10, size;
    int unused_12, unused_13, unused_14, unused_15, unused_16, unused_17, seconds, nanoseconds;
    int unused_20, unused_21, unused_22, unused_23;
};

char buffer[BUFFER_SIZE];

int checked(int result, char *path) {
    if (result < 0) refuse(join("error ", decimal(-result), " with "), path);
    return result;
}

/* A system call whose first argument is a path. */
int call(int n, char *path, int b, int c) { return checked(sys(n, path, b, c), path); }

int start_child() { return checked(sys(SYS_FORK, 0, 0, 0), "fork"); }

void wait_for(int child) {
    int status;
    checked(sys(SYS_WAITPID, child, &status, 0), "wait");
    if (status & 0x7f) refuse("the command was ended by signal ", decimal(status & 0x7f));
    if (status) refuse("the command failed with status ", decimal(status >> 8));
}

/* Of a link itself. A file that does not exist has mode 0. */
struct status *status_of(char *path) {
    struct status *status = alloc(sizeof(struct status));
    int result = sys(SYS_LSTAT, path, status, 0);
    if (result != ENOENT) checked(result, path);
    return status;
}

int type_of(char *path) { return status_of(path)->mode & S_IFMT; }

/* Sorted by bytes. */
struct item *names_in(char *directory) {
    struct item *names = 0;
    int at, n, descriptor = call(SYS_OPEN, directory, O_DIRECTORY, 0);
    while (n = checked(sys(SYS_GETDENTS, descriptor, buffer, BUFFER_SIZE), directory))
        for (at = 0; at < n; at += *(int *) (buffer + at + 16) & 0xffff) {
            char *name = buffer + at + 19;
            if (!same(name, ".") && !same(name, "..")) set(&names, join(name, "", ""), "", SORTED);
        }
    close_file(descriptor, directory);
    return names;
}

char *target_of(char *link) { return save_bytes(buffer, call(SYS_READLINK, link, buffer, BUFFER_SIZE)); }

void hash_file(char *path) {
    int n, descriptor = call(SYS_OPEN, path, O_RDONLY, 0);
    while (n = checked(sys(SYS_READ, descriptor, buffer, BUFFER_SIZE), path)) hash(buffer, n);
    close_file(descriptor, path);
}

void copy_contents(char *from, char *to) {
    int n, in = call(SYS_OPEN, from, O_RDONLY, 0), out = create_file(to);
    while (n = checked(sys(SYS_READ, in, buffer, BUFFER_SIZE), from)) write_all(out, buffer, n, to);
    close_file(in, from);
    close_file(out, to);
}

/* Makes the directories that are missing before a path's last slash. */
void make_parents(char *path, int owner, int group) {
    int i;
    for (i = 1; path[i]; i++) {
        char *parent = path[i] == '/' ? save_bytes(path, i) : 0;
        if (!parent || type_of(parent)) continue;
        call(SYS_MKDIR, parent, USUAL_MODE, 0);
        call(SYS_LCHOWN, parent, owner, group);
    }
}
