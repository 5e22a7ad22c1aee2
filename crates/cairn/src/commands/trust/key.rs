//! `cairn key`: who is trusted with what, and changing that.

use super::{ask, load, now, proposal};
use crate::args::{Global, KeyAdd, KeyCommand, KeysOf};
use crate::error::Result;
use crate::output::Output;
use crate::project::Project;
use cairn_core::date;
use cairn_core::json::Value;
use cairn_sign::key::lifetime::Keys;
use cairn_sign::key::{Addition, NewKey, Owner};
use cairn_trust::folder::TrustFiles;
use cairn_trust::policy::Algorithms;

pub fn run(global: &Global, command: &KeyCommand, output: Output) -> Result<()> {
    let project = Project::find(global)?;
    match command {
        KeyCommand::List => list(global, &project, output),
        KeyCommand::Add(args) => {
            let KeyAdd { person, gpg, ssh, name, organisation, roles, not_after } = args.clone();
            let (key, owner) =
                (NewKey::named(gpg.as_deref(), ssh.as_deref())?, Owner { person, name, organisation, roles });
            let addition = Addition::check(
                &project.root,
                &owner,
                &key,
                not_after.as_deref(),
                Algorithms::all(),
                now()?,
                &output,
            )?;
            output.note(&format!("{}: added {}", addition.write()?.display(), key.fingerprint));
            output.note("Next: cairn policy propose, and then enough roots run cairn policy sign");
            Ok(())
        }
        KeyCommand::Renew { keys, not_after } => {
            change(global, &project, keys, output, |keys| keys.renew(not_after.as_deref(), &output))
        }
        KeyCommand::Retire(keys) => change(global, &project, keys, output, |keys| keys.retire()),
        KeyCommand::Revoke(keys) => change(global, &project, keys, output, |keys| keys.revoke()),
    }
}

/// Edits `trust/` and proposes the root for that.
fn change(
    global: &Global,
    project: &Project,
    args: &KeysOf,
    output: Output,
    edit: impl FnOnce(Keys<'_>) -> Result<TrustFiles>,
) -> Result<()> {
    let before = proposal(global, project)?;
    let (after, root) = before.amend(edit(Keys::of(&before, &args.person, args.key.as_deref())?)?)?;
    ask::show_changes(project, &after, &root);
    println!("root {}", root.version);
    output.note("Commit trust/. This takes effect when enough roots have run: cairn policy sign --as PERSON");
    Ok(())
}

fn list(global: &Global, project: &Project, output: Output) -> Result<()> {
    let trust = load(global, project)?;
    let now = now()?;
    for person in trust.people.iter() {
        let roles: Vec<String> = person.roles.iter().map(|r| format!("{r:?}").to_lowercase()).collect();
        for key in &person.keys {
            let state = match key.revoked {
                Some(day) if !key.kept.is_empty() => format!("retired on {}", date::show(day.0)),
                Some(day) => format!("revoked on {}", date::show(day.0)),
                None if now < key.not_before.0 => format!("from {}", date::show(key.not_before.0)),
                None if now >= key.not_after.0 => format!("ended on {}", date::show(key.not_after.0)),
                None => format!("until {}", date::show(key.not_after.0)),
            };
            if output.json {
                let value = Value::object([
                    ("person", Value::from(person.id.as_str())),
                    ("organisation", person.organisation.as_str().into()),
                    ("roles", Value::strings(roles.clone())),
                    ("key", key.fingerprint.as_str().into()),
                    ("state", state.into()),
                ]);
                println!("{}", value.visible());
            } else {
                println!(
                    "{} ({})  {}  {}  {state}",
                    person.id,
                    person.organisation,
                    roles.join(" "),
                    key.fingerprint
                );
            }
        }
    }
    Ok(())
}
