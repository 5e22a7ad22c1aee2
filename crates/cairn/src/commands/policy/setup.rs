//! `cairn policy setup NAME`. Everybody types the same line until the policy is in force; each time it takes the
//! step that is due, and says who is next.

use crate::args::Setup;
use crate::output::Output;
use crate::output::prompt::{ask, confirm_root, show_proposed};
use cairn_core::date::DAY;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::text::count;
use cairn_publish::repository::Repository;
use cairn_sign::ceremony::{self, Answers, DEFAULT_PEOPLE, DEFAULT_REPOSITORY, RootAction};
use cairn_sign::key::{Addition, NewKey, Owner};
use cairn_sign::policy::{Proposal, ROOT_DAYS};
use cairn_trust::directory::{Evidence, TrustFiles};
use cairn_trust::expiry;
use cairn_trust::people::{People, Role};
use cairn_trust::policy::Policy;
use cairn_workspace::Workspace;
use cairn_workspace::trust::now;
use serde_json::json;

pub fn run(workspace: &Workspace, args: &Setup, output: Output) -> Result<()> {
    let root = workspace.root()?;
    let has = |path: &str| root.join(path).exists();
    let answers = if has("trust/root") { None } else { Some(answers(workspace, args)?) };
    join(workspace, args, output)?;
    if let Some(answers) = answers {
        answers.write(workspace.root()?)?;
        let people = people(workspace)?;
        let joined: Vec<&str> = people.with(Role::Root).map(|person| person.id.as_str()).collect();
        let size = answers.people.unwrap_or(DEFAULT_PEOPLE);
        if joined.len() < size as usize {
            let text = format!("{} of {size} people have joined: {}", joined.len(), joined.join(", "));
            output.result(&text, json!({"event": "joined", "people": joined, "size": size}));
            pass_on(output);
            return Ok(());
        }
        if !has("trust/policy.toml") {
            if answers.repository.is_none() {
                output.warn(&format!(
                    "nobody gave --repository, so votes will name {DEFAULT_REPOSITORY}; \
                     changing that later voids them"
                ));
            }
            ceremony::write_policy(
                workspace.root()?,
                answers.repository.as_deref().unwrap_or(DEFAULT_REPOSITORY),
                &people,
            )?;
        }
    }
    sign(workspace, workspace.proposal()?, args, output)?;
    Answers::forget(workspace.root()?);
    conclude(workspace, args, output)
}

/// Options, else what the first participant answered, else new answers.
fn answers(workspace: &Workspace, args: &Setup) -> Result<Answers> {
    let kept = Answers::read(workspace.root()?)?;
    let (mut people, mut repository) =
        (args.people.or(kept.people), args.repository.clone().or(kept.repository));
    if people.is_none()
        && let Some(answer) = ask(&format!("How many people are in the team? [{DEFAULT_PEOPLE}]"))?
    {
        let size = if answer.is_empty() { Some(DEFAULT_PEOPLE) } else { answer.parse().ok() };
        people = Some(
            size.filter(|size| (2..=100).contains(size))
                .ok_or_else(|| Failure::usage("a team has 2 to 100 people"))?,
        );
    }
    let has_policy = workspace.root()?.join("trust/policy.toml").exists();
    if repository.is_none() && !has_policy {
        let answer =
            ask(&format!("Under which name will images be published (HOST/PATH)? [{DEFAULT_REPOSITORY}]"))?;
        repository = answer.map(|name| if name.is_empty() { DEFAULT_REPOSITORY.to_owned() } else { name });
    }
    // Without a terminal, the defaults have to be asked for.
    if !has_policy && (people.is_none() || repository.is_none()) {
        let question =
            format!("Use the defaults ({DEFAULT_PEOPLE} people, {DEFAULT_REPOSITORY}) for what is missing?");
        args.consent.agree(&question, Failure::usage("--people or --repository is missing"))?;
    }
    let invalid = |why: Failure| Failure {
        hints: why.hints,
        ..Failure::usage("this would not be a valid policy").cause(why.what)
    };
    let repository = repository.as_deref().map(Repository::parse).transpose().map_err(invalid)?;
    Ok(Answers { people, repository: repository.map(|repository| repository.place) })
}

fn people(workspace: &Workspace) -> Result<People> {
    TrustFiles::read(&Evidence::tree(workspace.root()?))
        .and_then(|files| files.people())
        .map_err(doing("use trust/"))
}

/// Adds the person, or a key that they name and do not have yet.
fn join(workspace: &Workspace, args: &Setup, output: Output) -> Result<()> {
    let people = people(workspace)?;
    let me = people.get(&args.person);
    let key = match (&args.gpg, &args.ssh) {
        (None, None) if me.is_some() => return Ok(()),
        (None, None) => NewKey::own()?,
        (gpg, ssh) => NewKey::named(gpg.as_deref(), ssh.as_deref())?,
    };
    if me.is_some_and(|me| me.keys.iter().any(|listed| listed.fingerprint == key.fingerprint)) {
        return Ok(());
    }
    let mut organisation = args.organisation.clone();
    if organisation.is_none() && me.is_none() {
        let missing = || Failure::usage("which organisation do you belong to?").hint("--organisation NAME");
        organisation = Some(ask("Your organisation, in one word:")?.ok_or_else(missing)?);
    }
    let roles = ["maintainer", "reviewer", "reproducer", "root"].map(str::to_owned).to_vec();
    let owner = Owner { person: args.person.clone(), name: None, organisation, roles };
    let addition =
        Addition::check(workspace.root()?, &owner, &key, None, ceremony::algorithms(), now()?, &output)?;
    addition.prove()?;
    addition.write().map(drop)
}

/// Signs the root that is collecting signatures, or a new one if `trust/` has changed or the root is about to expire.
fn sign(workspace: &Workspace, mut proposal: Proposal, args: &Setup, output: Output) -> Result<()> {
    let me = &args.person;
    let (root, is_new) = match proposal.current().cloned() {
        None => (proposal.draft(None, ROOT_DAYS)?, true),
        Some(root) => match RootAction::choose(root.version, proposal.is_pending(), root.expires - now()?) {
            RootAction::Renew => (proposal.draft(None, ROOT_DAYS)?, true),
            RootAction::Sign if proposal.awaited(&root).contains(me) => (root, false),
            RootAction::Sign | RootAction::Keep => return Ok(()),
        },
    };
    if is_new {
        proposal.check_names()?;
    }
    let seen = confirm_root(workspace.root()?, &proposal, &root, me, args.consent)?;
    if is_new {
        proposal.propose(&root)?;
        show_proposed(&root, output);
    }
    proposal.sign(seen, args.ssh.as_deref())?;
    let event = json!({"event": "root-signed", "version": root.version, "person": me});
    output.result(&format!("{me} signed root {}", root.version), event);
    Ok(())
}

fn conclude(workspace: &Workspace, args: &Setup, output: Output) -> Result<()> {
    let proposal = workspace.proposal()?;
    let (root, repository) = (proposal.to_sign()?, &proposal.policy.repository);
    if args
        .repository
        .as_deref()
        .is_some_and(|given| Repository::parse(given).is_ok_and(|given| given.place != *repository))
    {
        output.warn(&format!("--repository has no effect: trust/policy.toml names {repository}"));
    }
    let awaited = proposal.awaited(root);
    if proposal.is_pending() && !awaited.is_empty() {
        output.note(&format!(
            "Root {} is not in force yet. These people have not signed it: {}",
            root.version,
            awaited.join(", ")
        ));
        pass_on(output);
        return Ok(());
    }
    let trust = workspace.trust()?;

    let roots: Vec<&str> = trust.root.people.keys().map(String::as_str).collect();
    output.result(
        &format!("root {} is in force for {}", trust.root.version, roots.join(", ")),
        json!({"event": "root-in-force", "version": trust.root.version, "fingerprint": trust.known.digest}),
    );
    output.note(&lifetime(&trust.policy));
    output.note(&format!("Users need its fingerprint: {}", trust.known.digest));
    output.note(
        "Commit trust/. Each image needs a proposal, a review, votes and a snapshot. To see what is next:",
    );
    output.note(&format!("    cairn status --as {}", args.person));
    Ok(())
}

/// What the snapshot's lifetime costs the team, and what it costs users.
fn lifetime(policy: &Policy) -> String {
    let days = policy.maximum_age.snapshot_days;
    let [lasts, interval] =
        [days, days - (expiry::notice(days) / DAY) as u32].map(|days| count(days as usize, "day"));
    format!(
        "A snapshot lasts {lasts}, so {} must renew it every {interval}; once it expires, users are refused.\n\
         A site can hide a withdrawal for up to {lasts}. To change this, edit snapshot-days in trust/policy.toml.",
        count(policy.snapshot.threshold, "maintainer")
    )
}

fn pass_on(output: Output) {
    output.note("Commit and push trust/. Then each of the others pulls, and types:");
    output.note("    cairn policy setup NAME");
}
