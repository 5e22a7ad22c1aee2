//! `cairn policy`: the root documents that make people and policy trusted.

use super::authority::{Authority, Purpose};
use super::{ask, load, now, proposal, setup, warn_of_expiry};
use crate::args::{Global, PolicyCommand};
use crate::error::Result;
use crate::output::Output;
use crate::project::Project;
use cairn_core::date;
use cairn_core::text::visible_line;
use cairn_sign::export;
use cairn_trust::{expiry, freshness};

pub fn run(global: &Global, command: &PolicyCommand, output: Output) -> Result<()> {
    match command {
        PolicyCommand::Show => show(global, &Project::find(global)?, output),
        PolicyCommand::Setup(args) => setup::run(global, &Project::find(global)?, args, output),
        PolicyCommand::Propose(args) => {
            let proposal = proposal(global, &Project::find(global)?)?;
            let root = proposal.draft(args.threshold, args.days)?;
            proposal.propose(&root)?;
            println!("root {}", root.version);
            output.note(&format!(
                "Next, {} of the roots, old and new, type: cairn policy sign --as PERSON",
                root.threshold
            ));
            Ok(())
        }
        PolicyCommand::Sign(args) => {
            let project = Project::find(global)?;
            let proposal = proposal(global, &project)?;
            let (person, root) = (proposal.person(&args.person)?, proposal.to_sign()?);
            ask::confirm(&project, &proposal, root, args.yes)?;
            proposal.sign(root, person, args.ssh_key.as_deref())?;
            output.note(&format!("{} signed root {}: commit trust/", person.id, root.version));
            Ok(())
        }
        PolicyCommand::Export { dir, mirrors, site } => {
            let authority = Authority::open(global, site, None, Purpose::Check, output)?;
            export::run(&authority.gate, dir, &[mirrors.clone(), authority.mirrors()].concat(), &output)?;
            warn_of_expiry(&authority.gate, output);
            Ok(())
        }
    }
}

fn show(global: &Global, project: &Project, output: Output) -> Result<()> {
    let trust = load(global, project)?;
    let people: Vec<_> = trust.root.people.iter().map(|(id, _)| id.as_str()).collect();
    println!("root {}: {}", trust.root.version, trust.known.digest);
    println!("  {} of {} sign the next one", trust.root.threshold, people.join(", "));
    println!("  until {}", date::show(trust.root.expires));
    println!("repository {}", visible_line(&trust.policy.repository));
    for person in trust.people.iter() {
        println!("  {} ({}), {} keys", person.id, person.organisation, person.keys.len());
    }
    let now = now()?;
    if let Some(last) = freshness::recent(&trust, now).unwrap_or_default().iter().find(|one| one.is_complete)
    {
        println!("{}", expiry::of_snapshot(&last.snapshot, &trust.policy, now));
    }
    expiry::of_trust(&trust, now)
        .iter()
        .filter(|deadline| deadline.is_due)
        .for_each(|deadline| output.warn(&deadline.to_string()));
    Ok(())
}
