// Starts the micro:bit's nRF51822, and connects the C library's output to its serial port.
#include <stdint.h>
#include <string.h>

#define UART(offset) (*(volatile uint32_t *)(0x40002000 + (offset)))
enum { STARTTX = 0x008, TXDRDY = 0x11c, ENABLE = 0x500, PSELTXD = 0x50c, TXD = 0x51c, BAUDRATE = 0x524 };
enum { USB_PIN = 24, BAUD_115200 = 0x01d7e000, ENABLED = 4 };

// board.ld defines these addresses.
extern char data_in_flash[], data_start[], data_end[], bss_start[], bss_end[];

int main(void);

int _write([[maybe_unused]] int file, const char *bytes, int count)
{
    for (int i = 0; i < count; i++) {
        UART(TXDRDY) = 0;
        UART(TXD) = bytes[i];
        while (!UART(TXDRDY))
            continue;
    }
    return count;
}

static void halt(void)
{
    for (;;)
        __asm__("wfi");
}

void reset(void)
{
    memcpy(data_start, data_in_flash, data_end - data_start);
    memset(bss_start, 0, bss_end - bss_start);
    UART(PSELTXD) = USB_PIN;
    UART(BAUDRATE) = BAUD_115200;
    UART(ENABLE) = ENABLED;
    UART(STARTTX) = 1;
    main();
    halt();
}

// The handlers for a reset, a non-maskable interrupt and a fault.
[[gnu::section(".vectors"), gnu::used]] static void (*const vectors[])(void) = {reset, halt, halt};
