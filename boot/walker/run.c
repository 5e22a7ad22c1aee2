/* run.c: RUN. The command gets the root, user, environment and devices that cairn's sandbox would give it. */

void make_device(struct stage *stage, char *name, int minor) {
    char *path = join(stage->root, "/dev/", name);
    if (type_of(path)) return;
    make_parents(path, 0, 0);
    call(SYS_MKNOD, path, S_IFCHR, 0x100 + minor);
    call(SYS_CHMOD, path, 0x1b6, 0);    /* 0666 */
}

/* Later settings replace earlier ones. */
char **environment_of(struct stage *stage) {
    struct item *all = 0, *item;
    int count = 0;
    set(&all, "HOME", stage->user ? "/" : "/root", AT_END);
    set(&all, "LC_ALL", "C", AT_END);
    set(&all, "TZ", "UTC", AT_END);
    set(&all, "SOURCE_DATE_EPOCH", "0", AT_END);
    for (item = stage->arguments; item; item = item->next) set(&all, item->key, item->value, AT_END);
    for (item = stage->environment; item; item = item->next) set(&all, item->key, item->value, AT_END);
    for (item = all; item; item = item->next) count++;
    char **vector = alloc(4 * count + 4);
    for (item = all, count = 0; item; item = item->next) vector[count++] = join(item->key, "=", item->value);
    return vector;
}

void become_command(struct stage *stage) {
    call(SYS_CHROOT, stage->root, 0, 0);
    call(SYS_CHDIR, stage->directory, 0, 0);
    int nothing = call(SYS_OPEN, "/dev/null", O_RDONLY | O_CLOEXEC, 0);
    checked(sys(SYS_DUP2, nothing, 0, 0), "standard input");
    checked(sys(SYS_SETGID, stage->group, 0, 0), "the group");
    checked(sys(SYS_SETUID, stage->user, 0, 0), "the user");
    call(SYS_EXECVE, words[0], words, environment_of(stage));
}

void run(struct stage *stage, char *command) {
    split_command(command);
    make_device(stage, "null", 3);
    make_device(stage, "zero", 5);
    make_device(stage, "random", 8);
    make_device(stage, "urandom", 9);
    int child = start_child();
    if (!child) become_command(stage);
    wait_for(child);
    separate_links(stage->root);
    stage->has_more = 1;
}
