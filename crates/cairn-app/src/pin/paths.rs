//! The lines that depend on the inside of an image that was replaced.

use std::collections::BTreeMap;

use cairn_build::contents::Contents;
use cairn_core::containerfile::wildcard::glob;
use cairn_core::containerfile::{Instruction, Kind, Word};
use cairn_core::failure::{Result, doing};

use super::{Document, Moved, Outcome};
use crate::images;
use crate::publishers::Publishers;

/// Directories that other distributions merge or prefer. A file of one may be in any other of its row.
const ALIKE: [&[&str]; 4] = [
    &["/usr/bin", "/bin", "/usr/sbin", "/sbin", "/usr/local/bin", "/usr/local/sbin"],
    &["/usr/lib", "/lib", "/lib64", "/usr/lib64", "/usr/local/lib"],
    &["/usr/lib/go", "/usr/local/go"],
    &["/usr", "/usr/local"],
];

/// Commands and targets of other distributions, and what to do instead.
const COMMANDS: [(&[&str], &str); 5] = [
    (&["apk", "apt", "apt-get", "dpkg", "dnf", "yum"], "copy packages in with COPY --from=core/NAME . /"),
    (&["useradd", "groupadd", "usermod"], "use adduser and addgroup, or USER 1000:1000"),
    (&["rustup"], "pallet/rust-dev has its targets and components already"),
    (&["corepack", "yarn"], "install it first, with npm install --global"),
    (&["x86_64-unknown-linux-gnu", "aarch64-unknown-linux-gnu"], "use the target that ends with -musl"),
];

/// `moved` has the new image for each position of an old name.
pub(super) fn translate(
    from: &Publishers<'_>,
    document: &Document,
    moved: &BTreeMap<u32, Moved>,
    outcome: &mut Outcome<'_>,
) {
    for (index, stage) in document.recipe.stages.iter().enumerate() {
        let base = moved.get(&document.origin(index, &stage.base).0.span().start);
        for line in &stage.instructions {
            let problem = base.and_then(|base| untranslatable(document, base, line));
            outcome
                .warnings
                .extend(problem.map(|text| document.at(line.span, &format!("cannot translate {text}"))));
            let Kind::Copy(copy) = &line.kind else { continue };
            let Some((origin, is_unchanged)) = copy.from.as_ref().map(|word| document.origin(index, word))
            else {
                continue;
            };
            let Some(image) = moved.get(&origin.span().start) else { continue };
            let words = &copy.transfer.sources;
            if !is_unchanged {
                words
                    .iter()
                    .chain([&copy.transfer.dest])
                    .for_each(|word| python_version(document, image, word, outcome));
            } else if let Err(why) = sources(from, document, image, words, outcome) {
                outcome
                    .warnings
                    .push(document.at(line.span, &format!("cannot check these paths: {}", why.what)));
            }
        }
    }
}

fn untranslatable(document: &Document, base: &Moved, line: &Instruction) -> Option<String> {
    let text = &document.text[line.span.start as usize..line.span.end as usize];
    let words = || text.split(|c: char| c.is_whitespace() || ";&|(\",".contains(c));
    let is_installed = |name: &str| {
        let installs = document.text.lines().filter_map(|line| line.split_once("npm i"));
        installs
            .flat_map(|(_, rest)| rest.split([' ', '@']).take_while(|word| *word != "&&"))
            .any(|word| word == name)
    };
    let user = match &line.kind {
        Kind::Run(_) => {
            return COMMANDS.iter().find_map(|(names, advice)| {
                Some(format!(
                    "{}: {advice}",
                    words().find(|word| names.contains(word) && !is_installed(word))?
                ))
            });
        }
        Kind::User(user) => user,
        Kind::Copy(copy) => copy.transfer.chown.as_ref()?,
        _ => return None,
    };
    match user.text.split(':').next()? {
        "node" if base.name.ends_with("node-dev") => None,
        user @ ("node" | "nonroot") => Some(format!("the user {user}: write 1000:1000")),
        _ => None,
    }
}

/// Looks each source up in the new image.
fn sources(
    from: &Publishers<'_>,
    document: &Document,
    moved: &Moved,
    words: &[Word],
    outcome: &mut Outcome<'_>,
) -> Result<()> {
    let words: Vec<&Word> = words
        .iter()
        .filter(|word| !word.text.trim_matches(['/', '.']).is_empty() && !word.text.contains('$'))
        .collect();
    if words.is_empty() {
        return Ok(());
    }
    let contents = Contents::read(from.store, &images::fetch(from, &moved.name, moved.digest)?)
        .map_err(doing("read the image"))?;
    let entries = contents.entries();
    let has = |path: &str| {
        let (directory, pattern) =
            path.trim_matches('/').rsplit_once('/').unwrap_or(("", path.trim_matches('/')));
        let fits = |found: &str| {
            found.strip_prefix(directory).is_some_and(|name| glob(pattern, name.trim_start_matches('/')))
        };
        contents.resolve(path.as_bytes()).is_some()
            || entries.iter().any(|entry| fits(&String::from_utf8_lossy(&entry.path)))
    };
    for word in words.into_iter().filter(|word| !has(&word.text)) {
        let path = format!("/{}", word.text.trim_start_matches("./").trim_start_matches('/'));
        let in_row = |row: &&[&str]| {
            let rest = row.iter().rev().find_map(|directory| {
                path.strip_prefix(directory).filter(|rest| rest.is_empty() || rest.starts_with('/'))
            })?;
            row.iter().map(|directory| format!("{directory}{rest}")).find(|path| has(path))
        };
        match ALIKE.iter().find_map(in_row) {
            Some(found) => outcome.edit(document, word.span(), found),
            None => outcome.warnings.push(
                document
                    .at(word.span(), &format!("cannot translate {path}: {} has no such file", moved.name)),
            ),
        }
    }
    Ok(())
}

/// pip installs into a directory that has Python's version in its name.
fn python_version(document: &Document, moved: &Moved, word: &Word, outcome: &mut Outcome<'_>) {
    if !moved.name.contains("python") {
        return;
    }
    let Some((front, rest)) = word.text.split_once("/lib/python3.") else { return };
    let back = rest.trim_start_matches(|c: char| c.is_ascii_digit());
    let path = format!("{front}/lib/python3.{}{back}", moved.version.split('.').nth(1).unwrap_or_default());
    if path != word.text && back != rest {
        outcome.edit(document, word.span(), path);
    }
}
