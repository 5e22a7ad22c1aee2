//! `cairn sign` and `cairn withdraw`. With names, each statement gets its own signature. Without, all that is new
//! goes into one set of each kind.

use crate::args::{self, Consent, Sign, StatementKinds, Withdraw};
use crate::output::prompt::confirm_lockout;
use crate::output::{Output, count, visible_line};
use cairn_build::record::BuildRecord;
use cairn_core::failure::{Failure, Result};
use cairn_core::reference::Reference;

use cairn_core::tree::Tree;
use cairn_review::Review;
use cairn_sign::key::{Addition, NewKey, Owner};
use cairn_sign::reviews::{self, Opinions, Shown, Unseen};
use cairn_sign::session::{Desk, Seen, Session};
use cairn_sign::signer::{Signer, named_person};
use cairn_sign::snapshot;
use cairn_trust::near_miss;
use cairn_trust::statement::Snapshot;
use cairn_trust::subject::{self, Subject};
use cairn_workspace::trust::{now, review};
use cairn_workspace::{Workspace, names};
use serde_json::json;
use std::io::IsTerminal;
use std::path::PathBuf;

pub fn run(workspace: &Workspace, args: &Sign, output: Output) -> Result<()> {
    workspace.warn_of_untracked_files();
    if args.witness {
        return witness(workspace, args, output);
    }
    let what = &args.what;
    let votes = what.vote || !(what.review || what.propose || what.snapshot || what.settle.is_some());
    with_session(workspace, &args.signer, None, output, |session| {
        (session.in_toto, session.renew) = (args.in_toto, args.renew);
        let names = workspace.lookup()?.find_all(&args.packages.names)?;
        let seen = if names.is_empty() {
            sign_sets(workspace, session, what, votes, output)?
        } else {
            let subjects = subject::chosen(session.gate().subjects(), &names)?;
            let opinions = if what.propose || what.review { subjects.iter().collect() } else { Vec::new() };
            let seen = session.show(&opinions, what.snapshot)?;
            for subject in &subjects {
                sign_one(session, subject, what, votes, &seen)?;
            }
            if session.written() == 0 && !what.snapshot {
                return Err(nothing_built());
            }
            seen
        };
        if what.snapshot {
            show_snapshot(&session.snapshot(workspace.state()?.read()?, &seen)?, output);
        } else {
            workspace.warn_of_expiry(session.gate());
        }
        Ok(())
    })
}

pub fn withdraw(workspace: &Workspace, args: &Withdraw, output: Output) -> Result<()> {
    with_session(workspace, &args.signer, None, output, |session| {
        let mut images = Vec::new();
        for text in &args.images {
            let Reference { repository, tag: None, digest } = Reference::parse(&workspace.resolve(text))?
            else {
                return Err(Failure::usage("a tag can move").hint("name the image as NAME@sha256:…"));
            };
            let name = names::find(workspace.tree()?, &repository)
                .or_else(|unknown| repository.parse().map_err(|_| unknown))?;
            images.extend(snapshot::versions(session.gate(), &name, digest)?);
        }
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

/// An outsider signs with a key that no root lists.
fn witness(workspace: &Workspace, args: &Sign, output: Output) -> Result<()> {
    let (trust, person) = (workspace.trust()?, name(&args.signer)?.to_owned());
    if trust.people.get(&person).is_some() {
        return Err(Failure::usage(format!("{person} is a member of the team"))
            .hint("leave out --witness, or choose another name"));
    }
    let public =
        args.signer.ssh_key.as_ref().map(|private| PathBuf::from(format!("{}.pub", private.display())));
    let key = match (args.gpg.as_deref(), public.as_deref()) {
        (None, None) => NewKey::own()?,
        (gpg, ssh) => NewKey::named(gpg, ssh)?,
    };
    let owner = Owner { person, name: None, organisation: None, roles: vec!["reproducer".to_owned()] };
    let outsider = Addition::check(
        workspace.root()?,
        &owner,
        &key,
        None,
        trust.policy.algorithms.clone(),
        now()?,
        &|_: &str| {},
    )?;
    with_session(workspace, &args.signer, Some(outsider.signer()?), output, |session| {
        let names = workspace.lookup()?.find_all(&args.packages.names)?;
        let subjects = subject::chosen(session.gate().subjects(), &names)?;
        subjects.iter().try_for_each(|subject| session.witness(subject, !names.is_empty(), outsider.public()))
    })
}

fn name(args: &args::Signer) -> Result<&str> {
    let nobody = || Failure::usage("who signs?").hint("add --as PERSON, or set CAIRN_PERSON; cairn key list");
    args.person.as_deref().ok_or_else(nobody)
}

fn with_session(
    workspace: &Workspace,
    args: &args::Signer,
    outsider: Option<Signer<'_>>,
    output: Output,
    sign: impl FnOnce(&mut Session<'_>) -> Result<()>,
) -> Result<()> {
    let gate = workspace.gate()?;
    let judge = match gate.judge() {
        Ok(judge) => judge,
        Err(why) if workspace.has_team() => return Err(why),
        Err(why) => {
            return Err(Failure { what: "nobody can sign here until a team is set up".to_owned(), ..why });
        }
    };
    let signer = match outsider {
        Some(signer) => signer,
        None => Signer::find(
            &judge.trust,
            named_person(&judge.trust, name(args)?)?,
            args.ssh_key.as_deref(),
            judge.now,
        )?,
    };
    let person = signer.person;
    let tree = workspace.tree()?;
    let terminal = Terminal { workspace, tree, person: &person.id, consent: args.consent, output };
    let mut session = Session::new(tree, workspace.store()?, &gate, signer, &output, &terminal)?;
    sign(&mut session)?;
    output.note(&match session.written() {
        0 => format!("There is nothing new for {} to sign.", person.id),
        written => format!(
            "{} by {} written: commit signatures/ and snapshots/",
            count(written, "signature"),
            person.id
        ),
    });
    Ok(())
}

struct Terminal<'a> {
    workspace: &'a Workspace,
    tree: &'a Tree,
    person: &'a str,
    consent: Consent,
    output: Output,
}

impl Desk for Terminal<'_> {
    /// Shows the changes, even with `--quiet`, and asks for consent to them.
    fn confirm_changes(&self, changes: &[Unseen<'_>]) -> Result<()> {
        let Terminal { workspace, consent, .. } = *self;
        let (fetch, other) = (workspace.sources(true)?, workspace.on(workspace.platform().other()));
        let write = |text: &str| eprint!("{text}");
        let out = Review { searches_large_sources: false, ..review::open(workspace, &fetch, &write)? };
        for Unseen { change, omitted_parts } in changes {
            if let Some(parts) = omitted_parts {
                let parts = count(*parts, "part");
                out.line(&format!("{}: cairn review marked {parts} \"not shown\"", change.title()));
                continue;
            }
            let side = if change.platform() == workspace.platform() { workspace } else { &other };
            if let Err(why) = review::show(side, &out, change) {
                out.omit(&format!("the rest of {}: {}", change.title(), why.what));
                out.line(&format!(
                    "To see it: cairn {}review {}",
                    side.scope().platform_option(),
                    change.name()
                ));
            }
        }
        consent.agree("Your signature covers all of the above. Sign?", Failure::failed("nothing was signed"))
    }

    fn confirm_lockout(&self, why: &str) -> Result<()> {
        confirm_lockout(why, self.consent, self.output)
    }

    fn rebuild(&self, record: &BuildRecord) -> Result<()> {
        self.workspace.build_again(record)
    }

    fn signed(&self, subject: &Subject, kind: &str) {
        let event = json!({"event": "signed", "package": subject.name, "kind": kind, "person": self.person});
        // Scripts get the statement's type, as it is in the names of its files. People get the manual's word.
        let kind = match (kind, std::io::stdout().is_terminal()) {
            ("maintainer", true) => "proposal",
            ("reproduction", true) => "vote",
            _ => kind,
        };
        self.output.result(&format!("{} {kind} {}", subject.name, self.person), event);
        let package = &self.tree.packages[&subject.name];
        for file in near_miss::stray_files(package) {
            self.output.warn(&format!(
                "{} is part of what you signed; if others lack it, remove it and sign again",
                package.path_of(file)
            ));
        }
    }
}

fn sign_sets(
    workspace: &Workspace,
    session: &mut Session<'_>,
    what: &StatementKinds,
    votes: bool,
    output: Output,
) -> Result<Seen> {
    if what.settle.is_some() {
        return Err(
            Failure::usage("name the package that this is about").suggest("sign --settle DIGEST NAME")
        );
    }
    let (gate, me) = (session.gate(), session.person());
    let Opinions { proposals, reviews, unread } =
        Opinions::choose(gate, me, &Shown::read(workspace.store()?), what.propose, what.review);
    if let due @ 1.. = unread.iter().filter(|subject| reviews::lacks_review(gate, subject)).count() {
        let packages = count(due, "package");
        output.note(&format!(
            "Left out, because cairn review has not shown the current definition: {packages}"
        ));
    }
    if proposals.is_empty() && reviews.is_empty() && !unread.is_empty() {
        return Err(Failure::usage("cairn review has shown nothing that you could sign")
            .suggest(format!("review --as {me}")));
    }
    let seen = session.show(&[&proposals[..], &reviews].concat(), what.snapshot)?;
    if what.propose {
        session.propose_all(&proposals, &seen)?;
    }
    if what.review {
        session.review_all(&reviews, &seen)?;
    }
    if votes && session.vote_all()? == 0 && session.written() == 0 {
        return Err(nothing_built());
    }
    Ok(seen)
}

fn sign_one(
    session: &mut Session<'_>,
    subject: &Subject,
    what: &StatementKinds,
    votes: bool,
    seen: &Seen,
) -> Result<()> {
    match &what.settle {
        Some(image) => session.settle(subject, image)?,
        None if what.propose && what.review => {
            return Err(Failure::usage("whoever proposes a package cannot review it"));
        }
        None if what.propose => session.propose(subject, seen)?,
        None if what.review => session.review(subject, seen)?,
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
    output.result(&format!("snapshot {number} ({})", count(entries.len(), "image")), event);
}
