//! Token streams and spans, as the server holds them.

use std::rc::Rc;

use proc_macro::{Delimiter, bridge};

/// Two of rc's spans, by number: one gives the position, the other the hygiene.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Span {
    pub place: u32,
    pub context: u32,
}

impl Span {
    pub const CALL_SITE: Span = Span { place: 0, context: 0 };
    pub const MIXED_SITE: Span = Span { place: 1, context: 1 };
    pub const DEFINITION_SITE: Span = Span { place: 2, context: 2 };
}

pub type Symbol = Rc<str>;
pub type Literal = bridge::Literal<Span, Symbol>;
pub type Tree = bridge::TokenTree<Stream, Span, Symbol>;

#[derive(Clone, Default)]
pub struct Stream(Rc<Vec<Tree>>);

impl Stream {
    pub fn new(trees: Vec<Tree>) -> Stream {
        Stream(Rc::new(trees))
    }

    pub fn trees(&self) -> &[Tree] {
        &self.0
    }

    pub fn into_trees(self) -> Vec<Tree> {
        Rc::unwrap_or_clone(self.0)
    }

    /// Appends trees. As in rustc, a negative number becomes two tokens.
    pub fn append(mut self, trees: Vec<Tree>) -> Stream {
        let own = Rc::make_mut(&mut self.0);
        for mut tree in trees {
            if let Tree::Literal(literal) = &mut tree
                && matches!(literal.kind, bridge::LitKind::Integer | bridge::LitKind::Float)
                && let Some(digits) = literal.symbol.strip_prefix('-')
            {
                own.push(Tree::Punct(bridge::Punct { ch: b'-', joint: false, span: literal.span }));
                literal.symbol = digits.into();
            }
            own.push(tree);
        }
        self
    }
}

pub fn group(delimiter: Delimiter, stream: Stream, span: Span) -> Tree {
    Tree::Group(bridge::Group { delimiter, stream: Some(stream), span: bridge::DelimSpan::from_single(span) })
}
