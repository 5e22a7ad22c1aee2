//! `cairn pull NAME`: a finished image from a published folder, near or far.
//!
//! People are asked before anything is fetched, and only the bytes that the digest names are
//! kept. Layers travel packed; a download that was broken off goes on where it stopped.
//! Nothing is ever built instead. What was pulled counts as finished, and is never signed.

use super::{Context, from_layout};
use crate::args::{Global, Pull};
use crate::error::{Failure, Kind, Result};
use crate::output::{Output, count, size};
use crate::session;
use cairn_build::engine::pulled::stand_alone;
use cairn_build::record::BuildRecord;
use cairn_core::layout;
use cairn_core::store::Store;
use cairn_core::tree::Tree;
use cairn_fetch::image::pull;
use cairn_trust::subject::Subject;
use std::time::Instant;

pub fn run(global: &Global, args: &Pull, output: Output) -> Result<()> {
    let context = Context::open(global)?;
    let Context { store, tree, subjects, .. } = &context;
    for text in &args.names {
        let name = session::find(tree, text)?;
        let subject = subjects.iter().find(|subject| subject.name == name);
        let known = subject.and_then(|subject| Some((subject, subject.image?)));
        let (subject, image) = known.ok_or_else(|| {
            Failure::failed(format!("{name} cannot be pulled: digests/ does not say which image is right"))
                .hint(format!("cairn build {name}"))
        })?;
        let people = vouching(&context, subject, args.unvouched)?;
        let started = Instant::now();
        let bytes = pull(store, &args.from, &image, &output)?;
        let record = layout::image(store, &image).map_err(|e| e.to_string());
        let record =
            record.and_then(|image| from_layout::record(&image, subject)).map_err(Failure::failed)?;
        keep(store, tree, &record).map_err(|e| session::failure(&e))?;
        output.note(&format!(
            "{name}: {people}; {} in {:.1} s",
            size(bytes),
            started.elapsed().as_secs_f64()
        ));
        println!("{image} {name}");
    }
    let name = args.names.first().map_or("NAME", String::as_str);
    output.note(&format!(
        "{} here now. To run: cairn export --local {name} - | docker load",
        count(args.names.len(), "image")
    ));
    Ok(())
}

/// Remembers an image that came without what it was built from.
fn keep(store: &Store, tree: &Tree, record: &BuildRecord) -> std::result::Result<(), cairn_build::Error> {
    let key = BuildRecord::key(&record.definition);
    let own = store.get_step(&key)?.and_then(|bytes| BuildRecord::decode(&bytes));
    // Who has built the same image may go on signing it.
    if own.is_none_or(|own| own.image != record.image) {
        store.put_step(&key, &record.encode())?;
    }
    stand_alone(store, tree, &[record])?;
    store.sync()?;
    Ok(())
}

/// Who stands behind the image, in words. Without enough people it needs `--unvouched`.
fn vouching(context: &Context, subject: &Subject, unvouched: bool) -> Result<String> {
    let judged = context.judge().and_then(|judge| judge.subject(subject));
    match judged {
        Ok(verified) => {
            let people: Vec<&str> = verified.tally().votes.iter().map(|vote| vote.person.as_str()).collect();
            Ok(format!("rebuilt by {}", people.join(", ")))
        }
        Err(_) if unvouched => Ok("NOBODY VOUCHES FOR IT; it is what digests/ records".to_owned()),
        Err(failure) => Err(Failure { kind: Kind::Untrusted, ..failure }.hint(
            "--unvouched takes the image that this tree's digests/ names, on the word of the tree alone",
        )),
    }
}
