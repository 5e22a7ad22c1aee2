/* wait.c: telling the time, and waiting for it or for a file. */

enum { CLOCK_REALTIME = 0, ITIMER_REAL = 0, LONGEST_SECONDS = 1 << 20 };

/* Every reading differs from the last, because musl makes the names of temporary files from it. */
int do_clock_gettime(int clock, int result) {
    now++;
    blank_record(16);
    record[0] = (clock == CLOCK_REALTIME ? EPOCH : 0) + now / 1000;
    record[2] = now % 1000 * 1000000;
    copy_out(result, record, 16);
    return 0;
}

/* From seconds and a fraction, of which `unit` make a millisecond. Rounded up. */
int milliseconds(int address, int unit) {
    return least(get_word(address), LONGEST_SECONDS) * 1000 + (get_word(address + 4) + unit - 1) / unit;
}

/* 0 once this long has passed since the call's first try. A negative time never passes. */
int time_out(int duration) {
    if (duration <= 0) return duration ? BLOCKED : 0;
    if (!self->deadline) self->deadline = now + duration;
    return now < self->deadline ? BLOCKED : 0;
}

int do_nanosleep(int duration, int left) {
    int result = time_out(milliseconds(duration, 1000000));
    if (result && left && next_signal()) {
        put_word(left, (self->deadline - now) / 1000);
        put_word(left + 4, (self->deadline - now) % 1000 * 1000000);
    }
    return result;
}

/* Only what alarm() needs: a timer that fires once. */
int do_setitimer(int which, int new, int old) {
    int left = self->alarm > now ? self->alarm - now : 0, duration = milliseconds(new + 8, 1000);
    if (which != ITIMER_REAL || milliseconds(new, 1000)) unsupported();
    self->alarm = duration ? now + duration : 0;
    blank_record(16);
    record[2] = left / 1000;
    record[3] = left % 1000 * 1000;
    if (old) copy_out(old, record, 16);
    return 0;
}

enum { POLLIN = 1, POLLOUT = 4, POLLERR = 8, POLLHUP = 16, POLLNVAL = 32 };

int readiness(int descriptor) {
    struct file *file = file_of(descriptor);
    if (!file) return descriptor < 0 ? 0 : POLLNVAL;
    struct node *node = file->node;
    if (!is(node, S_IFIFO)) return POLLIN | POLLOUT;
    if (can_read(file)) return (node->size ? POLLIN : 0) | (node->writers ? 0 : POLLHUP);
    return (PIPE_SIZE - node->size >= PIPE_BUF ? POLLOUT : 0) | (node->readers ? 0 : POLLERR);
}

int do_poll(int requests, int count, int timeout) {
    int ready = 0;
    for (; count > 0; count--, requests += 8) {
        int wanted = get_word(requests + 4) & 0xffff;
        int events = readiness(get_word(requests)) & (wanted | POLLERR | POLLHUP | POLLNVAL);
        put_word(requests + 4, events << 16 | wanted);
        ready += events != 0;
    }
    return ready ? ready : time_out(timeout);
}

/* Only what make needs: it waits until one of a few files can be read, or a child ends. */
int do_pselect(int count, int reads, int writes, int errors, int timeout, int mask) {
    int i, ready = 0, set = reads ? get_word(reads) : 0;
    if (count > 32 || writes || errors) unsupported();
    for (i = 0; i < 32; i++) {
        int events = i < count && set & 1 << i ? readiness(i) : 0;
        if (events & POLLNVAL) return EBADF;
        if (events & (POLLIN | POLLHUP)) ready++;
        else set &= ~(1 << i);
    }
    if (!ready && time_out(timeout ? milliseconds(timeout, 1000000) : -1)) {
        if (mask && get_word(mask)) suspend_mask(get_word(mask));
        return BLOCKED;
    }
    resume_mask();
    if (reads) put_word(reads, set);
    return ready;
}
