enum { NONE, READABLE, BOTH = 3, SHARED = 1, PRIVATE, FIXED = 16, ANONYMOUS = 34 };

int deep(int n) { char room[4000]; room[0] = n; return n ? deep(n - 1) + room[0] : 0; }

/* As stage 0's tcc needs it for musl. */
void wide_heap(void) {
    char *p = SYS(BRK, 0);
    int i;
    for (i = 0; i < 11; i++) { SHOW(SYS(BRK, p + (1 << 28)) - (int) p); p += 1 << 28; p[-1] = i; }
    SHOW(p[-1] + p[-1 - (5 << 28)] + p[-2]); SYS(GETCWD, p - 99, 99); show_text("far", p - 99);
    CHILD(SHOW(++p[-1])); SHOW(p[-1]); CHILD(p[PAGE] = 1);
    SHOW(SYS(BRK, -PAGE) - (int) p); SHOW(SYS(BRK, p - 2 * PAGE) - (int) p); CHILD(p[-1] = 1);
}

void memory(void) {
    char *p = SYS(BRK, 0), *q;
    SHOW(SYS(BRK, p + 3 * PAGE) - (int) p); p[2 * PAGE] = 1; SHOW(SYS(BRK, PAGE) - (int) p); SHOW(SYS(BRK, p) - (int) p);
    CHILD(p[2 * PAGE] = 1);
    SYS(BRK, p + 3 * PAGE); SHOW(p[2 * PAGE]);
    CHILD(wide_heap());

    TRY(MMAP, 0, 0, BOTH, ANONYMOUS, -1, 0); TRY(MMAP, 0, -PAGE, BOTH, ANONYMOUS, -1, 0); TRY(MMAP, 0, PAGE, BOTH, PRIVATE, 9, 0);
    p = SYS(MMAP, 0, 4 * PAGE, BOTH, ANONYMOUS, -1, 0); SHOW(p[0]); p[0] = 1; p[PAGE] = 2; p[2 * PAGE] = 3;
    CHILD(p[0] = 9; SHOW(p[0] + p[PAGE]));
    CHILD(SYS(GETCWD, p, 99); SHOW(p[0]));
    SHOW(p[0]);
    TRY(MPROTECT, p, PAGE, READABLE); CHILD(SHOW(p[0]); p[0] = 9); TRY(GETCWD, p, 99);
    TRY(MPROTECT, p, PAGE, NONE); CHILD(SHOW(p[0]));
    TRY(MPROTECT, p, PAGE, BOTH); SHOW(++p[0]); TRY(MPROTECT, p + 1, PAGE, BOTH);
    TRY(MADVISE, p + PAGE, PAGE, 4); SHOW(p[PAGE]); TRY(MADVISE, p + 1, PAGE, 4);
    TRY(MUNMAP, p + 3 * PAGE, 1); CHILD(p[3 * PAGE] = 1); TRY(MUNMAP, p + 1, PAGE); TRY(MPROTECT, p + 3 * PAGE, PAGE, BOTH);
    p = SYS(MREMAP, p, 3 * PAGE, 5000 * PAGE, 1); SHOW(p[0]); SHOW(p[2 * PAGE]); SHOW(++p[4999 * PAGE]);
    SHOW(SYS(MREMAP, p, 5000 * PAGE, PAGE, 1) - (int) p); CHILD(p[PAGE] = 1);
    SHOW(SYS(MMAP, p, PAGE, BOTH, ANONYMOUS | FIXED, -1, 0) - (int) p); SHOW(p[0]); TRY(MMAP, p + 1, PAGE, BOTH, ANONYMOUS | FIXED, -1, 0);

    put_file("mapped", "abc", 0644); SYS(OPEN, "mapped", RDWR); SYS(OPEN, "mapped", RDONLY);
    SYS(LSEEK, 3, PAGE, 0); SYS(WRITE, 3, "z", 1);
    p = SYS(MMAP, 0, 3, BOTH, PRIVATE, 4, 0); p[0] = 'P'; SHOW(p[1]); SHOW(p[100]);
    q = SYS(MMAP, 0, 3, BOTH, SHARED, 3, 0); q[1] = 'S'; CHILD(q[2] = 'C'); SHOW(q[2]); SHOW(p[1]); show_file("mapped");
    SHOW(*(char *) SYS(MMAP, 0, 1, READABLE, PRIVATE, 4, 1)); TRY(MMAP, 0, 3, BOTH, SHARED, 4, 0);
    SYS(CLOSE, 3); SYS(CLOSE, 4); SYS(UNLINK, "mapped"); SHOW(q[0]);
    SYS(OPEN, "/dev/zero", RDWR); SHOW(++*(char *) SYS(MMAP, 0, PAGE, BOTH, PRIVATE, 3, 0)); SYS(CLOSE, 3);

    SHOW(deep(1000)); CHILD(*(int *) 0 = 1); CHILD(*(char *) deep = 1); CHILD(SHOW(*(int *) 0xc8048000));
    TRY(WRITE, 1, 0xc8048000, 1);
}
