//! Users and groups keep their names and ids, although a pallet has other accounts and only busybox's commands.

use std::collections::{BTreeMap, BTreeSet};

use cairn_core::containerfile::{Kind, Word};

use super::{Stage, State};
use crate::account_command::AccountCommand;
use crate::is_in;
use crate::line::{Line, range, words};
use crate::original::Family;
use cairn_packaging::shell::{Command, Operator, Token};

/// Accounts of `core/filesystem` whose names or ids are free in the official images. Each is a user and a group.
const OURS: [(&str, &str); 6] = [
    ("user", "1000"),
    ("redis", "999"),
    ("ping", "998"),
    ("nginx", "101"),
    ("www-data", "82"),
    ("postgres", "70"),
];

/// Groups that Debian has and pallets lack.
const DEBIAN_GROUPS: &str = "plugdev staff sudo";

const PASSWD: &str = "/etc/passwd";
const GROUP: &str = "/etc/group";

/// What the lines so far have done to the accounts.
#[derive(Clone, Default)]
pub struct Accounts {
    /// The file and id of each new account, and its name as written.
    created: BTreeMap<(&'static str, String), String>,
    /// The names of the new groups.
    groups: BTreeSet<String>,
    /// The file and name of each of our accounts that is gone.
    removed: BTreeSet<(&'static str, &'static str)>,
    /// The same for those that must go before the current line.
    in_the_way: BTreeSet<(&'static str, &'static str)>,
}

impl Accounts {
    /// Notes a new account. Returns the id that must be stated to get the one that it had before.
    fn create(
        &mut self,
        file: &'static str,
        command: &AccountCommand<'_>,
        id: Option<&Token>,
    ) -> Option<String> {
        let value = match id {
            Some(id) => id.value.clone(),
            None => self.next_id(file, command),
        };
        self.claim(file, &command.name().value, &value);
        self.created.entry((file, value.clone())).or_insert_with(|| command.name().raw.clone());
        match id {
            Some(id) => Some(id.raw.clone()),
            None if command.counts_down() => Some(value),
            None => None,
        }
    }

    /// The id that the old image gave to an account that did not ask for one.
    fn next_id(&self, file: &'static str, command: &AccountCommand<'_>) -> String {
        let (mut id, step) = match command.has("system") {
            true if command.counts_down() => (999, -1),
            true => (100, 1),
            false => (1000, 1),
        };
        while self.is_taken(file, &id.to_string()) {
            id += step;
        }
        id.to_string()
    }

    fn is_taken(&self, file: &'static str, id: &str) -> bool {
        let is_group_users = file == GROUP && id == "100";
        is_group_users || self.created.contains_key(&(file, id.to_owned()))
    }

    /// busybox gives a user's own group the user's id, and fails if another group has it.
    fn has_clashing_group(&self, command: &AccountCommand<'_>) -> bool {
        let uid = command.get("uid").map_or_else(|| self.next_id(PASSWD, command), |uid| uid.value.clone());
        command.creates_own_group() && self.is_taken(GROUP, &uid)
    }

    fn claim(&mut self, file: &'static str, name: &str, id: &str) {
        // An id that is only known at build time is usually that of the first user on the host.
        let id = if id.contains('$') { "1000" } else { id };
        for (ours, _) in OURS.iter().filter(|ours| ours.0 == name || ours.1 == id) {
            if self.removed.insert((file, ours)) {
                self.in_the_way.insert((file, ours));
            }
        }
    }

    fn forget(&mut self, name: &str) {
        let ours = OURS.iter().filter(|(ours, _)| *ours == name);
        self.removed.extend(ours.flat_map(|(name, _)| [(PASSWD, *name), (GROUP, *name)]));
    }

    /// busybox takes a group only by its name.
    fn group_name(&self, group: &Token) -> Option<String> {
        match (self.created.get(&(GROUP, group.value.clone())), group.value.as_str()) {
            (Some(name), _) => Some(name.clone()),
            (None, "0") => Some("root".to_owned()),
            (None, "100") => Some("users".to_owned()),
            (None, unknown_id) if unknown_id.parse::<u32>().is_ok() => None,
            (None, name) if is_in(DEBIAN_GROUPS, name) && !self.groups.contains(name) => None,
            (None, _) => Some(group.raw.clone()),
        }
    }

    /// Notes the command's effect, and returns busybox's commands for it.
    fn run(&mut self, command: &AccountCommand<'_>) -> Option<Vec<String>> {
        let name = &command.name().raw;
        let mut commands = match (command.program, &command.operands[1..]) {
            // With options, busybox creates the user and ignores the second name.
            ("adduser", [_]) if command.has("system disabled-password uid") => self.add_user(command)?,
            ("adduser" | "addgroup", [group]) => vec![format!("addgroup {name} {}", self.group_name(group)?)],
            ("groupadd" | "addgroup", []) => vec![self.add_group(command, command.get("gid"))],
            ("adduser", []) if command.has("group") && !command.has("system") => {
                vec![self.add_group(command, command.get("gid"))]
            }
            ("useradd" | "adduser", []) => self.add_user(command)?,
            // busybox cannot change an account, so these stay, and get user/shadow.
            ("usermod" | "groupmod", []) => {
                let (file, option) =
                    if command.program == "usermod" { (PASSWD, "uid") } else { (GROUP, "gid") };
                self.claim(file, "", &command.get(option)?.value);
                return None;
            }
            ("userdel" | "deluser", []) => {
                self.forget(&command.name().value);
                vec![format!("deluser{} {name}", flag(" --remove-home", command.has("remove")))]
            }
            ("groupdel" | "delgroup", []) => vec![format!("delgroup {name}")],
            _ => return None,
        };
        for group in
            command.get("groups").iter().flat_map(|list| list.raw.trim_matches(['"', '\'']).split(','))
        {
            let group = Token { raw: group.to_owned(), value: group.to_owned(), ..Token::default() };
            commands.push(format!("addgroup {name} {}", self.group_name(&group)?));
        }
        Some(commands)
    }

    fn add_group(&mut self, command: &AccountCommand<'_>, id: Option<&Token>) -> String {
        self.groups.insert(command.name().value.clone());
        let id = option("-g", self.create(GROUP, command, id));
        format!("addgroup{}{id} {}", flag(" -S", command.has("system")), command.name().raw)
    }

    fn add_user(&mut self, command: &AccountCommand<'_>) -> Option<Vec<String>> {
        let (name, is_useradd) = (&command.name().raw, command.program == "useradd");
        let (mut commands, is_system) = (Vec::new(), command.has("system"));
        let group = match command.get("gid ingroup") {
            Some(group) => Some(self.group_name(group)?),
            None if command.has("no-user-group") => Some("users".to_owned()),
            None if !command.creates_own_group() => None,
            None if self.groups.contains(&command.name().value) => Some(name.clone()),
            None if self.has_clashing_group(command) => {
                commands.push(self.add_group(command, None));
                Some(name.clone())
            }
            None if is_system => {
                commands.push(self.add_group(command, command.get("uid")));
                Some(name.clone())
            }
            None => {
                // busybox creates this group by itself.
                self.create(GROUP, command, command.get("uid"));
                None
            }
        };
        let has_home = if is_useradd { command.has("create-home") } else { !command.has("no-create-home") };
        let given = |names| command.get(names).map(|value| value.raw.clone());
        let shell = match given("shell") {
            // busybox would give a system account no shell.
            None if is_useradd && is_system => Some("/bin/sh".to_owned()),
            shell => shell,
        };
        let options = [
            flag(" -S", is_system).to_owned(),
            flag(" -H", !has_home).to_owned(),
            option("-u", self.create(PASSWD, command, command.get("uid"))),
            option("-G", group),
            option("-h", given("home home-dir")),
            option("-s", shell),
            option("-g", given("comment gecos")),
        ];
        commands.push(format!("adduser -D{} {name}", options.concat()));
        Some(commands)
    }

    /// The line that deletes our accounts where they are in the way, except for those that `is_needed` keeps.
    fn make_room(&mut self, is_needed: impl Fn(&str) -> bool) -> Option<String> {
        let mut files: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (file, name) in
            std::mem::take(&mut self.in_the_way).into_iter().filter(|(_, name)| !is_needed(name))
        {
            files.entry(name).or_default().push(file);
        }
        let commands: Vec<_> =
            files.iter().map(|(name, files)| format!("sed -i '/^{name}:/d' {}", files.join(" "))).collect();
        if commands.is_empty() { None } else { Some(format!("RUN {}", commands.join(" && "))) }
    }
}

fn flag(text: &str, is_set: bool) -> &str {
    if is_set { text } else { "" }
}

fn option(name: &str, value: Option<String>) -> String {
    value.map(|value| format!(" {name} {value}")).unwrap_or_default()
}

impl Stage<'_, '_> {
    pub(super) fn translate_accounts(&mut self, line: &Line) {
        let Some(base) = self.base() else { return };
        self.provide_named_accounts(line);
        let mut is_rewritten = false;
        for command in &line.commands {
            is_rewritten |= self.is_on_pallet() && self.translate_account_command(command);
        }
        let State { accounts, packages, .. } = &mut self.state;
        let is_server =
            |name: &str| packages.iter().chain([&base.package]).any(|one| one.base().starts_with(name));
        let room = accounts.make_room(is_server);
        if self.original().is_some() || is_rewritten {
            self.insert_before(line, room.as_slice());
        }
    }

    /// Returns whether the command was rewritten.
    fn translate_account_command(&mut self, command: &Command) -> bool {
        let Some(parsed) = AccountCommand::parse(command) else {
            self.leave_debian_command(command);
            return false;
        };
        let would_clash = self.state.accounts.has_clashing_group(&parsed);
        let Some(commands) = self.state.accounts.run(&parsed) else {
            self.leave_debian_command(command);
            return false;
        };
        // Without -D, busybox would ask for a password, and fail.
        let would_prompt = parsed.program == "adduser"
            && parsed.operands.len() == 1
            && !parsed.has("system disabled-password");
        let behaves_differently = self.was(Family::Debian) && (would_prompt || would_clash);
        if parsed.suits_busybox() && !behaves_differently {
            return false;
        }
        let list = commands.join(" && ");
        let needs_braces = commands.len() > 1 && command.before == Operator::Or;
        self.outcome
            .edits
            .replace(command.range.clone(), if needs_braces { format!("{{ {list}; }}") } else { list });
        true
    }

    /// busybox has programs of these names, so they are not reported as missing.
    fn leave_debian_command(&mut self, command: &Command) {
        if self.was(Family::Debian) && is_in("adduser addgroup", command.program()) {
            let remedy = "use only busybox's options, and create any group that it names first";
            self.leave(command.range.start, command.program(), remedy);
        }
    }

    /// Deals with the accounts that the old image had and the new one lacks.
    fn provide_named_accounts(&mut self, line: &Line) {
        let owner = owner(line);
        let owner_text = owner.map(|word| self.variables().expand(&word.text)).unwrap_or_default();
        let programs =
            "addgroup adduser chgrp chown deluser gosu groupmod install su su-exec userdel usermod";
        let commands = line.commands.iter().filter(|command| is_in(programs, command.program()));
        let named: Vec<_> =
            commands.flat_map(Command::arguments).chain([&*owner_text]).flat_map(words).collect();
        let offset = line.range.start;
        let needs_nonroot = self.was(Family::Distroless) && named.contains(&"nonroot");
        if needs_nonroot && let Some(word) = owner {
            self.outcome.edits.replace(range(word.span()), "65532:65532");
        } else if self.was(Family::Debian)
            && named.contains(&"www-data")
            && self.state.done.insert("www-data")
        {
            self.ask(
                offset,
                "www-data has the id 82, not 33: change the owner of existing volumes".to_owned(),
            );
        } else if self.was(Family::Stagex)
            && self.is_on("core/busybox")
            && named.iter().any(|name| name.starts_with(char::is_alphabetic))
        {
            self.require(offset, "core/filesystem");
        }
    }
}

/// The account that USER or `--chown` names.
fn owner(line: &Line) -> Option<&Word> {
    match &line.kind {
        Kind::User(user) => Some(user),
        _ => line.transfer()?.chown.as_ref(),
    }
}
