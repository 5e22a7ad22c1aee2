/* calls.c: every system call that the kernel knows, by its number in Linux. The busiest come first. */

enum { UNAME_FIELD = 65, SYSINFO_SIZE = 64, RLIMIT_STACK = 3, RLIMIT_NOFILE = 7 };

void set_field(int i, char *text) { copy((char *) record + i * UNAME_FIELD, text, length(text)); }

int do_uname(int result) {
    blank_record(6 * UNAME_FIELD);
    set_field(0, "Linux");
    set_field(1, "cairn");
    set_field(2, "6.1.0");
    set_field(3, "cairn's boot kernel");
    set_field(4, "i686");
    copy_out(result, record, 6 * UNAME_FIELD);
    return 0;
}

/* gcc decides by the size of memory how often to collect its garbage. */
int do_sysinfo(int result) {
    blank_record(SYSINFO_SIZE);
    record[4] = page_count;
    record[5] = free_count;
    record[13] = PAGE;
    copy_out(result, record, SYSINFO_SIZE);
    return 0;
}

/* The limits are fixed. gcc asks for a larger stack, and carries on if it is refused. */
int do_prlimit(int id, int resource, int new, int old) {
    int limit = resource == RLIMIT_STACK ? STACK_SIZE : resource == RLIMIT_NOFILE ? DESCRIPTORS : -1;
    if (id) unsupported();
    if (new) return EPERM;
    record[0] = record[2] = limit;
    record[1] = record[3] = limit >> 31;
    if (old) copy_out(old, record, 16);
    return 0;
}

int do_sched_getaffinity(int result) {
    put_word(result, 1);
    return 4;
}

int system_call(int n, int a, int b, int c, int d, int e, int f) {
    if (n == 3) return do_read(a, b, c);
    if (n == 4) return do_write(a, b, c);
    if (n == 175) return do_sigprocmask(a, b, c);
    if (n == 174) return do_sigaction(a, b, c);
    if (n == 6) return do_close(a);
    if (n == 5) return do_open(AT_FDCWD, a, b, c);
    if (n == 383) return do_statx(a, b, c, e);
    if (n == 192) return do_mmap(a, b, c, d, e, f);
    if (n == 91) return do_munmap(a, b);
    if (n == 221) return do_fcntl(a, b, c);
    if (n == 146) return do_writev(a, b, c);
    if (n == 140) return do_llseek(a, b, c, d, e);

    /* Processes */
    if (n == 1 || n == 252) return do_exit(a);                          /* exit, exit_group */
    if (n == 2) return do_fork(0, 0);
    if (n == 190) return do_fork(1, 0);                                 /* vfork */
    if (n == 120) return do_clone(a, b);
    if (n == 11) return do_execve(a, b, c);
    if (n == 7) return do_wait(a, b, c, 0);                             /* waitpid */
    if (n == 114) return do_wait(a, b, c, d);
    if (n == 243) return do_set_thread_area(a);
    if (n == 123) return do_modify_ldt(a, b);
    if (n == 20 || n == 224 || n == 258) return self->id;               /* getpid, gettid, set_tid_address */
    if (n == 64) return self->parent ? self->parent->id : 1;            /* getppid */
    if (n == 199 || n == 201) return self->user;                        /* getuid32, geteuid32 */
    if (n == 200 || n == 202) return self->group;                       /* getgid32, getegid32 */
    if (n == 205) return 0;                                             /* getgroups32 */
    if (n == 213) return set_identity(&self->user, a);                  /* setuid32 */
    if (n == 214) return set_identity(&self->group, a);                 /* setgid32 */

    /* Memory */
    if (n == 45) return do_brk(a);
    if (n == 125) return do_mprotect(a, b, c);
    if (n == 163) return do_mremap(a, b, c, d);
    if (n == 219) return do_madvise(a, b, c);

    /* Open files */
    if (n == 8) return do_open(AT_FDCWD, a, O_WRONLY | O_CREAT | O_TRUNC, b);   /* creat */
    if (n == 295) return do_open(a, b, c, d);                           /* openat */
    if (n == 19) return do_lseek(a, b, c);
    if (n == 41) return do_dup(a, 0, 0);
    if (n == 63) return do_dup2(a, b);
    if (n == 42) return do_pipe(a, 0);
    if (n == 331) return do_pipe(a, b);                                 /* pipe2 */
    if (n == 54) return do_ioctl(a, b);
    if (n == 145) return do_readv(a, b, c);
    if (n == 180) return do_pread(a, b, c, d, e);
    if (n == 194) return do_ftruncate(a, b, c);
    if (n == 141) return do_getdents(a, b, c, OLD_HEAD);
    if (n == 220) return do_getdents(a, b, c, NEW_HEAD);                /* getdents64 */
    if (n == 239) return EINVAL;                                        /* sendfile64: busybox then reads and writes */

    /* Names */
    if (n == 9) return do_link(a, b);
    if (n == 10) return do_remove(a, 0);                                /* unlink */
    if (n == 40) return do_remove(a, 1);                                /* rmdir */
    if (n == 14) return do_mknod(a, b, c);
    if (n == 38) return do_rename(a, b);
    if (n == 39) return do_mkdir(a, b);
    if (n == 83) return do_symlink(a, b);
    if (n == 85) return do_readlink(a, b, c);
    if (n == 12) return move_to(&self->directory, a);                   /* chdir */
    if (n == 61) return self->user ? EPERM : move_to(&self->root, a);   /* chroot */
    if (n == 183) return do_getcwd(a, b);

    /* Modes, owners and times */
    if (n == 196) return do_lstat64(a, b);
    if (n == 33) return do_access(a, b);
    if (n == 60) return do_umask(a);
    if (n == 15) return do_chmod(AT_FDCWD, a, 0, b);
    if (n == 94) return do_chmod(a, 0, AT_EMPTY_PATH, b);               /* fchmod */
    if (n == 212) return do_chown(AT_FDCWD, a, 0, b, c);
    if (n == 198) return do_chown(AT_FDCWD, a, AT_SYMLINK_NOFOLLOW, b, c);      /* lchown32 */
    if (n == 207) return do_chown(a, 0, AT_EMPTY_PATH, b, c);           /* fchown32 */
    if (n == 320) return do_utimensat(a, b, c, d, 4);
    if (n == 412) return do_utimensat(a, b, c, d, 8);                   /* utimensat_time64 */

    /* Signals and time */
    if (n == 37 || n == 238) return do_kill(a, b);                      /* kill, tkill */
    if (n == 119) return do_sigreturn();
    if (n == 179) return do_sigsuspend(a);
    if (n == 403) return do_clock_gettime(a, b);
    if (n == 162) return do_nanosleep(a, b);
    if (n == 104) return do_setitimer(a, b, c);
    if (n == 168) return do_poll(a, b, c);
    if (n == 308) return do_pselect(a, b, c, d, e, f);
    if (n == 43) return report_nothing(a, 16) + now / 10;               /* times */
    if (n == 77) return report_nothing(b, RUSAGE_SIZE);                 /* getrusage */

    /* The machine */
    if (n == 122) return do_uname(a);
    if (n == 116) return do_sysinfo(a);
    if (n == 340) return do_prlimit(a, b, c, d);
    if (n == 242) return do_sched_getaffinity(c);
    halt("unknown system call", n);
}

/* Whether a signal with SA_RESTART lets a blocked call begin again: read, write, waitpid, wait4, readv, writev. */
int restarts(int n) { return n == 3 || n == 4 || n == 7 || n == 114 || n == 145 || n == 146; }
