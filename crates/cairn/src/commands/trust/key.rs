//! `cairn key`: who is trusted with what, and adding somebody.

use super::{load, now};
use crate::args::{Global, KeyAdd, KeyCommand};
use crate::error::Result;
use crate::output::Output;
use crate::project::Project;
use cairn_core::json::Value;
use cairn_sign::key::{self, NewKey};
use cairn_trust::date;

pub fn run(global: &Global, command: &KeyCommand, output: Output) -> Result<()> {
    let project = Project::find(global)?;
    match command {
        KeyCommand::List => list(global, &project, output),
        KeyCommand::Add(args) => {
            let KeyAdd { person, gpg, ssh, name, organisation, roles, not_after } = args.clone();
            let key = NewKey { person, gpg, ssh, name, organisation, roles, not_after };
            key::add(&project.root, &key, now()?, &output)
        }
    }
}

fn list(global: &Global, project: &Project, output: Output) -> Result<()> {
    let trust = load(global, project)?;
    let now = now()?;
    for person in trust.people.iter() {
        let roles: Vec<String> = person.roles.iter().map(|r| format!("{r:?}").to_lowercase()).collect();
        for key in &person.keys {
            let state = match key.revoked {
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
