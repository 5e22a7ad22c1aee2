/* linux.c: the numbers of Linux's i386 interface. Errors are negative, as system calls return them.
 * Small C has no octal numbers, so modes and flags are hexadecimal. */

enum {
    EPERM = -1, ENOENT = -2, ESRCH = -3, EINTR = -4, E2BIG = -7, ENOEXEC = -8, EBADF = -9, ECHILD = -10, EAGAIN = -11,
    ENOMEM = -12, EACCES = -13, EFAULT = -14, EBUSY = -16, EEXIST = -17, ENODEV = -19, ENOTDIR = -20, EISDIR = -21,
    EINVAL = -22, EMFILE = -24, ENOTTY = -25, EFBIG = -27, ESPIPE = -29, EPIPE = -32, ERANGE = -34, ENAMETOOLONG = -36,
    ENOTEMPTY = -39, ELOOP = -40,
    BLOCKED = -512                      /* ours, and no program sees it: the call must be tried again later */
};

enum {
    S_IFMT = 0xf000, S_IFIFO = 0x1000, S_IFCHR = 0x2000, S_IFDIR = 0x4000, S_IFREG = 0x8000, S_IFLNK = 0xa000,
    PERMISSIONS = 0xfff, R_OK = 4, W_OK = 2, X_OK = 1
};

enum {
    O_ACCMODE = 3, O_RDONLY = 0, O_WRONLY = 1, O_RDWR = 2, O_CREAT = 0x40, O_EXCL = 0x80, O_TRUNC = 0x200,
    O_APPEND = 0x400, O_NONBLOCK = 0x800, O_LARGEFILE = 0x8000, O_DIRECTORY = 0x10000, O_NOFOLLOW = 0x20000,
    O_CLOEXEC = 0x80000,
    AT_FDCWD = -100, AT_SYMLINK_NOFOLLOW = 0x100, AT_EMPTY_PATH = 0x1000,
    PATH_MAX = 4096, NAME_MAX = 255
};

enum { PROT_WRITE = 2, MAP_SHARED = 1, MAP_FIXED = 0x10, MAP_ANONYMOUS = 0x20 };

enum {
    SIGKILL = 9, SIGSEGV = 11, SIGPIPE = 13, SIGALRM = 14, SIGCHLD = 17, SIGCONT = 18, SIGSTOP = 19, SIGTTOU = 22,
    SIGURG = 23, SIGWINCH = 28, SIGNALS = 64,
    SIG_DFL = 0, SIG_IGN = 1,
    SA_SIGINFO = 4, SA_RESTORER = 0x04000000, SA_RESTART = 0x10000000, SA_NODEFER = 0x40000000,
    SA_RESETHAND = 0x80000000
};
