/* caller.c: what a process is, and how a system call reads and writes its caller's memory. */

enum { DESCRIPTORS = 256, FLOATS_SIZE = 108 };

struct file {
    struct node *node;
    int users, flags, position;
};

struct process {
    struct process *next, *parent;      /* an orphan has no parent */
    int id, user, group, umask;
    struct frame *frame;
    int *floats;                        /* the x87's state, while another process has the x87 */
    int thread_base;                    /* of the segment in gs */
    struct space *space;
    struct node *root, *directory;
    struct file **files;
    char *close_on_exec;
    int files_end;                      /* no descriptor from here on has been used */
    int *actions;                       /* for each signal: the handler, flags, restorer and mask */
    int pending, masked;                /* bit 0 is signal 1 */
    int suspended, usual_mask;          /* a call has replaced the mask while it waits */
    int calling;                        /* its system call has not finished */
    int written, deadline;              /* what that call must remember between tries */
    int alarm;
    int lent;                           /* to the child of a vfork, which is using its memory */
    int ended, status;
};

struct process *processes;              /* newest first */
struct process *self;

/* The kernel follows the page tables itself, and so never faults. A bad address sets this flag and the call carries on,
 * with zeros for what it could not read; its result is then replaced by EFAULT. */
int bad_address;

/* Copies between the caller's memory and the kernel's, in the direction that `outwards` says. */
void transfer(int address, char *bytes, int n, int outwards) {
    while (n > 0) {
        int part = least(n, PAGE - (address & IN_PAGE));
        char *theirs = touch(self->space, address, outwards);
        if (!theirs) {
            bad_address = 1;
            if (!outwards) zero(bytes, n);
            return;
        }
        sys(routines + COPY, outwards ? theirs : bytes, outwards ? bytes : theirs, part);
        address += part;
        bytes = bytes + part;
        n -= part;
    }
}

void copy_in(char *to, int address, int n) { transfer(address, to, n, 0); }
void copy_out(int address, char *from, int n) { transfer(address, from, n, 1); }
void put_word(int address, int word) { transfer(address, &word, 4, 1); }

int get_word(int address) {
    int word;
    transfer(address, &word, 4, 0);
    return word;
}

/* Copies a string with its zero, and returns its length; ENAMETOOLONG if there is no room for it. */
int get_string(char *to, int address, int room) {
    int done = 0;
    while (done < room) {
        int most = least(room - done, PAGE - (address + done & IN_PAGE));
        char *theirs = touch(self->space, address + done, 0);
        if (!theirs) return EFAULT;
        int part = sys(routines + LENGTH, theirs, most, 0);
        copy(to + done, theirs, part + (part < most));
        done += part;
        if (part < most) return done;
    }
    return ENAMETOOLONG;
}

/* Calls assemble the structures that they return here. */
int record[128];

void blank_record(int size) { zero(record, size); }

/* For a call that the kernel knows, in a form that it does not. A guess might change what is built without a trace. */
void unsupported() { halt("unsupported form of system call", self->frame->eax); }

/* Whether the caller has all the permissions in `wanted`. */
int may(struct node *node, int wanted) {
    if (self->user == 0) return !(wanted & X_OK) || node->mode & 0x49 || is(node, S_IFDIR);
    return (node->mode >> (self->user == node->owner ? 6 : self->group == node->group ? 3 : 0) & wanted) == wanted;
}

struct file *file_of(int descriptor) {
    return descriptor >= 0 && descriptor < DESCRIPTORS ? self->files[descriptor] : 0;
}
