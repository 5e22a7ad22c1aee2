/* signal.c: signals 1 to 32. A process receives one only after a system call or a fault. */

enum { HANDLER, FLAGS, RESTORER, MASK, ACTION_SIZE = 16, ACTIONS_SIZE = SIGNALS * ACTION_SIZE };
enum { UNMASKABLE = 1 << SIGKILL - 1 | 1 << SIGSTOP - 1 };

void end_process(int status);

int *action_of(struct process *process, int signal) { return process->actions + 4 * (signal - 1); }

int ignores(struct process *process, int signal) {
    int handler = action_of(process, signal)[HANDLER];
    if (handler != SIG_DFL) return handler == SIG_IGN;
    return signal == SIGCHLD || signal == SIGCONT || signal == SIGURG || signal == SIGWINCH;
}

/* A masked signal is kept even if it is ignored, because it may have a handler by the time it is unmasked. */
void send(struct process *process, int signal) {
    if (process->ended) return;
    if (process->masked & 1 << signal - 1 || !ignores(process, signal)) process->pending |= 1 << signal - 1;
}

/* The signal that the caller must receive next, or 0. */
int next_signal() {
    int signal;
    for (signal = 1; self->pending & ~self->masked; signal++) {
        if (!(self->pending & ~self->masked & 1 << signal - 1)) continue;
        if (!ignores(self, signal)) return signal;
        self->pending &= ~(1 << signal - 1);
    }
    return 0;
}

/* Masks other signals for as long as the current call waits, and until a handler has started. */
void suspend_mask(int address) {
    if (!self->suspended) self->usual_mask = self->masked;
    self->suspended = 1;
    self->masked = get_word(address) & ~UNMASKABLE;
}

void resume_mask() {
    if (self->suspended) self->masked = self->usual_mask;
    self->suspended = 0;
}

/* A handler's stack has the restorer as a return address, the signal, and for sigreturn the mask and the frame. */
void deliver(int signal) {
    int *action = action_of(self, signal);
    struct frame *frame = self->frame;
    int stack = (frame->esp - sizeof(struct frame) - 12 & ~15) - 4;
    self->pending &= ~(1 << signal - 1);
    if (action[HANDLER] == SIG_DFL) {
        end_process(signal);
        return;
    }
    if (action[FLAGS] & SA_SIGINFO || !(action[FLAGS] & SA_RESTORER)) halt("unsupported handler for signal", signal);
    bad_address = 0;
    put_word(stack, action[RESTORER]);
    put_word(stack + 4, signal);
    put_word(stack + 8, self->suspended ? self->usual_mask : self->masked);
    copy_out(stack + 12, frame, sizeof(struct frame));
    frame->esp = stack;
    frame->eip = action[HANDLER];
    self->suspended = 0;
    self->masked |= (action[MASK] | (action[FLAGS] & SA_NODEFER ? 0 : 1 << signal - 1)) & ~UNMASKABLE;
    if (action[FLAGS] & SA_RESETHAND) action[HANDLER] = SIG_DFL;
    if (bad_address) end_process(SIGSEGV);
}

enum { ARITHMETIC_FLAGS = 0xcd5 };

/* The restorer has removed the signal from the stack. A program chooses neither its segments nor its privileges. */
int do_sigreturn() {
    struct frame *frame = self->frame;
    self->masked = get_word(frame->esp) & ~UNMASKABLE;
    copy_in(frame, frame->esp + 4, sizeof(struct frame));
    frame->cs = USER_CODE;
    frame->ss = USER_DATA;
    frame->eflags &= ARITHMETIC_FLAGS;
    return frame->eax;
}

/* For a fault: the instruction cannot go on, so the signal can be neither masked nor ignored. */
void force(int signal) {
    if (self->masked & 1 << signal - 1 || ignores(self, signal)) end_process(signal);
    else send(self, signal);
}

int do_sigaction(int signal, int new, int old) {
    if (signal < 1 || signal > SIGNALS || new && (signal == SIGKILL || signal == SIGSTOP)) return EINVAL;
    blank_record(ACTION_SIZE + 4);
    copy(record, action_of(self, signal), ACTION_SIZE);
    if (new) copy_in(action_of(self, signal), new, ACTION_SIZE);
    if (old) copy_out(old, record, ACTION_SIZE + 4);
    if (signal == SIGCHLD && action_of(self, signal)[HANDLER] == SIG_IGN) unsupported();    /* it would change wait */
    return 0;
}

enum { SIG_BLOCK, SIG_UNBLOCK, SIG_SETMASK };

int do_sigprocmask(int how, int new, int old) {
    int before = self->masked;
    if (new) {
        int set = get_word(new) & ~UNMASKABLE;
        if (how == SIG_BLOCK) self->masked |= set;
        else if (how == SIG_UNBLOCK) self->masked &= ~set;
        else if (how == SIG_SETMASK) self->masked = set;
        else return EINVAL;
    }
    if (old) {
        put_word(old, before);
        put_word(old + 4, 0);
    }
    return 0;
}

int do_sigsuspend(int mask) {
    suspend_mask(mask);
    return BLOCKED;
}

/* There are no process groups, and no process is ever stopped. */
int do_kill(int id, int signal) {
    struct process *process = processes;
    if (signal < 0 || signal > SIGNALS) return EINVAL;
    if (id <= 0 || signal > 32 || signal >= SIGSTOP && signal <= SIGTTOU) unsupported();
    while (process && process->id != id) process = process->next;
    if (!process) return ESRCH;
    if (self->user && self->user != process->user) return EPERM;
    if (signal) send(process, signal);
    return 0;
}
