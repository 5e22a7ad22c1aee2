/* steps.c: the instructions of a Containerfile. Anything that stages 0 and 1 do not need is refused.
 *
 * A stage is a directory. Their stages form chains, so `FROM NAME` carries on in the directory of the stage before it,
 * and that stage's name is forgotten. */

char *context;                          /* the package's directory */
struct stage *stage;
struct item *images;                    /* the root of each finished package, by name */
struct item *stages;                    /* the same for this Containerfile's finished stages */
int root_count;

struct stage *new_stage() {
    struct stage *new = alloc(sizeof(struct stage));
    new->root = join("/roots/", decimal(++root_count), "");
    new->directory = "/";
    new->history = "";
    set(&new->environment, "PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", AT_END);
    make_parents(join(new->root, "/", ""), 0, 0);
    return new;
}

void from() {
    if (word_count != 3 || !same(words[1], "AS")) refuse("expected ", "FROM BASE AS NAME");
    if (same(words[0], "scratch")) {
        if (stage) set(&stages, stage->name, stage->root, AT_END);
        stage = new_stage();
    } else if (!stage || !same(words[0], stage->name)) {
        refuse("neither scratch nor the previous stage: ", words[0]);
    }
    stage->name = words[2];
}

char *absolute(char *path) { return *path == '/' ? path : join(stage->directory, "/", path); }

void read_owner(char *text, int *owner, int *group) {
    int colon = index_of(text, ':');
    if (colon < 0) refuse("expected USER:GROUP, not ", text);
    *owner = number(save_bytes(text, colon), 10);
    *group = number(text + colon + 1, 10);
}

void workdir(char *path) {
    stage->directory = absolute(path);
    make_parents(join(stage->root, stage->directory, "/"), stage->user, stage->group);
    stage->has_more = 1;
}

/* ARG, ENV and LABEL. An ARG without a value would get it from the command line, and there is none. */
void assign(char *keyword, struct item **list, int order) {
    char *history = keyword;
    int i;
    for (i = 0; i < word_count; i++) {
        int equals = index_of(words[i], '=');
        if (equals > 0) set(list, save_bytes(words[i], equals), words[i] + equals + 1, order);
        else if (list != &stage->arguments) refuse("expected NAME=VALUE, not ", words[i]);
        history = join(history, " ", words[i]);
    }
    add_history(stage, history, 0);
}

/* The disk has each archive under the hash that it should have. */
char *archive(char *checksum) {
    if (!checksum || !after("sha256:", checksum)) refuse("expected ", "--checksum=sha256:HASH");
    char *path = join("/sources/", after("sha256:", checksum), "");
    begin_hash();
    hash_file(path);
    char *digest = end_hash();
    if (!same(digest, checksum)) refuse("this is not the pinned archive: its hash is ", digest);
    return path;
}

void copy_source(struct copying *how, char *source, char *target) {
    int type = type_of(source), name = length(source);
    while (source[name - 1] != '/') name--;
    if (type == S_IFLNK) refuse("cannot follow a link: ", source);
    if (type == S_IFDIR) target = join(target, "/", "");
    else if (type_of(target) == S_IFDIR || target[length(target) - 1] == '/') target = join(target, "/", source + name);
    make_parents(target, how->owner == KEEP ? 0 : how->owner, how->group == KEEP ? 0 : how->group);
    if (type == S_IFDIR) copy_children(how, source, target);
    else copy_tree(how, source, target);
}

/* COPY and ADD. The context's files belong to root, as all of the disk's do. */
void copy_step(int is_add) {
    struct copying *how = alloc(sizeof(struct copying));
    char *base = context, *checksum = 0, *value, *history = "COPY";
    int i;
    how->owner = how->group = KEEP;
    how->mode = is_add ? 0x180 : KEEP;  /* a download has mode 0600 */
    for (i = 0; i < word_count && after("--", words[i]); i++) {
        if (value = after("--chown=", words[i])) read_owner(value, &how->owner, &how->group);
        else if (value = after("--chmod=", words[i])) how->mode = number(value, 8);
        else if (value = after("--from=", words[i])) base = get(get(stages, value) ? stages : images, value);
        else if (!is_add || !(checksum = after("--checksum=", words[i]))) refuse("cannot obey this flag: ", words[i]);
        if (!base) refuse("no such stage or package: ", value);
    }
    if (word_count - i < 2) refuse("expected ", "a source and a target");
    char *target = words[word_count - 1];
    if (how->owner != KEEP || how->mode != KEEP) stage->has_more = 1;
    for (; i < word_count - 1; i++) {
        char *source = is_add ? archive(checksum) : join(base, "/", words[i]);
        copy_source(how, source, join(stage->root, absolute(target), ""));
        history = join(history, " ", words[i]);
    }
    add_history(stage, join(history, " ", join(target, " # buildkit", "")), 1);
}

void obey(char *line) {
    int space = index_of(line, ' ');
    if (space <= 0 || line[length(line) - 1] == '\\') refuse("cannot read this: ", line);
    char *keyword = save_bytes(line, space), *rest = line + space + 1;
    if (!stage && same(keyword, "ARG") && index_of(rest, '=') < 0) return;
    if (!stage && !same(keyword, "FROM")) refuse("expected FROM, not ", line);
    if (same(keyword, "RUN")) {
        run(stage, rest);
        return;
    }
    split(stage ? stage : alloc(sizeof(struct stage)), rest);
    if (same(keyword, "FROM")) from();
    else if (same(keyword, "COPY")) copy_step(0);
    else if (same(keyword, "ADD")) copy_step(1);
    else if (same(keyword, "ARG")) assign(keyword, &stage->arguments, AT_END);
    else if (same(keyword, "ENV")) assign(keyword, &stage->environment, AT_END);
    else if (same(keyword, "LABEL")) assign(keyword, &stage->labels, SORTED);
    else if (same(keyword, "WORKDIR") && word_count == 1) workdir(words[0]);
    else if (same(keyword, "USER") && word_count == 1) read_owner(words[0], &stage->user, &stage->group);
    else refuse("cannot obey this: ", line);
    if (same(keyword, "USER")) stage->has_more = 1;
}
