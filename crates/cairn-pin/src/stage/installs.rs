//! Install commands become pinned COPY lines, and the package manager's other commands disappear.

use cairn_core::containerfile::wildcard::glob;
use cairn_core::tree::{Name, PACKAGE_NAMES};
use itertools::Itertools;

use super::Stage;
use crate::line::Line;
use crate::package_manager::{self, Operation};
use crate::package_names::{BUILT_IN, Match, Replacement};
use crate::{is_in, pallets, versions};
use cairn_packaging::shell::{Command, Token};

/// Packages whose replacement lacks something in particular.
const DIFFERENCES: [(&str, &str); 7] = [
    ("nginx nginx-light", "its conf.d/default.conf takes port 80, and its workers must reach /tmp"),
    ("cronie dcron", "its crond reads /etc/crontabs, and not /etc/cron.d"),
    ("libgomp libgomp1", "that is the whole compiler; to ship less, copy only /usr/lib/libgomp.so* from it"),
    ("dumb-init", "it answers to the old name, but lacks --rewrite and --single-child"),
    ("libpq-dev postgresql-dev", "that includes the server; core/libpq is enough unless you need pg_config"),
    ("gcompat libc6 libc6-compat", "programs that were linked with glibc will not run"),
    ("locales locales-all", "musl always uses UTF-8, and sorts text by bytes"),
];

/// Lines that make a replacement's programs available under their old names.
const ADAPTERS: [(&str, &str); 2] = [
    ("apache2 apache2-utils", "ENV PATH=$PATH:/usr/local/apache2/bin"),
    // dumb-init signals the whole process group.
    (
        "dumb-init",
        r#"RUN printf '#!/bin/sh\nexec tini -g "$@"\n' >/usr/bin/dumb-init && chmod +x /usr/bin/dumb-init"#,
    ),
];

/// What to do about packages that have no replacement, where there is something better than the general advice.
const REMEDIES: [(&str, &str); 4] = [
    ("cron", "remove it, and run busybox's crond, which reads /etc/crontabs"),
    ("sudo", "use USER in the Dockerfile, or install su-exec"),
    ("openrc systemd", "remove it, and start the service's program directly"),
    ("supervisor pipx py3-* python3-*", "install it with pip"),
];

const WRITE_NAMES: &str = "write the names out, and run cairn pin again";

impl Stage<'_, '_> {
    pub(super) fn translate_installs(&mut self, line: &Line) {
        let mut unwanted = Vec::new();
        for command in &line.commands {
            unwanted.push(match Operation::of(command) {
                Some(Operation::Install(words)) => self.install(line, command, &words),
                Some(Operation::Remove(words)) => {
                    self.ask_about_removal(line, &words);
                    true
                }
                Some(Operation::Housekeeping) => true,
                None => {
                    let is_cross = self.is_on(pallets::CROSS);
                    (is_cross || self.is_on("pallet/rust-dev")) && adds_to_rust(command, is_cross)
                        || self.has("core/python") && adds_existing_python_link(command)
                }
            });
        }
        // A harmless `rm` in a file that has moved earlier stays, so that its image does not change.
        if self.original().is_some()
            || line.commands.iter().any(|one| is_in("apk apt apt-get rustup", one.program()))
        {
            line.remove_commands(&unwanted, &mut self.outcome.edits);
        }
    }

    /// Returns whether the command can go. If not, it keeps only the packages that have no replacement.
    fn install(&mut self, line: &Line, command: &Command, words: &[&Token]) -> bool {
        let has = |found: Replacement| self.missing(&found.packages).is_empty();
        let adds = |name: &str| !self.pinner.replacement(name).is_some_and(has);
        // A COPY line has no condition. That only matters if it would add something to the result.
        let mut names = words.iter().flat_map(|word| package_manager::names(word));
        if command.is_conditional && self.document.is_shipped(self.index) && names.any(adds) {
            let remedy = "move it into a RUN line of its own, or remove it, and run cairn pin again";
            self.leave(command.range.start, &format!("a conditional {}", command.program()), remedy);
            return false;
        }
        let mut replaced = Vec::new();
        for word in words {
            let offset = word.range.start.max(command.range.start);
            if word.value.contains("$(") || word.value.contains('`') {
                self.leave(offset, "a computed list of packages", WRITE_NAMES);
                continue;
            }
            let mut is_replaced = true;
            for name in package_manager::names(word) {
                is_replaced &= self.replace_package(line, offset, name);
            }
            if !is_replaced {
                continue;
            }
            replaced.push(&word.range);
            if word.value.contains(['=', '<', '~']) {
                self.ask(offset, format!("{} becomes the publisher's current version", word.value));
            } else if word.raw.contains('$') {
                self.ask(offset, format!("changing {} no longer changes what is installed", word.raw));
            }
        }
        // The distributions' build tools depend on Java, while ours take whichever Java the stage has.
        let mut names = words.iter().flat_map(|word| package_manager::names(word));
        let is_on_java = self.base().is_some_and(|base| is_in("java jre", pallets::software(&base.package)));
        let has_java = is_on_java || self.has("core/openjdk") || self.has("core/openjdk-21");
        if !has_java && names.any(|name| is_in("ant apache-ant maven", name)) {
            self.replace_package(line, command.range.start, "default-jdk");
        }
        if replaced.len() == words.len() {
            return true;
        }
        for pair in command.words.windows(2).filter(|pair| replaced.contains(&&pair[1].range)) {
            self.outcome.edits.replace(pair[0].range.end..pair[1].range.end, "");
        }
        false
    }

    pub(super) fn replace_package(&mut self, line: &Line, offset: usize, name: &str) -> bool {
        let found = self.pinner.replacement(name);
        // All versions of PostgreSQL use the same paths, and each has the library and its headers.
        if let Some(new) =
            found.as_ref().and_then(|found| found.packages.first()).filter(|new| is_postgresql(new))
            && let Some(old) = self.postgresql().filter(|old| old.base() != new.base())
        {
            let is_library = name.contains("lib") || name.ends_with("-dev");
            if !is_library {
                self.leave(offset, name, &format!("it would overwrite {old}; install only one version"));
            }
            return is_library;
        }
        let copies = found.as_ref().and_then(|found| self.copy_lines(offset, self.missing(&found.packages)));
        let (Some(found), Some(copies)) = (found, copies) else {
            self.leave(offset, &format!("the package {name}"), remedy(name));
            return false;
        };
        self.insert_before(line, &copies);
        if !copies.is_empty() {
            self.ask_about_version(offset, name, &found.packages[0]);
        }
        if let Some(adapter) = lookup(&ADAPTERS, name)
            && self.state.done.insert(adapter)
        {
            self.insert_before(line, &[adapter.to_owned()]);
        }
        let ours = found.packages.iter().join(", ");
        let remark = |caveat: &str| format!("{name} becomes {ours}: {caveat}");
        match (found.quality, lookup(&DIFFERENCES, name)) {
            (Match::Equivalent, _) => {}
            (Match::Similar, Some(difference)) => self.ask(offset, remark(difference)),
            (Match::Similar, None) => self.warn(offset, remark("options, paths and versions may differ")),
            (Match::Unsigned, _) => self.ask(
                offset,
                remark(&format!("only the publisher's {PACKAGE_NAMES} says so, and it is not signed")),
            ),
        }
        true
    }

    fn postgresql(&self) -> Option<&Name> {
        let mut packages = self.state.packages.iter().chain(self.base().map(|base| &base.package));
        packages.find(|package| pallets::software(package) == "postgresql")
    }

    /// A distribution has its own series of each language and server. A client or a library may be newer.
    fn ask_about_version(&mut self, offset: usize, name: &str, package: &Name) {
        let Some((_, version)) = self.pinner.catalogues.first().and_then(|first| first.images.get(package))
        else {
            return;
        };
        let is_stated = name.contains(&versions::series(pallets::software(package), version));
        let is_part = name.contains("client") || name == "postgresql-dev" || name.starts_with("lib");
        if self.original().is_some() && versions::matters(package) && !is_stated && !is_part {
            self.ask(
                offset,
                format!("{name} becomes {package} {version}, whichever series the old image installed"),
            );
        }
    }

    /// The file asks for these packages by name, so the pallet is checked before one of them is left out.
    fn missing(&self, packages: &[Name]) -> Vec<Name> {
        let is_absent_after_all = |package: &Name| {
            let Some(base) = self.base().filter(|_| !self.state.packages.contains(package)) else {
                return false;
            };
            // Nobody signs the publisher's table, so its word alone must not make a package disappear.
            let is_expected = pallets::includes(BUILT_IN, &base.package, package);
            let is_offered = self.pinner.catalogues.first().is_some_and(|catalogue| catalogue.has(package));
            (is_offered || !is_expected) && !base.shows(self.pinner.from, package).unwrap_or(is_expected)
        };
        packages
            .iter()
            .filter(|package| !self.has(package.as_str()) || is_absent_after_all(package))
            .cloned()
            .collect()
    }

    fn ask_about_removal(&mut self, line: &Line, words: &[&Token]) {
        let commands = self.document.lines_up_to(self.index).flat_map(|line| &line.commands);
        let mut installed =
            commands.filter(|one| one.runs("apk apt apt-get", "add install")).flat_map(Command::arguments);
        let was_installed = installed.any(|name| words.iter().any(|word| name.ends_with(&word.value)));
        if was_installed && self.document.is_shipped(self.index) {
            let names = words.iter().map(|word| word.value.as_str()).join(" ");
            let text =
                format!("packages are no longer removed ({names}): to ship less, build in an earlier stage");
            self.ask(line.range.start, text);
        }
    }
}

fn is_postgresql(package: &Name) -> bool {
    is_in("libpq postgresql", pallets::software(package))
}

/// Whether it adds only what the pallet has. A cross build computes its target, and cargo says if that is missing.
fn adds_to_rust(command: &Command, is_cross: bool) -> bool {
    let words = "target component add clippy rustfmt wasm32-unknown-unknown wasm32-wasip1 \
        x86_64-unknown-linux-musl aarch64-unknown-linux-musl";
    let is_there = |word: &str| is_in(words, word) || is_cross && word.contains(['$', '`']);
    command.runs("rustup", "add") && command.arguments().all(is_there)
}

fn adds_existing_python_link(command: &Command) -> bool {
    command.runs("ln", "python3 pip3 /usr/bin/python3 /usr/bin/pip3")
        && command.arguments().last().is_some_and(|link| is_in("/usr/bin/python /usr/bin/pip", link))
}

fn lookup(table: &[(&str, &'static str)], name: &str) -> Option<&'static str> {
    table.iter().find(|(names, _)| names.split(' ').any(|pattern| glob(pattern, name))).map(|(_, text)| *text)
}

fn remedy(name: &str) -> &'static str {
    if name.contains('$') {
        return WRITE_NAMES;
    }
    lookup(&REMEDIES, name)
        .unwrap_or("the publisher offers no equivalent; remove it, or build it from source")
}
