int thread_word(void) { int word; __asm__("mov %%gs:0, %0" : "=r"(word)); return word; }
int float_control(void) { short word; __asm__("fnstcw %0" : "=m"(word)); return word; }
void set_float_control(short word) { __asm__("fldcw %0" : : "m"(word)); }

void set_thread_word(int *word) {
    int description[] = {-1, (int) word, 0xfffff, 0x51}, selector;
    TRY(SET_THREAD_AREA, description);
    selector = description[0] * 8 + 3;
    __asm__("mov %%ax, %%gs" : : "a"(selector));
}

/* As musl does when tcc has compiled it. */
void set_local_word(int *word) {
    int description[] = {0xff000000, (int) word, 0xfffff, 0x51};
    TRY(SET_THREAD_AREA, description);
    description[0] = 0;
    TRY(MODIFY_LDT, 1, description, 16);
    __asm__("mov %%ax, %%gs" : : "a"(7));
}

/* The flags are those of musl's pthread_create. Our kernel needs no limit to refuse, and lets nobody set one. */
void refused_thread(void) {
    int no_more[4] = {0}, description[] = {-1, (int) words, 0xfffff, 0x51}, id = 0;
    SYS(SETUID, 1000); SYS(PRLIMIT, 0, 6, no_more, 0);
    TRY(CLONE, 0x7d0f00, text + sizeof text, &id, description, &id); SHOW(id); TRY(WAITPID, -1, 0, 0);
}

void processes(void) {
    int id = SYS(GETPID), child, status, mine = 11, theirs = 22;
    SHOW(SYS(GETTID) == id); SHOW(SYS(SET_TID_ADDRESS, 0) == id);
    CHILD(SHOW(SYS(GETPPID) == id); SHOW(SYS(GETPID) == id); SYS(EXIT_GROUP, 259));
    TRY(WAITPID, -1, 0, 0); TRY(WAIT4, id, 0, 1, 0);
    SYS(PIPE, ends);
    if (!(child = SYS(FORK))) SYS(EXIT, SYS(READ, 3, text, 1));
    TRY(WAIT4, child, &status, 1, 0); SYS(WRITE, 4, "x", 1); SHOW(SYS(WAIT4, child, &status, 0, words) == child); SHOW(status);
    /* An orphan carries on. */
    CHILD(if (!SYS(FORK)) { nap(5); SYS(WRITE, 4, "o", 1); });
    SYS(CLOSE, 4); TRY(READ, 3, text, 9); TRY(READ, 3, text, 9); SYS(CLOSE, 3);
    SHOW(try_vfork() > 0); SHOW(shared != 0); SHOW(reap());
    SHOW(try_clone() > 0); SHOW(shared); SHOW(reap());
    CHILD(refused_thread());
    set_thread_word(&mine); set_float_control(0x27f);
    CHILD(SHOW(thread_word()); SHOW(float_control()); set_thread_word(&theirs); set_float_control(0x7f); SHOW(thread_word()));
    CHILD(set_local_word(&theirs); SHOW(thread_word()); CHILD(SHOW(thread_word())); SHOW(thread_word()));
    SHOW(thread_word()); SHOW(float_control());
    CHILD(SHOW(id / (id - id))); CHILD(__asm__(".byte 0x0f, 0x0b")); CHILD(__asm__("hlt")); CHILD(__asm__("int $0x21"));
}

/* This program, started again with arguments. */
void after_exec(int *stack) {
    int *word = stack + 1;
    SHOW(stack[0]);
    for (; *word; word++) show_text("argument", *word);
    for (word++; *word; word++) show_text("variable", *word);
    for (word++; *word; word += 2)
        if (*word == 6) show("size of a page", word[1]);
    TRY(FCNTL, 3, 1); TRY(FCNTL, 4, 1); SHOW(shared); SHOW(float_control());
    SYS(SIGACTION, 10, 0, words, 8); SHOW(words[0]); SYS(SIGACTION, 12, 0, words, 8); SHOW(words[0]);
    SYS(EXIT, 7);
}

int caught, mask_in_handler[2];

void handler(int signal) { caught = caught * 100 + signal; SYS(SIGPROCMASK, 0, 0, mask_in_handler, 8); }
void feed_pipe(int signal) { SYS(WRITE, 4, "x", 1); }
void leave(int signal) { SYS(EXIT, signal); }

void on(int signal, void *function, int flags) {
    int action[] = {(int) function, flags | 0x04000000, (int) restorer, 1, 0};
    SYS(SIGACTION, signal, action, 0, 8);
}

void programs(void) {
    int i;
    char *arguments[] = {"zero", "one", "", 0}, *variables[] = {"A=b", 0}, *large[] = {text, 0};
    put_file("script", "#! /made/calls  an option \nrest", 0755); put_file("nested", "#!script\n", 0755);
    put_file("lost", "#!/no\n", 0755); put_file("plain", "echo\n", 0755); put_file("circle", "#!circle\n", 0755);
    TRY(EXECVE, "no", arguments, 0); TRY(EXECVE, "d", arguments, 0); TRY(EXECVE, "d/f", arguments, 0); TRY(EXECVE, "plain", arguments, 0);
    TRY(EXECVE, "lost", arguments, 0); TRY(EXECVE, "circle", arguments, 0); TRY(EXECVE, "/made/calls", 16, 0);
    for (i = 0; i < sizeof text - 1; i++) text[i] = 'x';
    text[i] = 0; TRY(EXECVE, "/made/calls", large, 0);
    CHILD(SYS(OPEN, "d", CLOEXEC); SYS(OPEN, "d", 0); on(10, handler, 0); on(12, 1, 0); SYS(EXECVE, "/made/calls", arguments, variables));
    CHILD(SYS(EXECVE, "./nested", arguments, 0));
}

/* The child keeps signalling, so that the parent is interrupted however late it begins to wait. */
int pester(void) {
    int parent = SYS(GETPID), child = SYS(FORK);
    while (!child) { nap(20); SYS(KILL, parent, 10); }
    return child;
}

void signals(void) {
    int id = SYS(GETPID), child, user_1[] = {1 << 9, 0}, of_child[] = {1 << 16, 0}, none[] = {0, 0}, all[] = {-1, 0};
    int hour[] = {3600, 0}, soon[] = {0, 0, 0, 2000}, late[] = {0, 0, 3600, 0}, never[4] = {0}, with_mask[] = {(int) none, 8};
    TRY(SIGACTION, 9, words, 0, 8); TRY(SIGACTION, 65, 0, 0, 8); TRY(SIGPROCMASK, 7, none, 0, 8); TRY(KILL, 0x7ffffff0, 0); TRY(KILL, id, 99);
    SYS(SIGPROCMASK, 2, none, 0, 8); on(10, handler, 0); on(12, handler, 0xc0000000); on(14, handler, 0);
    TRY(SIGACTION, 10, 0, words, 8); SHOW(words[0] == handler); SHOW(words[1]); SHOW(words[3]);
    TRY(KILL, id, 10); SHOW(caught); SHOW(mask_in_handler[0]);
    TRY(TKILL, id, 12); SHOW(caught); SHOW(mask_in_handler[0]); CHILD(SYS(KILL, SYS(GETPID), 12));
    caught = 0; TRY(SIGPROCMASK, 0, user_1, 0, 8); SYS(KILL, id, 10); SYS(KILL, id, 10); SHOW(caught);
    CHILD(SYS(SIGPROCMASK, 2, none, 0, 8); SHOW(caught));
    TRY(SIGPROCMASK, 1, user_1, words, 8); SHOW(words[0]); SHOW(caught);
    CHILD(SYS(SIGPROCMASK, 2, all, 0, 8); SYS(SIGPROCMASK, 0, 0, words, 8); SHOW(words[0]); SYS(KILL, SYS(GETPID), 9));
    CHILD(on(11, leave, 0); *(int *) 0 = 1); CHILD(on(11, 1, 0); *(int *) 0 = 1);

    /* How the shell and make wait for a child. */
    caught = 0; on(17, handler, 0); SYS(SIGPROCMASK, 2, of_child, 0, 8);
    if (!SYS(FORK)) { nap(5); SYS(EXIT, 1); }
    TRY(SIGSUSPEND, none, 8); SHOW(caught); SHOW(reap());
    if (!SYS(FORK)) SYS(EXIT, 2);
    TRY(PSELECT, 0, 0, 0, 0, 0, with_mask); SHOW(caught); SHOW(reap());
    SYS(SIGPROCMASK, 2, none, words, 8); SHOW(words[0]); on(17, 0, 0);

    SYS(PIPE, ends); child = pester();
    TRY(READ, 3, text, 1); TRY(NANOSLEEP, hour, words); SHOW(words[0] > 2000);
    on(10, feed_pipe, 0x10000000); TRY(READ, 3, text, 1); TRY(POLL, 0, 0, -1);
    on(10, 1, 0); TRY(KILL, child, 15); SHOW(reap()); SYS(CLOSE, 3); SYS(CLOSE, 4);
    TRY(SETITIMER, 0, late, 0); TRY(SETITIMER, 0, never, words); SHOW(words[2] > 2000);
    CHILD(on(14, 0, 0); SYS(SETITIMER, 0, soon, 0); SYS(NANOSLEEP, hour, 0));
}

void machine(void) {
    int before[4], after[4];
    TRY(CLOCK_GETTIME, 1, before); nap(30); SYS(CLOCK_GETTIME, 1, after);
    SHOW(after[0] > before[0] || after[2] - before[2] >= 30000000);
    TRY(CLOCK_GETTIME, 0, after); SHOW(after[0] > 1700000000); SHOW(after[1]);
    SHOW(SYS(TIMES, words) != -14); TRY(TIMES, 16); TRY(GETRUSAGE, 0, words);
    TRY(UNAME, text); show_text("system", text); TRY(SYSINFO, words); SHOW((unsigned) words[4] >= (unsigned) words[5]);
    TRY(PRLIMIT, 0, 7, 0, words); SHOW(words[0] >= 256); SHOW(SYS(GETAFFINITY, 0, 1024, words) > 0);
}
