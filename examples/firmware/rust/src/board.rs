//! Starts the micro:bit's nRF51822, and writes to its serial port.

use core::arch::{asm, naked_asm};
use core::fmt;

const STARTTX: *mut u32 = 0x4000_2008 as _;
const TXDRDY: *mut u32 = 0x4000_211c as _;
const ENABLE: *mut u32 = 0x4000_2500 as _;
const PSELTXD: *mut u32 = 0x4000_250c as _;
const TXD: *mut u32 = 0x4000_251c as _;
const BAUDRATE: *mut u32 = 0x4000_2524 as _;

const USB_PIN: u32 = 24;
const BAUD_115200: u32 = 0x01d7_e000;
const ENABLED: u32 = 4;

/// The serial port, once it is enabled.
pub struct Serial(());

impl fmt::Write for Serial {
    fn write_str(&mut self, text: &str) -> fmt::Result {
        for byte in text.bytes() {
            // SAFETY: these are the port's registers, and there is only one `Serial`.
            unsafe {
                TXDRDY.write_volatile(0);
                TXD.write_volatile(byte.into());
                while TXDRDY.read_volatile() == 0 {}
            }
        }
        Ok(())
    }
}

/// The handlers for a reset, a non-maskable interrupt and a fault.
#[unsafe(link_section = ".vectors")]
#[used]
static VECTORS: [extern "C" fn() -> !; 3] = [reset, halt, halt];

/// Initializes the static variables, which Rust code assumes to be ready. board.ld defines the addresses.
#[unsafe(naked)]
#[unsafe(no_mangle)]
extern "C" fn reset() -> ! {
    naked_asm!(
        "ldr r0, =data_start",
        "ldr r1, =data_in_flash",
        "ldr r2, =data_end",
        "subs r2, r0",
        "bl __aeabi_memcpy",
        "ldr r0, =bss_start",
        "ldr r1, =bss_end",
        "subs r1, r0",
        "bl __aeabi_memclr",
        "bl {start}",
        start = sym start,
    )
}

extern "C" fn start() -> ! {
    // SAFETY: these are the port's registers, and nothing else uses them yet.
    unsafe {
        PSELTXD.write_volatile(USB_PIN);
        BAUDRATE.write_volatile(BAUD_115200);
        ENABLE.write_volatile(ENABLED);
        STARTTX.write_volatile(1);
    }
    // There is nowhere to report an error.
    let _ = crate::main(&mut Serial(()));
    halt()
}

extern "C" fn halt() -> ! {
    loop {
        // SAFETY: this instruction only waits for an interrupt.
        unsafe { asm!("wfi") }
    }
}

#[panic_handler]
fn panic(_: &core::panic::PanicInfo) -> ! {
    halt()
}
