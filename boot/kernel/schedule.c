/* schedule.c: the kernel's main loop.
 *
 * The newest process that can run does, until it blocks, forks or ends. So a child usually reaches exec before its
 * parent has written to a page, and `make -j2` runs one job at a time.
 *
 * There is one kernel stack, and nobody is ever woken. A call that cannot finish returns BLOCKED, and is simply tried
 * again whenever the process might run. That is cheap, because a try does not switch to the process's addresses. */

/* Tries the caller's system call, and says whether it is over. */
int finish_call() {
    struct frame *frame = self->frame;
    int signal, result;
    bad_address = 0;
    result = system_call(frame->eax, frame->ebx, frame->ecx, frame->edx, frame->esi, frame->edi, frame->ebp);
    if (bad_address) result = EFAULT;
    if (result == BLOCKED) {
        if (!(signal = next_signal())) return 0;
        result = self->written ? self->written : EINTR;
        if (result == EINTR && action_of(self, signal)[FLAGS] & SA_RESTART && restarts(frame->eax)) {
            result = frame->eax;
            frame->eip -= 2;            /* back to the `int 0x80` */
        }
    }
    frame->eax = result;
    self->calling = self->written = self->deadline = 0;
    progress = 1;
    return 1;
}

enum { FAULT_ON_WRITE = 2 };

void run_process() {
    struct frame *frame = self->frame;
    int signal;
    while (!self->calling || finish_call()) {
        if (self->ended || forked) return;
        if (self->pending && (signal = next_signal())) {
            deliver(signal);
            continue;
        }
        if (loaded != self->space) load_space(self->space);
        if (on_processor != self) load_process();
        if (self->space->tables_end > NARROW_TABLES) enter_wide(self->space, frame);
        else enter(frame);
        progress = 1;
        if (frame->cause == SYSTEM_CALL) self->calling = 1;
        else if (frame->cause != PAGE_FAULT) force(frame->cause);
        else if (!touch(self->space, frame->fault_address, frame->error & FAULT_ON_WRITE)) force(SIGSEGV);
    }
}

/* Every process waits: go to the first moment that one of them waits for. */
void advance_clock() {
    struct process *process;
    int next = 0x7fffffff;
    for (process = processes; process; process = process->next) {
        if (process->ended) continue;
        if (process->deadline > now) next = least(next, process->deadline);
        if (process->alarm > now) next = least(next, process->alarm);
    }
    if (next == 0x7fffffff) halt("all processes wait for ever; the newest is in system call", processes->frame->eax);
    now = next;
}

void schedule() {
    for (;;) {
        progress = forked = 0;
        for (self = processes; self; self = self->next) {
            if (self->alarm && self->alarm <= now) {
                self->alarm = 0;
                send(self, SIGALRM);
            }
            if (!self->ended && !self->lent) run_process();
            if (self->ended && !self->parent) {
                free_process(self);
                progress = 1;
            }
            if (progress) break;
        }
        if (!progress) advance_clock();
    }
}
