//! What a command asks of apk or apt.

use super::is_in;
use cairn_packaging::shell::{Command, Operator, Token};

/// Options whose value is the next word.
const WITH_VALUE: &str = "-o --option -t --virtual --target-release -X --repository --cache-dir";

/// Options that install somewhere else, or not at all.
const ELSEWHERE: &str = "-p --root --initdb --arch -d --download-only -s --simulate --dry-run";

/// The package managers' own files and directories.
const OWN_PATHS: &str = "/etc/apk /etc/apt /etc/dpkg /etc/locale.gen /var/apt /var/cache/apk /var/cache/apt \
    /var/cache/debconf /var/lib/apt /var/lib/dpkg /var/log/apt /var/log/dpkg.log";

/// What the official PHP image has in `$PHPIZE_DEPS`.
const PHPIZE_DEPS: &str = "autoconf file gcc make pkgconf";

pub enum Operation<'a> {
    Install(Vec<&'a Token>),
    Remove(Vec<&'a Token>),
    /// Updating indexes, upgrading, configuring the package manager, or cleaning up after it.
    Housekeeping,
}

impl Operation<'_> {
    /// `None` for any other command, and for one that cannot be dropped because its output is used.
    pub fn of(command: &Command) -> Option<Operation<'_>> {
        if command.before == Operator::Concurrent || command.after == Operator::Concurrent {
            return None;
        }
        if !is_in("apk apt apt-get aptitude", command.program()) {
            return if is_housekeeping(command) { Some(Operation::Housekeeping) } else { None };
        }
        let (mut words, mut operands) = (command.words[1..].iter(), Vec::new());
        while let Some(word) = words.next() {
            match word.value.as_str() {
                option if is_in(ELSEWHERE, option.split('=').next()?) => return None,
                option if is_in(WITH_VALUE, option) => drop(words.next()),
                option if option.starts_with('-') => {}
                _ => operands.push(word),
            }
        }
        let (verb, packages) = operands.split_first()?;
        match verb.value.as_str() {
            "add" | "install" => Some(Operation::Install(packages.to_vec())),
            "del" | "remove" | "purge" | "autoremove" | "autopurge" => {
                Some(Operation::Remove(packages.to_vec()))
            }
            "update" | "upgrade" | "dist-upgrade" | "full-upgrade" | "cache" | "clean" | "autoclean"
            | "dist-clean" | "distclean" => Some(Operation::Housekeeping),
            _ => None,
        }
    }
}

fn is_housekeeping(command: &Command) -> bool {
    let mut operands = command.arguments().filter(|word| !word.starts_with('-'));
    match command.program() {
        "apt-mark" | "dpkg-reconfigure" | "locale-gen" | "update-locale" => true,
        "rm" => operands.next().is_some_and(is_own_path) && operands.all(is_own_path),
        "sed" => operands.last().is_some_and(is_own_path),
        "echo" | "printf" => command.redirections.iter().any(|file| is_own_path(&file.value)),
        _ => false,
    }
}

pub fn is_own_path(path: &str) -> bool {
    OWN_PATHS.split(' ').any(|own| std::path::Path::new(path).starts_with(own))
}

/// The packages that a word names, without their versions, repositories or architectures.
pub fn names(word: &Token) -> impl Iterator<Item = &str> {
    let list =
        if word.value.trim_matches(['$', '{', '}']) == "PHPIZE_DEPS" { PHPIZE_DEPS } else { &word.value };
    let is_computed = list.contains("$(") || list.contains('`');
    let names =
        list.split(move |c: char| c.is_whitespace() && !is_computed).filter(|name| !name.starts_with('-'));
    names.filter_map(|name| name.split(['=', '<', '>', '~', '@', ':']).next()).filter(|name| !name.is_empty())
}

/// The packages that a command installs.
pub fn installed(command: &Command) -> Vec<&str> {
    match Operation::of(command) {
        Some(Operation::Install(words)) => words.into_iter().flat_map(names).collect(),
        _ => Vec::new(),
    }
}
