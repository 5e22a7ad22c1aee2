//! `cairn sign` and `cairn withdraw`. With names, each statement gets its own signature. Without, all that is new
//! goes into one set of each kind.

use crate::args::{self, Sign, StatementKinds, Withdraw};
use crate::output::prompt::{confirm_changes, confirm_lockout};
use crate::output::{Output, count};
use cairn_core::failure::{Failure, Result};
use cairn_core::platform::Platform;
use cairn_core::reference::Reference;
use cairn_core::text::visible_line;
use cairn_sign::reviews::{self, Opinions, Shown};
use cairn_sign::session::Session;
use cairn_sign::signer::{Signer, named_person};
use cairn_sign::snapshot;
use cairn_trust::near_miss;
use cairn_trust::statement::Snapshot;
use cairn_trust::subject::{self, Subject};
use cairn_workspace::Workspace;
use cairn_workspace::names;
use serde_json::json;

pub fn run(workspace: &Workspace, args: &Sign, output: Output) -> Result<()> {
    workspace.warn_of_untracked_files();
    let what = &args.what;
    let votes = what.vote || !(what.review || what.propose || what.snapshot || what.settle.is_some());
    with_session(workspace, &args.signer, output, |session| {
        (session.in_toto, session.renew) = (args.in_toto, args.renew);
        let names = workspace.lookup()?.find_all(&args.packages.names)?;
        if names.is_empty() {
            sign_sets(workspace, session, what, votes)?;
        } else {
            let subjects = subject::chosen(session.gate.subjects(), &names)?;
            let opinions = if what.propose || what.review { subjects.iter().collect() } else { Vec::new() };
            show_unseen(workspace, session, &opinions, what.snapshot)?;
            for subject in &subjects {
                sign_one(session, subject, what, votes)?;
            }
            if session.written == 0 && !what.snapshot {
                return Err(nothing_built());
            }
        }
        if what.snapshot {
            show_snapshot(&session.snapshot(workspace.state()?.read()?)?, output);
        } else {
            workspace.warn_of_expiry(session.gate);
        }
        Ok(())
    })
}

pub fn withdraw(workspace: &Workspace, args: &Withdraw, output: Output) -> Result<()> {
    with_session(workspace, &args.signer, output, |session| {
        let mut images = Vec::new();
        for text in &args.images {
            let Reference { repository, tag: None, digest } = Reference::parse(&workspace.resolve(text))?
            else {
                return Err(Failure::usage("a tag can move").hint("name the image as NAME@sha256:…"));
            };
            let name = names::find(workspace.tree()?, &repository)
                .or_else(|unknown| repository.parse().map_err(|_| unknown))?;
            images.extend(snapshot::versions(session.gate, &name, digest)?);
        }
        show_unseen(workspace, session, &[], args.undo)?;
        let reason = if args.undo { None } else { Some(visible_line(&args.reason)) };
        show_snapshot(&session.withdraw(&images, reason.as_deref(), workspace.state()?.read()?)?, output);
        if !args.undo {
            output.note(
                "This counts at once, also for everything built from it. Users learn it when you publish.",
            );
        }
        Ok(())
    })
}

fn with_session(
    workspace: &Workspace,
    args: &args::Signer,
    output: Output,
    sign: impl FnOnce(&mut Session<'_>) -> Result<()>,
) -> Result<()> {
    let gate = workspace.gate()?;
    let (trust, now) = match gate.judge() {
        Ok(judge) => (&judge.trust, judge.now),
        Err(why) if workspace.has_team() => return Err(why),
        Err(why) => {
            return Err(Failure { what: "nobody can sign here until a team is set up".to_owned(), ..why });
        }
    };
    let nobody = || Failure::usage("who signs?").hint("add --as PERSON, or set CAIRN_PERSON; cairn key list");
    let person = named_person(trust, args.person.as_deref().ok_or_else(nobody)?)?;
    let tree = workspace.tree()?;
    let signed = |subject: &Subject, kind: &str| {
        let event = json!({"event": "signed", "package": subject.name, "kind": kind, "person": person.id});
        output.result(&format!("{} {kind} {}", subject.name, person.id), event);
        let package = &tree.packages[&subject.name];
        for file in near_miss::stray_files(package) {
            output.warn(&format!(
                "{} is part of what you signed; if others lack it, remove it and sign again",
                package.path_of(file)
            ));
        }
    };
    let mut session = Session {
        tree,
        trust,
        store: workspace.store()?,
        signer: Signer::find(trust, person, args.ssh_key.as_deref(), now)?,
        output: &output,
        signed: &signed,
        rebuild: &|record| workspace.build_again(record),
        confirm: &|why| confirm_lockout(why, output),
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

/// Comes before every proposal, review and snapshot.
fn show_unseen(
    workspace: &Workspace,
    session: &Session<'_>,
    opinions: &[&Subject],
    snapshot: bool,
) -> Result<()> {
    let changes = reviews::changes(session.gate, opinions, if snapshot { &Platform::ALL } else { &[] })?;
    confirm_changes(workspace, &session.signer.person.id, &changes)
}

fn sign_sets(
    workspace: &Workspace,
    session: &mut Session<'_>,
    what: &StatementKinds,
    votes: bool,
) -> Result<()> {
    if what.settle.is_some() {
        return Err(
            Failure::usage("name the package that this is about").suggest("sign --settle DIGEST NAME")
        );
    }
    let (gate, me) = (session.gate, &session.signer.person.id);
    let Opinions { proposals, reviews, unread } =
        Opinions::choose(gate, me, &Shown::read(session.store), what.propose, what.review);
    let has_nothing_to_sign = proposals.is_empty() && reviews.is_empty() && !unread.is_empty();
    if !has_nothing_to_sign {
        show_unseen(workspace, session, &[&proposals[..], &reviews].concat(), what.snapshot)?;
    }
    if what.propose {
        session.propose_all(&proposals)?;
    }
    if what.review {
        session.review_all(&reviews)?;
    }
    if let due @ 1.. = unread.iter().filter(|subject| reviews::lacks_review(gate, subject)).count() {
        let packages = count(due, "package");
        session.output.note(&format!(
            "Left out, because cairn review has not shown the current definition: {packages}"
        ));
    }
    if has_nothing_to_sign {
        return Err(Failure::usage("cairn review has shown nothing that you could sign")
            .suggest(format!("review --as {me}")));
    }
    if votes && session.vote_all()? == 0 && session.written == 0 {
        return Err(nothing_built());
    }
    Ok(())
}

fn sign_one(session: &mut Session<'_>, subject: &Subject, what: &StatementKinds, votes: bool) -> Result<()> {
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

fn show_snapshot(Snapshot { number, entries, .. }: &Snapshot, output: Output) {
    let event = json!({"event": "snapshot", "number": number, "images": entries.len()});
    output.result(&format!("snapshot {number} ({} images)", entries.len()), event);
}
