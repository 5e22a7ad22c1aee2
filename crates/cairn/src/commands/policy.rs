//! `cairn policy`: the root documents that make people and policy trusted.

mod setup;

use crate::args::PolicyCommand;
use crate::output::{Output, count, prompt, visible_line};
use cairn_core::date;
use cairn_core::failure::Result;

use cairn_publish::export;
use cairn_review::history::earlier;
use cairn_trust::authority::Purpose;
use cairn_trust::policy::Policy;
use cairn_trust::{expiry, freshness};
use cairn_workspace::Workspace;
use cairn_workspace::trust::{Verifier, now};
use serde_json::json;
use std::collections::BTreeMap;

pub fn run(workspace: &Workspace, command: &PolicyCommand, output: Output) -> Result<()> {
    if matches!(command, PolicyCommand::Setup(_) | PolicyCommand::Propose(_) | PolicyCommand::Sign(_)) {
        workspace.require_chosen()?;
        // Each of these commands reports an unusable trust/ in its own way.
        if let (Ok(proposal), Ok(tree)) = (workspace.proposal(), workspace.root()) {
            proposal.recover_copies(&|path, hash| earlier(tree, path, hash))?;
        }
    }
    match command {
        PolicyCommand::Show(_) => show(workspace, output),
        PolicyCommand::Setup(args) => setup::run(workspace, args, output),
        PolicyCommand::Propose(args) => {
            let mut proposal = workspace.proposal()?;
            proposal.check_names()?;
            let root = proposal.draft(args.threshold, args.days)?;
            proposal.propose(&root)?;
            prompt::show_proposed(&root, output);
            output.note(&format!(
                "Next, {} of the root signers, both old and new, must run: cairn policy sign --as PERSON",
                root.threshold
            ));
            Ok(())
        }
        PolicyCommand::Sign(args) => {
            let proposal = workspace.proposal()?;
            let (person, root) = (proposal.person(&args.person)?, proposal.to_sign()?);
            let seen = prompt::confirm_root(workspace.root()?, &proposal, root, &person.id, args.consent)?;
            proposal.sign(seen, args.ssh_key.as_deref())?;
            output.note(&format!("{} signed root {}: commit trust/", person.id, root.version));
            Ok(())
        }
        PolicyCommand::Export { dir, mirrors, digests_only, site } => {
            let verifier = Verifier::open(workspace, &site.options(), &[], Purpose::Check, false)?;
            let request = export::ExportOptions {
                mirrors: &[mirrors.clone(), export::mirrors(&verifier.gate, verifier.publisher_places())]
                    .concat(),
                digests_only: *digests_only,
                manifests: &|name, image| verifier.manifest(name, image),
            };
            export::run(&verifier.gate, dir, &request, &output)?;
            workspace.warn_of_expiry(&verifier.gate);
            Ok(())
        }
    }
}

fn show(workspace: &Workspace, output: Output) -> Result<()> {
    let trust = workspace.trust()?;
    let people: Vec<_> = trust.root.people.keys().map(String::as_str).collect();
    let mut lines = vec![
        format!("root {}: {}", trust.root.version, trust.known.digest),
        format!("  {} of {} sign the next one", trust.root.threshold, people.join(", ")),
        format!("  until {}", date::show(trust.root.expires)),
        format!("repository {}", visible_line(&trust.policy.repository)),
    ];
    for person in trust.people.iter() {
        lines.push(format!("  {} ({}), {}", person.id, person.organisation, count(person.keys.len(), "key")));
    }
    lines.extend(rules(&trust.policy));
    let now = now()?;
    let recent = freshness::recent(&trust, now).unwrap_or_default();
    let snapshot = recent.iter().find(|one| one.is_complete).map(|last| &last.snapshot);
    lines.extend(snapshot.map(|last| expiry::of_snapshot(last, &trust.policy, now).to_string()));
    let event = json!({
        "event": "policy",
        "version": trust.root.version,
        "fingerprint": trust.known.digest,
        "threshold": trust.root.threshold,
        "roots": people,
        "expires": date::show(trust.root.expires),
        "repository": trust.policy.repository,
        "people": Vec::from_iter(trust.people.iter().map(|person| &person.id)),
        "groups": BTreeMap::from_iter(trust.policy.groups()),
        "snapshot_threshold": trust.policy.snapshot.threshold,
        "snapshot_days": trust.policy.maximum_age.snapshot_days,
        "signature_days": trust.policy.maximum_age.signature_days,
        "snapshot": snapshot.map(|last| json!({"number": last.number, "expires": date::show(last.expires)})),
    });
    output.result(&lines.join("\n"), event);
    if let Some(version) = trust.pending {
        output.note(&format!(
            "Root {version} is proposed, and is not in force until it has enough signatures."
        ));
    }
    expiry::of_trust(&trust, now)
        .iter()
        .filter(|deadline| deadline.is_due)
        .for_each(|deadline| output.warn(&deadline.to_string()));
    Ok(())
}

/// In the words of `trust/policy.toml`, with the numbers that it leaves out.
fn rules(policy: &Policy) -> Vec<String> {
    let mut lines = vec!["rules".to_owned()];
    for (name, group) in policy.groups() {
        lines.push(format!(
            "  groups.{}: maintainers {}, reviewers {}, reproducers {}, organisations {}, \
             cpu-vendors {}, engines {}, distributions {}",
            visible_line(name),
            group.maintainers,
            group.reviewers,
            group.reproducers,
            group.organisations,
            group.cpu_vendors,
            group.engines,
            group.distributions
        ));
    }
    let age = &policy.maximum_age;
    lines.push(format!("  snapshot: threshold {}", policy.snapshot.threshold));
    lines.push(format!(
        "  maximum-age: snapshot-days {}, signature-days {}",
        age.snapshot_days, age.signature_days
    ));
    lines
}
