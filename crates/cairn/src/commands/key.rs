//! `cairn key`: who is trusted with what, and changing that.

use crate::args::{KeyAdd, KeyCommand, KeySelection};
use crate::output::{Output, prompt};
use cairn_core::date;
use cairn_core::failure::Result;
use cairn_review::history::earlier;
use cairn_sign::key::lifetime::Keys;
use cairn_sign::key::{Addition, NewKey, Owner};
use cairn_trust::directory::TrustFiles;
use cairn_trust::policy::Algorithms;
use cairn_workspace::Workspace;
use cairn_workspace::trust::now;
use serde_json::json;

pub fn run(workspace: &Workspace, command: &KeyCommand, output: Output) -> Result<()> {
    match command {
        KeyCommand::List => list(workspace, output),
        KeyCommand::Add(args) => {
            workspace.require_chosen()?;
            let KeyAdd { person, gpg, ssh, name, organisation, roles, not_after } = args.clone();
            let (key, owner) =
                (NewKey::named(gpg.as_deref(), ssh.as_deref())?, Owner { person, name, organisation, roles });
            let addition = Addition::check(
                workspace.root()?,
                &owner,
                &key,
                not_after.as_deref(),
                Algorithms::all(),
                now()?,
                &output,
            )?;
            output.note(&format!("{}: added {}", addition.write()?.display(), key.fingerprint));
            output.note("Next: cairn policy propose, and then enough root signers run cairn policy sign");
            Ok(())
        }
        KeyCommand::Renew { keys, not_after } => {
            change(workspace, keys, output, |keys| keys.renew(not_after.as_deref(), &output))
        }
        KeyCommand::Retire(keys) => change(workspace, keys, output, |keys| keys.retire()),
        KeyCommand::Revoke(keys) => change(workspace, keys, output, |keys| keys.revoke()),
    }
}

/// Edits `trust/` and proposes the root for that.
fn change(
    workspace: &Workspace,
    args: &KeySelection,
    output: Output,
    edit: impl FnOnce(Keys<'_>) -> Result<TrustFiles>,
) -> Result<()> {
    workspace.require_chosen()?;
    let before = workspace.proposal()?;
    let (after, root) = before.amend(edit(Keys::of(&before, &args.person, args.key.as_deref())?)?)?;
    let tree = workspace.root()?;
    eprintln!("{}", after.changes(&root, &|path, hash| earlier(tree, path, hash)).join("\n"));
    prompt::show_proposed(&root, output);
    output.note(
        "Commit trust/. This takes effect when enough root signers have run: cairn policy sign --as PERSON",
    );
    Ok(())
}

fn list(workspace: &Workspace, output: Output) -> Result<()> {
    let trust = workspace.trust()?;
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
            let (id, organisation, key) = (&person.id, &person.organisation, &key.fingerprint);
            let event = json!({"person": id, "organisation": organisation, "roles": roles, "key": key, "state": state});
            output.result(&format!("{id} ({organisation})  {}  {key}  {state}", roles.join(" ")), event);
        }
    }
    Ok(())
}
