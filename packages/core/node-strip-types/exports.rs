//! The functions that Node calls, from `amaro.js` in core/node.
//!
//! Node writes `[source, options]` as JSON to the address that `reserve` returns, and calls `transform`. The buffer
//! then holds `{"Ok": output}` or `{"Err": [diagnostic, …]}`.

use std::cell::RefCell;

thread_local! {
    static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

/// Makes the buffer `length` bytes long and returns its address.
#[unsafe(no_mangle)]
extern "C" fn reserve(length: usize) -> *mut u8 {
    BUFFER.with_borrow_mut(|buffer| {
        buffer.resize(length, 0);
        buffer.as_mut_ptr()
    })
}

/// Replaces the request with the response and returns its address.
#[unsafe(no_mangle)]
extern "C" fn transform() -> *const u8 {
    BUFFER.with_borrow_mut(|buffer| {
        let (source, options) = serde_json::from_slice(buffer).expect("Node has validated the options");
        *buffer =
            serde_json::to_vec(&crate::transform(source, options)).expect("it has only strings and numbers");
        buffer.as_ptr()
    })
}

/// The length of the response, in bytes.
#[unsafe(no_mangle)]
extern "C" fn length() -> usize {
    BUFFER.with_borrow(Vec::len)
}
