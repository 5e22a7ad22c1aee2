//! The user's mirrors. An environment variable overrides the line of the same name in `~/.config/cairn/mirrors`:
//!
//! ```text
//! DEBIAN_MIRROR=http://deb.example/debian
//! NPM_MIRROR=https://npm.example
//! ```

use cairn_core::atomic::write_whole;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::plan::{DEBIAN_MIRROR, Registry};
use cairn_core::text;
use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// Base URLs by the name of their variable.
pub type Settings = BTreeMap<&'static str, String>;

/// The mirrors in force.
pub fn mirrors() -> Result<Settings> {
    let mut settings = file().map_or_else(|| Ok(Settings::new()), |file| read(&file))?;
    let set = |name| Some((name, env::var(name).ok().filter(|value| !value.is_empty())?));
    settings.extend(variables().filter_map(set));
    Ok(settings)
}

/// Saves `URL` for Debian, or `KIND=URL`; an empty URL removes the setting. Returns the file.
pub fn remember(setting: &str) -> Result<PathBuf> {
    let (name, url) = parse(setting).ok_or_else(|| {
        Failure::usage(format!("{setting} is not a mirror"))
            .hint("give an http://, https:// or file: URL, after crates=, npm=, pypi= or tree= unless it is Debian's")
    })?;
    let file =
        file().ok_or_else(|| Failure::failed("there is no home directory").hint("set XDG_CONFIG_HOME"))?;
    let mut settings = read(&file)?;
    settings.insert(name, url.to_owned());
    settings.retain(|_, url| !url.is_empty());
    let text: String = settings.iter().map(|(name, url)| format!("{name}={url}\n")).collect();
    // A URL can contain a password.
    let directory = file.with_file_name("");
    let made = fs::DirBuilder::new().recursive(true).mode(0o700).create(&directory);
    made.map_err(doing(format!("create {}", directory.display())))?;
    write_whole(&file, text.as_bytes())?;
    Ok(file)
}

fn variables() -> impl Iterator<Item = &'static str> {
    Registry::ALL.into_iter().map(Registry::argument).chain([DEBIAN_MIRROR])
}

fn file() -> Option<PathBuf> {
    let given = env::var_os("XDG_CONFIG_HOME").map(PathBuf::from).filter(|path| path.is_absolute());
    Some(given.or_else(|| Some(env::home_dir()?.join(".config")))?.join("cairn/mirrors"))
}

fn read(file: &Path) -> Result<Settings> {
    let text = match text::read(file) {
        // Service accounts often cannot enter their $HOME.
        Err(error) if error.kind() == ErrorKind::NotFound || !file.exists() => String::new(),
        result => result.map_err(doing(format!("read {}", file.display())))?,
    };
    let mut settings = Settings::new();
    for (line, number) in text::table_lines(&text) {
        let invalid = || Failure::failed(format!("{}:{number}: expected NAME_MIRROR=URL", file.display()));
        let (name, url) = parse(line.trim()).ok_or_else(invalid)?;
        settings.extend((!url.is_empty()).then(|| (name, url.to_owned())));
    }
    Ok(settings)
}

fn parse(setting: &str) -> Option<(&'static str, &str)> {
    let named = setting.split_once('=').filter(|(kind, _)| !kind.contains(':'));
    let (kind, url) = named.map_or(("debian", setting), |(kind, url)| (kind.trim(), url.trim()));
    let name =
        variables().find(|name| *name == kind || *name == format!("{}_MIRROR", kind.to_uppercase()))?;
    let is_url = cairn_core::url::is_http(url) || url.starts_with("file:/");
    (url.is_empty() || is_url && !url.contains(char::is_whitespace)).then_some((name, url))
}
