//! `cairn policy setup NAME`: a team's first policy. Everybody types the same line until it is in force;
//! each time it takes the step that is due, and says who is next.

use super::{load, now};
use crate::args::{Global, Setup};
use crate::error::{Failure, Result, doing};
use crate::output::Output;
use crate::project::Project;
use cairn_core::atomic::write_whole;
use cairn_sign::key::{self, NewKey, own_key};
use cairn_sign::policy::{self, first_policy, has_signed, is_current};
use cairn_trust::date::{self, DAY};
use cairn_trust::folder::{TrustFiles, read_root, root_versions};
use cairn_trust::people::{People, Role};
use cairn_trust::policy::Policy;
use std::collections::BTreeSet;
use std::io::{self, IsTerminal, Write};

/// After that somebody has to look at the list of people anyway.
const KEY_DAYS: i64 = 2 * 365;

pub fn run(global: &Global, project: &Project, args: &Setup, output: Output) -> Result<()> {
    let me = &args.person;
    if !project.root.join("trust/keys").join(me).join("person.toml").exists() {
        join(project, args, output)?;
    }
    let files = TrustFiles::read(&project.root).map_err(doing("read trust/"))?;
    let people = files.people().map_err(doing("use trust/"))?;
    let joined: Vec<&str> = people.with(Role::Root).map(|person| person.id.as_str()).collect();
    if joined.len() < args.people as usize {
        println!("{} of {} people have joined: {}", joined.len(), args.people, joined.join(", "));
        return pass_on(output);
    }
    let mut versions = root_versions(&project.root).map_err(doing("read trust/root"))?;
    if !is_current(&project.root, &files, versions.last().copied())? {
        propose(project, args, &people, versions.last().copied(), output)?;
        versions = root_versions(&project.root).map_err(doing("read trust/root"))?;
    }
    let newest = versions.last().copied().unwrap_or(1);
    if !has_signed(&project.root, newest, me)? {
        policy::sign(&project.root, me, None, now()?, &output.silent())?;
        println!("{me} signed root {newest}");
    }
    if let Err(failure) = load(global, project) {
        output.note(&format!("Not in force yet: {}", failure.causes.join("; ")));
        return pass_on(output);
    }
    println!("root {newest} is in force for {}", joined.join(", "));
    output.note("Commit trust/. Then build, and vouch for what you built:");
    output.note(&format!("    cairn build core/zlib && cairn sign --as {me}"));
    output.note(
        "An image, and each one below it, also needs a proposal, another person's review and a snapshot:",
    );
    output.note("    cairn sign --propose NAME;  cairn sign --review NAME;  cairn sign --snapshot");
    Ok(())
}

fn pass_on(output: Output) -> Result<()> {
    output.note("Commit and push trust/. Then each of the others pulls, and types:");
    output.note("    cairn policy setup NAME");
    Ok(())
}

/// The next root document: most of the people must agree to the one after it.
fn propose(
    project: &Project,
    args: &Setup,
    people: &People,
    last: Option<i64>,
    output: Output,
) -> Result<()> {
    let path = project.root.join("trust/policy.toml");
    if !path.exists() {
        let organisations: BTreeSet<&str> =
            people.iter().map(|person| person.organisation.as_str()).collect();
        let text = first_policy(&args.repository, organisations.len());
        // What could not be loaded again is not written.
        Policy::parse(&text, people)
            .map_err(|e| Failure::usage("this would not be a valid policy").because(&e))?;
        write_whole(&path, text.as_bytes())?;
    }
    let before = last.and_then(|version| read_root(&project.root, version).ok());
    let threshold = match before {
        Some((root, _)) => u32::try_from(root.threshold).unwrap_or(u32::MAX),
        None => args.people / 2 + 1,
    };
    println!("root {}", policy::propose(&project.root, threshold, 365, now()?, &output.silent())?);
    Ok(())
}

/// Writes the person's public key and roles.
fn join(project: &Project, args: &Setup, output: Output) -> Result<()> {
    let (gpg, ssh) = match (&args.gpg, &args.ssh) {
        (None, None) => own_key()?,
        given => (given.0.clone(), given.1.clone()),
    };
    let organisation = match &args.organisation {
        Some(organisation) => organisation.clone(),
        None => ask("Your organisation, in one word (its people count as one): ")?,
    };
    let roles = ["maintainer", "reviewer", "reproducer", "root"].map(str::to_owned).to_vec();
    let key = NewKey {
        person: args.person.clone(),
        gpg,
        ssh,
        name: None,
        organisation: Some(organisation),
        roles,
        not_after: date::show(now()? + KEY_DAYS * DAY),
    };
    key::add(&project.root, &key, now()?, &output.silent())
}

fn ask(question: &str) -> Result<String> {
    if !io::stdin().is_terminal() {
        return Err(Failure::usage("which organisation do you belong to?").hint("--organisation NAME"));
    }
    eprint!("{question}");
    io::stderr().flush().map_err(doing("ask"))?;
    let mut line = String::new();
    io::stdin().read_line(&mut line).map_err(doing("read the answer"))?;
    Ok(line.trim().to_owned())
}
