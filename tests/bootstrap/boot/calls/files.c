void files(void) {
    int i, sum, vector[] = {(int) "ab", 2, 0, 0, (int) "cde", 3}, into[] = {(int) text, 3, (int) text + 3, 50};
    TRY(OPEN, "f", RDONLY); TRY(OPEN, "", RDONLY); TRY(OPEN, 16, RDONLY); TRY(OPEN, "no/f", O_CREAT, 0644);
    TRY(OPEN, "f/", O_CREAT, 0644); TRY(OPEN, ".", WRONLY);
    TRY(OPEN, "f", RDWR | O_CREAT | EXCL, 0666); TRY(OPEN, "f", O_CREAT | EXCL, 0666);
    TRY(OPEN, "f/", RDONLY); TRY(OPEN, "f/g", RDONLY); TRY(OPEN, "f", DIRECTORY);
    TRY(WRITE, 3, "hello", 5); TRY(WRITE, 3, "", 0); TRY(WRITE, 3, 16, 1); TRY(WRITEV, 3, vector, 3); TRY(READ, 3, text, 9);
    TRY(LSEEK, 3, -2, 1); TRY(LSEEK, 3, -99, 2); TRY(LSEEK, 3, 0, 9); TRY(LSEEK, 9, 0, 0); TRY(LSEEK, 3, 3, 2);
    TRY(WRITE, 3, "x", 1); show_file("f");
    TRY(LLSEEK, 3, -1, -13, words, 1); SHOW(words[0]); SHOW(words[1]);
    TRY(READ, 3, 16, 1); show_bytes("readv", text, TRY(READV, 3, into, 2));
    show_bytes("pread", text, TRY(PREAD, 3, text, 4, 2, 0)); TRY(PREAD, 3, text, 4, 99, 0); TRY(LSEEK, 3, 0, 1);
    TRY(FTRUNCATE, 3, 2, 0); TRY(FTRUNCATE, 3, 6, 0); show_file("f"); TRY(FTRUNCATE, 3, -1, -1);

    /* Across every level of the tree of pages, and back. */
    for (i = 0; i < sizeof text; i++) text[i] = i % 251;
    TRY(LSEEK, 3, (16 << 20) - 100000, 0); TRY(WRITE, 3, text, sizeof text);
    TRY(FTRUNCATE, 3, (16 << 20) + 5000, 0); TRY(FTRUNCATE, 3, 17 << 20, 0); TRY(PREAD, 3, text, sizeof text, (16 << 20) - 150000, 0);
    for (i = sum = 0; i < sizeof text; i++) sum = sum * 31 + text[i];
    SHOW(sum);

    TRY(OPEN, "f", WRONLY | TRUNC | APPEND | CLOEXEC); TRY(READ, 4, text, 1); TRY(WRITE, 4, "1", 1); TRY(LSEEK, 4, 0, 0);
    TRY(WRITE, 4, "2", 1); show_file("f");
    TRY(FCNTL, 4, 1); TRY(FCNTL, 4, 3); TRY(FCNTL, 4, 4, NONBLOCK | RDWR); TRY(FCNTL, 4, 3); TRY(FCNTL, 4, 2, 0); TRY(FCNTL, 4, 1);
    TRY(FCNTL, 4, 0, 10); TRY(FCNTL, 4, 1030, 10); TRY(FCNTL, 11, 1); TRY(FCNTL, 4, 0, -1); TRY(FCNTL, 9, 1);
    TRY(DUP, 11); TRY(FCNTL, 5, 1); TRY(LSEEK, 5, 1, 0); TRY(LSEEK, 4, 0, 1); TRY(DUP, 9);
    TRY(DUP2, 3, 11); TRY(FCNTL, 11, 1); TRY(DUP2, 3, 3); TRY(DUP2, 9, 3); TRY(DUP2, 3, -1);
    TRY(IOCTL, 3, 0x5413, words); TRY(IOCTL, 9, 0x5401, words);
    TRY(UNLINK, "f"); show_bytes("removed", text, TRY(PREAD, 3, text, 9, 0, 0));
    for (i = 3; i < 12; i++) TRY(CLOSE, i);

    TRY(OPEN, "/dev/null", RDWR | TRUNC); TRY(WRITE, 3, "abc", 3); TRY(READ, 3, text, 3); TRY(LSEEK, 3, 5, 0); TRY(CLOSE, 3);
    TRY(MKNOD, "zero", 020666, 0x105); TRY(MKNOD, "zero", 020666, 0x105); show_file("zero");
    TRY(OPEN, "/dev/urandom", RDONLY); TRY(READ, 3, text, 7); TRY(WRITE, 3, text, 1); TRY(FTRUNCATE, 3, 0, 0); TRY(CLOSE, 3);
}

void show_poll(int fd, int events) {
    int request[] = {fd, events};
    TRY(POLL, request, 1, 1); SHOW(request[1] >> 16);
}

void pipes(void) {
    int i, n, sum, set, moment[] = {0, 1000000}, vector[] = {(int) text, 70001, (int) text + 70001, 129999};
    TRY(PIPE2, ends, NONBLOCK | CLOEXEC); SHOW(ends[0]); SHOW(ends[1]); TRY(FCNTL, 3, 1); TRY(FCNTL, 4, 3);
    TRY(READ, 3, text, 1); TRY(READ, 4, text, 1); TRY(LSEEK, 3, 0, 0); TRY(PREAD, 3, text, 1, 0, 0);
    show_poll(3, 1); show_poll(4, 4); show_poll(9, 1); show_poll(-1, 1);
    set = 8; TRY(PSELECT, 4, &set, 0, 0, moment, 0); SHOW(set);
    TRY(WRITE, 4, "abc", 3); show_poll(3, 1);
    set = 8; TRY(PSELECT, 4, &set, 0, 0, 0, 0); SHOW(set);
    set = 512; TRY(PSELECT, 10, &set, 0, 0, 0, 0);
    TRY(READ, 3, text, 2); TRY(CLOSE, 4); show_poll(3, 1); TRY(READ, 3, text, 2); TRY(READ, 3, text, 2); TRY(CLOSE, 3);

    /* More than a pipe holds, read in pieces of an odd size. */
    TRY(PIPE, ends);
    for (i = 0; i < sizeof text; i++) text[i] = i % 251;
    if (!SYS(FORK)) SYS(EXIT, SYS(WRITEV, 4, vector, 2) + SYS(WRITE, 4, text, sizeof text) == 2 * sizeof text);
    SYS(CLOSE, 4);
    for (sum = 0; (n = SYS(READ, 3, text, 5003)) > 0;)
        for (i = 0; i < n; i++) sum = sum * 31 + text[i];
    SHOW(sum); SHOW(reap()); SYS(CLOSE, 3);

    SYS(PIPE, ends); SYS(CLOSE, 3); show_poll(4, 4);
    CHILD(SYS(WRITE, 4, "x", 1));
    CHILD(int ignore[5] = {1}; SYS(SIGACTION, 13, ignore, 0, 8); TRY(WRITE, 4, "x", 1));
    SYS(CLOSE, 4);
}
