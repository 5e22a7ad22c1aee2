//! `cairn sign`: votes, reviews, proposals, settlements and snapshots.
//!
//! Without a name it signs what this machine itself built: for each package, the record
//! of the local build is compared with `digests/`. Equal is a vote; different is a
//! dispute *and* a vote for the other image. What was downloaded is never signed.

use super::{Context, now};
use crate::args::{Global, Sign, SignWhat};
use crate::error::{Failure, Result};
use crate::output::Output;
use cairn_sign::session::Session;
use cairn_sign::signer::Signer;
use cairn_trust::folder::Trust;
use cairn_trust::people::Person;
use cairn_trust::subject::{self, Subject};

pub fn run(global: &Global, args: &Sign, output: Output) -> Result<()> {
    let context = Context::open(global)?;
    let (root, now) = (&context.project.root, now()?);
    let gate = context.gate()?;
    let trust = &gate.judge()?.trust;
    let person = person(trust, args)?;
    let signed = |subject: &Subject, kind: &str| {
        if !output.json {
            println!("{} {kind} {}", subject.name, person.id);
        }
    };
    let mut session = Session {
        root,
        trust,
        store: &context.store,
        signer: Signer::find(person, args.ssh_key.as_deref(), &root.join("trust"), &trust.policy, now)?,
        output: &output,
        signed: &signed,
        gate: &gate,
        sound_inputs: Default::default(),
        now,
        in_toto: args.in_toto,
        written: 0,
    };
    let names = context.names(&args.packages.names)?;
    if args.what.snapshot {
        println!("{}", session.snapshot(&context.tree, context.state.read()?)?);
    } else {
        for subject in &subject::chosen(gate.subjects(), &names)? {
            sign(&mut session, subject, &args.what, !names.is_empty())?;
        }
    }
    if session.written == 0 {
        return Err(Failure::failed("there is nothing to sign")
            .cause("no package with a recorded digest was built on this machine from its current definition")
            .hint("cairn reproduce   or   cairn build --no-cache NAME"));
    }
    let (count, who) = (session.written, &person.id);
    output.note(&format!("{count} signatures by {who} written: commit signatures/ and snapshots/"));
    Ok(())
}

fn sign(session: &mut Session<'_>, subject: &Subject, what: &SignWhat, named: bool) -> Result<()> {
    match &what.settle {
        None if !what.review && !what.propose => session.vote(subject, named),
        _ if !named => {
            Err(Failure::usage("name the packages that this is about").hint("cairn sign --review NAME…"))
        }
        Some(image) => session.settle(subject, image),
        None if what.review => session.review(subject),
        None => session.propose(subject),
    }
}

/// `--as`, or the only person who can sign here.
fn person<'a>(trust: &'a Trust, args: &Sign) -> Result<&'a Person> {
    let known = |id: &str| {
        trust.people.get(id).ok_or_else(|| {
            Failure::usage(format!("nobody in trust/keys is called {id}")).hint("cairn key list")
        })
    };
    match &args.person {
        Some(id) => known(id),
        None => {
            Err(Failure::usage("who signs?")
                .hint("cairn sign --as PERSON, or set CAIRN_PERSON; cairn key list"))
        }
    }
}
