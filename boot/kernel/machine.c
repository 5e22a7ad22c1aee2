/* machine.c: the processor and the serial port.
 *
 * The kernel's segments begin at 3 GiB and wrap around, and physical memory is mapped to match. So a pointer in the
 * kernel is a physical address, as it was under the monitor, and the kernel can stay where scc puts every program.
 *
 *     addresses    0 to 1 GiB     1 to 3 GiB                                    3 to 4 GiB
 *     hold         the program    memory from 2 GiB, or a wide program's heap   the first GiB of memory
 *
 * The second GiB of memory has no address, and is not used. Addresses from 2 GiB are negative ints.
 *
 * Interrupts are never turned on and no clock is read, so nothing from outside can change a run. */

enum { PAGE = 4096, IN_PAGE = PAGE - 1, PAGE_OF = ~IN_PAGE, GIB = 1 << 30, KERNEL_BASE = 0xc0000000, MOST_PAGES = 1 << 20 };

/* The routines of machine.asm. */
enum {
    START = 0, ENTER = 5, COPY = 10, ZERO = 15, LENGTH = 20, GET_PORT = 25, PUT_PORT = 30,
    LOAD_SPACE = 35, FORGET_PAGE = 40, LOAD_THREAD = 45, SAVE_FLOATS = 50, LOAD_FLOATS = 55, HALT = 60,
    ON_CALL = 65, ON_PAGE = 70, ON_ARITHMETIC = 75, ON_ILLEGAL = 80, ON_OTHER = 85
};

/* A program's registers, in the order in which a trap leaves them. */
struct frame {
    int edi, esi, ebp, fault_address, ebx, edx, ecx, eax;
    int cause, error;                   /* the cause is one of the two below, or a signal for the program */
    int eip, cs, eflags, esp, ss;
};
enum { SYSTEM_CALL = 0, PAGE_FAULT = -1 };

enum {
    KERNEL_CODE = 0x08, KERNEL_DATA = 0x10, USER_CODE = 0x1b, USER_DATA = 0x23, TASK = 0x28, THREAD = 0x33,
    LOCAL_TABLE = 0x38
};

int routines;                           /* where machine.asm's code is */
int segments[16], gates[2 * 0x81], task[26];
int segments_at[2], gates_at[2];

/* Small C has no pointers to functions, and one way out: sys(a, b, c, d) loads four registers and executes `int 0x80`.
 * With `call eax` in place of these two bytes, sys(routines + NAME, ...) calls a routine. */
void link_routines(char *program) {
    char *instruction = 0x080480bc;
    instruction[0] = 0xff;
    instruction[1] = 0xd0;
    routines = program + 116;           /* behind the ELF header */
}

void copy(char *to, char *from, int n) { sys(routines + COPY, to, from, n); }
void zero(char *to, int n) { sys(routines + ZERO, to, n, 0); }
int length(char *text) { return sys(routines + LENGTH, text, GIB, 0); }
int least(int a, int b) { return a < b ? a : b; }
int is_below(int a, int b) { return (a ^ 0x80000000) < (b ^ 0x80000000); }     /* without sign */

int same_bytes(char *a, char *b, int n) {
    while (n--)
        if (*a++ != *b++) return 0;
    return 1;
}

/* ---- The serial port, which the monitor has set up ---- */

enum { SERIAL_DATA = 0x3f8, SERIAL_STATUS = 0x3fd, SERIAL_HAS_ROOM = 0x20 };

void put(int character) {
    while (!(sys(routines + GET_PORT, SERIAL_STATUS, 0, 0) & SERIAL_HAS_ROOM)) continue;
    sys(routines + PUT_PORT, SERIAL_DATA, character, 0);
}

void print(char *text) {
    while (*text) put(*text++);
}

void print_number(int n) {
    if (n < 0) put('-');
    if (n / 10) print_number(n < 0 ? -(n / 10) : n / 10);
    put('0' + (n < 0 ? -(n % 10) : n % 10));
}

void halt(char *why, int number) {
    print("\nhalted: ");
    print(why);
    put(' ');
    print_number(number);
    put('\n');
    sys(routines + HALT, 0, 0, 0);
}

/* ---- Segments and gates: Intel's manual, volume 3, chapters 3 and 6 ---- */

enum { FLAT = 0xcf0000, RING_3 = 0x6000 };
enum { CODE = 0x9b00, DATA = 0x9300, TABLE = 0x8200, TASK_STATE = 0x8900, GATE = 0x8e00 };

void set_segment(int selector, int base, int limit, int kind) {
    segments[selector / 8 * 2] = base << 16 | limit;
    segments[selector / 8 * 2 + 1] = base & 0xff000000 | kind | base >> 16 & 0xff;
}

void set_gate(int number, int routine, int kind) {
    gates[2 * number] = KERNEL_CODE << 16 | routines + routine & 0xffff;
    gates[2 * number + 1] = routines + routine & 0xffff0000 | kind;
}

/* The operand of lgdt or lidt: two bytes of limit, then four of address. */
char *locate(int *operand, int table, int size) {
    operand[0] = size - 1 << 16;
    operand[1] = KERNEL_BASE + table;
    return (char *) operand + 2;
}

void start_processor(int *directory) {
    int i;
    set_segment(KERNEL_CODE, KERNEL_BASE, 0xffff, FLAT | CODE);
    set_segment(KERNEL_DATA, KERNEL_BASE, 0xffff, FLAT | DATA);
    set_segment(USER_CODE, 0, 0xffff, FLAT | CODE | RING_3);
    set_segment(USER_DATA, 0, 0xffff, FLAT | DATA | RING_3);
    set_segment(TASK, KERNEL_BASE + (int) task, 103, TASK_STATE);
    set_segment(LOCAL_TABLE, KERNEL_BASE + (int) segments + THREAD / 8 * 8, 7, TABLE);    /* see do_modify_ldt */
    task[2] = KERNEL_DATA;              /* the stack segment for traps */
    task[25] = 104 << 16;               /* no port is open to programs */
    for (i = 10; i < 14; i++) set_gate(i, ON_OTHER, GATE);      /* a missing gate leads to one of these too */
    set_gate(0, ON_ARITHMETIC, GATE);
    set_gate(6, ON_ILLEGAL, GATE);
    set_gate(14, ON_PAGE, GATE);
    set_gate(16, ON_ARITHMETIC, GATE);
    set_gate(0x80, ON_CALL, GATE | RING_3);
    sys(routines + START, directory, locate(segments_at, segments, 16 * 4), locate(gates_at, gates, 0x81 * 8));
}

/* Runs a program until its next trap. */
void enter(struct frame *frame) {
    task[1] = frame + 1;                /* the processor takes the frame's end for a stack */
    sys(routines + ENTER, frame, 0, 0);
}
