__asm__(".globl _start\n_start: call fill\n"
        "sys: push %ebx\n mov 8(%esp), %eax\n mov 12(%esp), %ebx\n mov 16(%esp), %ecx\n mov 20(%esp), %edx\n"
        "int $0x80\n pop %ebx\n ret\n");
int sys();

enum { EXIT = 1, WRITE = 4, CREAT = 8, LINK = 9, CHMOD = 15, MKDIR = 39, SYMLINK = 83 };

#define LONG "a-name-that-has-forty-characters-in-all."

/* The first run, by the user, makes files. The second, by root, changes one of a file's four names. */
void fill(int argc) {
    if (argc == 1) {
        sys(WRITE, sys(CREAT, "one", 0755), "first", 5);
        sys(LINK, "one", "two"); sys(LINK, "one", "three"); sys(LINK, "one", "four");
        sys(MKDIR, "a", 0700); sys(CHMOD, "a", 01777); sys(CREAT, "a/x", 0600); sys(CREAT, "a-b", 0644);
        sys(SYMLINK, "a/x", "link");
        sys(MKDIR, LONG, 0755); sys(MKDIR, LONG "/" LONG, 0755); sys(MKDIR, LONG "/" LONG "/" LONG, 0755);
        sys(CREAT, LONG "/" LONG "/" LONG "/" LONG, 0644);
    } else {
        sys(WRITE, sys(CREAT, "three", 0755), "changed", 7);
        sys(CREAT, "new", 0644); sys(LINK, "new", "newer");
    }
    sys(EXIT, 0);
}
