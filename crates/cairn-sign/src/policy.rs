//! Proposing and signing the root documents that make people and policy trusted.

use crate::signature_file;
use crate::signer::Signer;
use cairn_core::atomic::write_whole;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::report::Report;
use cairn_trust::date::DAY;
use cairn_trust::envelope::Keyring;
use cairn_trust::folder::{self, FolderError, TrustFiles, root_folder};
use cairn_trust::people::{People, Person, Role};
use cairn_trust::policy::Policy;
use cairn_trust::statement::{Root, Statement};
use std::path::Path;

/// The files below `trust/` as they are now, found to be a policy that verifiers can use.
struct Proposal {
    files: TrustFiles,
    people: People,
    policy: Policy,
    keyring: Keyring,
}

impl Proposal {
    fn read(tree: &Path) -> Result<Proposal> {
        let files = TrustFiles::read(tree).map_err(doing("read trust/"))?;
        let unusable = |e: FolderError| {
            let failure = doing("use trust/")(&e);
            match e {
                FolderError::NoText { .. } => failure.hint("save it as UTF-8 without a byte order mark"),
                _ => failure,
            }
        };
        let people = files.people().map_err(unusable)?;
        let policy = files.policy(&people).map_err(unusable)?;
        let keyring = files.keyring(&people, &policy).map_err(unusable)?;
        Ok(Proposal { files, people, policy, keyring })
    }

    /// What nobody needs would have to lie in every clone, too, as it is now.
    fn without_strangers(&self, last: Option<&Root>) -> Result<()> {
        let listed = |path: &str| last.is_some_and(|root| root.files.iter().any(|(known, _)| known == path));
        match self.files.strangers(&self.people).into_iter().find(|path| !listed(path)) {
            Some(path) => {
                Err(Failure::failed(format!("trust/{path} is neither the policy nor named by a person.toml"))
                    .hint(format!("mv trust/{path} somewhere else")))
            }
            None => Ok(()),
        }
    }
}

/// Writes the next root document over the files as they are now. Returns its version.
pub fn propose(tree: &Path, threshold: u32, days: u32, now: i64, output: &dyn Report) -> Result<i64> {
    let proposal = Proposal::read(tree)?;
    let versions = folder::root_versions(tree).map_err(doing("read trust/root"))?;
    let last = versions.last().copied().unwrap_or(0);
    let before = folder::read_root(tree, last).ok().map(|(root, _)| root);
    proposal.without_strangers(before.as_ref())?;
    let people = &proposal.people;
    let live = |p: &Person| -> Vec<String> {
        p.keys
            .iter()
            .filter(|k| k.revoked.is_none() && k.not_after.0 > now)
            .map(|k| k.fingerprint.clone())
            .collect()
    };
    let roots: Vec<(String, Vec<String>)> = people
        .with(Role::Root)
        .map(|p| (p.id.clone(), live(p)))
        .filter(|(_, keys)| !keys.is_empty())
        .collect();
    if threshold < 1 || threshold as usize > roots.len() {
        return Err(Failure::usage(format!(
            "the threshold must be between 1 and {}, the people with the role root",
            roots.len()
        )));
    }
    let root = Root {
        version: last + 1,
        expires: now + i64::from(days) * DAY,
        threshold: i64::from(threshold),
        people: roots,
        files: proposal.files.digests(),
    };
    let path = root_folder(tree, root.version).join("root.json");
    let (version, need) = (root.version, root.threshold);
    write_whole(&path, &Statement::Root(root).to_bytes())?;
    output.note(&format!(
        "{}: now {need} of the roots, old and new: cairn policy sign --as PERSON",
        path.display()
    ));
    Ok(version)
}

/// Adds a signature to the newest root document.
pub fn sign(tree: &Path, person: &str, ssh_key: Option<&Path>, now: i64, output: &dyn Report) -> Result<()> {
    let versions = folder::root_versions(tree).map_err(doing("read trust/root"))?;
    let newest = *versions.last().ok_or_else(|| {
        Failure::failed("there is no root document to sign").hint("cairn policy propose --threshold K")
    })?;
    let (root, _) = folder::read_root(tree, newest).map_err(doing("read the root document"))?;
    let Proposal { files, people, policy, keyring } = Proposal::read(tree)?;
    let person = people
        .get(person)
        .ok_or_else(|| Failure::usage(format!("nobody in trust/keys is called {person}")))?;
    // Nobody signs a list of files that are not the ones he sees.
    files.check(&root).map_err(|e| {
        Failure::failed("trust/ changed since the root document was proposed")
            .because(&e)
            .hint("cairn policy propose")
    })?;
    let trust = tree.join("trust");
    let signer = Signer::find(person, ssh_key, &trust, &policy, now)?;
    let (folder, name) = (root_folder(tree, newest), signer.file_name("root"));
    signature_file::write(&signer, (&keyring, &policy.algorithms), &folder, &name, &Statement::Root(root))?;
    output.note(&format!("{}", folder.join(name).display()));
    Ok(())
}

/// How the policy begins, with an explanation of each line in docs/trust.md.
const EXAMPLE: &str = include_str!("../../../docs/policy.toml");

/// The example, with the one rule that a small team can keep.
pub fn first_policy(repository: &str, organisations: usize) -> String {
    let (head, _) = EXAMPLE.split_once("[groups.default]").unwrap_or((EXAMPLE, ""));
    let head: String =
        head.lines().skip_while(|line| line.starts_with('#')).fold(String::new(), |text, line| {
            let line = if line.starts_with("repository = ") {
                format!("repository = \"{repository}\"")
            } else {
                line.to_owned()
            };
            text + &line + "\n"
        });
    format!(
        "# Who must vouch for an image. docs/trust.md says what each line means.\n{head}[groups.default]\n\
         maintainers = 1\nreviewers = 1\nreproducers = 2\norganisations = {}\n",
        organisations.clamp(1, 2)
    )
}

/// Whether the newest root document is about the files as they are.
pub fn is_current(tree: &Path, files: &TrustFiles, newest: Option<i64>) -> Result<bool> {
    let Some(newest) = newest else { return Ok(false) };
    let (root, _) = folder::read_root(tree, newest).map_err(doing("read the root document"))?;
    Ok(files.check(&root).is_ok())
}

/// Whether the person has a signature file beside this root document.
pub fn has_signed(tree: &Path, version: i64, person: &str) -> Result<bool> {
    let folder = root_folder(tree, version);
    let names = folder::signature_names(&folder).map_err(doing("read the root's signatures"))?;
    Ok(names.iter().any(|name| name.split('.').next() == Some(person)))
}
