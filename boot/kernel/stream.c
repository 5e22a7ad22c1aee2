/* stream.c: reading and writing files, pipes and devices. */

enum { PIPE_SIZE = 1 << 16, PIPE_BUF = 4096, READING = 1, WRITING = 0 };

int progress;                           /* something has happened that a waiting process may care about */
int noise;

/* Copies between the caller's memory and a node's pages. `wrap` masks the offset, which makes a pipe a ring. */
void move_bytes(struct node *node, int offset, int wrap, int buffer, int n, int reading) {
    while (n > 0) {
        int part = least(n, PAGE - (offset & IN_PAGE));
        transfer(buffer, file_byte(node, offset & wrap), part, reading);
        offset += part;
        buffer += part;
        n -= part;
    }
}

/* The random devices exist because configure scripts look for them. They give the same bytes in every run. */
int read_device(int device, int buffer, int n) {
    int i;
    if (device == DEV_NULL || device == DEV_CONSOLE) return 0;
    for (i = 0; i < n && !bad_address; i++) {
        noise = noise * 1103515245 + 12345;
        char byte = device == DEV_ZERO ? 0 : noise >> 16;
        copy_out(buffer + i, &byte, 1);
    }
    return n;
}

int write_device(int device, int buffer, int n) {
    int i;
    if (device != DEV_CONSOLE) return n;
    for (i = 0; i < n; i++) {
        char *byte = touch(self->space, buffer + i, 0);
        if (!byte) return EFAULT;
        put(*byte);
    }
    return n;
}

int read_pipe(struct file *file, int buffer, int n) {
    struct node *pipe = file->node;
    if (n && !pipe->size && pipe->writers) return file->flags & O_NONBLOCK ? EAGAIN : BLOCKED;
    n = least(n, pipe->size);
    move_bytes(pipe, pipe->first, PIPE_SIZE - 1, buffer, n, READING);
    pipe->size -= n;
    pipe->first = pipe->size ? pipe->first + n & PIPE_SIZE - 1 : 0;
    return n;
}

/* Writes as much as fits. Up to PIPE_BUF bytes are never split. */
int write_pipe(struct file *file, int buffer, int n) {
    struct node *pipe = file->node;
    if (n && !pipe->readers) {
        send(self, SIGPIPE);
        return EPIPE;
    }
    if (PIPE_SIZE - pipe->size < least(n, PIPE_BUF)) return file->flags & O_NONBLOCK ? EAGAIN : BLOCKED;
    n = least(n, PIPE_SIZE - pipe->size);
    move_bytes(pipe, pipe->first + pipe->size, PIPE_SIZE - 1, buffer, n, WRITING);
    pipe->size += n;
    progress = 1;
    return n;
}

int read_at(struct node *node, int offset, int buffer, int n) {
    if (is(node, S_IFDIR)) return EISDIR;
    if (offset >= node->size) return 0;
    n = least(n, node->size - offset);
    move_bytes(node, offset, -1, buffer, n, READING);
    return n;
}

int do_read(int descriptor, int buffer, int n) {
    struct file *file = file_of(descriptor);
    if (!file || !can_read(file)) return EBADF;
    if (n < 0) return EINVAL;
    if (is(file->node, S_IFIFO)) return read_pipe(file, buffer, n);
    if (file->node->device) return read_device(file->node->device, buffer, n);
    n = read_at(file->node, file->position, buffer, n);
    if (n > 0 && !bad_address) file->position += n;
    return n;
}

int do_pread(int descriptor, int buffer, int n, int offset, int high) {
    struct file *file = file_of(descriptor);
    if (!file || !can_read(file)) return EBADF;
    if (is(file->node, S_IFIFO)) return ESPIPE;
    if (n < 0 || high < 0) return EINVAL;
    return high || offset < 0 ? 0 : read_at(file->node, offset, buffer, n);
}

int write_some(int descriptor, int buffer, int n) {
    struct file *file = file_of(descriptor);
    if (!file || !can_write(file)) return EBADF;
    if (n <= 0) return n ? EINVAL : 0;
    struct node *node = file->node;
    if (is(node, S_IFIFO)) return write_pipe(file, buffer, n);
    if (node->device) return write_device(node->device, buffer, n);
    if (file->flags & O_APPEND) file->position = node->size;
    if (n > LARGEST_FILE - file->position) return EFBIG;
    move_bytes(node, file->position, -1, buffer, n, WRITING);
    if (bad_address) return EFAULT;
    file->position += n;
    if (file->position > node->size) node->size = file->position;
    stamp(node);
    return n;
}

/* Writes what is left of a buffer that begins `before` bytes into the call. A pipe may take it over several tries.
 * Returns 0 when all of it is written. */
int write_rest(int descriptor, int buffer, int n, int before) {
    if (n <= 0) return write_some(descriptor, buffer, n);
    while (self->written < before + n) {
        int done = self->written - before, result = write_some(descriptor, buffer + done, n - done);
        if (result < 0) return result;
        self->written += result;
    }
    return 0;
}

int write_result(int error) { return error == BLOCKED || !self->written ? error : self->written; }

int do_write(int descriptor, int buffer, int n) { return write_result(write_rest(descriptor, buffer, n, 0)); }

int do_writev(int descriptor, int vector, int count) {
    int i, before = 0, error = 0;
    for (i = 0; i < count && !error; i++) {
        int n = get_word(vector + 8 * i + 4);
        error = write_rest(descriptor, get_word(vector + 8 * i), n, before);
        before += n;
    }
    return write_result(error);
}

int do_readv(int descriptor, int vector, int count) {
    int i, done = 0;
    for (i = 0; i < count; i++) {
        int n = get_word(vector + 8 * i + 4), result = do_read(descriptor, get_word(vector + 8 * i), n);
        if (result < 0) return done ? done : result;
        done += result;
        if (result < n) break;
    }
    return done;
}
