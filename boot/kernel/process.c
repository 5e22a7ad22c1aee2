/* process.c: how processes begin and end. */

enum { FORK_TIME = 10, WNOHANG = 1, WUNTRACED = 2, RUSAGE_SIZE = 72, WRITE_LDT = 1 };
enum { CLONE_LIKE_VFORK = 0x4100, CLONE_THREAD = 0x10000 };

int process_count;
int forked;                             /* tells the scheduler to let the new process run */
struct process *on_processor;           /* whose state the x87 and gs have, or 0 */

void load_process() {
    if (on_processor) sys(routines + SAVE_FLOATS, on_processor->floats, 0, 0);
    sys(routines + LOAD_FLOATS, self->floats, 0, 0);
    set_segment(THREAD, self->thread_base, 0xffff, FLAT | DATA | RING_3);
    sys(routines + LOAD_THREAD, 0, 0, 0);
    on_processor = self;
}

/* Makes self->floats current, so that the kernel can read or replace it. */
void unload_process() {
    if (on_processor != self) return;
    sys(routines + SAVE_FLOATS, self->floats, 0, 0);
    on_processor = 0;
}

/* musl keeps errno and the like in a segment of its own. Programs have one thread, so there is one such segment. */
int move_thread(int description) {
    self->thread_base = get_word(description + 4);
    unload_process();
    return 0;
}

int do_set_thread_area(int description) {
    if (get_word(description) != -1 && get_word(description) != THREAD / 8) return EINVAL;
    put_word(description, THREAD / 8);
    return move_thread(description);
}

/* tcc misassembles the number that musl passes above, and musl falls back to entry 0 of the local table. That table
 * lies within the global one, so its only entry is the same segment. */
int do_modify_ldt(int command, int description) {
    if (command != WRITE_LDT || get_word(description)) unsupported();
    return move_thread(description);
}

/* If `lending`, this is vfork: the child uses the caller's memory, and the caller waits until it is given back. */
int do_fork(int lending, int stack) {
    int i;
    unload_process();
    struct process *child = duplicate(self, sizeof(struct process));
    child->id = ++process_count;
    child->parent = self;
    child->calling = child->pending = child->alarm = 0;
    child->frame = duplicate(self->frame, sizeof(struct frame));
    child->frame->eax = 0;
    if (stack) child->frame->esp = stack;
    child->floats = duplicate(self->floats, FLOATS_SIZE);
    child->actions = duplicate(self->actions, ACTIONS_SIZE);
    child->files = duplicate(self->files, 4 * DESCRIPTORS);
    child->close_on_exec = duplicate(self->close_on_exec, DESCRIPTORS);
    for (i = 0; i < self->files_end; i++)
        if (self->files[i]) self->files[i]->users++;
    hold(self->root);
    hold(self->directory);
    if (lending) self->space->users++;
    else child->space = copy_space(self->space);
    self->lent = lending;
    child->next = processes;
    processes = child;
    forked = 1;
    now += FORK_TIME;
    return child->id;
}

/* Only as posix_spawn uses it. A thread is refused, as Linux refuses one to a user who has too many. The only program
 * that asks is a test in the configure scripts of gcc 10's libraries, which then gives the answer that it gives with one. */
int do_clone(int flags, int stack) {
    if (flags & CLONE_THREAD) return EAGAIN;
    if (flags != (CLONE_LIKE_VFORK | SIGCHLD)) unsupported();
    return do_fork(1, stack);
}

void leave_space() {
    if (self->parent && self->parent->space == self->space) self->parent->lent = 0;
    drop_space(self->space);
    self->space = 0;
    unload_process();
}

/* `status` is as wait reports it. The rest of the process is freed when somebody has waited for it, or nobody can. */
void end_process(int status) {
    struct process *other;
    int i;
    if (self->id == 1) halt(status & 0xff ? "signal" : "exit status", status & 0xff ? status : status >> 8);
    for (i = 0; i < self->files_end; i++) do_close(i);
    drop_node(self->root);
    drop_node(self->directory);
    leave_space();
    for (other = processes; other; other = other->next)
        if (other->parent == self) other->parent = 0;
    self->ended = progress = 1;
    self->status = status;
    if (self->parent) send(self->parent, SIGCHLD);
}

int do_exit(int status) {
    end_process((status & 0xff) << 8);
    return 0;
}

void free_process(struct process *process) {
    struct process **link = &processes;
    while (*link != process) link = &(*link)->next;
    *link = process->next;
    release(process->frame, sizeof(struct frame));
    release(process->floats, FLOATS_SIZE);
    release(process->actions, ACTIONS_SIZE);
    release(process->files, 4 * DESCRIPTORS);
    release(process->close_on_exec, DESCRIPTORS);
    release(process, sizeof(struct process));
}

/* No time is measured, so every process has used none. */
int report_nothing(int result, int size) {
    blank_record(size);
    if (result) copy_out(result, record, size);
    return 0;
}

int do_wait(int id, int status, int options, int usage) {
    struct process *child, *ended = 0;
    int result = ECHILD;
    if (id == 0 || id < -1 || options & ~(WNOHANG | WUNTRACED)) unsupported();
    for (child = processes; child; child = child->next) {
        if (child->parent != self || id != -1 && id != child->id) continue;
        result = options & WNOHANG ? 0 : BLOCKED;
        if (child->ended) ended = child;
    }
    if (!ended) return result;
    if (status) put_word(status, ended->status);
    report_nothing(usage, RUSAGE_SIZE);
    result = ended->id;
    free_process(ended);
    return result;
}

/* setuid and setgid. A process has one user and one group; no program is set-user-ID. */
int set_identity(int *which, int value) {
    if (self->user && value != *which) return EPERM;
    *which = value;
    return 0;
}
