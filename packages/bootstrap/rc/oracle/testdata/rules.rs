//! One small example for each rule of inference, capture and drop order that rc must share with rustc.
#![allow(warnings)]
use std::cell::RefCell;
use std::fmt::Debug;

struct Noisy<'a>(&'a RefCell<String>, char);
impl Drop for Noisy<'_> {
    fn drop(&mut self) { self.0.borrow_mut().push(self.1) }
}
impl Noisy<'_> {
    fn none(&self) -> Option<u8> { None }
}

fn expected_result_reaches_arguments() {
    let _: Option<Box<dyn Debug>> = Some(Box::new(1));
}
fn expected_result_is_only_a_hint() {
    let boxed: Box<[u8]> = Box::new([1, 2]);
    assert_eq!(boxed.len(), 2);
}
fn closures_are_checked_last() {
    fn apply<T>(f: impl Fn(T) -> usize, value: T) -> usize { f(value) }
    assert_eq!(apply(|s| s.len(), "ab"), 2);
}
fn a_single_impl_infers_and_coerces() {
    assert_eq!(String::from("a") + &String::from("b"), "ab");
}
fn earlier_branches_are_coerced_again() {
    let slice = if true { &[1u8, 2] } else { &[3u8][..] };
    fn one() -> u8 { 1 }
    let functions = [one, || 2];
    assert_eq!(slice[1], functions[1]());
}
fn a_where_clause_beats_impls() {
    fn size<T: Into<u64>>(value: T) -> usize { size_of_val(&value.into()) }
    assert_eq!(size(1u8), 8);
}
fn methods_are_chosen_before_instantiation() {
    trait Name { fn name(&self) -> u8 { 1 } }
    struct S;
    impl Name for S {}
    impl S { fn name(&self) -> u8 { 2 } }
    fn generic<T: Name>(value: T) -> u8 { value.name() }
    assert_eq!((generic(S), S.name()), (1, 2));
}
fn private_members_are_skipped() {
    mod m {
        pub struct Inner(pub u8);
        pub struct Outer(Inner);
        impl Inner { pub fn get(&self) -> u8 { 1 } }
        impl Outer { fn get(&self) -> u8 { 2 } }
        impl std::ops::Deref for Outer {
            type Target = Inner;
            fn deref(&self) -> &Inner { &self.0 }
        }
        pub const IT: Outer = Outer(Inner(7));
    }
    assert_eq!((m::IT.get(), m::IT.0), (1, 7));
}
fn unstable_methods_come_last() {
    trait Mine: Sized { fn intersperse(self, _: u8) -> u8 { 9 } }
    impl<T: Iterator> Mine for T {}
    assert_eq!((0..1u8).intersperse(0), 9);
}
fn an_integer_variable_selects_an_impl() {
    trait Only { fn size(&self) -> usize { size_of_val(self) } }
    impl Only for u16 {}
    impl Only for bool {}
    assert_eq!((Only::size(&1), size_of_val(&1)), (2, 4));
}
fn a_cast_types_its_literal() {
    assert_eq!(0xffff_ffff_ff as u64 >> 32, 255);
    assert_eq!(97 as char, 'a');
}
fn bounds_of_a_written_type_infer() {
    struct Pair<I: Iterator<Item = T>, T>(I, T);
    assert_eq!(size_of::<Pair<std::ops::Range<u8>, _>>(), 3);
}
fn a_sized_variable_unsizes() {
    let mut slot = None;
    if let Some(value) = slot { let _: &dyn Debug = &value; }
    slot = Some(1u8);
}
fn closures_capture_fields() {
    let log = RefCell::new(String::new());
    {
        let pair = (Noisy(&log, 'a'), Noisy(&log, 'b'));
        drop(move || pair.1.none());
        log.borrow_mut().push('-');
    }
    assert_eq!(*log.borrow(), "b-a");
}
fn temporaries_of_2024() {
    let log = RefCell::new(String::new());
    if let Some(_) = Noisy(&log, 'a').none() {} else { log.borrow_mut().push('b') }
    let _ = { let _local = Noisy(&log, 'd'); Noisy(&log, 'c').none() };
    match Noisy(&log, 'f').none() { _ => log.borrow_mut().push('e') };
    assert_eq!(*log.borrow(), "abcdef");
}
fn let_extends_through_constructors() {
    let log = RefCell::new(String::new());
    let _kept = Some(&Noisy(&log, 'a'));
    assert_eq!(*log.borrow(), "");
}
fn constants_are_promoted() {
    trait Size { const N: usize; }
    impl Size for u8 { const N: usize = 1; }
    impl Size for u16 { const N: usize = 2; }
    fn table<T: Size>() -> &'static [Option<usize>] { &[Some(T::N + 1), None] }
    let (a, b) = (table::<u8>(), table::<u16>());
    assert_eq!((a[0], b[0]), (Some(2), Some(3)));
}
fn places_become_mutable_afterwards() {
    let cell = RefCell::new(vec![vec![1]]);
    cell.borrow_mut()[0].push(2);
    assert_eq!(cell.borrow()[0], [1, 2]);
}

fn main() {
    expected_result_reaches_arguments();
    expected_result_is_only_a_hint();
    closures_are_checked_last();
    a_single_impl_infers_and_coerces();
    earlier_branches_are_coerced_again();
    a_where_clause_beats_impls();
    methods_are_chosen_before_instantiation();
    private_members_are_skipped();
    unstable_methods_come_last();
    an_integer_variable_selects_an_impl();
    a_cast_types_its_literal();
    bounds_of_a_written_type_infer();
    a_sized_variable_unsizes();
    closures_capture_fields();
    temporaries_of_2024();
    let_extends_through_constructors();
    constants_are_promoted();
    places_become_mutable_afterwards();
}
