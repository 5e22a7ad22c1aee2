//! Just enough of `core` for rc's unit tests.
#![no_core]

#[prelude_import]
use prelude::rust_2024::*;

pub mod prelude {
    pub use self::{rust_2024 as rust_2018, rust_2024 as rust_2021};
    pub mod rust_2024 {
        pub use crate::clone::Clone;
        pub use crate::cmp::{PartialEq, PartialOrd};
        pub use crate::convert::{From, Into};
        pub use crate::default::Default;
        pub use crate::iter::{IntoIterator, Iterator};
        pub use crate::marker::{Copy, Send, Sized, Sync};
        pub use crate::mem::drop;
        pub use crate::ops::{Drop, Fn, FnMut, FnOnce};
        pub use crate::option::Option::{self, None, Some};
    }
}

/// Calls a macro for each integer type.
macro_rules! integers {
    ($each:ident $($extra:tt)*) => {
        $each!(u8 $($extra)*);
        $each!(u16 $($extra)*);
        $each!(u32 $($extra)*);
        $each!(u64 $($extra)*);
        $each!(usize $($extra)*);
        $each!(i8 $($extra)*);
        $each!(i32 $($extra)*);
        $each!(i64 $($extra)*);
        $each!(isize $($extra)*);
    };
}

macro_rules! numbers {
    ($each:ident $($extra:tt)*) => {
        integers!($each $($extra)*);
        $each!(f32 $($extra)*);
        $each!(f64 $($extra)*);
    };
}

pub mod marker {
    #[lang = "sized"] pub trait Sized {}
    #[lang = "copy"] pub trait Copy: Clone {}
    #[lang = "unsize"] pub trait Unsize<T: ?Sized> {}
    #[lang = "tuple_trait"] pub trait Tuple {}
    #[lang = "phantom_data"] pub struct PhantomData<T: ?Sized>;
    #[lang = "discriminant_kind"] pub trait DiscriminantKind { type Discriminant; }
    #[lang = "freeze"] pub unsafe auto trait Freeze {}
    impl<T: ?Sized> !Freeze for crate::cell::UnsafeCell<T> {}
    pub unsafe auto trait Send {}
    impl<T: ?Sized> !Send for *const T {}
    pub unsafe auto trait Sync {}
}

pub mod clone {
    #[lang = "clone"]
    pub trait Clone: Sized { #[lang = "clone_fn"] fn clone(&self) -> Self; }

    macro_rules! copy {
        ($type:ty $(, $($generics:tt)*)?) => {
            impl<$($($generics)*)?> Copy for $type {}
            impl<$($($generics)*)?> Clone for $type { fn clone(&self) -> Self { *self } }
        };
    }
    numbers!(copy);
    copy!(bool);
    copy!(char);
    copy!(!);
    copy!(&T, T: ?Sized);
    copy!(*const T, T: ?Sized);
    copy!(*mut T, T: ?Sized);
    copy!([T; N], T: Copy, const N: usize);
    copy!(Option<T>, T: Copy);
}

pub mod cmp {
    #[lang = "eq"]
    pub trait PartialEq<R: ?Sized = Self> {
        fn eq(&self, right: &R) -> bool;
        fn ne(&self, right: &R) -> bool { !self.eq(right) }
    }

    #[lang = "partial_ord"]
    pub trait PartialOrd<R: ?Sized = Self>: PartialEq<R> {
        fn lt(&self, right: &R) -> bool;
        fn le(&self, right: &R) -> bool { self.lt(right) || self.eq(right) }
        fn gt(&self, right: &R) -> bool { !self.le(right) }
        fn ge(&self, right: &R) -> bool { !self.lt(right) }
    }

    macro_rules! compare {
        ($type:ty) => {
            impl PartialEq for $type { fn eq(&self, right: &Self) -> bool { *self == *right } }
            impl PartialOrd for $type { fn lt(&self, right: &Self) -> bool { *self < *right } }
        };
    }
    numbers!(compare);
    compare!(bool);
    compare!(char);
}

pub mod ops {
    use crate::marker::{Tuple, Unsize};

    macro_rules! binary_impl {
        ($type:ident $Op:ident $op:ident $sign:tt $Assign:ident $assign:ident) => {
            impl $Op for $type { type Output = Self; fn $op(self, right: Self) -> Self { self $sign right } }
            impl $Assign for $type { fn $assign(&mut self, right: Self) { *self = *self $sign right } }
        };
    }
    macro_rules! binary {
        ($types:ident $sign:tt $lang:tt $Op:ident $op:ident $assign_lang:tt $Assign:ident $assign:ident) => {
            #[lang = $lang] pub trait $Op<R = Self> { type Output; fn $op(self, right: R) -> Self::Output; }
            #[lang = $assign_lang] pub trait $Assign<R = Self> { fn $assign(&mut self, right: R); }
            $types!(binary_impl $Op $op $sign $Assign $assign);
        };
    }
    binary!(numbers + "add" Add add "add_assign" AddAssign add_assign);
    binary!(numbers - "sub" Sub sub "sub_assign" SubAssign sub_assign);
    binary!(numbers * "mul" Mul mul "mul_assign" MulAssign mul_assign);
    binary!(numbers / "div" Div div "div_assign" DivAssign div_assign);
    binary!(numbers % "rem" Rem rem "rem_assign" RemAssign rem_assign);
    binary!(integers & "bitand" BitAnd bitand "bitand_assign" BitAndAssign bitand_assign);
    binary!(integers | "bitor" BitOr bitor "bitor_assign" BitOrAssign bitor_assign);
    binary!(integers ^ "bitxor" BitXor bitxor "bitxor_assign" BitXorAssign bitxor_assign);
    binary!(integers << "shl" Shl shl "shl_assign" ShlAssign shl_assign);
    binary!(integers >> "shr" Shr shr "shr_assign" ShrAssign shr_assign);

    #[lang = "neg"] pub trait Neg { type Output; fn neg(self) -> Self::Output; }
    #[lang = "not"] pub trait Not { type Output; fn not(self) -> Self::Output; }
    macro_rules! unary {
        ($($type:ident)|*: $Op:ident $op:ident $sign:tt) => {
            $(impl $Op for $type { type Output = Self; fn $op(self) -> Self { $sign self } })*
        };
    }
    unary!(i8 | i32 | i64 | isize | f32 | f64: Neg neg -);
    unary!(bool: Not not !);
    integers!(unary: Not not !);

    #[lang = "drop"] pub trait Drop { fn drop(&mut self); }

    #[lang = "deref"]
    pub trait Deref { #[lang = "deref_target"] type Target: ?Sized; fn deref(&self) -> &Self::Target; }
    #[lang = "receiver"] pub trait Receiver { type Target: ?Sized; }
    #[lang = "deref_mut"] pub trait DerefMut: Deref { fn deref_mut(&mut self) -> &mut Self::Target; }
    impl<T: ?Sized> Deref for &T { type Target = T; fn deref(&self) -> &T { *self } }
    impl<T: ?Sized> Deref for &mut T { type Target = T; fn deref(&self) -> &T { *self } }
    impl<T: ?Sized> DerefMut for &mut T { fn deref_mut(&mut self) -> &mut T { *self } }

    #[lang = "index"] pub trait Index<I> { type Output: ?Sized; fn index(&self, at: I) -> &Self::Output; }
    #[lang = "index_mut"] pub trait IndexMut<I>: Index<I> { fn index_mut(&mut self, at: I) -> &mut Self::Output; }
    impl<T> Index<usize> for [T] { type Output = T; fn index(&self, at: usize) -> &T { &self[at] } }
    impl<T> IndexMut<usize> for [T] { fn index_mut(&mut self, at: usize) -> &mut T { &mut self[at] } }

    #[lang = "fn_once"]
    pub trait FnOnce<A: Tuple> {
        #[lang = "fn_once_output"] type Output;
        extern "rust-call" fn call_once(self, args: A) -> Self::Output;
    }
    #[lang = "fn_mut"]
    pub trait FnMut<A: Tuple>: FnOnce<A> { extern "rust-call" fn call_mut(&mut self, args: A) -> Self::Output; }
    #[lang = "fn"]
    pub trait Fn<A: Tuple>: FnMut<A> { extern "rust-call" fn call(&self, args: A) -> Self::Output; }

    #[lang = "coerce_unsized"] pub trait CoerceUnsized<T> {}
    macro_rules! unsizes {
        ($($from:ty => $to:ty),*) => { $(impl<T: ?Sized + Unsize<U>, U: ?Sized> CoerceUnsized<$to> for $from {})* };
    }
    unsizes!(&T => &U, &mut T => &mut U, *const T => *const U, *mut T => *mut U);
    unsizes!(crate::boxed::Box<T> => crate::boxed::Box<U>);

    #[lang = "Range"] pub struct Range<T> { pub start: T, pub end: T }

    pub enum ControlFlow<B, C> { #[lang = "Continue"] Continue(C), #[lang = "Break"] Break(B) }
    pub trait FromResidual<R> { #[lang = "from_residual"] fn from_residual(residual: R) -> Self; }
    #[lang = "Try"]
    pub trait Try: FromResidual<Self::Residual> {
        type Output;
        type Residual;
        #[lang = "from_output"] fn from_output(output: Self::Output) -> Self;
        #[lang = "branch"] fn branch(self) -> ControlFlow<Self::Residual, Self::Output>;
    }
}

pub mod option {
    use crate::ops::{ControlFlow, FromResidual, Try};

    #[lang = "Option"] pub enum Option<T> { #[lang = "None"] None, #[lang = "Some"] Some(T) }

    impl<T> Option<T> { #[unstable(feature = "experiment")] pub fn experiment(self) {} }

    impl<T> FromResidual<()> for Option<T> { fn from_residual(_: ()) -> Self { None } }
    impl<T> Try for Option<T> {
        type Output = T;
        type Residual = ();
        fn from_output(output: T) -> Self { Some(output) }
        fn branch(self) -> ControlFlow<(), T> {
            if let Some(value) = self { ControlFlow::Continue(value) } else { ControlFlow::Break(()) }
        }
    }
}

pub mod convert {
    pub trait From<T> { fn from(source: T) -> Self; }
    pub trait Into<T> { fn into(self) -> T; }
    impl<T> From<T> for T { fn from(source: T) -> T { source } }
    impl From<u8> for u32 { fn from(source: u8) -> u32 { source as u32 } }
    impl<S, T: From<S>> Into<T> for S { fn into(self) -> T { T::from(self) } }
}

pub mod default {
    pub trait Default { fn default() -> Self; }
    macro_rules! zero { ($type:ty) => { impl Default for $type { fn default() -> Self { 0 } } }; }
    integers!(zero);
}

pub mod iter {
    #[lang = "iterator"]
    pub trait Iterator {
        type Item;
        #[lang = "next"] fn next(&mut self) -> Option<Self::Item>;
        fn map<R, F: FnMut(Self::Item) -> R>(self, f: F) -> Map<Self, F> where Self: Sized { Map(self, f) }
    }

    pub trait IntoIterator {
        type Item;
        type IntoIter: Iterator<Item = Self::Item>;
        #[lang = "into_iter"] fn into_iter(self) -> Self::IntoIter;
    }
    impl<I: Iterator> IntoIterator for I { type Item = I::Item; type IntoIter = I; fn into_iter(self) -> I { self } }

    pub struct Map<I, F>(I, F);
    impl<R, I: Iterator, F: FnMut(I::Item) -> R> Iterator for Map<I, F> {
        type Item = R;
        fn next(&mut self) -> Option<R> { Some((self.1)(self.0.next()?)) }
    }

    pub trait Step: Copy + PartialOrd { fn successor(self) -> Self; }
    macro_rules! step { ($type:ty) => { impl Step for $type { fn successor(self) -> Self { self + 1 } } }; }
    integers!(step);

    impl<T: Step> Iterator for crate::ops::Range<T> {
        type Item = T;
        fn next(&mut self) -> Option<T> {
            let first = self.start;
            if first >= self.end { return None; }
            self.start = first.successor();
            Some(first)
        }
    }
}

pub mod mem {
    #[lang = "manually_drop"] pub struct ManuallyDrop<T: ?Sized>(pub T);
    pub fn drop<T>(_: T) {}
    #[rustc_intrinsic] pub const fn size_of<T>() -> usize;
    #[rustc_intrinsic] pub const unsafe fn transmute<S, T>(source: S) -> T;
}

pub mod cell {
    #[lang = "unsafe_cell"] pub struct UnsafeCell<T: ?Sized>(pub T);
}

pub mod ptr {
    #[lang = "drop_glue"] fn drop_glue<T: ?Sized>(_: &mut T) {}
    #[lang = "pointee_trait"] pub trait Pointee { #[lang = "metadata_type"] type Metadata; }
    #[lang = "dyn_metadata"] pub struct DynMetadata<T: ?Sized>(*const (), crate::marker::PhantomData<T>);
}

pub mod boxed {
    #[lang = "owned_box"] pub struct Box<T: ?Sized, A = ()>(pub *mut T, pub A);
    impl<T> Box<T> {
        /// Works only in the interpreter, which never frees a local.
        pub fn new(value: T) -> Self { Box(&mut crate::mem::ManuallyDrop(value).0, ()) }
    }
    impl<T: ?Sized, A> Drop for Box<T, A> { fn drop(&mut self) {} }
}

pub mod panicking {
    #[lang = "panic_bounds_check"] fn out_of_bounds(_index: usize, _len: usize) -> ! { abort() }
    #[lang = "panic_const_div_by_zero"] fn div_by_zero() -> ! { abort() }
    #[lang = "panic_const_rem_by_zero"] fn rem_by_zero() -> ! { abort() }
    #[lang = "panic_const_div_overflow"] fn div_overflow() -> ! { abort() }
    #[lang = "panic_const_rem_overflow"] fn rem_overflow() -> ! { abort() }
    #[rustc_intrinsic] pub fn abort() -> !;
}
