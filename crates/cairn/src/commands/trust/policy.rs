//! `cairn policy`: the root documents that make people and policy trusted.

use super::{Context, load, now, setup};
use crate::args::{Global, PolicyCommand};
use crate::error::Result;
use crate::output::Output;
use crate::project::Project;
use cairn_core::text::visible_line;
use cairn_sign::{export, policy};
use cairn_trust::date;

pub fn run(global: &Global, command: &PolicyCommand, output: Output) -> Result<()> {
    let project = Project::find(global)?;
    match command {
        PolicyCommand::Show => show(global, &project),
        PolicyCommand::Setup(args) => setup::run(global, &project, args, output),
        PolicyCommand::Propose(args) => {
            println!("root {}", policy::propose(&project.root, args.threshold, args.days, now()?, &output)?);
            Ok(())
        }
        PolicyCommand::Sign(args) => {
            policy::sign(&project.root, &args.person, args.ssh_key.as_deref(), now()?, &output)
        }
        PolicyCommand::Export { dir, mirrors } => {
            let context = Context::open(global)?;
            export::run(&context.gate()?, dir, mirrors, &output)
        }
    }
}

fn show(global: &Global, project: &Project) -> Result<()> {
    let trust = load(global, project)?;
    let people: Vec<_> = trust.root.people.iter().map(|(id, _)| id.as_str()).collect();
    println!("root {}: {}", trust.root.version, trust.known.digest);
    println!("  {} of {} sign the next one", trust.root.threshold, people.join(", "));
    println!("  until {}", date::show(trust.root.expires));
    println!("repository {}", visible_line(&trust.policy.repository));
    for person in trust.people.iter() {
        println!("  {} ({}), {} keys", person.id, person.organisation, person.keys.len());
    }
    Ok(())
}
