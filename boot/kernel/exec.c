/* exec.c: starting a static ELF program, or a script that names one. */

struct elf {
    int magic, identity, unused_1, unused_2, type_and_machine, version, entry, segments_at, sections_at, flags;
    int sizes, segment_count;
};
struct segment { int type, offset, address, physical, file_size, size, flags, alignment; };

enum { ELF_MAGIC = 0x464c457f, I386_EXECUTABLE = 0x30002, PT_LOAD = 1, PT_INTERP = 3, PF_W = 2 };
enum { LONGEST_STRING = 1 << 17, STRINGS_SIZE = 1 << 21, SCRIPT_LINE = 256, MOST_SCRIPTS = 4 };     /* Linux's limits */

/* The arguments and the environment, while the old program is gone and the new one is not there yet. They begin in the
 * middle, because a script adds arguments at the front. */
enum { FRONT = MOST_SCRIPTS * (SCRIPT_LINE + PATH_MAX) };
char strings[FRONT + STRINGS_SIZE];
int stack_words[STRINGS_SIZE / 4];
int strings_start, strings_end, argument_count, variable_count;

/* Appends the strings of a vector, and returns their number. */
int gather(int vector) {
    int count, address;
    for (count = 0; vector && (address = get_word(vector + 4 * count)); count++) {
        int room = FRONT + STRINGS_SIZE - strings_end - 4 * (argument_count + count + 64);
        int n = get_string(strings + strings_end, address, least(room, LONGEST_STRING));
        if (n < 0) return n == EFAULT ? n : E2BIG;
        strings_end += n + 1;
    }
    return bad_address ? EFAULT : count;
}

void prepend(char *text, int n) {
    strings_start -= n + 1;
    copy(strings + strings_start, text, n);
    strings[strings_start + n] = 0;
    argument_count++;
}

int is_blank(int c) { return c == ' ' || c == '\t'; }

/* For "#! PROGRAM OPTION": replaces the first argument by these two and the script's path, and finds the program. */
int find_interpreter(char *line) {
    int from = 2, to, rest, end = 2;
    while (end < SCRIPT_LINE - 1 && line[end] && line[end] != '\n') end++;
    while (is_blank(line[end - 1])) end--;
    while (from < end && is_blank(line[from])) from++;
    for (to = from; to < end && !is_blank(line[to]); to++) continue;
    for (rest = to; rest < end && is_blank(line[rest]); rest++) continue;
    if (from == to) return ENOEXEC;
    if (argument_count) {
        strings_start += length(strings + strings_start) + 1;
        argument_count--;
    }
    prepend(here->path, length(here->path));
    if (rest < end) prepend(line + rest, end - rest);
    prepend(line + from, to - from);
    copy(here->path, strings + strings_start, to - from + 1);
    int error = walk(here, self->directory, here->path, FOLLOW);
    return error ? error : here->node ? 0 : ENOENT;
}

struct segment *segment_of(struct elf *elf, int i) { return (struct segment *) ((char *) elf + elf->segments_at) + i; }

/* Everything is checked before the old program is given up. The headers must be in the file's first page. */
int refuse_elf(struct elf *elf) {
    int i, count = elf->segment_count & 0xffff;
    if (elf->magic != ELF_MAGIC || elf->type_and_machine != I386_EXECUTABLE) return ENOEXEC;
    if (elf->segments_at < 0 || elf->segments_at > PAGE - count * sizeof(struct segment)) return ENOEXEC;
    for (i = 0; i < count; i++) {
        struct segment *segment = segment_of(elf, i);
        if (segment->type == PT_INTERP) return ENOENT;          /* stages 0 and 1 have no dynamic loader */
        if (segment->type != PT_LOAD || !segment->size) continue;
        if (segment->address < STACK_TOP || segment->size > NARROW_END - segment->address) return ENOEXEC;
        if (segment->file_size < 0 || segment->file_size > segment->size) return ENOEXEC;
        if (segment->offset < 0 || segment->offset >= LARGEST_FILE) return ENOEXEC;
        if (segment->file_size && segment->offset - segment->address & IN_PAGE) return ENOEXEC;
    }
    return 0;
}

void load_segment(struct node *node, struct segment *segment) {
    struct space *space = self->space;
    int start = segment->address & PAGE_OF, end = whole_pages(segment->address + segment->size);
    int zeros = segment->file_size ? segment->address + segment->file_size : start;
    int entry = segment->flags & PF_W ? ORDINARY : RESERVED | MAY_READ;
    map_file(space, start, zeros - start, entry, node, segment->offset & PAGE_OF);
    set_range(space, whole_pages(zeros), end - whole_pages(zeros), entry);
    if (segment->size > segment->file_size && zeros & IN_PAGE && entry & MAY_WRITE)
        zero(touch(space, zeros, 1), -zeros & IN_PAGE);
    if (end > space->heap_end) space->heap_start = space->heap_end = end;
}

enum { AT_PHDR = 3, AT_PHENT, AT_PHNUM, AT_PAGESZ, AT_UID = 11, AT_EUID, AT_GID, AT_EGID };

int word_count;

void add_word(int word) { stack_words[word_count++] = word; }

void add_pair(int key, int value) {
    add_word(key);
    add_word(value);
}

/* Adds the addresses that `count` strings will have, from the one at `at`. Returns where the next string is. */
int add_vector(int at, int count) {
    for (; count; count--) {
        add_word(STACK_TOP - strings_end + at);
        at += length(strings + at) + 1;
    }
    add_word(0);
    return at;
}

/* Writes argc, argv, the environment and the auxiliary vector, with the strings above them. Returns their address. */
int build_stack(int headers, int header_count) {
    int text = STACK_TOP - (strings_end - strings_start);
    word_count = 0;
    add_word(argument_count);
    add_vector(add_vector(strings_start, argument_count), variable_count);
    add_pair(AT_PHDR, headers);         /* musl finds thread-local variables by these */
    add_pair(AT_PHENT, sizeof(struct segment));
    add_pair(AT_PHNUM, header_count);
    add_pair(AT_PAGESZ, PAGE);
    add_pair(AT_UID, self->user);
    add_pair(AT_EUID, self->user);
    add_pair(AT_GID, self->group);
    add_pair(AT_EGID, self->group);
    add_pair(0, 0);
    int stack = text - 4 * word_count & ~15;
    copy_out(text, strings + strings_start, strings_end - strings_start);
    copy_out(stack, stack_words, 4 * word_count);
    return stack;
}

/* Gives the caller, which has no space, the program in `node`. */
void start_program(struct node *node) {
    struct elf *elf = file_byte(node, 0);
    int i, headers = 0, count = elf->segment_count & 0xffff;
    self->space = new_space();
    for (i = 0; i < count; i++) {
        struct segment *segment = segment_of(elf, i);
        if (segment->type != PT_LOAD || !segment->size) continue;
        if (!headers) headers = segment->address - segment->offset + elf->segments_at;
        load_segment(node, segment);
    }
    zero(self->frame, sizeof(struct frame));
    self->frame->eip = elf->entry;
    self->frame->cs = USER_CODE;
    self->frame->esp = build_stack(headers, count);
    self->frame->ss = USER_DATA;
    zero(self->floats, FLOATS_SIZE);
    self->floats[0] = 0x37f;            /* as after fninit: full precision, no exceptions, */
    self->floats[2] = 0xffff;           /* and an empty stack */
}

int do_execve(int path, int arguments, int variables) {
    int i, scripts, error = find(AT_FDCWD, path, FOLLOW);
    if (error) return error;
    strings_start = strings_end = FRONT;
    argument_count = 0;
    if ((argument_count = gather(arguments)) < 0) return argument_count;
    if ((variable_count = gather(variables)) < 0) return variable_count;
    for (scripts = 0; ; scripts++) {
        if (!is(here->node, S_IFREG) || !may(here->node, X_OK)) return EACCES;
        char *start = file_byte(here->node, 0);
        if (!same_bytes(start, "#!", 2)) break;
        if (error = scripts == MOST_SCRIPTS ? ELOOP : find_interpreter(start)) return error;
    }
    if (error = refuse_elf(start)) return error;
    for (i = 0; i < self->files_end; i++)
        if (self->close_on_exec[i]) do_close(i);
    for (i = 0; i < ACTIONS_SIZE / 4; i += 4)
        if (self->actions[i] & ~SIG_IGN) zero(self->actions + i, ACTION_SIZE);
    leave_space();
    start_program(here->node);
    return 0;
}
