//! `cairn sign` and `cairn withdraw`. With names, each statement gets its own signature. Without, all that is new
//! goes into one set of each kind.

use super::{Context, warn_of_expiry};
use crate::args::{self, Global, Sign, SignWhat, Withdraw};
use crate::error::{Failure, Result};
use crate::names;
use crate::output::{Output, count};
use cairn_core::reference::Reference;
use cairn_core::text::visible_line;
use cairn_sign::session::Session;
use cairn_sign::signer::Signer;
use cairn_sign::snapshot;
use cairn_trust::folder::Trust;
use cairn_trust::near_miss;
use cairn_trust::people::Person;
use cairn_trust::subject::{self, Subject};

pub fn run(global: &Global, args: &Sign, output: Output) -> Result<()> {
    let (context, what) = (Context::open(global)?, &args.what);
    let votes = what.vote || !(what.review || what.propose || what.snapshot || what.settle.is_some());
    with_session(&context, &args.signer, output, |session| {
        (session.in_toto, session.renew) = (args.in_toto, args.renew);
        let names = context.names(&args.packages.names)?;
        if names.is_empty() {
            sign_sets(session, what, votes)?;
        } else {
            for subject in &subject::chosen(session.gate.subjects(), &names)? {
                sign_one(session, subject, what, votes)?;
            }
            if session.written == 0 && !what.snapshot {
                return Err(nothing_built());
            }
        }
        if what.snapshot {
            println!("{}", session.snapshot(context.state.read()?)?);
        } else {
            warn_of_expiry(session.gate, output);
        }
        Ok(())
    })
}

pub fn withdraw(global: &Global, args: &Withdraw, output: Output) -> Result<()> {
    let context = Context::open(global)?;
    with_session(&context, &args.signer, output, |session| {
        let mut images = Vec::new();
        for text in &args.images {
            let Reference { repository, tag: None, digest } = Reference::parse(text)? else {
                return Err(Failure::usage("a tag can move").hint("name the image as NAME@sha256:…"));
            };
            let name = names::find(&context.tree, &repository)
                .or_else(|unknown| repository.parse().map_err(|_| unknown))?;
            images.extend(snapshot::versions(session.gate, &name, digest)?);
        }
        let reason = (!args.undo).then(|| visible_line(&args.reason));
        println!("{}", session.withdraw(&images, reason.as_deref(), context.state.read()?)?);
        if !args.undo {
            output.note(
                "This counts at once, also for everything built from it. Users learn it when you publish.",
            );
        }
        Ok(())
    })
}

fn with_session(
    context: &Context,
    args: &args::Signer,
    output: Output,
    sign: impl FnOnce(&mut Session<'_>) -> Result<()>,
) -> Result<()> {
    let gate = context.gate()?;
    let (trust, now) = gate.judge().map(|judge| (&judge.trust, judge.now))?;
    let nobody = || Failure::usage("who signs?").hint("add --as PERSON, or set CAIRN_PERSON; cairn key list");
    let person = person(trust, args.person.as_deref().ok_or_else(nobody)?)?;
    let signed = |subject: &Subject, kind: &str| {
        if !output.json {
            println!("{} {kind} {}", subject.name, person.id);
        }
        for file in near_miss::litter(&context.tree.packages[&subject.name]) {
            output.warn(&format!(
                "{} is part of what you signed; if others lack it, remove it and sign again",
                context.tree.packages[&subject.name].path_of(file)
            ));
        }
    };
    let mut session = Session {
        tree: &context.tree,
        trust,
        store: &context.store,
        signer: Signer::find(trust, person, args.ssh_key.as_deref(), now)?,
        output: &output,
        signed: &signed,
        gate: &gate,
        sound_inputs: Default::default(),
        now,
        in_toto: false,
        renew: false,
        written: 0,
    };
    sign(&mut session)?;
    output.note(&match session.written {
        0 => format!("There is nothing new for {} to sign.", person.id),
        written => format!(
            "{} by {} written: commit signatures/ and snapshots/",
            count(written, "signature"),
            person.id
        ),
    });
    Ok(())
}

fn sign_sets(session: &mut Session<'_>, what: &SignWhat, votes: bool) -> Result<()> {
    if what.settle.is_some() {
        return Err(
            Failure::usage("name the package that this is about").suggest("sign --settle DIGEST NAME")
        );
    }
    if what.propose {
        session.propose_all()?;
    }
    if what.review && session.review_all()? > 0 && session.written == 0 {
        let me = &session.signer.person.id;
        return Err(Failure::usage("cairn review has shown nothing that you could sign")
            .suggest(format!("review --as {me}")));
    }
    if votes && session.vote_all()? == 0 && session.written == 0 {
        return Err(nothing_built());
    }
    Ok(())
}

fn sign_one(session: &mut Session<'_>, subject: &Subject, what: &SignWhat, votes: bool) -> Result<()> {
    match &what.settle {
        Some(image) => session.settle(subject, image)?,
        None if what.propose && what.review => {
            return Err(Failure::usage("whoever proposes a package cannot review it"));
        }
        None if what.propose => session.propose(subject)?,
        None if what.review => session.review(subject)?,
        None => {}
    }
    if votes { session.vote(subject) } else { Ok(()) }
}

fn nothing_built() -> Failure {
    Failure::failed("there is nothing to sign")
        .cause("no package with a recorded digest was built on this machine from its current definition")
        .suggest("reproduce   or   cairn build --no-cache NAME")
}

pub fn person<'a>(trust: &'a Trust, id: &str) -> Result<&'a Person> {
    trust
        .people
        .get(id)
        .ok_or_else(|| Failure::usage(format!("nobody in trust/keys is called {id}")).suggest("key list"))
}
