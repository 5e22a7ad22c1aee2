//! pip's requirements files, in which every download has a hash or is a Git commit.

use super::marker::{Enabled, for_each_python};
use super::plan::{Choice, File, List, Origin, Plan, Release};
use super::{Error, linked_file, normal_name};
use cairn_core::text;
use cairn_core::url::is_url;
use percent_encoding::percent_decode_str;
use std::collections::BTreeSet;

/// The options in a file.
#[derive(Default)]
pub struct PipOptions {
    pub index: Option<String>,
    pub extra_indexes: Vec<String>,
    /// Pages or directories.
    pub find_links: Vec<String>,
    pub no_index: bool,
    /// `--no-binary` and `--only-binary` with their values, in order.
    pub formats: Vec<(String, String)>,
}

/// `NAME[EXTRAS] SPECIFIER ; MARKER`, or `NAME[EXTRAS] @ URL ; MARKER`.
pub struct Requirement<'a> {
    pub name: &'a str,
    pub extras: BTreeSet<String>,
    pub specifier: &'a str,
    pub url: Option<&'a str>,
    pub marker: &'a str,
}

impl<'a> Requirement<'a> {
    pub fn split(text: &'a str) -> Requirement<'a> {
        let (text, marker) = text.trim().split_once(';').unwrap_or((text.trim(), ""));
        let rest = text.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || "-_.".contains(c));
        let name = &text[..text.len() - rest.len()];
        let (extras, rest) =
            rest.trim().strip_prefix('[').and_then(|it| it.split_once(']')).unwrap_or(("", rest));
        let extras = extras.split([',', ' ']).filter(|extra| !extra.is_empty()).map(normal_name).collect();
        let url = rest.trim().strip_prefix('@').map(str::trim);
        Requirement { name, extras, specifier: if url.is_some() { "" } else { rest.trim() }, url, marker }
    }
}

/// The files that `-r` includes.
pub fn includes(text: &str) -> Vec<String> {
    let lines = lines(text);
    let options = lines.iter().filter(|line| line.starts_with('-')).flat_map(|line| options(line));
    options
        .filter(|(name, _)| matches!(*name, "-r" | "--requirement"))
        .map(|(_, file)| file.to_owned())
        .collect()
}

/// Reads the texts of a file and of all that it includes.
pub fn plan<'a>(texts: impl Iterator<Item = &'a str>, machine: &str) -> Result<(Plan, PipOptions), Error> {
    let (mut plan, mut settings, mut conditions) = (Plan::default(), PipOptions::default(), Vec::new());
    let lines: Vec<String> = texts.flat_map(lines).collect();
    for line in &lines {
        let editable = line.strip_prefix("--editable").or(line.strip_prefix("-e"));
        if editable.is_none() && line.starts_with('-') {
            options(line).into_iter().try_for_each(|(name, value)| settings.set(name, value))?;
            continue;
        }
        let line = editable.unwrap_or(line).trim_start_matches([' ', '=']);
        let (text, rest) = line.split_at(line.find(" -").unwrap_or(line.len()));
        plan.releases.push(release(text.split(';').next().unwrap_or(text).trim(), rest)?);
        conditions.push(Requirement::split(text));
    }
    plan.main = List(for_each_python(machine, |environment| {
        let mut choice = Choice::new();
        for (position, Requirement { marker, extras, .. }) in conditions.iter().enumerate() {
            if environment.allows(marker, &Enabled::new())? {
                choice.insert(position, Some(extras.clone()));
            }
        }
        Ok(Some(choice))
    })?);
    if plan.releases.is_empty() {
        plan.warnings.push("it names no packages".to_owned());
    }
    Ok((plan, settings))
}

impl PipOptions {
    fn set(&mut self, name: &str, value: &str) -> Result<(), Error> {
        match name {
            "-i" | "--index-url" => (self.index, self.extra_indexes) = (Some(value.to_owned()), Vec::new()),
            "--extra-index-url" => self.extra_indexes.push(value.to_owned()),
            "-f" | "--find-links" => self.find_links.push(value.to_owned()),
            "--no-index" => self.no_index = true,
            "--no-binary" | "--only-binary" => self.formats.push((name.to_owned(), value.to_owned())),
            "-r" | "--requirement" => {}
            // These cannot change the result when every file is pinned.
            "-c" | "--constraint" | "--require-hashes" | "--pre" | "--prefer-binary" | "--trusted-host" => {}
            _ => {
                return Err(Error::Refused(format!(
                    "the option {name} is not supported: pass it to pip in RUN"
                )));
            }
        }
        Ok(())
    }

    /// Whether pip may be told to build a package from its source.
    pub fn wants_source(&self, package: &str) -> bool {
        let lists = self.formats.iter().filter(|(option, _)| option == "--no-binary");
        let mut names = lists.flat_map(|(_, names)| names.split(','));
        names.any(|name| name == ":all:" || normal_name(name) == normal_name(package))
    }
}

fn release(text: &str, rest: &str) -> Result<Release, Error> {
    let refuse = |why: &str| Error::Refused(format!("{} {why}", text.split('?').next().unwrap_or(text)));
    let mut hashes = Vec::new();
    for (option, value) in options(rest) {
        match (option, text::hash(value)) {
            ("--hash", Some(hash)) => hashes.push(hash),
            ("--hash", None) => return Err(refuse("has a hash that is not a SHA-256")),
            _ => return Err(refuse(&format!("has the option {option}, which is not supported"))),
        }
    }
    let Requirement { name, specifier, url, .. } = Requirement::split(text);
    let is_bare = url.is_none() && (text.starts_with('.') || text.contains(['/', ':']) || is_archive(text));
    let (mut name, mut origin) = (name.to_owned(), Origin::Index(None));
    if let Some(url) = url.or(is_bare.then_some(text)) {
        let (place, fragment) = url.split_once('#').unwrap_or((url, ""));
        hashes.extend(text::hash(&parameter(fragment, "sha256")));
        origin = direct(place, parameter(fragment, "subdirectory"));
        if is_bare {
            name = parameter(fragment, "egg");
        }
    }
    if hashes.is_empty() && matches!(origin, Origin::Index(_) | Origin::Archive { .. }) {
        return Err(refuse("has no hash: use pip-compile --generate-hashes or uv lock"));
    }
    let files = hashes.into_iter().map(|hash| File { hash: Some(hash), ..File::default() }).collect();
    Ok(Release { name, specifier: if is_bare { String::new() } else { specifier.to_owned() }, origin, files })
}

fn direct(place: &str, subdirectory: String) -> Origin {
    if let Some(address) = place.strip_prefix("git+") {
        let split = address.rsplit_once('@').filter(|(url, _)| url.matches('/').count() > 2);
        let (url, commit) = split.unwrap_or((address, ""));
        return Origin::Git { url: url.to_owned(), commit: commit.to_owned(), subdirectory };
    }
    let place = place.trim_start_matches("file://").trim_start_matches("file:");
    if is_url(place) || is_archive(&linked_file(place)) {
        Origin::Archive { place: place.to_owned(), subdirectory }
    } else {
        Origin::Directory(place.split('[').next().unwrap_or(place).to_owned())
    }
}

/// Whether pip can install a file with this name.
pub fn is_archive(file: &str) -> bool {
    [".whl", ".zip", ".tar", ".tar.gz", ".tgz", ".tar.bz2", ".tar.xz"].iter().any(|end| file.ends_with(end))
}

/// A value in `NAME=VALUE&…`, or else nothing.
pub(super) fn parameter(list: &str, name: &str) -> String {
    let value = list.split('&').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='));
    percent_decode_str(value.unwrap_or_default()).decode_utf8_lossy().into_owned()
}

/// The logical lines, without comments.
fn lines(text: &str) -> Vec<String> {
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace(['\t', '\u{a0}'], " ");
    let lines =
        text.split('\n').map(|line| if line.trim_start().starts_with('#') { "" } else { line.trim_end() });
    let joined = lines.flat_map(|line| [line, "\n"]).collect::<String>().replace("\\\n", " ");
    let lines = joined.lines().map(|line| line.split(" #").next().unwrap_or(line).trim());
    lines.filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

/// Splits `--name=value`, `--name value`, `-nvalue` and `--flag`.
fn options(line: &str) -> Vec<(&str, &str)> {
    let (mut words, mut options) = (line.split_whitespace().peekable(), Vec::new());
    while let Some(word) = words.next() {
        let joined = if word.starts_with("--") { word.split_once('=') } else { word.split_at_checked(2) };
        let (name, value) = joined
            .filter(|(name, value)| name.starts_with('-') && !value.is_empty())
            .unwrap_or_else(|| (word, words.next_if(|next| !next.starts_with('-')).unwrap_or_default()));
        options.push((name, value.trim_matches(['"', '\''])));
    }
    options
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<(Plan, PipOptions), Error> {
        plan([&*text.replace("HASH", &"ab".repeat(32))].into_iter(), "x86_64")
    }

    #[test]
    fn no_requirement_is_lost_whatever_the_line_ends_are() {
        let text = "# a \\\n-ihttp://i/ --pre\n-e .[x]\n\
                    A[b, c] == 1 ; os_name == 'posix' \\\n\t--hash sha256:HASH # d\n\
                    e @ git+ssh://git@h/e@12#subdirectory=f\nhttps://h/g.zip#sha256=HASH&egg=g";
        for end in ["\n", "\r\n", "\r"] {
            let (plan, options) = read(&text.replace('\n', end)).expect("a requirements file");
            let names: Vec<_> =
                plan.releases.iter().map(|it| (&*it.name, &*it.specifier, it.files.len())).collect();
            assert_eq!(names, [("", "", 0), ("A", "== 1", 1), ("e", "", 0), ("g", "", 1)]);
            let git =
                Origin::Git { url: "ssh://git@h/e".into(), commit: "12".into(), subdirectory: "f".into() };
            assert_eq!(plan.releases[2].origin, git);
            assert_eq!(options.index.as_deref(), Some("http://i/"));
        }
    }

    #[test]
    fn what_cannot_be_honoured_is_refused_by_name() {
        for (text, message) in [
            ("a==1", "a==1 has no hash"),
            ("a @ https://h/a.zip?token=secret", "a @ https://h/a.zip has no hash"),
            ("a==1 --hash=sha512:HASHHASH", "a==1 has a hash that is not a SHA-256"),
            ("a==1 --hash=sha256:HASH -C x=y", "a==1 has the option -C"),
            ("--use-feature=x", "the option --use-feature"),
        ] {
            assert!(read(text).err().expect(text).to_string().starts_with(message), "{text}");
        }
    }
}
