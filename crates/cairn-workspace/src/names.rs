//! The ways to name a package: `core/gcc`, `core-gcc` as in file names, `packages/core/gcc/` as a
//! shell completes it, `gcc`, `localhost/core/gcc:15.2.0` as its image is called, and `golang` as Docker's official
//! image is. An application is named by its directory.

use crate::{Application, Workspace};
use cairn_core::layout::{self, LOCAL};
use cairn_core::text::count;
use cairn_core::tree::{Configs, RECIPE};
use cairn_core::{Digest, Failure, Name, Reference, Result, Tree, graph};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// Packages that are ready to run: a short name means one of them first.
const READY: &str = "pallet";

/// Lists of sources, named after their program: a short name means one of them last.
const SOURCES: [&str; 2] = ["crates", "modules"];

/// Docker's official images whose pallet has another name, and that name.
pub const OFFICIAL: [(&str, &str); 6] = [
    ("alpine busybox debian ubuntu", "base"),
    ("amazoncorretto eclipse-temurin maven openjdk", "java"),
    ("buildpack-deps", "gcc"),
    ("golang", "go"),
    ("postgres", "postgresql"),
    ("r-base", "r"),
];

/// Other names that people try. They are only suggested, because they may mean something else.
const RELATED: [(&str, &str); 5] = [
    ("apache apache2", "httpd"),
    ("jdk", "java"),
    ("mysql", "mariadb"),
    ("nodejs", "node"),
    ("python3", "python"),
];

/// Finds what a command's operands name in a tree.
#[derive(Clone, Copy)]
pub struct Lookup<'a> {
    workspace: &'a Workspace,
    tree: &'a Tree,
}

impl Workspace {
    pub fn lookup(&self) -> Result<Lookup<'_>> {
        Ok(self.lookup_in(self.tree()?))
    }

    /// The same in a changed copy of the tree.
    pub fn lookup_in<'a>(&'a self, tree: &'a Tree) -> Lookup<'a> {
        Lookup { workspace: self, tree }
    }

    /// Whether an operand is `NAME:STAGE`, as opposed to a package with or without its version.
    pub fn names_stage(&self, operand: &str) -> bool {
        // An application must not be read before the command has noted its outputs.
        let has_stage =
            || self.lookup().and_then(|all| all.find_stage(operand)).is_ok_and(|found| found.1.is_some());
        self.resolve(operand).contains(':') && (self.application().is_some() || has_stage())
    }

    /// An operand as `NAME`, `NAME:STAGE` or `NAME@DIGEST`, even if it has the application's directory for a name.
    pub fn resolve(&self, operand: &str) -> String {
        let Some(Application { name, spellings, .. }) = self.application() else { return operand.to_owned() };
        let (front, suffix) = split_operand(operand);
        if spellings.iter().any(|spelling| spelling == front) {
            format!("{name}{suffix}")
        } else {
            operand.to_owned()
        }
    }
}

impl Lookup<'_> {
    /// The package that an operand names. Its definition must be readable.
    pub fn find(self, operand: &str) -> Result<Name> {
        match self.find_stage(operand)? {
            (name, None) => Ok(name),
            (name, Some(stage)) => Err(Failure::usage(format!("{stage} is not the version of {name}"))
                .hint(format!("this command takes a whole package: write {name}"))),
        }
    }

    /// `NAME` or `NAME:STAGE`. A tag or digest may follow the name instead, if it is that of the current image.
    pub fn find_stage(self, operand: &str) -> Result<(Name, Option<String>)> {
        let mut image = Reference::parse(&self.workspace.resolve(operand))?;
        let name = self.package_of(&image)?;
        require_readable(self.tree, &name)?;
        let is_name = image.digest.is_none() && image.host().is_none();
        if let Some(stage) = image.tag.take_if(|tag| is_name && self.is_stage(&name, tag)) {
            return Ok((name, Some(stage)));
        }
        if image.tag.is_some() || image.digest.is_some() {
            let labels = Configs::new(self.tree).of(&name).labels;
            let version = labels.get("org.opencontainers.image.version").map_or("", String::as_str);
            let recorded = self.workspace.digests()?.get(&name).map(|entry| entry.image);
            require_current(&name, &image, &layout::tag(version), recorded)?;
        }
        Ok((name, None))
    }

    /// Somebody else's image of the same name is only ours if its digest says so.
    fn package_of(self, image: &Reference) -> Result<Name> {
        let found = find(self.tree, &image.repository);
        if found.is_ok() || matches!(image.host(), None | Some("localhost")) {
            return found;
        }
        let readings = image.readings().into_iter().map(|(_, name)| name.to_string());
        let last = image.repository.rsplit('/').next().map(str::to_owned);
        match readings.chain(last).find_map(|text| find(self.tree, &text).ok()) {
            Some(name) if image.digest.is_some() => Ok(name),
            Some(name) => Err(Failure::usage(format!("{} is not a package of this tree", image.repository))
                .hint(format!("did you mean {name}?"))),
            None => found,
        }
    }

    /// Whether the word after the colon is meant as a stage, even as one that is misspelt.
    fn is_stage(self, name: &Name, word: &str) -> bool {
        let stages = &self.tree.packages[name].recipe.stages;
        let is_tag = word == "latest" || word.starts_with(|c: char| c.is_ascii_digit());
        self.workspace.application().is_some()
            || word.parse().is_ok_and(|number: usize| number < stages.len())
            || stages.iter().any(|stage| stage.name.as_deref() == Some(word))
            || !is_tag
    }

    pub fn find_all(self, operands: &[String]) -> Result<Vec<Name>> {
        operands.iter().map(|operand| self.find(operand)).collect()
    }

    /// What was named, or everything that can be built.
    pub fn targets(self, operands: &[String]) -> Result<Vec<Name>> {
        let tree = self.tree;
        if !operands.is_empty() {
            return self.find_all(operands);
        }
        if tree.packages.is_empty() && tree.broken.is_empty() && !tree.unported.is_empty() {
            return Err(Failure::failed(format!("no package is ported to {}", tree.platform))
                .hint(format!("to try one, add it to {}", cairn_core::ports::PORTED)));
        }
        let all = tree.packages.keys().filter(|name| !name.is_test());
        let sound =
            |name: &&Name| tree.broken.is_empty() || graph::order(tree, std::slice::from_ref(*name)).is_ok();
        Ok(all.filter(sound).cloned().collect())
    }
}

/// Refuses a tag or digest that asks for another image than the current one. `3.13` asks for any `3.13.N`.
fn require_current(name: &Name, image: &Reference, version: &str, current: Option<Digest>) -> Result<()> {
    let fits = |tag: &str| tag == "latest" || format!("{version}.").starts_with(&format!("{tag}."));
    let what = match (&image.tag, image.digest) {
        (_, Some(digest)) if current != Some(digest) => {
            format!("{digest} is not the current image of {name}")
        }
        (Some(tag), None) if !fits(tag) => format!("{name} has version {version}, not {tag}"),
        _ => return Ok(()),
    };
    Err(Failure::usage(what).hint(format!("for the current image, write only {name}")))
}

/// What people who look for this package may call it instead, separated by spaces.
pub fn other_names(name: &Name) -> impl Iterator<Item = &'static str> {
    let is_ours = |ours: &str| name.group() == READY && name.base().split('-').next() == Some(ours);
    OFFICIAL.into_iter().chain(RELATED).filter(move |(_, ours)| is_ours(ours)).map(|(theirs, _)| theirs)
}

fn translate(table: &[(&str, &'static str)], text: &str) -> Option<&'static str> {
    table.iter().find(|(theirs, _)| theirs.split(' ').any(|name| name == text)).map(|(_, ours)| *ours)
}

/// A name or a directory, and the `:STAGE` or `@DIGEST` after it.
pub(crate) fn split_operand(operand: &str) -> (&str, &str) {
    match operand.find([':', '@']) {
        Some(at) if !Path::new(operand).is_dir() => operand.split_at(at),
        _ => (operand, ""),
    }
}

/// Refuses a name that is not a package, or one whose definition cannot be read.
pub fn require_readable(tree: &Tree, name: &Name) -> Result<()> {
    match tree.broken.get(name) {
        _ if tree.packages.contains_key(name) => Ok(()),
        Some(error) => Err(Failure::failed(format!("{name} cannot be built")).because(error)),
        None => Err(unknown(tree, name.as_str())),
    }
}

/// Fails if part of the tree cannot be read: whoever asked for everything did not get it.
pub fn require_whole(tree: &Tree) -> Result<()> {
    match tree.problems().count() {
        0 => Ok(()),
        number => {
            let what =
                format!("{} could not be read, and what needs them was left out", count(number, "package"));
            Err(tree.problems().fold(Failure::failed(what), Failure::cause))
        }
    }
}

/// Finds the package of the tree; one that cannot be planned counts, too.
pub fn find(tree: &Tree, text: &str) -> Result<Name> {
    let has = |name: &Name| tree.packages.contains_key(name) || tree.broken.contains_key(name);
    if let Some(name) = from_path(text) {
        return if has(&name) { Ok(name) } else { Err(unknown(tree, name.as_str())) };
    }
    match among(tree.packages.keys().chain(tree.broken.keys()).chain(&tree.unported), text)? {
        Some(name) if has(&name) => Ok(name),
        found => Err(unknown(tree, found.as_ref().map_or(text, Name::as_str))),
    }
}

/// Whether a word is a package's own name, and not only that of the official image that the package replaces.
pub(crate) fn is_own_name(tree: &Tree, text: &str) -> bool {
    find(tree, text).is_ok_and(|name| name.base() == text || translate(&OFFICIAL, text).is_none())
}

/// The one of these packages that a whole, flat, short or official name means.
pub fn among<'a>(all: impl Iterator<Item = &'a Name> + Clone, text: &str) -> Result<Option<Name>> {
    let text = text.strip_prefix(LOCAL).unwrap_or(text);
    match (by_own_name(all.clone(), text)?, translate(&OFFICIAL, text)) {
        (None, Some(ours)) => by_own_name(all, ours),
        (found, _) => Ok(found),
    }
}

/// The same for a publisher's current images and their tags, whose names may also be written in full.
pub fn among_published(address: &str, images: &BTreeMap<Name, (Digest, String)>, text: &str) -> Result<Name> {
    let image = Reference::parse(text)?;
    let short = image.repository.strip_prefix(&format!("{address}/")).unwrap_or(&image.repository);
    let missing = || Failure::usage(format!("{address} has no package {text}")).suggest("list");
    let name = among(images.keys(), short)?.ok_or_else(missing)?;
    let (digest, version) = &images[&name];
    require_current(&name, &image, version, Some(*digest)).map(|()| name)
}

fn by_own_name<'a>(all: impl Iterator<Item = &'a Name> + Clone, text: &str) -> Result<Option<Name>> {
    let readings = [text.parse(), Name::from_flat(text), format!("{READY}/{text}").parse()];
    if let Some(name) = readings.into_iter().flatten().find(|name| all.clone().any(|known| known == name)) {
        return Ok(Some(name));
    }
    let mut same: Vec<&Name> = all.filter(|name| name.base() == text && !name.is_test()).collect();
    let is_program = |name: &&Name| !SOURCES.contains(&name.group());
    if same.iter().any(is_program) {
        same.retain(is_program);
    }
    match same[..] {
        [] | [_] => Ok(same.pop().cloned()),
        _ => {
            let names: Vec<&str> = same.into_iter().map(Name::as_str).collect();
            Err(Failure::usage(format!("{text} can be {}", names.join(" or "))).hint("give the full name"))
        }
    }
}

/// The failure for a name that no package has.
pub fn unknown(tree: &Tree, text: &str) -> Failure {
    if let Ok(Some(name)) = among(tree.unported.iter(), text) {
        return Failure::usage(format!("{name} is not ported to {}", tree.platform))
            .hint(format!("to try it, add it to {}", cairn_core::ports::PORTED));
    }
    let failure = Failure::usage(format!("there is no package {text}"));
    let text = text.strip_prefix(LOCAL).unwrap_or(text);
    // A well-known name is not a misspelling of another program's.
    let related = translate(&RELATED, text).or(translate(&OFFICIAL, text));
    let related = related.map(|ours| find(tree, ours).ok());
    let near: Vec<&str> = if let Some(related) = &related {
        related.iter().map(Name::as_str).collect()
    } else if text.contains('/') {
        tree.nearest(text).into_iter().map(Name::as_str).collect()
    } else {
        let groups: BTreeSet<&str> = tree.packages.keys().map(Name::group).collect();
        groups
            .iter()
            .rev()
            .filter_map(|group| Some(tree.nearest(&format!("{group}/{text}"))?.as_str()))
            .collect()
    };
    match near[..] {
        [] => failure.suggest("list    # every package"),
        _ => failure.hint(format!("did you mean {}?", near.join(" or "))),
    }
}

/// The package in a directory, given as a path to it or to its Containerfile.
fn from_path(text: &str) -> Option<Name> {
    let below = |path: &Path| -> Option<Name> {
        let directory = if path.ends_with(RECIPE) { path.parent()? } else { path };
        let group = directory.parent()?;
        let name = format!("{}/{}", group.file_name()?.to_str()?, directory.file_name()?.to_str()?);
        if group.parent()?.ends_with("packages") { name.parse().ok() } else { None }
    };
    let looks_like_one = text.starts_with(['.', '/']) || text.ends_with('/') || text.contains("packages/");
    if !looks_like_one {
        return None;
    }
    // Outside the tree (--tree) the words alone must do.
    let there = Path::new(text).canonicalize().ok();
    there.and_then(|path| below(&path)).or_else(|| below(&Path::new("/").join(text)))
}

/// `GROUP/NAME`, or `GROUP-NAME` as in file names, for a package that no tree has.
pub fn parse(text: &str) -> Result<Name> {
    let parsed = if text.contains('/') { text.parse() } else { Name::from_flat(text) };
    parsed.map_err(|e| Failure::usage(e.to_string()).suggest("list    # every package"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    fn tree(names: &[&str]) -> Tree {
        let directory =
            std::env::temp_dir().join(format!("cairn-names-{}-{}", std::process::id(), names.len()));
        for name in names {
            let package = directory.join("packages").join(name);
            fs::create_dir_all(&package).expect("the temporary directory is writable");
            fs::write(package.join(RECIPE), "FROM scratch AS package\n").expect("the same");
        }
        let tree = Tree::load(&directory.join("packages"));
        fs::remove_dir_all(&directory).expect("just written");
        tree.expect("the definitions are right")
    }

    #[test]
    fn a_short_name_means_the_program_and_not_the_list_of_its_sources() {
        let tree = tree(&["modules/age", "user/age", "crates/just"]);
        assert_eq!(find(&tree, "age").expect("one program").as_str(), "user/age");
        assert_eq!(find(&tree, "just").expect("one package").as_str(), "crates/just");
    }

    #[test]
    fn a_short_name_means_the_pallet_before_the_program() {
        let tree = tree(&["pallet/haproxy", "user/haproxy"]);
        assert_eq!(find(&tree, "haproxy").expect("the pallet").as_str(), "pallet/haproxy");
    }

    #[test]
    fn an_official_name_leads_to_its_pallet_and_never_to_a_similar_word() {
        let tree = tree(&["pallet/go", "pallet/clang", "pallet/mariadb", "pallet/base", "core/busybox"]);
        for (text, name) in [
            ("golang", "pallet/go"),
            ("localhost/pallet/go", "pallet/go"),
            ("alpine", "pallet/base"),
            ("busybox", "core/busybox"),
        ] {
            assert_eq!(find(&tree, text).expect(text).as_str(), name);
        }
        assert_eq!(
            find(&tree, "mysql").expect_err("another server").hints,
            ["did you mean pallet/mariadb?".into()]
        );
    }

    #[test]
    fn an_official_name_does_not_hide_an_application_in_a_directory_of_that_name() {
        let tree = tree(&["pallet/base", "pallet/go", "core/busybox", "user/maven"]);
        let is_own = ["alpine", "golang", "busybox", "maven", "go"].map(|word| is_own_name(&tree, word));
        assert_eq!(is_own, [false, false, true, true, true]);
    }

    #[test]
    fn a_tag_or_digest_of_another_image_does_not_get_the_current_one() {
        let (name, current) = ("pallet/a".parse().expect("a name"), Digest::of(b"current"));
        for (suffix, is_accepted) in [
            (":3.13.2".to_owned(), true),
            (":3.13".to_owned(), true),
            (":latest".to_owned(), true),
            (":3.1".to_owned(), false),
            (":3.13.2-slim".to_owned(), false),
            (format!(":3.12@{current}"), true),
            (format!(":3.13.2@{}", Digest::of(b"old")), false),
        ] {
            let image = Reference::parse(&format!("a{suffix}")).expect("a reference");
            assert_eq!(
                require_current(&name, &image, "3.13.2", Some(current)).is_ok(),
                is_accepted,
                "{suffix}"
            );
        }
    }

    #[test]
    fn a_package_is_found_by_every_name_that_a_person_gives_it() {
        let tree =
            tree(&["core/gcc", "core/python", "pallet/python", "core/util-linux", "user/lz4", "core/lz4"]);
        let table = [
            ("core/gcc", "core/gcc"),
            ("core-gcc", "core/gcc"),
            ("gcc", "core/gcc"),
            ("python", "pallet/python"),
            ("core-python", "core/python"),
            ("util-linux", "core/util-linux"),
            ("packages/core/gcc", "core/gcc"),
            ("packages/core/gcc/", "core/gcc"),
            ("./packages/core/gcc/Containerfile", "core/gcc"),
            ("/elsewhere/packages/core/gcc/", "core/gcc"),
        ];
        for (text, name) in table {
            assert_eq!(find(&tree, text).map(|n| n.to_string()).ok().as_deref(), Some(name), "{text}");
        }
        let wrong = |text: &str| find(&tree, text).expect_err(text);
        assert_eq!(wrong("lz4").what, "lz4 can be core/lz4 or user/lz4");
        assert_eq!(wrong("core/gc").hints, ["did you mean core/gcc?".into()]);
        assert_eq!(wrong("pythn").hints, ["did you mean pallet/python or core/python?".into()]);
    }
}
