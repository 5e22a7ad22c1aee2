//! Reads the text that a definition digest is the hash of. `cairn-core` `graph::definition` writes it.

use cairn_core::Digest;
use std::collections::{BTreeMap, BTreeSet};

/// An entry of a package's directory.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PackageFile {
    File { content: Digest, executable: bool },
    Link { target: Digest },
    EmptyDir,
}

#[derive(Debug, Default)]
pub struct Listing<'a> {
    /// By path, with the Containerfile.
    pub files: BTreeMap<&'a str, PackageFile>,
    pub recipe: Option<Digest>,
    pub sources: BTreeSet<Digest>,
    /// Every other line, so that a kind of line that is added later is compared too.
    pub settings: BTreeSet<String>,
}

impl<'a> Listing<'a> {
    /// `recipe_path` is where the Containerfile is. An empty text lists nothing.
    pub fn parse(mut text: &'a str, recipe_path: &'a str) -> Listing<'a> {
        let mut listing = Listing::default();
        while let Some((line, rest)) = text.split_once('\n') {
            text = rest;
            if listing.add(line, &mut text).is_none() {
                listing.settings.insert(line.to_owned());
            }
        }
        if let Some(content) = listing.recipe {
            // An application may have had another Dockerfile. The one that was built is the one to compare.
            let executable =
                matches!(listing.files.get(recipe_path), Some(PackageFile::File { executable: true, .. }));
            let recipe = PackageFile::File { content, executable };
            if listing.files.insert(recipe_path, recipe).is_some_and(|listed| listed != recipe) {
                listing.settings.insert(format!("another file at {recipe_path} (not shown)"));
            }
        }
        listing
    }

    /// `None` for a line of another kind. The value of an argument is taken from `rest`.
    fn add(&mut self, line: &'a str, rest: &mut &'a str) -> Option<()> {
        let (kind, fields) = line.strip_prefix("file ").unwrap_or(line).split_once(' ')?;
        let (first, second) = fields.split_once(' ').unwrap_or((fields, ""));
        match kind {
            "cairn" | "package" | "platform" => {}
            "recipe" => self.recipe = Some(first.parse().ok()?),
            "source" => self.sources.extend([first.parse::<Digest>().ok()?]),
            "dir" => self.files.extend([(fields, PackageFile::EmptyDir)]),
            "link" => self.files.extend([(second, PackageFile::Link { target: first.parse().ok()? })]),
            "644" | "755" => {
                self.files.insert(
                    second,
                    PackageFile::File { content: first.parse().ok()?, executable: kind == "755" },
                );
            }
            "arg" => {
                let (value, after) = rest.split_at_checked(second.parse().ok()?)?;
                *rest = after.strip_prefix('\n')?;
                self.settings.insert(format!("build argument: {first}={value}"));
            }
            _ => return None,
        }
        Some(())
    }

    /// Each path that differs, with what `old` has there and what this has.
    pub fn differences(
        &self,
        old: &Self,
    ) -> impl Iterator<Item = (&'a str, Option<PackageFile>, Option<PackageFile>)> {
        let paths: BTreeSet<&str> = old.files.keys().chain(self.files.keys()).copied().collect();
        let pairs =
            paths.into_iter().map(|path| (path, old.files.get(path).copied(), self.files.get(path).copied()));
        pairs.filter(|(_, old, new)| old != new)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_value_of_an_argument_cannot_pass_for_a_file_that_was_released() {
        let value = format!("\nfile 644 {} run.sh", Digest::of(b""));
        let text = format!("arg A {}\n{value}\ndir a b\nnew kind\n", value.len());
        let listing = Listing::parse(&text, "Containerfile");
        assert_eq!(listing.files, [("a b", PackageFile::EmptyDir)].into());
        assert_eq!(listing.settings, [format!("build argument: A={value}"), "new kind".to_owned()].into());
    }
}
