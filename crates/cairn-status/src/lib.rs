//! Everything that is due, and the commands that do it. [`agenda`] knows the signatures; the rest adds what needs
//! git, publishers or the live site.

#![forbid(unsafe_code)]

pub mod agenda;
mod cost;
pub mod impact;
mod pins;
mod repairs;
mod sites;

pub use cost::Impact;

use crate::agenda::{Agenda, Duty};
use cairn_client::publishers::Download;
use cairn_core::{Failure, Result};
use cairn_sign::signer::{Signer, current_person};
use cairn_trust::{Gate, Status};
use cairn_workspace::Workspace;
use std::collections::{BTreeMap, BTreeSet};

/// The options of `cairn status`.
pub struct StatusOptions<'a> {
    pub person: Option<&'a str>,
    /// The packages whose impact is wanted.
    pub names: &'a [String],
    /// The places where users get the images. By default, the policy's repository.
    pub sites: &'a [String],
    pub offline: bool,
}

#[derive(Default)]
pub struct Overview {
    /// Of the workspace's platform.
    pub verdicts: Vec<Status>,
    pub other_verdicts: Vec<Status>,
    /// What is wrong beyond missing signatures.
    pub problem: Option<String>,
    pub change: Option<Impact>,
    pub agenda: Agenda,
    /// Advice that needs a person's judgement, and so is not a command.
    pub notes: Vec<String>,
    /// Commands by person.
    pub next: BTreeMap<String, Vec<String>>,
}

pub fn overview(workspace: &Workspace, options: &StatusOptions<'_>) -> Result<Overview> {
    let mut overview = Overview::default();
    overview.agenda.tasks = repairs::conflicts(workspace.root()?);
    if !overview.agenda.tasks.is_empty() {
        overview.problem = Some("Nothing can be judged until the merge conflicts are resolved.".to_owned());
        overview.next = next(workspace, None, &overview.agenda, options.person)?;
        return Ok(overview);
    }
    // Unlike a fault in trust/, these are not something to report and go on from.
    workspace.tree().and(workspace.digests())?;
    let open = || workspace.gate_with(Download::IfPossible.unless(options.offline));
    let mut gate = match open() {
        Ok(gate) => gate,
        Err(failure) => return status_without_gate(workspace, failure, options.person),
    };
    let mut sites = sites::Sites::download(workspace, &gate, options)?;
    if sites.bring_bad_news(&gate) {
        gate = open()?;
        sites.collect_own(&gate);
    }
    add_verdicts(workspace, &mut overview, &gate, options.names)?;
    let me = add_agenda(workspace, &mut overview, &gate, options.person)?;
    let me = me.as_deref();
    overview.agenda.tasks.extend(pins::tasks(workspace, &gate)?);
    overview.notes.extend(pins::notes(&gate));
    let publishing = sites.compare(workspace, &gate, &mut overview)?;
    overview.agenda.tasks.sort_by_key(|task| task.duty);
    overview.next = next(workspace, Some(&gate), &overview.agenda, me)?;
    if let Some(me) = me {
        check_key(workspace, &gate, me, &mut overview)?;
    }
    if !publishing.is_empty() && !overview.agenda.has_any(Duty::Recover) {
        // Users hear of objections before anything else is done.
        overview.next.entry(me.unwrap_or("this machine").to_owned()).or_default().splice(..0, publishing);
    }
    Ok(overview)
}

fn add_verdicts(workspace: &Workspace, overview: &mut Overview, gate: &Gate, names: &[String]) -> Result<()> {
    let [own, other] = [gate, gate.on(workspace.platform().other())];
    for (gate, verdicts) in [(own, &mut overview.verdicts), (other, &mut overview.other_verdicts)] {
        for name in gate.recorded().keys() {
            let verdict = gate.verdict(name);
            verdicts.push(verdict.status());
            if verdict.status() == Status::Refused && overview.problem.is_none() {
                let on = gate.platform().unless_default().map(|one| format!(" on {one}")).unwrap_or_default();
                overview.problem = Some(format!("{name} is refused{on}: {}", verdict.summary()));
            }
        }
    }
    overview.change = Impact::of(workspace, gate, workspace.lookup()?.find_all(names)?)?;
    Ok(())
}

/// Returns the person who is asking.
fn add_agenda(
    workspace: &Workspace,
    overview: &mut Overview,
    gate: &Gate,
    named: Option<&str>,
) -> Result<Option<String>> {
    let Ok(judge) = gate.judge() else {
        overview.agenda = match workspace.root()?.join("trust/root").exists() {
            true => Agenda::of_root(&workspace.proposal()?),
            false => Agenda::of_ceremony(workspace.root()?)?,
        };
        return Ok(named.map(str::to_owned));
    };
    let proposal = workspace
        .proposal()
        .map_err(|why| repairs::restore_trust(workspace).into_iter().fold(why, Failure::hint))?;
    let me = match named {
        // A newcomer is not in the root in force yet.
        Some(id) if proposal.people.get(id).is_some() => Some(id.to_owned()),
        _ => current_person(gate, named)?,
    };
    overview.agenda = Agenda::of_tree(&proposal, gate, workspace.store()?, me.as_deref())?;
    overview.agenda.tasks.extend(repairs::ignored_files(workspace, &overview.agenda)?);
    overview.agenda.tasks.extend(repairs::lost_snapshot(workspace, judge)?);
    overview.agenda.tasks.extend(repairs::lost_people(workspace, &proposal));
    overview.notes.extend(repairs::undo_steps_back(workspace, gate, &mut overview.agenda)?);
    if proposal.is_pending() {
        overview.notes.extend(repairs::refusing_a_root(workspace));
    }
    Ok(me)
}

/// No root is in force. Fails with the gate's `failure` unless a command can change that.
fn status_without_gate(workspace: &Workspace, failure: Failure, me: Option<&str>) -> Result<Overview> {
    let problem = Some(format!("Nothing is trusted: {}", failure.causes.join("; ")));
    let mut overview = Overview { problem, ..Overview::default() };
    match workspace.proposal() {
        Ok(proposal) if proposal.accepted.is_some() || proposal.is_first_ceremony() => {
            overview.agenda = Agenda::of_root(&proposal);
            overview.agenda.tasks.extend(repairs::lost_people(workspace, &proposal));
            overview.notes.extend(repairs::refusing_a_root(workspace));
        }
        // Signing cannot repair a rollback.
        _ => return Err(repairs::restore_trust(workspace).into_iter().fold(failure, Failure::hint)),
    }
    if overview.agenda.tasks.is_empty() {
        return Err(failure);
    }
    overview.next = next(workspace, None, &overview.agenda, me)?;
    Ok(overview)
}

/// The commands of `me`, or else of everybody.
fn next(
    workspace: &Workspace,
    gate: Option<&Gate>,
    agenda: &Agenda,
    me: Option<&str>,
) -> Result<BTreeMap<String, Vec<String>>> {
    // What this store has built says nothing about other people.
    let own_store = if me.is_some() { Some(&**workspace.store()?) } else { None };
    let everybody = agenda.tasks.iter().flat_map(|task| &task.people).map(String::as_str);
    let mut people: BTreeSet<&str> = me.map_or_else(|| everybody.collect(), |me| [me].into());
    if people.is_empty() {
        people.insert("YOUR-NAME");
    }
    let mut next = BTreeMap::new();
    for person in people {
        next.insert(person.to_owned(), agenda.commands(gate, person, own_store)?);
    }
    next.retain(|_, commands| !commands.is_empty());
    Ok(next)
}

/// Adds a note if the person is asked to sign, and has no key here. Only the owner knows whether it is lost or just
/// elsewhere, unless they have replaced it already.
fn check_key(workspace: &Workspace, gate: &Gate, me: &str, overview: &mut Overview) -> Result<()> {
    let (Ok(judge), Some(commands)) = (gate.judge(), overview.next.get_mut(me)) else { return Ok(()) };
    let Some(person) = judge.trust.people.get(me) else { return Ok(()) };
    let signs = |command: &String| command.contains(" sign ") && !command.contains(" policy ");
    let must_sign = commands.iter().any(|command| signs(command) || command.contains(" review "));
    if !must_sign || Signer::find(&judge.trust, person, None, judge.now).is_ok() {
        return Ok(());
    }
    let proposal = workspace.proposal()?;
    let mut proposed = proposal.people.get(me).into_iter().flat_map(|person| &person.keys);
    if proposed.any(|key| judge.trust.people.owner(&key.fingerprint).is_none()) {
        commands.retain(|command| !signs(command));
        overview.next.retain(|_, commands| !commands.is_empty());
        overview.notes.push(format!("The new key of {me} can sign once the next root is in force."));
    } else if let Some(old) = person.keys.iter().find(|key| key.is_valid(judge.now)) {
        overview.notes.push(format!(
            "No key of {me} was found here. If it is in a file, sign with --ssh-key FILE. If it is lost, replace it: \
             cairn key add {me} --ssh NEW.pub && cairn key retire {me} --key {}",
            old.fingerprint
        ));
    }
    Ok(())
}
