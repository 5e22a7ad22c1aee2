/* memory.c: physical pages, which files and programs share, and the kernel's small objects. */

int page_users[MOST_PAGES];
int free_pages[MOST_PAGES];             /* a stack */
int free_count, page_count;

int page_number(int address) { return address >> 12 & 0xfffff; }

/* Hands over the memory between two page boundaries. */
void add_pages(int from, int to) {
    page_count += page_number(to - from);
    while (to != from) free_pages[free_count++] = to -= PAGE;
}

/* A page with one user and any contents. */
int take_page() {
    int page;
    if (!free_count) halt("out of memory; MiB:", page_count / 256);
    page = free_pages[--free_count];
    page_users[page >> 12 & 0xfffff] = 1;
    return page;
}

int zeroed_page() {
    int page = take_page();
    zero(page, PAGE);
    return page;
}

void drop_page(int page) {
    if (--page_users[page >> 12 & 0xfffff] == 0) free_pages[free_count++] = page;
}

/* ---- Objects of up to a page. A free one is in the list for its size, and begins with the next one's address ---- */

enum { GRAIN = 16 };

int free_objects[PAGE / GRAIN + 1];

void release(int *object, int size) {
    int *list = free_objects + (size + GRAIN - 1) / GRAIN;
    *object = *list;
    *list = object;
}

/* Zeroed. */
int *allocate(int size) {
    int grains = (size + GRAIN - 1) / GRAIN, *object;
    size = grains * GRAIN;
    if (!free_objects[grains]) {
        int page = take_page(), at;
        for (at = 0; at + size <= PAGE; at += size) release(page + at, size);
    }
    object = free_objects[grains];
    free_objects[grains] = *object;
    zero(object, size);
    return object;
}

int *duplicate(int *object, int size) {
    int *twin = allocate(size);
    copy(twin, object, size);
    return twin;
}
