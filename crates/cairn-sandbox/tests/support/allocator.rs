//! An allocator that complains when a forked copy of the test uses it.
//!
//! Another thread may hold the allocator's lock at the moment of the fork, and the copy then waits for ever. That is
//! too rare for a test to wait for, so any use of the allocator in the copy counts as the fault.

use std::alloc::{GlobalAlloc, Layout, System};
use std::sync::OnceLock;

/// What the copy writes to its standard error, which is the log of the run.
pub const COMPLAINT: &str = "the allocator was used after the fork";

#[global_allocator]
static ALLOCATOR: Watched = Watched;

struct Watched;

fn complain_in_a_copy() {
    static TEST_PROCESS: OnceLock<u32> = OnceLock::new();
    if *TEST_PROCESS.get_or_init(std::process::id) != std::process::id() {
        let _ = rustix::io::write(rustix::stdio::stderr(), COMPLAINT.as_bytes());
    }
}

// SAFETY: every request goes to the system's allocator unchanged.
unsafe impl GlobalAlloc for Watched {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        complain_in_a_copy();
        // SAFETY: the caller has made the same promises to us.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        complain_in_a_copy();
        // SAFETY: as above.
        unsafe { System.dealloc(pointer, layout) }
    }
}
