//! Commands that exist in a pallet too, but would have another effect there.

use cairn_core::containerfile::Kind;

use super::Stage;
use crate::is_in;
use crate::line::{Line, words};
use cairn_packaging::shell::{Command, Token};

const NGINX_FILES: &str = "/etc/nginx/nginx.conf /etc/nginx/conf.d/default.conf";

/// Only the official image has these. The pallet reads them too, so a redirection or COPY that writes one works.
const FPM_FILES: &str = "/usr/local/etc/php-fpm.d/docker.conf /usr/local/etc/php-fpm.d/zz-docker.conf";
const FPM_REMEDY: &str = "these settings are in /etc/php-fpm.d/www.conf";

/// Options of GNU wget that busybox lacks.
const WGET_OPTIONS: &str = "-N --content-disposition --https-only --method --no-hsts --progress \
    --retry-connrefused --secure-protocol --show-progress";
const WGET_REMEDY: &str = "busybox lacks this option; remove it, or use ADD --checksum";

impl Stage<'_, '_> {
    pub(super) fn translate_commands(&mut self, line: &Line) {
        let Some(original) = self.original() else { return };
        self.keep_uv_from_syncing(line);
        for command in &line.commands {
            match command.program() {
                "cd" | "mkdir" | "tar" => self.provide_usr_src(command),
                "echo" if original.has_dash() => self.keep_escapes(line, command),
                "rm" if original.software == "node" => self.remove_npm_too(command),
                "sed" if self.is_on("pallet/nginx") => self.check_edit_of_nginx(line, command),
                "wget" => self.check_arguments(command, WGET_OPTIONS, WGET_REMEDY),
                _ if original.software == "php" => self.check_arguments(command, FPM_FILES, FPM_REMEDY),
                _ => {}
            }
        }
    }

    /// `uv run` reinstalls the project if its files have other times than in the build, as they do in our images.
    /// That needs a network, and the right to write to the environment.
    fn keep_uv_from_syncing(&mut self, line: &Line) {
        let words: Vec<_> = words(&line.text).collect();
        let starts_with_uv = line.is_start_command() && words.windows(2).any(|pair| pair == ["uv", "run"]);
        let is_decided = words.contains(&"--no-sync") || self.variables().has("UV_NO_SYNC");
        if !starts_with_uv || is_decided {
            return;
        }
        let installs_project =
            |other: &Line| other.runs("uv", "sync") && !other.text.contains("--no-install-");
        if self.lines_before(line).any(installs_project) {
            self.insert_before(line, &["ENV UV_NO_SYNC=1".to_owned()]);
        }
    }

    /// Most official images have this directory.
    fn provide_usr_src(&mut self, command: &Command) {
        let is_needed = match command.program() {
            "mkdir" if command.runs("mkdir", "-p -pv --parents") => false,
            "mkdir" => command.arguments().any(|path| path.starts_with("/usr/src/")),
            _ => command.runs("cd tar", "/usr/src /usr/src/"),
        };
        let is_created =
            self.document.lines_up_to(self.index).any(|line| line.runs("mkdir", "/usr/src /usr/src/"));
        if is_needed && !is_created && self.state.done.insert("/usr/src") {
            self.setup.push("RUN mkdir -p /usr/src".to_owned());
        }
    }

    /// dash's `echo` turns `\n` into a line break. busybox's only does that with `-e`.
    fn keep_escapes(&mut self, line: &Line, command: &Command) {
        let shell = self.lines_before(line).filter(|other| matches!(other.kind, Kind::Shell(_)));
        let is_bash =
            shell.max_by_key(|other| other.range.start).is_some_and(|last| last.text.contains("bash"));
        let before = &self.document.text[line.range.start..command.range.start];
        let is_bash_script =
            before.contains("<<") && before.lines().take(2).any(|text| text.contains("bash"));
        let is_built_in = command.words[0].raw == "echo" && !is_bash && !is_bash_script;
        let has_escapes =
            command.words.iter().any(|word| word.raw.contains(r"\n") || word.raw.contains(r"\t"));
        if is_built_in && has_escapes && !command.runs("echo", "-e -en -ne") {
            self.insert_word_after(&command.words[0], "-e");
        }
    }

    /// The official image keeps npm with the other global packages.
    fn remove_npm_too(&mut self, command: &Command) {
        let has_npm = |word: &&Token| {
            let rest = word.value.strip_prefix("/usr/local/lib/node_modules");
            rest.is_some_and(|rest| matches!(rest.trim_matches(['/', '*']), "" | "npm"))
        };
        if let Some(word) = command.words.iter().find(has_npm) {
            self.insert_word_after(word, "/usr/lib/node_modules/npm");
        }
    }

    /// sed succeeds even if its pattern matches nothing.
    fn check_edit_of_nginx(&mut self, line: &Line, command: &Command) {
        let Some(path) = command.arguments().find(|path| is_in(NGINX_FILES, path)) else { return };
        let name = path.rsplit('/').next().unwrap_or(path);
        let replaces_file = |other: &Line| other.destination().is_some() && other.text.contains(name);
        if !self.lines_before(line).any(replaces_file) {
            let remedy =
                "the pallet's file has other lines, so the pattern may not match; COPY your own file";
            self.leave(command.range.start, &format!("this edit of {path}"), remedy);
        }
    }

    /// Names the first argument that is among the `unusable` options or files.
    fn check_arguments(&mut self, command: &Command, unusable: &str, remedy: &str) {
        let mut arguments = command.arguments().filter_map(|word| word.split('=').next());
        if let Some(argument) = arguments.find(|argument| is_in(unusable, argument)) {
            self.leave(command.range.start, &format!("{} {argument}", command.program()), remedy);
        }
    }

    fn insert_word_after(&mut self, word: &Token, new: &str) {
        // The words of the JSON form have no place in the file.
        if !word.range.is_empty() {
            self.outcome.edits.replace(word.range.end..word.range.end, format!(" {new}"));
        }
    }
}
