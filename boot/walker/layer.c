/* layer.c: hashes a directory as the tar archive that docs/reference/image.md specifies.
 * An entry that would need a PAX header is refused. */

enum { BLOCK = 512, NAME_SIZE = 100, PREFIX_SIZE = 155 };

char header[BLOCK], zeros[BLOCK];
struct item *linked_in_layer;

void put_octal(int at, int digits, int value) {
    for (; digits; value = value >> 3) header[at + --digits] = '0' + (value & 7);
    if (value) refuse("a number is too large for the layer: ", header);
}

void put_text(int at, int room, char *text, int n) {
    int i;
    for (i = 0; i < n; i++)
        if (i == room || text[i] < 0) refuse("a name is too long for the layer, or not ASCII: ", text);
    copy(header + at, text, n);
}

/* A long name is split at the last slash that fits, not counting the one that ends a directory's name. */
void put_name(char *name) {
    int n = length(name), slash = -1, i;
    for (i = 0; n > NAME_SIZE && i < n - 1 && i <= PREFIX_SIZE; i++)
        if (name[i] == '/') slash = i;
    if (slash > 0) put_text(345, PREFIX_SIZE, name, slash);
    put_text(0, NAME_SIZE, name + slash + 1, n - slash - 1);
}

void hash_header(char *name, struct status *status, int type, char *target) {
    int i, sum = 0;
    copy(header, zeros, BLOCK);
    put_name(name);
    put_octal(100, 7, status->mode & PERMISSIONS);
    put_octal(108, 7, status->owner);
    put_octal(116, 7, status->group);
    put_octal(124, 11, type == '0' ? status->size : 0);
    put_octal(136, 11, 0);              /* the time */
    copy(header + 148, "        ", 8);  /* the checksum counts itself as spaces */
    header[156] = type;
    put_text(157, NAME_SIZE, target, length(target));
    copy(header + 257, "ustar\0", 6);
    copy(header + 263, "00", 2);
    put_octal(329, 7, 0);               /* the device */
    put_octal(337, 7, 0);
    for (i = 0; i < BLOCK; i++) sum += header[i];
    put_octal(148, 6, sum);
    header[154] = 0;
    hash(header, BLOCK);
}

/* `directory` is empty or ends with a slash. */
void hash_entries(char *root, char *directory) {
    struct item *child;
    for (child = names_in(join(root, "/", directory)); child; child = child->next) {
        char *name = join(directory, child->key, ""), *path = join(root, "/", name);
        struct status *status = status_of(path);
        char *first = earlier(&linked_in_layer, family_of(status), name);
        if (first) {
            hash_header(name, status, '1', first);
        } else if ((status->mode & S_IFMT) == S_IFLNK) {
            hash_header(name, status, '2', target_of(path));
        } else if ((status->mode & S_IFMT) == S_IFDIR) {
            hash_header(join(name, "/", ""), status, '5', "");
            hash_entries(root, join(name, "/", ""));
        } else {
            hash_header(name, status, '0', "");
            hash_file(path);
            hash(zeros, -status->size & BLOCK - 1);
        }
    }
}

int layer_size;

/* Also sets layer_size. */
char *layer_digest(char *root) {
    linked_in_layer = 0;
    begin_hash();
    hash_entries(root, "");
    hash(zeros, BLOCK);
    hash(zeros, BLOCK);
    layer_size = hashed;
    return end_hash();
}
