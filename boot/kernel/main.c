/* main.c: taking over from the monitor. Its files become the file system, and /walker becomes the first process.
 *
 * Physical memory at this point:
 *
 *     00000000  the monitor, its list of files, and the files that it made, among them machine.asm's code
 *     01000000  free
 *     07f00000  the kernel's stack, then its code, strings and variables
 *     11000000  the disk, which is freed once its files are copied; free from its end
 *     40000000  not used
 *     80000000  free */

struct monitor { int memory_end, disk_end; struct listed *files_end; };
struct listed { int mode, size; char *path, *bytes; };

enum { MONITOR = 0x2000, LISTED = 0x100000, DISK = 0x11000000 };
enum { FREE_START = 0x1000000, FREE_END = 0x7f00000, SECOND_PART = 0x80000000 };

/* The routines are needed for everything else, so this cannot use them. */
char *machine_program(struct monitor *monitor) {
    struct listed *file = monitor->files_end - 1;
    while (!same_bytes(file->path, "machine", 8)) file--;
    return file->bytes;
}

void import(struct listed *file) {
    struct node *directory = self->root, *node;
    char *part = file->path;
    int n;
    for (n = 0; part[n]; n++) {
        if (part[n] != '/') continue;
        if (!look_up(directory, part, n)) add_name(directory, part, n, new_node(S_IFDIR | 0x1ed));
        directory = look_up(directory, part, n)->node;
        part = part + n + 1;
        n = 0;
    }
    node = new_node(S_IFREG | (file->mode == 755 ? 0x1ed : 0x1a4));
    fill(node, file->bytes, file->size);
    add_name(directory, part, n, node);
}

void make_first_process() {
    struct node *console = new_node(S_IFCHR | 0x1b6);
    int i;
    processes = self = allocate(sizeof(struct process));
    self->id = ++process_count;
    self->umask = 0x12;                 /* 022 */
    self->frame = allocate(sizeof(struct frame));
    self->floats = allocate(FLOATS_SIZE);
    self->actions = allocate(ACTIONS_SIZE);
    self->files = allocate(4 * DESCRIPTORS);
    self->close_on_exec = allocate(DESCRIPTORS);
    self->root = hold(new_node(S_IFDIR | 0x1ed));
    self->root->links = 1;
    self->directory = hold(self->root);
    console->device = DEV_CONSOLE;
    for (i = 0; i < 3; i++) install(i, new_file(console, O_RDWR), 0);
}

int main(int argc, char **argv) {
    struct monitor *monitor = MONITOR;
    struct listed *file;
    if (argc == 0) halt("the kernel failed at address", ((struct frame *) argv)->eip);      /* see machine.asm */
    link_routines(machine_program(monitor));
    int pages = page_number(monitor->memory_end);
    if (is_below(GIB, monitor->disk_end)) halt("the disk is too large; MiB:", page_number(monitor->disk_end - DISK) / 256);
    if (is_below(SECOND_PART, pages << 12)) add_pages(SECOND_PART, pages << 12);
    add_pages(monitor->disk_end, least(pages, GIB / PAGE) << 12);
    add_pages(FREE_START, FREE_END);
    start_paging(pages);
    here = new_place();
    there = new_place();
    make_first_process();
    for (file = LISTED; file != monitor->files_end; file++) import(file);
    add_pages(DISK, monitor->disk_end);
    print("kernel: started\n");
    strings_start = strings_end = FRONT;
    prepend("walker", 6);
    start_program(look_up(self->root, "walker", 6)->node);
    schedule();
}
