//! Why nobody has signed the definition that lies here, although the package is signed.
//!
//! A definition is every file beside the Containerfile, with its run bit. An editor's file, or
//! a stick that knows no run bits, makes another one of it, and then nobody's vote counts.

use crate::directory::Trust;
use crate::inputs;
use crate::subject::Subject;
use cairn_core::graph::{definition_digest, definition_list};
use cairn_core::tree::{FileEntry, FileKind, Package};

/// Up to so many files, every combination of run bits is tried.
const FEW: usize = 12;

/// The difference from a definition that somebody signed, if that is all; `None` if this one
/// is signed, or none is.
pub fn why(trust: &Trust, package: &Package, subject: &Subject) -> Option<String> {
    let own = trust.definitions.keys().filter(|(_, name)| *name == subject.name);
    let names = Vec::from_iter(own.map(|(definition, _)| *definition));
    if names.is_empty() || names.contains(&subject.definition) {
        return None;
    }
    let text = definition_list(package, &subject.needs);
    let earlier = names.iter().filter_map(|definition| inputs::text(&trust.evidence, definition));
    if let Some(changed) = earlier.filter_map(|old| inputs::only_changed(&old, &text)).min_by_key(Vec::len) {
        let changed: Vec<String> = changed.iter().map(ToString::to_string).collect();
        return Some(format!("only its inputs changed since it was signed: {}", changed.join(", ")));
    }
    let signed = |files: Vec<FileEntry>| {
        let package = Package { files, ..package.clone() };
        names.contains(&definition_digest(&package, &subject.needs))
    };
    let at = |file: &FileEntry| package.path_of(&file.path);
    let list = |files: &[&FileEntry]| files.iter().map(|f| at(f)).collect::<Vec<_>>().join(", ");
    for (left_out, others) in without(&package.files) {
        for changed in run_bits(&others) {
            if signed(with_run_bits(&others, &changed)) {
                let mut parts = Vec::new();
                if !left_out.is_empty() {
                    parts.push(format!("without {}", list(&left_out)));
                }
                let (set, clear): (Vec<&FileEntry>, _) = changed.into_iter().partition(|f| !is_executable(f));
                for (files, bit) in [(set, "executable"), (clear, "not executable")] {
                    if !files.is_empty() {
                        parts.push(format!("with {} {bit}", list(&files)));
                    }
                }
                return Some(format!("the signed definition is this one {}", parts.join(", ")));
            }
        }
    }
    let directory = format!("packages/{}", subject.name);
    Some(format!(
        "{} has changed since it was signed, so nobody signed this definition \
         (to find changed files and run bits: git status --ignored {directory})",
        subject.name
    ))
}

/// The files as they are; without all that look like an editor's or a file manager's; without
/// each single one.
fn without(files: &[FileEntry]) -> Vec<(Vec<&FileEntry>, Vec<&FileEntry>)> {
    let stray = |f: &&FileEntry| {
        let name = f.path.rsplit('/').next().unwrap_or_default();
        name.starts_with(['.', '#']) || name.ends_with(['~', '#'])
    };
    let mut all = vec![(Vec::new(), files.iter().collect()), files.iter().partition(stray)];
    all.extend(files.iter().map(|one| (vec![one], files.iter().filter(|f| *f != one).collect())));
    all
}

/// Files whose run bits may have been changed: every combination of a few, else all or none.
fn run_bits<'a>(files: &[&'a FileEntry]) -> Vec<Vec<&'a FileEntry>> {
    let regular: Vec<&FileEntry> =
        files.iter().copied().filter(|f| matches!(f.kind, FileKind::File { .. })).collect();
    if regular.len() > FEW {
        let (set, clear) = regular.into_iter().partition(|f| is_executable(f));
        return vec![Vec::new(), set, clear];
    }
    let chosen = |bits: usize| {
        let pick = regular.iter().enumerate().filter(|(n, _)| bits & 1 << n != 0);
        pick.map(|(_, file)| *file).collect()
    };
    (0..1 << regular.len()).map(chosen).collect()
}

fn with_run_bits(files: &[&FileEntry], changed: &[&FileEntry]) -> Vec<FileEntry> {
    let flip = |f: &&FileEntry| match &f.kind {
        FileKind::File { digest, executable } if changed.contains(f) => FileEntry {
            path: f.path.clone(),
            kind: FileKind::File { digest: *digest, executable: !executable },
        },
        _ => (*f).clone(),
    };
    files.iter().map(flip).collect()
}

fn is_executable(file: &FileEntry) -> bool {
    matches!(file.kind, FileKind::File { executable: true, .. })
}

/// Files of a package that an editor or a file manager probably left there.
pub fn stray_files(package: &Package) -> impl Iterator<Item = &str> {
    package.files.iter().map(|file| file.path.as_str()).filter(|path| {
        let name = path.rsplit('/').next().unwrap_or_default();
        let endings =
            ["~", "#", ".swp", ".swo", ".kate-swp", ".orig", ".rej", ".bak", ".DS_Store", "Thumbs.db"];
        endings.iter().any(|ending| name.ends_with(ending))
            || name.starts_with(".#")
            || name.starts_with("._")
    })
}
