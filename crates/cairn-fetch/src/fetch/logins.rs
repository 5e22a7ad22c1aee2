//! The hosts that the user's own settings name, and the logins for them.
//!
//! Each request looks up its own login, so one never follows a link or a redirect to another host.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use cairn_core::url::{Address, is_http};
use percent_encoding::percent_decode_str;
use std::collections::BTreeSet;
use std::env;
use std::path::PathBuf;

/// The variable in which the user lists the indexes that only a project names.
pub const INDEXES: &str = "CAIRN_INDEXES";

/// It has no `Debug`, so that it cannot be printed.
#[derive(Clone, Default)]
pub struct Logins {
    logins: Vec<Login>,
    /// As `HOST[:PORT]`, or `HOST:*` for all ports.
    trusted: BTreeSet<String>,
    /// The hosts that the user has named with `http://`.
    unencrypted: BTreeSet<String>,
}

#[derive(Clone)]
struct Login {
    host: String,
    /// It ends with a slash.
    path: String,
    header: String,
}

impl Logins {
    /// What applies to every package manager: `CAIRN_INDEXES` and `.netrc`.
    pub fn of_user() -> Logins {
        let mut logins = Logins::default();
        let netrc = env::var_os("NETRC").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".netrc")));
        logins.read_netrc(&netrc.and_then(|file| cairn_core::text::read(file).ok()).unwrap_or_default());
        let indexes = env::var(INDEXES).unwrap_or_default();
        indexes.split([' ', '\n', ',']).filter(|url| !url.is_empty()).for_each(|url| logins.trust(url));
        logins
    }

    /// Records a URL from the user's own settings, with the login in it.
    pub fn trust(&mut self, url: &str) {
        self.trusted.insert(host(url));
        if url.starts_with("http://") {
            self.unencrypted.insert(host(url));
        }
        self.add_from_url(url);
    }

    /// The same for each URL in a setting's value.
    pub fn trust_all(&mut self, value: &str) {
        for word in value.split(|c: char| c.is_whitespace() || "'\"".contains(c)) {
            let mut rests = word.match_indices("http").map(|(at, _)| &word[at..]);
            if let Some(url) = rests.find(|rest| is_http(rest)) {
                self.trust(url);
            }
        }
    }

    /// Whether the user's own settings name the host.
    pub fn trusts(&self, url: &str) -> bool {
        let host = host(url);
        self.trusted.contains(&host) || self.trusted.contains(&any_port(&host))
    }

    /// Sets the `Authorization` header for everything below a URL.
    pub fn add(&mut self, url: &str, header: String) {
        let path = format!("{}/", Address::split(url).path.trim_end_matches('/'));
        self.logins.push(Login { host: host(url), path, header });
    }

    /// Sets the password for an index. It also serves the rest of that host, where the index's files are.
    pub fn add_password(&mut self, url: &str, user: &str, password: &str) {
        self.add(&host(url), basic(user, password));
        self.add(url, basic(user, password));
    }

    /// The same for `USER[:PASSWORD]`, encoded as in a URL.
    pub fn add_encoded(&mut self, url: &str, login: &str) {
        let (user, password) = login.split_once(':').unwrap_or((login, ""));
        let [user, password] = [user, password].map(|part| percent_decode_str(part).decode_utf8_lossy());
        self.add_password(url, &user, &password);
    }

    /// The same for the login in a URL, if it has one.
    pub fn add_from_url(&mut self, url: &str) {
        if let Some((login, _)) = Address::split(url).authority.rsplit_once('@') {
            self.add_encoded(url, login);
        }
    }

    /// The `Authorization` header for a request. The longest path wins, and then the latest entry.
    pub(super) fn header(&self, url: &str) -> Option<&str> {
        let (host, path) = (host(url), format!("{}/", Address::split(url).path));
        let any_port = any_port(&host);
        let is_local = matches!(any_port.as_str(), "127.0.0.1:*" | "[::1]:*" | "localhost:*");
        if !url.starts_with("https://") && !is_local && !self.unencrypted.contains(&host) {
            return None;
        }
        let own = self.logins.iter().filter(|login| login.host == host || login.host == any_port);
        let best = own.filter(|login| path.starts_with(&login.path)).max_by_key(|login| login.path.len());
        best.map(|login| login.header.as_str())
    }

    /// The entry `default` is left out, because it would go to any host that a lock file names.
    fn read_netrc(&mut self, text: &str) {
        let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
        let mut words = lines.flat_map(str::split_whitespace).map(|word| word.trim_matches('"'));
        let mut machines: Vec<[&str; 3]> = Vec::new();
        while let Some(word) = words.next().filter(|word| *word != "default") {
            match (word, machines.last_mut()) {
                ("machine", _) => machines.push([words.next().unwrap_or_default(), "", ""]),
                ("login", Some([_, value, _])) | ("password", Some([_, _, value])) => {
                    *value = words.next().unwrap_or_default();
                }
                _ => {}
            }
        }
        for [machine, user, password] in machines.into_iter().rev() {
            let machine = if machine.contains(':') { machine.to_owned() } else { any_port(machine) };
            self.trust(&machine);
            self.add(&machine, basic(user, password));
        }
    }
}

pub(super) fn basic(user: &str, password: &str) -> String {
    format!("Basic {}", BASE64_STANDARD.encode(format!("{user}:{password}")))
}

/// `HOST[:PORT]`, as the HTTP client reads it.
fn host(url: &str) -> String {
    let address = Address::split(url.split(['?', '#']).next().unwrap_or(url));
    // Parsers disagree about the host of such a URL, so it matches only itself.
    if address.authority.contains('\\') || address.scheme.is_some_and(|scheme| scheme.contains([':', '/'])) {
        return url.to_owned();
    }
    let default_port = if address.scheme == Some("http") { ":80" } else { ":443" };
    address.host().trim_end_matches(default_port).to_ascii_lowercase()
}

fn any_port(host: &str) -> String {
    let with_port = host.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok());
    format!("{}:*", with_port.map_or(host, |(name, _)| name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_login_goes_only_to_its_host_and_never_unencrypted_unless_the_user_says_so() {
        let mut logins = Logins::default();
        logins.trust_all("corp=https://ann:p%40ss@a.example/simple 'http://bob:x@plain.example'");
        logins.add("a.example/team", "Bearer team".into());
        logins.read_netrc("machine n.example password default login cy\ndefault login any password one");
        for (url, header) in [
            ("https://A.example:443/files/a.whl", Some(basic("ann", "p@ss"))),
            ("https://a.example/team/a", Some("Bearer team".into())),
            ("https://a.example/teams", Some(basic("ann", "p@ss"))),
            ("http://plain.example/a", Some(basic("bob", "x"))),
            ("https://n.example:8443/", Some(basic("cy", "default"))),
            ("http://a.example/simple", None),
            ("https://a.example:8443/", None),
            ("https://a.example.other.example/", None),
            ("https://a.example@other.example/", None),
            ("https://other.example?@a.example/", None),
            ("https://other.example\\@a.example/", None),
            ("https://other.example#@a.example/", None),
        ] {
            assert_eq!(logins.header(url), header.as_deref(), "{url}");
        }
    }
}
