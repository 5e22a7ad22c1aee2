//! Which of Debian's suites are read: the machine's own, and from the same archives and with the same keys, those
//! that a package tree draws on.

use crate::apt::{self, Archives};
use cairn_core::disk::entries;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::{fs, io};

/// Suites that are always read, each with the name to try in an archive that lacks the first.
const CURRENT: [(&str, &str); 11] = [
    ("bookworm", "oldstable"),
    ("bookworm-updates", "oldstable-updates"),
    ("bookworm-security", "oldstable-security"),
    ("bookworm-backports", "oldstable-backports"),
    ("trixie", "stable"),
    ("trixie-updates", "stable-updates"),
    ("trixie-security", "stable-security"),
    ("trixie-backports", "stable-backports"),
    ("forky", "testing"),
    ("forky-security", "testing-security"),
    ("sid", "unstable"),
];

/// Releases that are read if a source was made for them.
const OTHERS: [(u32, &str); 2] = [(11, "bullseye"), (15, "duke")];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Suite {
    uri: String,
    pub name: String,
    pub alias: Option<&'static str>,
    /// Whether the machine's own configuration names it.
    pub is_configured: bool,
    components: String,
    /// Lines such as `Signed-By: …`.
    options: String,
}

impl Suite {
    /// As apt reads it from a `.sources` file.
    pub fn stanza(&self, with_binaries: bool) -> String {
        let Suite { uri, name, components, options, .. } = self;
        let types = if with_binaries { "deb deb-src" } else { "deb-src" };
        let components =
            if components.is_empty() { String::new() } else { format!("Components: {components}\n") };
        format!(
            "Types: {types}\nURIs: {uri}\nSuites: {name}\n{components}Architectures: amd64\nTargets: Packages Sources\n{options}\n"
        )
    }
}

pub(super) fn wanted(releases: &BTreeSet<u32>) -> io::Result<Vec<Suite>> {
    let mut suites = configured()?;
    let others = OTHERS.iter().filter(|(number, _)| releases.contains(number));
    let others =
        others.flat_map(|(_, name)| [((*name).to_owned(), None), (format!("{name}-security"), None)]);
    // A flat repository has no other suites.
    let archive = |security: bool| {
        let of_kind = suites
            .iter()
            .filter(|suite| !suite.name.ends_with('/') && suite.name.ends_with("-security") == security);
        of_kind.min_by_key(|suite| !suite.options.contains("debian-archive")).cloned()
    };
    let main = archive(false);
    let beside_main = || {
        main.clone()
            .filter(|main| main.uri.ends_with("/debian"))
            .map(|main| Suite { uri: main.uri + "-security", ..main })
    };
    let security = archive(true).or_else(beside_main);
    for (name, alias) in CURRENT.iter().map(|(name, alias)| ((*name).to_owned(), Some(*alias))).chain(others)
    {
        let Some(archive) = (if name.ends_with("-security") { &security } else { &main }) else { continue };
        if !suites.iter().any(|suite| suite.name == name) {
            suites.push(Suite {
                name,
                alias,
                is_configured: false,
                components: "main".to_owned(),
                ..archive.clone()
            });
        }
    }
    Ok(suites)
}

/// The machine's suites from Debian's archives.
fn configured() -> io::Result<Vec<Suite>> {
    let Ok(Archives::Debian(bases) | Archives::Unread(bases)) = apt::archives() else {
        return Err(io::Error::other("it has no archive of Debian"));
    };
    // apt prints a URI without its password, and with other slashes.
    let normal = |uri: &str| {
        uri.rsplit_once('@').or(uri.split_once(':')).map(|(_, rest)| rest.trim_matches('/').to_owned())
    };
    let mut suites = Vec::new();
    for file in files()? {
        let text = fs::read_to_string(&file)?;
        let is_deb822 = file.extension().is_some_and(|extension| extension == "sources");
        for suite in
            if is_deb822 { from_stanzas(&text) } else { text.lines().filter_map(from_line).collect() }
        {
            let is_debian = bases.iter().any(|base| normal(base) == normal(&suite.uri))
                || suite.uri.contains("debian-security");
            if is_debian && !matches!(&*suite.name, "experimental" | "rc-buggy") && !suites.contains(&suite) {
                suites.push(suite);
            }
        }
    }
    Ok(suites)
}

fn files() -> io::Result<Vec<PathBuf>> {
    let mut files = entries(apt::path("Dir::Etc::sourceparts/d")?);
    files.retain(|path| path.extension().is_some_and(|ending| ending == "list" || ending == "sources"));
    files.insert(0, apt::path("Dir::Etc::sourcelist/f")?);
    files.retain(|file| file.is_file());
    Ok(files)
}

fn suite<'a>(
    uri: &str,
    name: &str,
    components: &str,
    options: impl Iterator<Item = (&'a str, &'a str)>,
) -> Suite {
    let kept = ["signed-by", "trusted", "check-valid-until", "check-date", "allow-insecure", "by-hash"];
    let options = options.filter(|(key, _)| kept.iter().any(|kept| key.eq_ignore_ascii_case(kept)));
    Suite {
        uri: uri.trim_end_matches('/').to_owned(),
        name: name.to_owned(),
        alias: None,
        is_configured: true,
        components: components.to_owned(),
        options: options.map(|(key, value)| format!("{}: {value}\n", key.to_lowercase())).collect(),
    }
}

/// `deb [KEY=VALUE…] URI SUITE COMPONENT…`
fn from_line(line: &str) -> Option<Suite> {
    let rest = line.split('#').next()?.trim().strip_prefix("deb")?.trim_start_matches("-src").trim_start();
    let (options, rest) = rest.strip_prefix('[').and_then(|rest| rest.split_once(']')).unwrap_or(("", rest));
    let words: Vec<&str> = rest.split_whitespace().collect();
    let [uri, name, components @ ..] = &words[..] else { return None };
    Some(suite(
        uri,
        name,
        &components.join(" "),
        options.split_whitespace().filter_map(|word| word.split_once('=')),
    ))
}

fn from_stanzas(text: &str) -> Vec<Suite> {
    let lines: Vec<&str> = text.lines().filter(|line| !line.starts_with('#')).collect();
    let mut suites = Vec::new();
    for stanza in lines.split(|line| line.trim().is_empty()) {
        let fields: Vec<String> =
            stanza.chunk_by(|_, next| next.starts_with([' ', '\t'])).map(|lines| lines.join("\n")).collect();
        let fields = || {
            fields
                .iter()
                .filter_map(|field| field.split_once(':'))
                .map(|(key, value)| (key, value.trim_matches(' ')))
        };
        let get = |name: &str| {
            fields().find(|(key, _)| key.eq_ignore_ascii_case(name)).map_or("", |(_, value)| value)
        };
        for uri in get("URIs").split_whitespace().filter(|_| get("Enabled") != "no") {
            suites.extend(
                get("Suites").split_whitespace().map(|name| suite(uri, name, get("Components"), fields())),
            );
        }
    }
    suites
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_formats_of_apt_keep_their_keys() {
        let stanzas = "# main\nTypes: deb\nURIs: http://m/debian/\nSuites: x\n y\nComponents: main\nSigned-By: /k.gpg\n\n\
                       Enabled: no\nURIs: http://no\nSuites: z\n";
        let lines = "# deb http://no z main\ndeb [arch=i386 signed-by=/k.gpg] http://m/debian x main\n\
                     deb-src [ signed-by=/k.gpg ] http://m/debian y main # why\n";
        let suites = from_stanzas(stanzas);
        assert_eq!(suites, lines.lines().filter_map(from_line).collect::<Vec<_>>());
        assert!(suites[1].stanza(false).ends_with("signed-by: /k.gpg\n\n"));
    }
}
