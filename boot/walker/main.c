/* walker: builds every package under /packages, in alphabetical order, and prints each image's digest.
 *
 * It is an ordinary program. It also runs on Linux, as root, in a chroot that has the disk's files. */

void build(char *package) {
    context = join("/packages/", package, "");
    stage = stages = 0;
    char *text = read_file(join(context, "/Containerfile", ""), 0);
    if (!text) refuse("no Containerfile in ", context);
    while (*text) {
        int n = index_of(text, '\n');
        if (n < 0) refuse("the last line has no end: ", text);
        char *line = save_bytes(text, n);
        text = text + n + 1;
        if (!*line || *line == '#') continue;
        say(join("walker: ", line, "\n"));
        obey(line);
    }
    if (!stage) refuse("no FROM in ", context);
    say(join(join("built: ", package, " "), image_digest(stage), "\n"));
    set(&images, package, stage->root, AT_END);
}

int main(int argc, char **argv) {
    struct item *group, *name;
    sys(SYS_UMASK, 0x12, 0, 0);         /* 022 */
    for (group = names_in("/packages"); group; group = group->next)
        for (name = names_in(join("/packages/", group->key, "")); name; name = name->next)
            build(join(group->key, "/", name->key));
    return 0;
}
