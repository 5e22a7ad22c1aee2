//! Uses compiler_builtins, floats, formatting and the heap, and prints through qemu's semihosting.
#![no_main]
#![no_std]

extern crate alloc;

use core::alloc::{GlobalAlloc, Layout};
use core::arch::global_asm;
use core::hint::black_box;

// The first instructions enable the FPU, if there is one.
#[cfg(target_arch = "arm")]
global_asm!(
    ".text; .global _start, semihost",
    ".thumb_func; _start: ldr r0, =0xe000ed88; ldr r1, =0xf00000; str r1, [r0]; isb; bl main",
    ".thumb_func; semihost: bkpt 0xab; bx lr",
);

// qemu's user mode provides the stack.
#[cfg(target_arch = "riscv32")]
global_asm!(
    ".text; .global _start, semihost",
    "_start: call main",
    ".balign 16; .option norvc; semihost: slli x0, x0, 31; ebreak; srai x0, x0, 7; ret",
);

unsafe extern "C" {
    fn semihost(operation: usize, argument: usize) -> usize;
}

const OPEN: usize = 1;
const WRITE: usize = 5;
const EXIT: usize = 0x18;
const FOR_WRITING: usize = 4;
const SUCCESS: usize = 0x20026;
const FAILURE: usize = 0x20023;

struct Heap;

#[global_allocator]
static HEAP: Heap = Heap;

// SAFETY: there is one thread, and it allocates only strings. No byte is used twice.
unsafe impl GlobalAlloc for Heap {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        static mut BYTES: [u8; 1024] = [0; 1024];
        static mut USED: usize = 0;
        unsafe {
            USED += layout.size();
            BYTES[USED - layout.size()..USED].as_mut_ptr()
        }
    }

    unsafe fn dealloc(&self, _: *mut u8, _: Layout) {}
}

#[unsafe(no_mangle)]
extern "C" fn main() -> ! {
    let quotient = black_box(1_u64 << 40) / black_box(1_000_003);
    let line =
        alloc::format!("{quotient} {:.6} {}\n", black_box(22_f64) / 7.0, black_box(7.5_f32) % 2.0 * 3.0);
    // SAFETY: each call gets its three arguments, and only reads the strings.
    unsafe {
        let stdout = semihost(OPEN, [c":tt".as_ptr() as usize, FOR_WRITING, 3].as_ptr() as usize);
        semihost(WRITE, [stdout, line.as_ptr() as usize, line.len()].as_ptr() as usize);
    }
    exit(SUCCESS)
}

fn exit(reason: usize) -> ! {
    loop {
        // SAFETY: this call reads no memory.
        unsafe { semihost(EXIT, reason) };
    }
}

#[panic_handler]
fn panic(_: &core::panic::PanicInfo) -> ! {
    exit(FAILURE)
}
