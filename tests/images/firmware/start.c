// The vector table for qemu's MPS2 boards. newlib's startup code does the rest, and asks qemu where the stack is.
#include <stdint.h>
#include <unistd.h>

#define COPROCESSOR_ACCESS (*(volatile uint32_t *)0xe000ed88)

void _start(void);

static void reset(void)
{
#ifdef __ARM_FP
    COPROCESSOR_ACCESS |= 0xf << 20;
    __asm__ volatile("dsb; isb");
#endif
    _start();
}

static void fault(void) { _exit(70); }

static uint64_t first_stack[64];
__attribute__((section(".vectors"), used)) void *const vectors[] = {first_stack + 64, reset, fault, fault};
