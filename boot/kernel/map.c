/* map.c: the calls that change a program's addresses. Whatever can be read can be executed. */

enum { LOWEST = 0x10000, MREMAP_MAYMOVE = 1, MADV_DONTNEED = 4 };

int whole_pages(int size) { return size + IN_PAGE & PAGE_OF; }

int rights(int protection) {
    return RESERVED | (protection ? MAY_READ : 0) | (protection & PROT_WRITE ? MAY_WRITE : 0);
}

int is_range(int address, int size) {
    return !(address & IN_PAGE) && address >= LOWEST && size > 0 && size <= NARROW_END - address;
}

/* Whether every page of a range is reserved, or every page is free. */
int all_are(int address, int size, int reserved) {
    for (; size > 0; size -= PAGE, address += PAGE)
        if ((get_entry(self->space, address) & RESERVED) != reserved) return 0;
    return 1;
}

/* Sets a range to zeros with these rights, or with 0 frees it. */
void set_range(struct space *space, int address, int size, int entry) {
    for (; size > 0; size -= PAGE, address += PAGE) set_entry(space, address, entry);
}

/* The file's own pages are mapped. Beyond its end there are zeros. */
void map_file(struct space *space, int address, int size, int entry, struct node *node, int offset) {
    for (; size > 0; size -= PAGE, address += PAGE, offset += PAGE) {
        int page = offset < node->size ? file_byte(node, offset) : 0;
        if (page) page_users[page >> 12 & 0xfffff]++;
        set_entry(space, address, page | entry);
    }
}

/* Finds free addresses. The search goes down from the last find, and starts again at the top only if that fails. */
int find_room(int size) {
    struct space *space = self->space;
    int address = space->search_from, found = 0;
    while (found < size && is_below(whole_pages(space->heap_end), address)) {
        address -= PAGE;
        found = get_entry(space, address) ? 0 : found + PAGE;
    }
    if (found == size) return space->search_from = address;
    if (space->search_from == NARROW_END) return ENOMEM;
    space->search_from = NARROW_END;
    return find_room(size);
}

int do_mmap(int address, int size, int protection, int flags, int descriptor, int page_offset) {
    struct file *file = flags & MAP_ANONYMOUS ? 0 : file_of(descriptor);
    int entry = rights(protection) | (flags & MAP_SHARED ? SHARED : 0);
    if (!size) return EINVAL;
    size = whole_pages(size);
    if (size <= 0 || size >= NARROW_END) return ENOMEM;
    if (!(flags & MAP_ANONYMOUS)) {
        if (!file) return EBADF;
        if (!can_read(file) || entry & SHARED && entry & MAY_WRITE && !can_write(file)) return EACCES;
        if (file->node->device == DEV_ZERO) file = 0;
        else if (!is(file->node, S_IFREG)) return ENODEV;
    }
    if (file ? page_offset < 0 || page_offset >= LARGEST_FILE / PAGE : entry & SHARED) unsupported();
    if (flags & MAP_FIXED && !is_range(address, size)) return EINVAL;
    if (!(flags & MAP_FIXED)) address = find_room(size);
    if (address < 0) return address;
    if (file) map_file(self->space, address, size, entry, file->node, page_offset * PAGE);
    else set_range(self->space, address, size, entry);
    return address;
}

int do_munmap(int address, int size) {
    size = whole_pages(size);
    if (!is_range(address, size)) return EINVAL;
    set_range(self->space, address, size, 0);
    if (address + size > self->space->search_from) self->space->search_from = least(address + size, NARROW_END);
    return 0;
}

int do_mprotect(int address, int size, int protection) {
    if (!is_range(address, size)) return size ? EINVAL : 0;
    if (!all_are(address, size, RESERVED)) return ENOMEM;
    for (; size > 0; size -= PAGE, address += PAGE) {
        int *entry = entry_at(self->space, address);
        *entry = *entry & ~(MAY_READ | MAY_WRITE | WRITABLE) | rights(protection);
    }
    loaded = 0;
    return 0;
}

/* Only what realloc needs: anonymous memory, which moves whenever it grows. */
int do_mremap(int old, int old_size, int size, int flags) {
    int at, new;
    old_size = whole_pages(old_size);
    size = whole_pages(size);
    if (flags != MREMAP_MAYMOVE) unsupported();
    if (!is_range(old, old_size) || size <= 0) return EINVAL;
    if (!all_are(old, old_size, RESERVED)) return EFAULT;
    if (size < old_size) do_munmap(old + size, old_size - size);
    if (size <= old_size) return old;
    new = find_room(size);
    if (new < 0) return new;
    set_range(self->space, new, size, get_entry(self->space, old) & ORDINARY);
    for (at = 0; at < old_size; at += PAGE) {
        *entry_at(self->space, new + at) = get_entry(self->space, old + at);
        *entry_at(self->space, old + at) = 0;
    }
    loaded = 0;
    do_munmap(old, old_size);
    return new;
}

/* For anonymous memory. All other advice may be ignored. */
int do_madvise(int address, int size, int advice) {
    if (!is_range(address, size)) return size ? EINVAL : 0;
    if (advice == MADV_DONTNEED)
        for (; size > 0; size -= PAGE, address += PAGE)
            set_entry(self->space, address, get_entry(self->space, address) & ORDINARY);
    return 0;
}

int do_brk(int end) {
    struct space *space = self->space;
    int old = whole_pages(space->heap_end), new = whole_pages(end);
    if (is_below(end, space->heap_start) || is_below(KERNEL_BASE, end)) return space->heap_end;
    if (is_below(old, new) != (new - old > 0)) unsupported();   /* a step of 2 GiB or more */
    if (!all_are(old, new - old, 0)) return space->heap_end;
    set_range(space, old, new - old, ORDINARY);
    set_range(space, new, old - new, 0);
    return space->heap_end = end;
}
