//! What the back end alone must get right, on the real standard library.
use std::alloc::{GlobalAlloc, Layout, System};
use std::any::{Any, type_name};
use std::cell::Cell;
use std::collections::{BTreeSet, HashMap};
use std::ffi::{CStr, c_char};
use std::fmt::Debug;
use std::hint::black_box;
use std::num::NonZero;
use std::panic::Location;
use std::rc::Rc;
use std::sync::atomic::{AtomicUsize, Ordering::SeqCst};

struct Counting(AtomicUsize);

#[global_allocator]
static ALLOCATOR: Counting = Counting(AtomicUsize::new(0));

unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        self.0.fetch_add(layout.size(), SeqCst);
        unsafe { System.alloc(layout) }
    }
    unsafe fn dealloc(&self, address: *mut u8, layout: Layout) {
        self.0.fetch_sub(layout.size(), SeqCst);
        unsafe { System.dealloc(address, layout) }
    }
}

fn trait_objects_are_called_and_freed() {
    trait Shape: Debug + Any {
        fn owners(self: Rc<Self>) -> usize { Rc::strong_count(&self) }
    }
    #[derive(Debug)]
    #[repr(align(64))]
    struct Wide(String);
    impl Shape for Wide {}

    let before = ALLOCATOR.0.load(SeqCst);
    let shape: Rc<dyn Shape> = Rc::new(Wide("a".into()));
    assert_eq!((shape.clone().owners(), size_of_val(&*shape)), (2, 64));
    assert_eq!((&*shape as &dyn Any).downcast_ref::<Wide>().unwrap().0, "a");
    let show: Box<dyn FnOnce(u8) -> String> = Box::new(move |n| format!("{shape:?}{n}"));
    assert!(ALLOCATOR.0.load(SeqCst) > before);
    assert_eq!(show(1), "Wide(\"a\")1");
    assert_eq!(ALLOCATOR.0.load(SeqCst), before);
}

fn numbers_wrap_and_saturate() {
    assert_eq!((black_box(300.5f32) as u8, black_box(f64::NAN) as i32, black_box(-1i8) as u128), (255, 0, u128::MAX));
    assert_eq!((i128::MAX.checked_mul(2), (-7i128).rem_euclid(4), 0x81u8.rotate_left(9)), (None, 1, 3));
    assert_eq!(format!("{} {:e}", 2.5f64.round_ties_even().sqrt(), 1500f32), "1.4142135623730951 1.5e3");
    assert_eq!((NonZero::new('\0'), NonZero::new(0i8), NonZero::new(-128i8).is_some()), (None, None, true));
}

fn c_gets_its_arguments() {
    #[repr(C)]
    struct Division(i64, i64);
    unsafe extern "C" {
        fn snprintf(to: *mut u8, size: usize, format: *const c_char, ...) -> i32;
        safe fn ldiv(dividend: i64, divisor: i64) -> Division;
    }
    let (Division(quotient, remainder), mut text) = (ldiv(7, 2), [0; 16]);
    unsafe { snprintf(text.as_mut_ptr(), 16, c"%ld %.1f %ld".as_ptr(), quotient, 0.5, remainder) };
    assert_eq!(CStr::from_bytes_until_nul(&text), Ok(c"3 0.5 1"));
}

fn threads_have_their_own_locals() {
    thread_local!(static NAME: Cell<String> = Cell::new("new".into()));
    NAME.set("main".into());
    assert_eq!(std::thread::spawn(|| NAME.take()).join().unwrap() + &NAME.take(), "newmain");
}

fn programs_know_about_themselves() {
    #[track_caller]
    fn caller() -> u32 { Location::caller().line() }
    assert_eq!(caller(), line!());
    assert_eq!(std::env::args().count(), 1);
    assert_eq!(type_name::<Vec<&Counting>>(), "alloc::vec::Vec<&runtime::Counting>");
}

fn main() {
    trait_objects_are_called_and_freed();
    numbers_wrap_and_saturate();
    c_gets_its_arguments();
    threads_have_their_own_locals();
    programs_know_about_themselves();
    let numbers: HashMap<_, _> = (0..40).map(|n| (n % 25, n)).collect();
    assert!(BTreeSet::from_iter(numbers.into_values()).into_iter().eq(15..40));
}
