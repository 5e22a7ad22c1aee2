/* copy.c: copying files with their modes, owners and links. */

/* One COPY or ADD. The first three may be KEEP. */
struct copying {
    int owner, group, mode;
    struct item *linked;
};

void copy_tree(struct copying *how, char *from, char *to);

void copy_children(struct copying *how, char *from, char *to) {
    struct item *name;
    for (name = names_in(from); name; name = name->next)
        copy_tree(how, join(from, "/", name->key), join(to, "/", name->key));
}

void copy_tree(struct copying *how, char *from, char *to) {
    struct status *status = status_of(from);
    int type = status->mode & S_IFMT, old = type_of(to);
    char *first = earlier(&how->linked, family_of(status), to);
    if (old && (old != S_IFDIR || type != S_IFDIR)) call(SYS_UNLINK, to, 0, 0);
    if (first) call(SYS_LINK, first, to, 0);
    else if (type == S_IFREG) copy_contents(from, to);
    else if (type == S_IFLNK) call(SYS_SYMLINK, target_of(from), to, 0);
    else if (type != S_IFDIR) refuse(type ? "cannot copy this kind of file: " : "no such file: ", from);
    else if (old != S_IFDIR) call(SYS_MKDIR, to, USUAL_MODE, 0);
    if (how->owner == KEEP) call(SYS_LCHOWN, to, status->owner, status->group);
    else call(SYS_LCHOWN, to, how->owner, how->group);
    if (type != S_IFLNK) call(SYS_CHMOD, to, how->mode == KEEP ? status->mode : how->mode, 0);
    if (type == S_IFDIR) copy_children(how, from, to);
}
