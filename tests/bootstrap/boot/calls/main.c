/* Makes system calls without a library, and prints results that must be the same on every kernel. */

__asm__(".globl _start\n_start: push %esp\n call start\n"
        "raw: push %ebx\n push %esi\n push %edi\n push %ebp\n"
        "mov 20(%esp), %eax\n mov 24(%esp), %ebx\n mov 28(%esp), %ecx\n mov 32(%esp), %edx\n"
        "mov 36(%esp), %esi\n mov 40(%esp), %edi\n mov 44(%esp), %ebp\n int $0x80\n"
        "pop %ebp\n pop %edi\n pop %esi\n pop %ebx\n ret\n"
        "restorer: pop %eax\n mov $119, %eax\n int $0x80\n"
        /* A child of vfork shares its parent's stack, so it must not return. These two set `shared`, and exit. */
        "try_vfork: push %ebx\n mov $190, %eax\n jmp spawn\n"
        "try_clone: push %ebx\n mov $120, %eax\n mov $0x4111, %ebx\n mov $0x1234, %ecx\n"
        "spawn: int $0x80\n test %eax, %eax\n jz spawned\n pop %ebx\n ret\n"
        "spawned: mov %esp, shared\n mov $1, %eax\n mov $6, %ebx\n int $0x80\n");
int raw(), restorer(), try_vfork(), try_clone();

enum {
    EXIT = 1, FORK, READ, WRITE, OPEN, CLOSE, WAITPID, CREAT, LINK, UNLINK, EXECVE, CHDIR, MKNOD = 14, CHMOD, LSEEK = 19,
    GETPID, ACCESS = 33, KILL = 37, RENAME, MKDIR, RMDIR, DUP, PIPE, TIMES, BRK = 45, IOCTL = 54, UMASK = 60, CHROOT,
    DUP2 = 63, GETPPID, GETRUSAGE = 77, SYMLINK = 83, READLINK = 85, MUNMAP = 91, FCHMOD = 94, SETITIMER = 104,
    WAIT4 = 114, SYSINFO = 116, CLONE = 120, UNAME = 122, MODIFY_LDT, MPROTECT = 125, LLSEEK = 140, OLD_GETDENTS,
    READV = 145, WRITEV, NANOSLEEP = 162, MREMAP, POLL = 168, SIGACTION = 174, SIGPROCMASK, SIGSUSPEND = 179, PREAD,
    GETCWD = 183, MMAP = 192, FTRUNCATE = 194, LSTAT = 196, LCHOWN = 198, GETUID, GETGID, GETEUID, GETEGID, GETGROUPS = 205,
    FCHOWN = 207, CHOWN = 212, SETUID, SETGID, MADVISE = 219, GETDENTS, FCNTL, GETTID = 224, TKILL = 238,
    GETAFFINITY = 242, SET_THREAD_AREA, EXIT_GROUP = 252, SET_TID_ADDRESS = 258, OPENAT = 295, PSELECT = 308,
    UTIMENSAT = 320, PIPE2 = 331, PRLIMIT = 340, STATX = 383, CLOCK_GETTIME = 403, UTIMENSAT64 = 412
};
enum {
    RDONLY, WRONLY, RDWR, O_CREAT = 0100, EXCL = 0200, TRUNC = 01000, APPEND = 02000, NONBLOCK = 04000,
    DIRECTORY = 0200000, NOFOLLOW = 0400000, CLOEXEC = 02000000, CWD = -100, PAGE = 4096
};

int shared, words[1024], ends[2];
char text[200000];

/* tcc calls this to initialise arrays. */
void *memset(char *to, int byte, int n) { while (n--) to[n] = byte; return to; }

int length(char *s) { int n = 0; while (s[n]) n++; return n; }
void say(char *s) { raw(WRITE, 1, s, length(s)); }
void say_number(unsigned n) { char digit = '0' + n % 10; if (n > 9) say_number(n / 10); raw(WRITE, 1, &digit, 1); }
void show_text(char *what, char *s) { say("= "); say(what); say(": "); say(s); say("\n"); }

int show(char *what, int n) {
    say("= "); say(what); say(n < 0 ? ": -" : ": "); say_number(n < 0 ? -n : n); say("\n");
    return n;
}

#define FIRST_SEVEN(n, a, b, c, d, e, f, ...) raw(n, a, b, c, d, e, f)
#define SYS(...) FIRST_SEVEN(__VA_ARGS__, 0, 0, 0, 0, 0, 0, 0)
#define SHOW(...) show(#__VA_ARGS__, (int) (__VA_ARGS__))
#define TRY(...) show(#__VA_ARGS__, SYS(__VA_ARGS__))
/* Runs statements in a child, and shows how it ended, except for whether it left a core. */
#define CHILD(...) do { if (!SYS(FORK)) { __VA_ARGS__; SYS(EXIT, 0); } show("child at line " LINE(__LINE__), reap()); } while (0)
#define LINE(n) QUOTE(n)
#define QUOTE(n) #n

int reap(void) { int status = -1; SYS(WAITPID, -1, &status, 0); return status & ~0x80; }
void nap(int milliseconds) { int time[2] = {0, milliseconds * 1000000}; SYS(NANOSLEEP, time, 0); }

void put_file(char *path, char *contents, int mode) {
    int fd = SYS(CREAT, path, mode);
    SYS(WRITE, fd, contents, length(contents));
    SYS(CLOSE, fd);
}

void show_bytes(char *what, char *bytes, int n) {
    int i;
    for (i = 0; i < n; i++) bytes[i] = bytes[i] ? bytes[i] : '.';
    bytes[n < 0 ? 0 : n] = 0;
    show_text(what, bytes);
}

void show_file(char *path) {
    int fd = SYS(OPEN, path, RDONLY);
    show_bytes(path, text, SYS(READ, fd, text, 100));
    SYS(CLOSE, fd);
}

#include "files.c"
#include "names.c"
#include "memory.c"
#include "processes.c"

void start(int *stack) {
    if (stack[0] > 1) after_exec(stack);
    files();
    pipes();
    names();
    status();
    CHILD(permissions());
    memory();
    processes();
    programs();
    signals();
    machine();
    show_text("all", "done");
    SYS(EXIT, 0);
}
