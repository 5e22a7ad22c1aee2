//! Where Go's modules are. cairn asks the user's first proxy itself, and leaves everything else to go: further
//! proxies, private modules, version control and `GOAUTH`.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;

use cairn_core::json::Value;
use cairn_core::text::redact;
use cairn_core::url::is_http;
use cairn_fetch::fetch::Logins;
use cairn_fetch::program::{self, Error};

use super::Part;
use crate::Attempt;
use crate::download::{Place, Wanted};

pub(super) struct Proxies {
    first: String,
    /// `GONOPROXY`: patterns for the modules whose names no proxy may learn.
    private: String,
    running: Mutex<()>,
}

impl Proxies {
    pub fn of_user(logins: &mut Logins) -> Proxies {
        let setting = |name: &str| {
            let answer =
                program::run(go().args(["env", name])).ok().and_then(|out| String::from_utf8(out).ok());
            answer.or_else(|| env::var(name).ok()).map(|it| it.trim().to_owned()).filter(|it| !it.is_empty())
        };
        let list = setting("GOPROXY").unwrap_or_default();
        let first = list.split([',', '|']).next().unwrap_or_default().trim_end_matches('/');
        logins.trust_all(first);
        let private = setting("GONOPROXY").or_else(|| setting("GOPRIVATE")).unwrap_or_default();
        Proxies { first: redact(first), private, running: Mutex::default() }
    }

    /// `scratch` is a directory that lasts as long as the downloads.
    pub fn wanted<'a>(&'a self, part: &'a Part<'_>, scratch: &'a Path) -> Wanted<'a> {
        let (mut places, url) = (Vec::new(), format!("{}/{}", self.first, part.path()));
        if let Some(path) = url.strip_prefix("file://") {
            places.push(Place::File(path.into()));
        } else if is_http(&url) && !may_be_private(&self.private, part.module) {
            places.push(Place::Url(url));
        }
        places.push(Place::Program(Box::new(move || self.with_go(part, scratch))));
        Wanted { name: format!("{}@{}", part.module, part.version), places }
    }

    fn with_go(&self, part: &Part<'_>, scratch: &Path) -> Attempt<PathBuf> {
        let (command, key) =
            if part.extension == "zip" { (["mod", "download"], "Zip") } else { (["list", "-m"], "GoMod") };
        let mut go = go();
        go.args(command).args(["-json", "--", &format!("{}@{}", part.module, part.version)]);
        // go does not check these downloads, so they stay out of the user's cache.
        go.env("GOSUMDB", "off").env("GOMODCACHE", std::path::absolute(scratch.join("modules"))?);
        let _alone = self.running.lock();
        let field = |out: &[u8], key: &str| Some(Value::parse(out).ok()?.get(key)?.as_str()?.to_owned());
        match program::online(&mut go) {
            Ok(out) => Ok(field(&out, key).ok_or("go did not download it")?.into()),
            Err(Error::Start { .. }) => {
                Err("install go, or set GOPROXY to a proxy that has this module".into())
            }
            Err(Error::Exit { stdout, stderr, .. }) => Err(field(&stdout, "Error").unwrap_or(stderr).into()),
        }
    }
}

/// It runs in `/`, where no project changes what it does.
fn go() -> Command {
    let mut go = Command::new("go");
    go.current_dir("/").envs([("GOFLAGS", "-modcacherw"), ("GOTOOLCHAIN", "local"), ("GOWORK", "off")]);
    go
}

/// Only the text before the first wildcard and after the last one is compared, since go has the last word.
fn may_be_private(patterns: &str, module: &str) -> bool {
    let fits = |(pattern, name): (&str, &str)| {
        let mut literals = pattern.split(['*', '?', '[', ']', '\\']);
        name.starts_with(literals.next().unwrap_or_default())
            && name.ends_with(literals.next_back().unwrap_or_default())
    };
    let mut patterns = patterns.split(',').map(str::trim).filter(|pattern| !pattern.is_empty());
    patterns.any(|pattern| pattern.split('/').zip(module.split('/')).all(fits))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_of_a_private_module_does_not_reach_the_proxy() {
        let modules = ["git.corp.example/a", "forge.example/team1/a/v2", "forge.example/other/a"];
        let private =
            modules.map(|module| may_be_private("*.corp.example,forge.example/team[0-9]/,", module));
        assert_eq!(private, [true, true, false]);
    }
}
