//! What the library `proc_macro` asks of a compiler while a macro runs.

use std::ops::{Bound, Range};

use proc_macro::Level;
use proc_macro::bridge::server::Server;
use proc_macro::bridge::{Diagnostic, ExpnGlobals};

use crate::text;
use crate::tokens::{Literal, Span, Stream, Symbol, Tree};

/// One call of a macro.
pub struct Call {
    /// The calling crate's variables, as `NAME=VALUE`.
    pub environment: Vec<String>,
}

/// Defines methods that would need the source text or the expander. None of rustc's macros calls them.
macro_rules! refuse {
    ($($name:ident($argument:ty) -> $result:ty;)*) => {
        $(fn $name(&mut self, _: $argument) -> $result {
            panic!("the macro server does not offer {}", stringify!($name))
        })*
    };
}

impl Server for Call {
    type TokenStream = Stream;
    type Span = Span;
    type Symbol = Symbol;

    fn globals(&mut self) -> ExpnGlobals<Span> {
        ExpnGlobals {
            call_site: Span::CALL_SITE,
            mixed_site: Span::MIXED_SITE,
            def_site: Span::DEFINITION_SITE,
        }
    }

    fn intern_symbol(name: &str) -> Symbol {
        name.into()
    }

    fn with_symbol_string(symbol: &Symbol, read: impl FnOnce(&str)) {
        read(symbol);
    }

    fn symbol_normalize_and_validate_ident(&mut self, _: &str) -> Result<Symbol, ()> {
        // The library asks only about names that are not ASCII.
        Err(())
    }

    fn injected_env_var(&mut self, name: &str) -> Option<String> {
        self.environment
            .iter()
            .find_map(|entry| entry.strip_prefix(name)?.strip_prefix('='))
            .map(str::to_owned)
    }

    fn track_env_var(&mut self, _: &str, _: Option<&str>) {}

    fn track_path(&mut self, _: &str) {}

    fn literal_from_str(&mut self, source: &str) -> Result<Literal, String> {
        text::parse_literal(source, Span::CALL_SITE)
    }

    fn emit_diagnostic(&mut self, diagnostic: Diagnostic<Span>) {
        assert!(!matches!(diagnostic.level, Level::Error), "{}", diagnostic.message);
    }

    fn ts_drop(&mut self, _: Stream) {}

    fn ts_clone(&mut self, stream: &Stream) -> Stream {
        stream.clone()
    }

    fn ts_is_empty(&mut self, stream: &Stream) -> bool {
        stream.trees().is_empty()
    }

    fn ts_from_str(&mut self, source: &str) -> Result<Stream, String> {
        Ok(text::parse(source, None)?.0)
    }

    fn ts_to_string(&mut self, stream: &Stream) -> String {
        text::print(stream)
    }

    fn ts_from_token_tree(&mut self, tree: Tree) -> Stream {
        Stream::default().append(vec![tree])
    }

    fn ts_concat_trees(&mut self, base: Option<Stream>, trees: Vec<Tree>) -> Stream {
        base.unwrap_or_default().append(trees)
    }

    fn ts_concat_streams(&mut self, base: Option<Stream>, streams: Vec<Stream>) -> Stream {
        streams.into_iter().map(Stream::into_trees).fold(base.unwrap_or_default(), Stream::append)
    }

    fn ts_into_trees(&mut self, stream: Stream) -> Vec<Tree> {
        stream.into_trees()
    }

    fn span_debug(&mut self, span: Span) -> String {
        format!("{span:?}")
    }

    fn span_join(&mut self, first: Span, _: Span) -> Option<Span> {
        // A joined span has the hygiene and the start of the first, and nothing depends on its end.
        Some(first)
    }

    fn span_subspan(&mut self, _: Span, _: Bound<usize>, _: Bound<usize>) -> Option<Span> {
        None
    }

    fn span_resolved_at(&mut self, span: Span, at: Span) -> Span {
        Span { place: span.place, context: at.context }
    }

    refuse! {
        ts_expand_expr(&Stream) -> Result<Stream, ()>;
        span_parent(Span) -> Option<Span>;
        span_source(Span) -> Span;
        span_byte_range(Span) -> Range<usize>;
        span_start(Span) -> Span;
        span_end(Span) -> Span;
        span_line(Span) -> usize;
        span_column(Span) -> usize;
        span_file(Span) -> String;
        span_local_file(Span) -> Option<String>;
        span_source_text(Span) -> Option<String>;
        span_save_span(Span) -> usize;
        span_recover_proc_macro_span(usize) -> Span;
    }
}
