/* space.c: a program's addresses.
 *
 *     04020000  <- the stack  08020000  the program, then its heap ->      <- mmap  40000000
 *
 * Only a heap can grow beyond that, and its space is then called wide. Stage 0's tcc frees nothing, and needs 2.7 GiB of
 * addresses to compile musl.
 *
 * The page tables are the only record of what is mapped. An entry without a page stands for zeros, which are made at
 * the first use. If an entry MAY_WRITE but is not WRITABLE, its page may have other users: the first write copies it.
 * That makes fork and exec cheap: neither copies a page, and all runs of a program execute the pages of its file. */

enum {
    PRESENT = 1, WRITABLE = 2, MAY_READ = 4, USED = 0x60,       /* the processor's bits */
    RESERVED = 0x200, MAY_WRITE = 0x400, SHARED = 0x800,        /* ours */
    ORDINARY = RESERVED | MAY_READ | MAY_WRITE,
    ENTRIES = 1024, NARROW_TABLES = 256, WIDE_TABLES = 768, NARROW_END = GIB
};

/* The stack begins in the program's page table, so that fork, exec and exit have one table less to go through.
 *
 * qemu caches a page's entry in one of as few as 64 places, chosen by the lowest bits of the page's number. If the stack
 * began at a round address, as mmap does, a program's two busiest pages would keep evicting each other. */
enum { STACK_TOP = 0x08000000 + 32 * PAGE, STACK_SIZE = 64 << 20, STACK_BOTTOM = STACK_TOP - STACK_SIZE };

struct space {
    int users;                          /* more than one only between vfork and exec */
    int *tables;                        /* the program's part of the page directory */
    int tables_end;                     /* it has no table from here on */
    int heap_start, heap_end;
    int search_from;                    /* where mmap looks first */
};

int *page_directory;                    /* its lowest quarter is copied from the space that runs */
int *wide_directory;                    /* the same with three quarters */
struct space *loaded;                   /* the space that the processor knows, or 0 if it must be told again */

void start_paging(int pages) {
    int i, *table;
    page_directory = zeroed_page();
    for (i = 0; i < pages; i++) {
        if (i / (GIB / PAGE) == 1) continue;
        if (i % ENTRIES == 0) {
            table = zeroed_page();
            page_directory[(WIDE_TABLES + i / ENTRIES) % ENTRIES] = (int) table | PRESENT | WRITABLE | USED;
        }
        table[i % ENTRIES] = i << 12 | PRESENT | WRITABLE | USED;
    }
    page_directory[0] = page_directory[WIDE_TABLES];    /* for the instructions between paging and the new segments */
    start_processor(page_directory);
    wide_directory = take_page();
    copy(wide_directory, page_directory, PAGE);
}

void load_space(struct space *space) {
    copy(page_directory, space->tables, 4 * NARROW_TABLES);
    sys(routines + LOAD_SPACE, page_directory, 0, 0);
    loaded = space;
}

int wide_frame[16];

/* A wide space hides all memory but the first GiB. So it is loaded only while its program runs, with a frame there. */
void enter_wide(struct space *space, struct frame *frame) {
    copy(wide_directory, space->tables, 4 * WIDE_TABLES);
    copy(wide_frame, frame, sizeof(struct frame));
    sys(routines + LOAD_SPACE, wide_directory, 0, 0);
    enter(wide_frame);
    sys(routines + LOAD_SPACE, page_directory, 0, 0);
    copy(frame, wide_frame, sizeof(struct frame));
}

struct space *new_space() {
    struct space *space = allocate(sizeof(struct space));
    space->users = 1;
    space->tables = allocate(4 * WIDE_TABLES);
    space->search_from = NARROW_END;
    return space;
}

/* The place of an address's entry. The address is below KERNEL_BASE. */
int *entry_at(struct space *space, int address) {
    int t = address >> 22 & ENTRIES - 1, *table = space->tables + t;
    if (!*table) {
        if (t >= space->tables_end) space->tables_end = t + 1;
        *table = zeroed_page() | PRESENT | WRITABLE | MAY_READ | USED;
        loaded = 0;
    }
    return (int *) (*table & PAGE_OF) + (address >> 12 & ENTRIES - 1);
}

int get_entry(struct space *space, int address) {
    int *table = space->tables[address >> 22 & ENTRIES - 1] & PAGE_OF;
    return table ? table[address >> 12 & ENTRIES - 1] : 0;
}

/* Replaces an entry. The caller hands over one use of the new page, if there is one. */
void set_entry(struct space *space, int address, int entry) {
    int *place = entry_at(space, address), old = *place;
    *place = entry & PAGE_OF ? entry | PRESENT | USED : entry;
    if (!(old & PRESENT)) return;
    drop_page(old & PAGE_OF);
    if (space == loaded) sys(routines + FORGET_PAGE, address - KERNEL_BASE, 0, 0);
}

/* Makes an address ready for reading or writing, and returns the kernel's pointer to it; 0 if that is not allowed. */
char *touch(struct space *space, int address, int writing) {
    int entry, page, fresh;
    if ((address & KERNEL_BASE) == KERNEL_BASE) return 0;
    entry = get_entry(space, address);
    if (!entry && address >= STACK_BOTTOM && address < STACK_TOP) entry = ORDINARY;
    if (!(entry & MAY_READ) || writing && !(entry & MAY_WRITE)) return 0;
    page = entry & PAGE_OF;
    if (page && (!writing || entry & WRITABLE)) return page | address & IN_PAGE;
    if (!page) {
        fresh = zeroed_page();
    } else if (entry & SHARED || page_users[page_number(page)] == 1) {
        fresh = page;
        page_users[page_number(page)]++;
    } else {
        fresh = take_page();
        copy(fresh, page, PAGE);
    }
    set_entry(space, address, fresh | entry & IN_PAGE | (entry & MAY_WRITE ? WRITABLE : 0));
    return fresh | address & IN_PAGE;
}

/* For fork. Afterwards neither space can write to a page without a fault. */
struct space *copy_space(struct space *from) {
    struct space *to = duplicate(from, sizeof(struct space));
    int t, *entry, *end;
    to->users = 1;
    to->tables = allocate(4 * WIDE_TABLES);
    for (t = 0; t < from->tables_end; t++) {
        if (!from->tables[t]) continue;
        entry = from->tables[t] & PAGE_OF;
        for (end = entry + ENTRIES; entry != end; entry++)
            if (*entry & PRESENT) page_users[(*entry &= ~WRITABLE) >> 12 & 0xfffff]++;
        to->tables[t] = take_page() | from->tables[t] & IN_PAGE;
        copy(to->tables[t] & PAGE_OF, end - ENTRIES, PAGE);
    }
    loaded = 0;
    return to;
}

void drop_space(struct space *space) {
    int t, *entry, *end;
    if (--space->users) return;
    for (t = 0; t < space->tables_end; t++) {
        if (!space->tables[t]) continue;
        entry = space->tables[t] & PAGE_OF;
        for (end = entry + ENTRIES; entry != end; entry++)
            if (*entry & PRESENT) drop_page(*entry & PAGE_OF);
        drop_page(end - ENTRIES);
    }
    release(space->tables, 4 * WIDE_TABLES);
    release(space, sizeof(struct space));
    loaded = 0;
}
