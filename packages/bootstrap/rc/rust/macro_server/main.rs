//! Runs procedural macros for rc, which starts this program and talks to it through a pipe (see wire.rs).
//!
//! The macros are linked in as ordinary functions, and use the unchanged library `proc_macro`.
#![feature(proc_macro_diagnostic, proc_macro_internals)]
#![allow(internal_features)]

extern crate proc_macro;

mod call;
mod macros;
mod text;
mod tokens;
mod wire;

use std::io::{self, BufRead, BufWriter, Write};

use proc_macro::bridge::client::ProcMacro;
use proc_macro::bridge::server::SAME_THREAD;

use crate::call::Call;
use crate::macros::MACROS;
use crate::tokens::{Span, Stream};

fn greet(output: &mut impl Write) -> io::Result<()> {
    for (library, definition) in MACROS {
        let (tag, helpers): (u8, &[&str]) = match definition {
            ProcMacro::Bang { .. } => (b'b', &[]),
            ProcMacro::Attr { .. } => (b'a', &[]),
            ProcMacro::CustomDerive { attributes, .. } => (b'd', attributes),
        };
        let mut words = vec![*library, definition.name()];
        words.extend_from_slice(helpers);
        wire::write_record(output, tag, Span::CALL_SITE, &words.join(" "))?;
    }
    wire::write_stream(output, &[])
}

/// Reads one request, and runs its macro.
fn answer(input: &mut impl BufRead) -> io::Result<Stream> {
    let mut call = Call { environment: Vec::new() };
    let name = loop {
        let record = wire::read_record(input)?;
        if record.tag != b'e' {
            break record.text;
        }
        call.environment.push(record.text);
    };
    let Some((_, definition)) =
        MACROS.iter().find(|known| name.split_once(' ') == Some((known.0, known.1.name())))
    else {
        return Err(io::Error::other(format!("macros.rs does not list {name}")));
    };
    let (arguments, tokens) = (wire::read_stream(input)?, wire::read_stream(input)?);
    let show_panics = true;
    match definition {
        ProcMacro::Attr { client, .. } => client.run(&SAME_THREAD, call, arguments, tokens, show_panics),
        ProcMacro::Bang { client, .. } | ProcMacro::CustomDerive { client, .. } => {
            client.run(&SAME_THREAD, call, tokens, show_panics)
        }
    }
    .map_err(|_| io::Error::other(format!("the macro {name} panicked")))
}

fn main() -> io::Result<()> {
    let (mut input, mut output) = (io::stdin().lock(), BufWriter::new(io::stdout().lock()));
    greet(&mut output)?;
    output.flush()?;
    while !input.fill_buf()?.is_empty() {
        wire::write_stream(&mut output, answer(&mut input)?.trees())?;
        output.flush()?;
    }
    Ok(())
}
