void show_directory(void) { show_text("getcwd", SYS(GETCWD, text, 99) > 0 ? text : "none"); }

void names(void) {
    int i, n, count = 0, types = 0;
    char name[] = "many/aa";
    TRY(MKDIR, "d", 0777); TRY(MKDIR, "d", 0777); TRY(MKDIR, "d/e/", 0700); TRY(MKDIR, "no/e", 0700); TRY(MKDIR, "d/.", 0700);
    put_file("d/f", "first", 0644); put_file("g", "second", 0644);
    TRY(SYMLINK, "d/e", "short"); TRY(SYMLINK, "/test/d/f", "long"); TRY(SYMLINK, "loop", "loop"); TRY(SYMLINK, "new", "dangling");
    TRY(SYMLINK, "x", "g"); TRY(SYMLINK, "", "x"); TRY(MKDIR, "dangling", 0777);
    show_file("short/../f"); show_file("long"); show_file("/../test//./d/f");
    TRY(OPEN, "loop", RDONLY); TRY(OPEN, "long", NOFOLLOW); TRY(OPEN, "long/", RDONLY); TRY(OPEN, "dangling", O_CREAT | EXCL, 0644);
    put_file("dangling", "through a link", 0644); show_file("new");
    show_bytes("link", text, TRY(READLINK, "long", text, 99)); TRY(READLINK, "long", text, 3); TRY(READLINK, "g", text, 9);
    for (i = 0; i < 5000; i++) text[i] = 'n';
    text[5000] = 0; TRY(ACCESS, text, 0); text[256] = 0; TRY(ACCESS, text, 0); text[255] = 0; TRY(MKDIR, text, 0777);

    TRY(LINK, "g", "d/h"); TRY(LINK, "g", "d/h"); TRY(LINK, "d", "x"); TRY(LINK, "no", "x"); TRY(RENAME, "g", "d/h"); show_file("g");
    TRY(RENAME, "g", "d/f"); show_file("d/f"); TRY(RENAME, "g", "x"); TRY(RENAME, "d/f", "d/e"); TRY(RENAME, "d/e", "d/f");
    TRY(RENAME, "d", "d/e/x"); TRY(RENAME, "d/.", "x"); TRY(MKDIR, "empty", 0777); TRY(RENAME, "empty", "d"); TRY(RENAME, "d/e", "empty");
    TRY(UNLINK, "d"); TRY(UNLINK, "no"); TRY(UNLINK, "long"); TRY(RMDIR, "d"); TRY(RMDIR, "d/f"); TRY(RMDIR, "empty/."); TRY(RMDIR, "short");

    TRY(CHDIR, "d/f"); TRY(CHDIR, "no"); TRY(CHDIR, "empty"); show_directory(); TRY(GETCWD, text, 11); TRY(GETCWD, text, 12);
    TRY(RENAME, "../empty", "../d/moved"); show_directory(); TRY(RMDIR, "../moved/"); show_directory(); TRY(CREAT, "x", 0644);
    TRY(CHDIR, "/"); show_directory(); TRY(CHDIR, "test");
    CHILD(TRY(CHROOT, "d"); SYS(CHDIR, "/.."); show_directory(); show_file("../f"));
    TRY(OPEN, "d", DIRECTORY); TRY(READ, 3, text, 1); TRY(OPENAT, 3, "f", RDONLY); TRY(OPENAT, 4, "f", RDONLY); TRY(OPENAT, 9, "f", RDONLY);
    TRY(GETDENTS, 4, text, 999); TRY(GETDENTS, 3, text, 8); SYS(CLOSE, 3); SYS(CLOSE, 4);

    /* As rm does it: the names are removed while they are being listed. */
    SYS(MKDIR, "many", 0777);
    for (i = 0; i < 300; i++) { name[5] = 'a' + i / 26; name[6] = 'a' + i % 26; put_file(name, "", 0644); }
    SYS(OPEN, "many", DIRECTORY); SYS(CHDIR, "many");
    while ((n = SYS(GETDENTS, 3, text, 500)) > 0)
        for (i = 0; i < n; i += *(short *) (text + i + 16)) { count++; types += text[i + 18]; SYS(UNLINK, text + i + 19); }
    SHOW(count); SHOW(types); TRY(LSEEK, 3, 0, 0); TRY(GETDENTS, 3, text, 500);
    TRY(LSEEK, 3, 0, 0); TRY(OLD_GETDENTS, 3, text, 500); SHOW(text[8]); SHOW(text[10]); SHOW(text[15]);
    SYS(CLOSE, 3); SYS(CHDIR, ".."); TRY(RMDIR, "many");
}

/* The size and the links of a directory differ between Linux's own file systems. */
void show_status(char *path, int flags) {
    if (show(path, SYS(STATX, *path ? CWD : 3, path, flags, 0x7ff, words))) return;
    SHOW(words[7] & 0xffff); SHOW(words[5]); SHOW(words[6]); SHOW(words[32] << 8 | words[33]);
    if ((words[7] & 0170000) != 040000) { SHOW(words[4]); SHOW(words[10]); }
}

void show_time(char *path) { SYS(STATX, CWD, path, 0x100, 0x7ff, words); SHOW(words[28]); SHOW(words[29]); SHOW(words[30]); }

void status(void) {
    int number, times[] = {1, 2, 1000, 4}, omit[] = {0, 0, 0, 0x3ffffffe}, far[] = {0, 0, 0, 0, 4070908800u, 0, 7, 0};
    show_status("d/f", 0); show_status("d", 0); show_status("dangling", 0); show_status("dangling", 0x100); show_status("zero", 0);
    show_status("no", 0); TRY(STATX, CWD, "d", 0, 0x7ff, 16);
    SYS(STATX, CWD, "d/h", 0, 0x7ff, words); number = words[8];
    TRY(LSTAT, "d/f", words); SHOW(words[22] == number); SHOW(words[4]); SHOW(words[5]); SHOW(words[11]);
    TRY(LSTAT, "new", words); SHOW(words[22] == number); TRY(LSTAT, "no", words);
    TRY(UMASK, 077); SYS(CREAT, "private", 0666); TRY(UMASK, 022); show_status("", 0x1000);
    TRY(ACCESS, "private", 6); TRY(ACCESS, "private", 1); TRY(FCHMOD, 3, 0710); TRY(ACCESS, "private", 1);
    TRY(FCHOWN, 3, 5, -1); show_status("private", 0); TRY(FCHMOD, 9, 0);
    TRY(CHMOD, "dangling", 01640); TRY(CHOWN, "dangling", 1, 2); TRY(LCHOWN, "dangling", 3, 4); TRY(CHMOD, "no", 0);
    show_status("dangling", 0); show_status("dangling", 0x100);
    TRY(UTIMENSAT, 3, 0, times, 0); show_time("private"); TRY(UTIMENSAT, CWD, "private", omit, 0); show_time("private");
    TRY(UTIMENSAT64, CWD, "dangling", far, 0x100); show_time("dangling"); TRY(UTIMENSAT, CWD, "no", 0, 0);
    SYS(WRITE, 3, "x", 1); SYS(LSTAT, "private", words); SHOW(words[18] > 1000); SYS(CLOSE, 3);
    SYS(PIPE, ends); SYS(WRITE, 4, "x", 1); show_status("", 0x1000); SYS(CLOSE, 3); SYS(CLOSE, 4);
}

void permissions(void) {
    int times[4] = {0};
    SYS(MKDIR, "home", 0755); SYS(CHOWN, "home", 1000, 2); SYS(MKDIR, "closed", 0700);
    TRY(SETGID, 2); TRY(SETUID, 1000); TRY(SETUID, 0); TRY(SETGID, 0); TRY(SETUID, 1000);
    TRY(GETUID); TRY(GETEUID); TRY(GETGID); TRY(GETEGID); SHOW(SYS(GETGROUPS, 0, 0) >= 0);
    TRY(ACCESS, "new", 4); TRY(ACCESS, "new", 2); TRY(OPEN, "private", RDONLY); TRY(OPEN, "d/f", WRONLY); TRY(OPEN, "d/f", TRUNC);
    TRY(CREAT, "x", 0644); TRY(UNLINK, "d/f"); TRY(RENAME, "d/f", "home/f"); TRY(CHDIR, "closed"); TRY(ACCESS, "closed/x", 0);
    TRY(CHMOD, "d/f", 0777); TRY(CHOWN, "home", 0, 0); TRY(CHOWN, "home", 1000, 2); TRY(CHROOT, "home"); TRY(MKNOD, "home/z", 020666, 0x105);
    TRY(UTIMENSAT, CWD, "d/f", 0, 0); TRY(UTIMENSAT, CWD, "d/f", times, 0); TRY(KILL, SYS(GETPPID), 0);
    put_file("home/f", "written although read-only", 0444); show_file("home/f"); show_status("home/f", 0); TRY(UNLINK, "home/f");
}
