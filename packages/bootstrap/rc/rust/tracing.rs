//! Stands in for the crate `tracing`, as far as rustc uses it. Nothing is logged, and no argument is compiled.

pub use tracing_attributes::instrument;

#[macro_export]
macro_rules! event {
    ($($argument:tt)*) => {{}};
}

#[macro_export]
macro_rules! span {
    ($($argument:tt)*) => {
        $crate::Span
    };
}

#[macro_export]
macro_rules! enabled {
    ($($argument:tt)*) => {
        false
    };
}

pub use crate::{event as debug, event as error, event as info, event as trace, event as warn};
pub use crate::{span as debug_span, span as info_span, span as trace_span};

pub mod field {
    pub struct Empty;
}

pub mod span {
    pub use crate::Span as EnteredSpan;
}

pub struct Level;

pub struct Span;

impl Span {
    pub fn none() -> Span {
        Span
    }

    pub fn enter(&self) -> Span {
        Span
    }

    pub fn entered(self) -> Span {
        Span
    }

    pub fn exit(self) -> Span {
        Span
    }

    pub fn in_scope<T>(&self, run: impl FnOnce() -> T) -> T {
        run()
    }

    pub fn with_subscriber(&self, _: impl FnOnce((&Span, &Dispatch))) {}
}

pub struct Dispatch;

impl Dispatch {
    pub fn enter(&self, _: &Span) {}

    pub fn exit(&self, _: &Span) {}
}
