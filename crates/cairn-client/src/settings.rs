//! `cairn.toml`: whose images a project trusts, and how its application is built.
//! docs/guides/applications.md lists the keys.

use cairn_core::tree::application::{SETTINGS, is_tree};
use cairn_core::tree::read_or_empty;
use cairn_core::{Digest, Failure, Result, Tree, doing, text, write_whole};
use cairn_trust::pins;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use toml_edit::{DocumentMut, Item, Key, Table};

/// In the place of a fingerprint.
const UNSIGNED: &str = "unsigned";

#[derive(Debug, Default)]
pub struct Settings {
    pub name: Option<String>,
    pub file: Option<String>,
    pub target: Option<String>,
    /// The date that `build --update` has recorded, in seconds since 1970.
    pub date: Option<u32>,
    /// Whether programs from pinned images may lose their file capabilities.
    pub drop_capabilities: bool,
    pub args: BTreeMap<String, String>,
    /// The lock file behind each name.
    pub locks: BTreeMap<String, String>,
    /// The fingerprint of the root at each address; `None` if it has no signers.
    pub publishers: BTreeMap<String, Option<Digest>>,
    /// Images that may be used although signatures are missing.
    pub unvouched: BTreeSet<Digest>,
    path: PathBuf,
    text: String,
}

impl Settings {
    /// The settings in `dir`; the defaults if it has none.
    pub fn read(dir: &Path) -> Result<Settings> {
        Settings::parse(dir.join(SETTINGS), read_or_empty(dir, SETTINGS)?)
    }

    /// The settings that record the publishers of a Dockerfile's pins.
    pub fn for_dockerfile(file: &Path) -> Result<Settings> {
        let file = std::path::absolute(file).map_err(doing("find the file"))?;
        let dir = file.parent().unwrap_or(&file);
        // A package has those of its tree.
        if let Some(root) = dir.ancestors().nth(3)
            && dir.starts_with(root.join("packages"))
            && is_tree(root)
        {
            return Settings::read(root);
        }
        // The application in the current directory may name this file as its own.
        if let Ok(here) = std::env::current_dir()
            && let Ok(settings) = Settings::read(&here)
            && settings.file.as_ref().is_some_and(|own| here.join(own) == file)
        {
            return Ok(settings);
        }
        // A build reads those beside the file, whatever its context is.
        Settings::read(dir)
    }

    /// Adds the publishers that are recorded beside a Dockerfile outside the top of its context.
    pub fn add_beside(&mut self, dockerfile: &Path) -> Result<()> {
        let other = Settings::read(dockerfile.parent().unwrap_or(dockerfile))?;
        for (address, root) in other.publishers {
            if *self.publishers.entry(address.clone()).or_insert(root) != root {
                return Err(Failure::failed(format!(
                    "{} and {} disagree about {address}",
                    self.path.display(),
                    other.path.display()
                ))
                .hint("run cairn pin on the Dockerfile beside each, so that both name the root in force"));
            }
        }
        self.unvouched.extend(other.unvouched);
        Ok(())
    }

    /// The publisher that an image's name is under, and the rest of the name.
    pub fn publisher_of(&self, name: &str) -> Option<(&str, String)> {
        // In reverse order a longer address comes before its prefix, so the most specific publisher wins.
        self.publishers.keys().rev().find_map(|address| Some((address.as_str(), pins::below(address, name)?)))
    }

    /// Makes the publishers of its pins part of each package's definition, so that signatures cover them.
    pub fn bind(&self, tree: &mut Tree) {
        for package in tree.packages.values_mut() {
            let used: BTreeSet<&str> =
                package.pins().filter_map(|(name, _)| Some(self.publisher_of(name)?.0)).collect();
            let line = |address| format!("publisher {address} {}", fingerprint(self.publishers[address]));
            package.settings.extend(used.into_iter().map(line));
        }
    }

    pub fn set_publisher(&mut self, address: &str, root: Option<Digest>) -> Result<()> {
        if self.publishers.get(address) == Some(&root) {
            return Ok(());
        }
        self.set("publishers", address, &fingerprint(root))
    }

    pub fn allow_unvouched(&mut self, name: &str, image: Digest) -> Result<()> {
        if self.unvouched.contains(&image) { Ok(()) } else { self.set("unvouched", &image.to_string(), name) }
    }

    pub fn record_date(&self, seconds: u32) -> Result<()> {
        let mut document: DocumentMut = self.text.parse().map_err(doing(format!("edit {SETTINGS}")))?;
        document["date"] = toml_edit::value(i64::from(seconds));
        write_whole(&self.path, with_line_ends_of(&self.text, &document).as_bytes())
    }

    /// Writes one entry, and leaves the other lines as they are.
    fn set(&mut self, table: &str, key: &str, value: &str) -> Result<()> {
        let edited = with_entry(&self.text, table, key, value);
        *self = edited.and_then(|text| Settings::parse(self.path.clone(), text).ok()).ok_or_else(|| {
            Failure::failed(format!("cannot edit {SETTINGS}"))
                .hint(format!("add {key:?} = {value:?} to [{table}]"))
        })?;
        write_whole(&self.path, self.text.as_bytes())
    }

    fn parse(path: PathBuf, text: String) -> Result<Settings> {
        let mut settings = Settings { path, text, ..Settings::default() };
        let table = settings.text.parse::<DocumentMut>();
        let table = table.map_err(|error| text::complaint(&settings.text, error.span(), error.message()));
        let read = table.and_then(|table| {
            table
                .iter()
                .try_for_each(|(key, value)| settings.take(key, value).map_err(|why| format!("{key}: {why}")))
        });
        read.map_err(|why| Failure::failed(format!("{} is not valid", settings.path.display())).cause(why))?;
        Ok(settings)
    }

    fn take(&mut self, key: &str, value: &Item) -> std::result::Result<(), &'static str> {
        let string = |value: &Item| value.as_str().map(str::to_owned).ok_or("expected a string");
        let table = || -> std::result::Result<BTreeMap<_, _>, _> {
            let entries = value.as_table_like().ok_or("expected a table")?.iter();
            entries.map(|(key, value)| Ok((key.to_owned(), string(value)?))).collect()
        };
        let hash = |text: &str| text::hash(text).ok_or("expected sha256: and 64 hex digits");
        match key {
            "name" => self.name = Some(string(value)?),
            "file" => self.file = Some(string(value)?),
            "target" => self.target = Some(string(value)?),
            "date" => {
                let seconds = value.as_integer().and_then(|seconds| seconds.try_into().ok());
                self.date = Some(seconds.ok_or("expected the seconds since 1970")?)
            }
            "drop-capabilities" => {
                self.drop_capabilities = value.as_bool().ok_or("expected true or false")?
            }
            "args" => self.args = table()?,
            "locks" => self.locks = table()?,
            "unvouched" => {
                self.unvouched =
                    table()?.keys().map(|key| hash(key)).collect::<std::result::Result<_, _>>()?
            }
            "publishers" => {
                for (address, root) in table()? {
                    let root = if root == UNSIGNED { None } else { Some(hash(&root)?) };
                    if self.publishers.insert(pins::address(&address), root).is_some() {
                        return Err("an address is listed twice");
                    }
                }
            }
            // A misspelled [publishers] must not leave every pin unjudged.
            _ => {
                return Err(
                    "expected one of name, file, target, date, drop-capabilities, args, locks, publishers, unvouched",
                );
            }
        }
        Ok(())
    }
}

fn fingerprint(root: Option<Digest>) -> String {
    root.map_or(UNSIGNED.to_owned(), |root| root.to_string())
}

/// The text with `key = value` in a table, which is added at the end if it is missing.
fn with_entry(text: &str, table: &str, key: &str, value: &str) -> Option<String> {
    let mut document: DocumentMut = text.parse().ok()?;
    if !document.contains_key(table) {
        let mut new = Table::new();
        if !text.is_empty() {
            // Comments at the end of the file stay above the new table.
            new.decor_mut().set_prefix(format!("{}\n", document.trailing().as_str()?));
            document.set_trailing("");
        }
        document.insert(table, new.into());
    }
    let quoted: Key = format!("{key:?}").parse().ok()?;
    let quoted = quoted.with_leaf_decor(Default::default());
    let entry = document[table].as_table_like_mut()?.entry_format(&quoted).or_insert(toml_edit::value(value));
    let comments = entry.as_value()?.decor().clone();
    *entry = toml_edit::value(value);
    *entry.as_value_mut()?.decor_mut() = comments;
    Some(with_line_ends_of(text, &document))
}

fn with_line_ends_of(text: &str, document: &DocumentMut) -> String {
    let ending = if text.contains("\r\n") { "\r\n" } else { "\n" };
    document.to_string().lines().flat_map(|line| [line, ending]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_entry_keeps_the_users_comments_and_line_endings() {
        for (before, after) in [
            ("", "[t]\n\"k\" = \"v\"\n"),
            ("# Ours.\n", "# Ours.\n\n[t]\n\"k\" = \"v\"\n"),
            ("a = 'b'\r\n", "a = 'b'\r\n\r\n[t]\r\n\"k\" = \"v\"\r\n"),
            (
                "[t]\n# Why.\nk = 'old' # Who.\n[u]\n\"k\" = 'x'\n",
                "[t]\n# Why.\nk = \"v\" # Who.\n[u]\n\"k\" = 'x'\n",
            ),
            ("t = { k = 'old' }\n", "t = { k = \"v\" }\n"),
        ] {
            assert_eq!(with_entry(before, "t", "k", "v").as_deref(), Some(after));
        }
    }

    #[test]
    fn a_mistake_in_the_settings_is_never_read_as_no_publisher() {
        for text in [
            "[publisher]\n'a.example' = 'unsigned'",
            "[publishers]\n'a.example' = 'sha256:1'",
            "[publishers]\na.example = 'unsigned'",
            "[publishers]\n'a.example' = 'unsigned'\n'https://A.example/' = 'unsigned'",
        ] {
            assert!(Settings::parse(PathBuf::new(), text.to_owned()).is_err(), "{text}");
        }
    }
}
