//! Programs that the old image came with are added where a line needs them.

use cairn_core::containerfile::Kind;
use cairn_core::tree::Name;

use super::Stage;
use crate::compilers::{installs_node_packages, installs_python_packages, uses_compiler};
use crate::line::{Line, range, words};
use crate::original::{Family, Original};
use crate::project::PYTHON_FILES;
use crate::{is_in, versions};
use cairn_packaging::shell::Command;

const COMPILER: &str = "core/gcc core/binutils core/musl core/linux-headers core/make";

const COMPOSER: &str = "/usr/bin/composer";

/// Dependencies that are compiled against a library of the full official images, and Debian's name for it.
const HEADERS: [(&str, &str); 4] = [
    ("mariadb mysql2 mysqlclient", "libmariadb-dev"),
    ("pg psycopg-c psycopg2", "libpq-dev"),
    ("gssapi kerberos krb5 pykerberos", "libkrb5-dev"),
    ("pysqlite3", "libsqlite3-dev"),
];

/// Programs that images based on Debian may have, and their packages.
const PROGRAMS: [(&str, &str); 11] = [
    ("bash", "core/bash"),
    ("curl", "core/curl"),
    ("file", "user/file"),
    ("git", "user/git"),
    ("gpg", "user/gnupg"),
    ("ldconfig", "core/musl"),
    ("make", "core/make"),
    ("perl", "core/perl"),
    ("setpriv", "user/util-linux"),
    ("ssh ssh-keygen ssh-keyscan scp", "user/openssh"),
    ("xz", "core/xz"),
];

/// Programs, the options of theirs that busybox lacks, and the package with GNU's version.
const GNU_OPTIONS: [(&str, &str, &str); 6] = [
    (
        "chgrp chmod chown cp ln rm sha256sum sha512sum",
        "--check --force --preserve --recursive --reference --symbolic --verbose -sr",
        "core/coreutils",
    ),
    (
        "base64 cut date head sort tee",
        "--append --decode --fields --iso-8601 --lines --rfc-3339 --unique",
        "core/coreutils",
    ),
    ("find", "-execdir -printf -regextype -xtype", "core/findutils"),
    ("grep", "-P -Po -oP --exclude --include --quiet", "core/grep"),
    ("sed", "-z --follow-symlinks", "core/sed"),
    ("tar", "--mtime --owner --sort --transform --wildcards", "core/tar"),
];

impl Stage<'_, '_> {
    /// Adds the program that the old image is named after.
    pub(super) fn add_bundled_tools(&mut self) {
        let Some(original) = self.original() else { return };
        if !self.is_first_on_image() {
            return;
        }
        let offset = range(self.document.recipe.stages[self.index].span).start;
        match original.name.as_str() {
            // Maven's test runner needs an option that busybox's ps lacks.
            "maven" => self.require(offset, "user/maven user/procps"),
            "cc" => self.require(offset, "core/gcc-runtime"),
            "uv" if original.software == "python" => self.require(offset, "user/uv"),
            "nginx-unprivileged" => {
                self.setup.push("RUN sed -i 's/80;/8080;/' /etc/nginx/conf.d/default.conf".to_owned());
            }
            "cargo-chef" => {
                let version = versions::leading(&original.tag).map(|version| format!("@{version}"));
                self.setup
                    .push(format!("RUN cargo install --locked cargo-chef{}", version.unwrap_or_default()));
            }
            _ => {}
        }
    }

    pub(super) fn add_tools_for(&mut self, line: &Line) {
        self.replace_copy_of_composer(line);
        let Some(original) = self.original() else { return };
        let code = self.project.script_lines(line);
        let mut programs = line.programs();
        // The interpreter of each script, and the first program in each of its lines.
        for text in &code {
            let command = words(text).skip_while(|word| is_in("! -- exec if set until while", word));
            programs.extend(command.take(if text.starts_with("#!") { 3 } else { 1 }));
        }
        let runs =
            |names: &str| programs.iter().any(|path| is_in(names, path.rsplit('/').next().unwrap_or(path)));
        self.add_build_tools(line, original);
        if original.family == Family::Debian {
            let named = PROGRAMS.iter().filter(|(names, _)| runs(names)).map(|(_, package)| *package);
            let gnu = GNU_OPTIONS.iter().filter(|(names, flags, _)| uses_option(line, &code, names, flags));
            let mut packages: Vec<_> = named.chain(gnu.map(|(.., package)| *package)).collect();
            if line.is_run() && line.text.contains("/bin/bash") {
                packages.push("core/bash");
            }
            for package in packages {
                // pallet/nginx has curl's program, though not the whole package.
                if original.software != "nginx" || package != "core/curl" {
                    self.require(line.range.start, package);
                }
            }
        }
        // PHP's images have curl on Alpine too.
        if original.software == "php" && runs("curl") {
            self.require(line.range.start, "core/curl");
        }
        if is_in("elixir erlang", &original.software) && runs("rebar3") {
            self.require(line.range.start, "user/rebar3");
        }
        if original.has_build_tools() && runs("python3") {
            self.require(line.range.start, "core/python");
        }
        for tool in ["corepack", "yarn"].into_iter().filter(|tool| runs(tool)) {
            let installs = |other: &Line| other.runs("npm", "-g --global") && other.text.contains(tool);
            if self.has("core/node") && !self.document.lines_up_to(self.index).any(installs) {
                self.require(line.range.start, &format!("user/{tool}"));
            }
        }
    }

    fn add_build_tools(&mut self, line: &Line, original: &Original) {
        let offset = line.range.start;
        if uses_compiler(line, original, self.project) {
            self.require(offset, COMPILER);
            if original.software == "node" {
                self.require(offset, "core/python");
            }
        }
        let compiles_libraries = installs_python_packages(line) || line.runs("bundle gem", "install");
        if !original.has_build_tools() || !compiles_libraries && !installs_node_packages(line) {
            return;
        }
        if line.text.contains("git+") || self.project.has_git_dependency() {
            self.require(offset, "user/git");
        }
        let lists =
            self.project.files(&format!("{PYTHON_FILES} pyproject.toml Pipfile Gemfile Gemfile.lock"));
        let dependencies = || lists.values().chain([&line.text]).flat_map(|text| text.split(is_not_in_name));
        for (names, library) in HEADERS.into_iter().filter(|_| compiles_libraries) {
            if dependencies().any(|name| is_in(names, name)) {
                self.replace_package(line, offset, library);
            }
        }
    }

    /// Copies packages at the top of the stage, unless it has them.
    pub(super) fn require(&mut self, offset: usize, packages: &str) {
        let names: Vec<Name> =
            packages.split(' ').filter(|name| !self.has(name)).filter_map(|name| name.parse().ok()).collect();
        match self.copy_lines(offset, names) {
            Some(lines) => self.setup.extend(lines),
            None => {
                self.leave(offset, "this line", &format!("it needs {packages}; ask the publisher for that"))
            }
        }
    }

    /// Replaces `COPY --from=composer /usr/bin/composer PATH`, unless it asks for a particular release.
    fn replace_copy_of_composer(&mut self, line: &Line) {
        let Kind::Copy(copy) = &line.kind else { return };
        let Some(from) = &copy.from else { return };
        let is_composer = Original::of(&from.text)
            .is_some_and(|old| old.name == "composer" && matches!(old.tag.as_str(), "" | "2" | "latest"));
        let is_stage = self.document.origin(self.index, from).0.span() != from.span();
        let copies_program = copy.transfer.sources.iter().all(|path| path.text == COMPOSER);
        let has_php = self.is_on("pallet/php") || self.is_on("pallet/php-dev");
        if !is_composer || is_stage || !copies_program || !has_php || line.text.contains(['@', '$']) {
            return;
        }
        let package = "user/composer".parse().expect("a package name");
        let Some(mut lines) = self.copy_lines(line.range.start, vec![package]) else { return };
        let destination = copy.transfer.dest.text.as_str();
        if !matches!(destination, COMPOSER | "/usr/bin" | "/usr/bin/") {
            lines.push(match destination.ends_with('/') {
                true => format!("RUN install -Dt {destination} {COMPOSER}"),
                false => format!("RUN install -D {COMPOSER} {destination}"),
            });
        }
        self.insert_before(line, &lines);
        self.outcome.edits.remove_lines(&line.range);
    }
}

fn is_not_in_name(c: char) -> bool {
    !c.is_alphanumeric() && !"-_./".contains(c)
}

fn uses_option(line: &Line, script: &[String], programs: &str, options: &str) -> bool {
    let commands = line.commands.iter().filter(|command| is_in(programs, command.program()));
    let pieces = script.iter().flat_map(|text| text.split(['|', '&', ';']));
    let scripted = pieces.flat_map(|piece| words(piece).skip_while(|word| !is_in(programs, word)));
    commands.flat_map(Command::arguments).flat_map(words).chain(scripted).any(|word| is_in(options, word))
}
