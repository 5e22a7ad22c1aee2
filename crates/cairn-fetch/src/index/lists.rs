//! Indexes of source packages where the machine's apt has none, which is Debian's default.
//!
//! ```text
//! FOLDER/etc/      the machine's archives, each `deb` as `deb-src`
//! FOLDER/lists/    what apt downloaded from them, at most a day ago
//! ```
//!
//! apt does all of it, with its own keys and proxies; its configuration stays as it is.

use std::ffi::OsStr;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use crate::apt;

/// How old an index may be.
const FRESH: Duration = Duration::from_secs(24 * 60 * 60);

/// apt's options for the indexes below `folder`, which are downloaded if they are old.
///
/// # Errors
///
/// If apt cannot download them, or there is no place for them.
pub(super) fn options(folder: &Path) -> io::Result<Vec<String>> {
    let at = |name: &str| folder.join(name).display().to_string();
    for name in ["etc", "lists/partial", "cache/archives/partial"] {
        fs::create_dir_all(folder.join(name))?;
    }
    let options = vec![
        "-oDir::Etc::sourcelist=/dev/null".to_owned(),
        format!("-oDir::Etc::sourceparts={}", at("etc")),
        format!("-oDir::State::lists={}", at("lists")),
        format!("-oDir::Cache={}", at("cache")),
    ];
    let changed = copy_archives(&folder.join("etc"))?;
    let done = folder.join("updated");
    let age =
        done.metadata().and_then(|done| done.modified()).map(|then| SystemTime::now().duration_since(then));
    if changed || !age.is_ok_and(|age| age.is_ok_and(|age| age < FRESH)) {
        let update: Vec<&str> = options.iter().map(String::as_str).chain(["-qq", "update"]).collect();
        apt::apt(&update)?;
        fs::write(done, "")?;
    }
    Ok(options)
}

/// Writes the machine's archives to `etc`; says whether they are others than before.
fn copy_archives(etc: &Path) -> io::Result<bool> {
    let mut changed = false;
    for file in configured()? {
        let Some(name) = file.file_name() else { continue };
        let deb822 = file.extension() == Some(OsStr::new("sources"));
        let text = fs::read_to_string(&file)?;
        let text = if deb822 { from_stanzas(&text) } else { from_lines(&text) };
        let copy = etc.join(name);
        if fs::read_to_string(&copy).unwrap_or_default() != text {
            fs::write(copy, text)?;
            changed = true;
        }
    }
    Ok(changed)
}

/// The files in which the machine's archives are configured.
fn configured() -> io::Result<Vec<PathBuf>> {
    let places = apt::run(
        "apt-config",
        &["shell", "LIST", "Dir::Etc::sourcelist/f", "PARTS", "Dir::Etc::sourceparts/d"],
    )?;
    let place = |name: &str| places.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('='));
    let place = |name: &str| place(name).map(|path| PathBuf::from(path.trim_matches('\'')));
    let mut files: Vec<PathBuf> = place("LIST").into_iter().filter(|list| list.is_file()).collect();
    if let Some(parts) = place("PARTS").filter(|parts| parts.is_dir()) {
        for entry in fs::read_dir(parts)? {
            let path = entry?.path();
            if path.extension().is_some_and(|ending| ending == "list" || ending == "sources") {
                files.push(path);
            }
        }
    }
    Ok(files)
}

/// `Types: deb` of each stanza as `Types: deb-src`.
fn from_stanzas(text: &str) -> String {
    let is_types = |line: &str| line.to_ascii_lowercase().starts_with("types:");
    text.lines()
        .map(|line| if is_types(line) { "Types: deb-src\n".to_owned() } else { format!("{line}\n") })
        .collect()
}

/// Each line `deb …` as `deb-src …`, and no other.
fn from_lines(text: &str) -> String {
    let archives = text.lines().filter_map(|line| line.trim_start().strip_prefix("deb"));
    archives.filter(|rest| rest.starts_with([' ', '\t'])).map(|rest| format!("deb-src{rest}\n")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_machines_archives_are_asked_for_their_sources() {
        let stanzas =
            "# main\nTypes: deb\nURIs: http://m/debian\nSuites: x\nSigned-By: /k.gpg\n\ntypes: deb deb-src\n";
        let want =
            "# main\nTypes: deb-src\nURIs: http://m/debian\nSuites: x\nSigned-By: /k.gpg\n\nTypes: deb-src\n";
        assert_eq!(from_stanzas(stanzas), want);
        let lines = "# deb http://no/ x main\ndeb [signed-by=/k] http://m/debian x main\ndeb-src http://m/debian x main\n";
        assert_eq!(from_lines(lines), "deb-src [signed-by=/k] http://m/debian x main\n");
    }
}
