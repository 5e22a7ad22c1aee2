//! The registries and logins in npm's settings. `npm config` refuses to print a login, so cairn reads the files.

use super::clients;
use super::logins::{Logins, basic};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use cairn_core::plan::Registry;
use cairn_core::text;
use std::collections::BTreeMap;
use std::env;
use std::path::PathBuf;

/// Settings by key. Variables in their values are not expanded yet.
#[derive(Clone, Default)]
pub struct Npmrc(pub BTreeMap<String, String>);

impl Npmrc {
    pub fn parse(text: &str) -> Npmrc {
        let lines = text.lines().map(str::trim);
        let pairs =
            lines.filter(|line| !line.starts_with(['#', ';'])).filter_map(|line| line.split_once('='));
        let plain = |text: &str| match text.trim().strip_prefix(['"', '\'']) {
            Some(quoted) => quoted.trim_end_matches(['"', '\'']).to_owned(),
            None => text.split(['#', ';']).next().unwrap_or_default().trim().to_owned(),
        };
        Npmrc(pairs.map(|(key, value)| (plain(key), plain(value))).collect())
    }

    /// The settings in `npm_config_…` variables, which override all files.
    pub fn of_environment() -> Npmrc {
        let settings = env::vars_os().filter_map(|(name, value)| {
            let (prefix, key) = name.to_str()?.split_at_checked("npm_config_".len())?;
            let key = if key.starts_with("//") { key.to_owned() } else { key.to_lowercase() };
            prefix.eq_ignore_ascii_case("npm_config_").then_some((key, value.into_string().ok()?))
        });
        Npmrc(settings.collect())
    }

    /// The machine's file, the user's file and the environment.
    pub(super) fn of_user(may_ask_npm: bool) -> Npmrc {
        let variables = Npmrc::of_environment().0;
        let global = variables.get("globalconfig").map(PathBuf::from).or_else(|| {
            let said =
                may_ask_npm.then(|| clients::ask(Registry::Npm, &["config", "get", "globalconfig"]))?;
            said.ok()?.lines().next().map(PathBuf::from)
        });
        let user =
            variables.get("userconfig").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".npmrc")));
        let texts = global.into_iter().chain(user).filter_map(|file| text::read(file).ok());
        let settings = texts.flat_map(|text| Npmrc::parse(&text).0).chain(variables);
        Npmrc(settings.map(|(key, value)| (expand(&key), value)).collect())
    }

    /// The registry that is set for a package.
    pub fn registry(&self, name: &str) -> Option<&str> {
        let scoped = name.split_once('/').and_then(|(scope, _)| self.0.get(&format!("{scope}:registry")));
        scoped.or(self.0.get("registry")).map(|url| url.trim_end_matches('/'))
    }

    /// Takes these as the user's own settings.
    pub fn trust(&self, logins: &mut Logins) {
        for (key, value) in &self.0 {
            match login_key(key) {
                Some((place, _)) => logins.trust(place),
                None if key.ends_with("registry") => logins.trust_all(&expand(value)),
                None => {}
            }
        }
        self.log_in(logins);
    }

    /// Adds the logins. Only a host that the user trusts gets the value of a variable.
    pub fn log_in(&self, logins: &mut Logins) {
        for (place, _) in self.0.keys().filter_map(|key| login_key(key)) {
            let get = |field: &str| {
                let value = self.0.get(&format!("//{place}:{field}"))?;
                let is_allowed = !value.contains("${") || logins.trusts(place);
                Some(expand(value)).filter(|value| is_allowed && !value.is_empty())
            };
            let password = || String::from_utf8(BASE64_STANDARD.decode(get("_password")?).ok()?).ok();
            // Yarn also accepts a login that is not encoded yet.
            let encoded = |login: String| match login.split_once(':') {
                Some((user, password)) => basic(user, password),
                None => format!("Basic {login}"),
            };
            let header = get("_authToken")
                .map(|token| format!("Bearer {token}"))
                .or_else(|| get("_auth").map(encoded))
                .or_else(|| Some(basic(&get("username")?, &password()?)));
            if let Some(header) = header {
                logins.add(place, header);
            }
        }
        // Like npm, use a registry's login for archives elsewhere on its host.
        for registry in self.0.iter().filter(|(key, _)| key.ends_with("registry")).map(|(_, url)| expand(url))
        {
            let root = super::http::redirected(&registry, "/");
            if let (Some(header), None) = (logins.header(&registry), logins.header(&root)) {
                logins.add(&root, header.to_owned());
            }
        }
    }
}

/// Splits `//HOST/PATH/:FIELD`.
fn login_key(key: &str) -> Option<(&str, &str)> {
    key.strip_prefix("//")?.rsplit_once(':')
}

/// Replaces each `${NAME}`, `${NAME?}` and `${NAME:-DEFAULT}` with the environment's value.
pub fn expand(text: &str) -> String {
    let mut parts = text.split("${");
    let mut expanded = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (variable, rest) = part.split_once('}').unwrap_or((part, ""));
        let (name, default) = variable.split_once('-').unwrap_or((variable, ""));
        expanded += env::var(name.trim_end_matches(['?', ':'])).as_deref().unwrap_or(default);
        expanded += rest;
    }
    expanded
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_project_cannot_send_a_variable_to_a_host_that_the_user_has_not_named() {
        let mut logins = Logins::default();
        let user = "@a:registry = https://own.example/npm/ ; ours\r\n\
                    //b.example/:username=ann\n//b.example/:_password=\"eA==\"";
        Npmrc::parse(user).trust(&mut logins);
        let project = "//own.example/:_authToken=${PATH}\n//other.example/:_authToken=${PATH}";
        Npmrc::parse(project).log_in(&mut logins);
        let token = format!("Bearer {}", env::var("PATH").expect("it is set"));
        assert_eq!(logins.header("https://own.example/a"), Some(&*token));
        assert_eq!(logins.header("https://b.example/a"), Some(&*basic("ann", "x")));
        assert_eq!(logins.header("https://other.example/a"), None);
    }
}
