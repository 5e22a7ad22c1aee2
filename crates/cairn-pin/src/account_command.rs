//! Commands that create or change users and groups, as shadow-utils, Debian and busybox spell them.

use std::collections::BTreeMap;

use super::is_in;
use cairn_packaging::shell::{Command, Token};

/// Each option is `LETTER:NAME`, with `=` if it has a value. Either part may be empty.
const USERADD: &str = "u:uid= g:gid= G:groups= d:home= :home-dir= s:shell= c:comment= r:system m:create-home \
    M:no-create-home U:user-group N:no-user-group l:no-log-init o:non-unique";
const GROUPADD: &str = "g:gid= r:system o:non-unique";
const USERMOD: &str = "u:uid= g:gid= G:groups= a:append o:non-unique s:shell= d:home=";
const GROUPMOD: &str = "g:gid= o:non-unique";
const USERDEL: &str = "r:remove :remove-home f:force";
const ADDUSER: &str = "u:uid= G:ingroup= h:home= s:shell= g:gecos= S:system H:no-create-home D:disabled-password \
    :gid= :group :comment= :disabled-login q:quiet";
const ADDGROUP: &str = "g:gid= S:system q:quiet";

pub struct AccountCommand<'a> {
    pub program: &'a str,
    /// By long name. A flag has an empty token.
    options: BTreeMap<&'static str, Token>,
    /// At least one.
    pub operands: Vec<&'a Token>,
}

impl<'a> AccountCommand<'a> {
    /// `None` for another program, or an unknown option.
    pub fn parse(command: &'a Command) -> Option<AccountCommand<'a>> {
        let known = match command.program() {
            "useradd" => USERADD,
            "groupadd" => GROUPADD,
            "usermod" => USERMOD,
            "groupmod" => GROUPMOD,
            "userdel" | "deluser" | "groupdel" | "delgroup" => USERDEL,
            "adduser" => ADDUSER,
            "addgroup" => ADDGROUP,
            _ => return None,
        };
        let known = || known.split(' ').filter_map(|option| option.split_once(':'));
        let mut parsed =
            AccountCommand { program: command.program(), options: BTreeMap::new(), operands: Vec::new() };
        let mut words = command.words[1..].iter();
        while let Some(word) = words.next() {
            if let Some(long) = word.raw.strip_prefix("--") {
                let given = long.split('=').next()?;
                let (_, name) = known().find(|(_, name)| name.trim_end_matches('=') == given)?;
                parsed.add(name, suffix(word, "--=".len() + given.len()), &mut words)?;
            } else if word.raw.starts_with('-') {
                for (index, letter) in word.raw.char_indices().skip(1) {
                    let (_, name) = known().find(|(short, _)| short.starts_with(letter))?;
                    parsed.add(name, suffix(word, index + 1), &mut words)?;
                    if name.ends_with('=') {
                        break;
                    }
                }
            } else {
                parsed.operands.push(word);
            }
        }
        if parsed.operands.is_empty() { None } else { Some(parsed) }
    }

    fn add(
        &mut self,
        name: &'static str,
        attached: Option<Token>,
        rest: &mut std::slice::Iter<'_, Token>,
    ) -> Option<()> {
        let value =
            if name.ends_with('=') { attached.or_else(|| rest.next().cloned())? } else { Token::default() };
        self.options.insert(name.trim_end_matches('='), value);
        Some(())
    }

    /// The value of any of these options.
    pub fn get(&self, names: &str) -> Option<&Token> {
        self.options.iter().find(|(name, _)| is_in(names, name)).map(|(_, value)| value)
    }

    pub fn has(&self, names: &str) -> bool {
        self.get(names).is_some()
    }

    /// The user or group that it is about.
    pub fn name(&self) -> &'a Token {
        self.operands[0]
    }

    /// shadow-utils counts system accounts down from 999; busybox and Debian count up from 100.
    pub fn counts_down(&self) -> bool {
        self.has("system") && is_in("useradd groupadd", self.program)
    }

    /// Whether it creates a user whose group has the same name.
    pub fn creates_own_group(&self) -> bool {
        match self.program {
            _ if self.has("gid ingroup no-user-group") => false,
            "useradd" => true,
            "adduser" if self.has("system") => self.has("group"),
            "adduser" => self.operands.len() == 1 || self.has("disabled-password uid"),
            _ => false,
        }
    }

    /// Whether busybox runs it as it is.
    pub fn suits_busybox(&self) -> bool {
        match self.program {
            "adduser" => !self.has("gid group comment disabled-login quiet"),
            "addgroup" => !self.has("quiet"),
            program => is_in("deluser delgroup", program),
        }
    }
}

/// What follows an option's name in the same word.
fn suffix(word: &Token, start: usize) -> Option<Token> {
    let raw = word.raw.get(start..).filter(|raw| !raw.is_empty())?.to_owned();
    Some(Token { raw, value: word.value.get(start..)?.to_owned(), ..Token::default() })
}
