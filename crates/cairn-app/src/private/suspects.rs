//! Which files of a context are private.

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Read;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use cairn_build::secrets::Secrets;
use cairn_core::containerfile::wildcard::glob;
use cairn_core::digest::Digest;
use cairn_core::text::lossy;
use cairn_core::tree::{FileEntry, FileKind, Package};
use cairn_fetch::git::Git;

use crate::context::tracked;

/// Directories of other people's files, which are full of sample keys, and of tools' caches.
const DEPENDENCIES: &str =
    "node_modules site-packages vendor .venv venv target .tox .yarn .*cache __pycache__ *.egg-info";

/// Directories of generated files, whose names and texts often speak of passwords.
const OUTPUTS: &str = "dist build out coverage .next .nuxt .output .svelte-kit";

/// Files that exist to hold credentials.
const CREDENTIALS: &str = ".env .env.* *.env .envrc .netrc .pgpass .htpasswd .git-credentials kubeconfig \
    id_dsa id_ecdsa id_ed25519 id_rsa *.key *.jks *.keystore *.p12 *.pfx *.tfstate *.tfstate.backup";

const SAMPLES: &str = "*.example *.sample *.template *lock*.json *lock*.yaml";

/// The extensions of files that hold settings. Such a file may also have none.
const SETTINGS: &str = "cfg conf ini json pem properties tfvars toml txt yaml yml";

/// What the name of a secret setting ends with.
const WORDS: [&str; 10] = [
    "password",
    "passwd",
    "secret",
    "token",
    "auth",
    "apikey",
    "api_key",
    "access_key",
    "secret_key",
    "private_key",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reason {
    Secret,
    Ignored,
    GitToken,
    /// Not everybody may read it, but everybody could read its copy.
    Mode,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct Suspect {
    /// Within its context.
    pub path: String,
    pub digest: Digest,
    pub reason: Reason,
    pub ignore_file: PathBuf,
}

impl Suspect {
    /// Whether a file of the image is its copy. The name counts too, because `.env` often equals `.env.example`.
    pub fn is_at(&self, path: &[u8], digest: Digest) -> bool {
        digest == self.digest && path.rsplit(|byte| *byte == b'/').next() == Some(name(&self.path).as_bytes())
    }

    pub fn cause(&self) -> String {
        let why = match self.reason {
            Reason::Secret => "holds the value of a --secret",
            Reason::Ignored => "looks like a credential, and git ignores it",
            Reason::GitToken => "holds a password or token",
            Reason::Mode => "is private, and every user in the image could read it",
        };
        format!("{} {why}", self.path)
    }
}

/// The suspects among the files of one context.
pub fn find(
    package: &Package,
    dir: &Path,
    files: &[FileEntry],
    ignore_file: &Path,
    secrets: &Secrets,
) -> Vec<Suspect> {
    let secrets: Vec<Digest> = secrets.values().map(|(_, value)| Digest::of(value)).collect();
    let (tracked, ignored) = (LazyCell::new(|| tracked(dir)), LazyCell::new(|| ignored(dir)));
    let is_own = |path: &str| !is_below(DEPENDENCIES, path) && !is_below(".git", path);
    let own: Vec<&str> = files.iter().map(|file| file.path.as_str()).filter(|path| is_own(path)).collect();
    let private: BTreeSet<&str> = own.iter().copied().filter(|path| is_private(&dir.join(path))).collect();
    // Under a strict umask all files are private, the Dockerfile too, and their modes say nothing.
    let has_usual_umask = !is_private(Path::new(&package.recipe.path));
    let was_made_private = |path: &str| match tracked.as_ref().is_some_and(|all| all.contains(path)) {
        true => has_usual_umask && private.len() <= own.len().div_ceil(2),
        false => has_usual_umask || is_credential(dir, path),
    };
    let mut suspects = Vec::new();
    for FileEntry { path, kind } in files {
        let FileKind::File { digest, .. } = *kind else { continue };
        let reason = if secrets.contains(&digest) {
            Reason::Secret
        } else if is_below(".git", path) && name(path) == "config" && has_git_token(&start(&dir.join(path))) {
            Reason::GitToken
        } else if is_own(path)
            && may_be_credential(path)
            && is_ignored(&ignored, path)
            && is_credential(dir, path)
        {
            Reason::Ignored
        } else if private.contains(path.as_str()) && was_made_private(path) {
            Reason::Mode
        } else {
            continue;
        };
        if digest != Digest::of(b"") {
            suspects.push(Suspect {
                path: path.clone(),
                digest,
                reason,
                ignore_file: ignore_file.to_owned(),
            });
        }
    }
    suspects
}

/// What git ignores below `dir`. `None` if this is a clone and git cannot tell.
fn ignored(dir: &Path) -> Option<BTreeSet<String>> {
    match Git::Clone(dir).text(&[
        "ls-files",
        "-z",
        "--others",
        "--ignored",
        "--exclude-standard",
        "--directory",
    ]) {
        Ok(list) => Some(list.split('\0').map(|path| path.trim_end_matches('/').to_owned()).collect()),
        Err(_) if dir.ancestors().any(|above| above.join(".git").exists()) => None,
        Err(_) => Some(BTreeSet::new()),
    }
}

/// A check that could not be made is not a pass.
fn is_ignored(ignored: &Option<BTreeSet<String>>, path: &str) -> bool {
    ignored.as_ref().is_none_or(|all| crate::context::prefixes(path).any(|part| all.contains(part)))
}

fn is_private(path: &Path) -> bool {
    fs::symlink_metadata(path).is_ok_and(|meta| meta.permissions().mode() & 0o004 == 0)
}

/// What the path alone can tell.
fn may_be_credential(path: &str) -> bool {
    let is_settings = Path::new(path).extension().is_none_or(|end| fits(SETTINGS, &end.to_string_lossy()));
    !fits(SAMPLES, name(path)) && (fits(CREDENTIALS, name(path)) || is_settings && !is_below(OUTPUTS, path))
}

fn is_credential(dir: &Path, path: &str) -> bool {
    let is_named = |part: &str| fits("*secret* *credential* *password* *token .aws .ssh", part);
    may_be_credential(path)
        && (fits(CREDENTIALS, name(path))
            || path.to_lowercase().split('/').any(|part| is_named(part.trim_end_matches(".txt")))
            || has_secret_setting(&start(&dir.join(path))))
}

/// Whether a text has a private key, or something like `DB_PASSWORD=…`.
fn has_secret_setting(text: &str) -> bool {
    let mut before_values = text.split_inclusive(['=', ':']).filter_map(|part| part.strip_suffix(['=', ':']));
    text.contains("PRIVATE KEY-----")
        || before_values.any(|before| {
            before.trim_end_matches([' ', '"', '\'']).lines().last().is_some_and(is_secret_name)
        })
}

/// Web frameworks mark what belongs in the page, as in `NEXT_PUBLIC_MAP_TOKEN`.
pub fn is_secret_name(name: &str) -> bool {
    let name = name.to_lowercase();
    WORDS.iter().any(|word| name.ends_with(word)) && !name.contains("public_")
}

/// CI systems put a token into a header or into the remote's URL. A short user name in a URL is no secret.
fn has_git_token(config: &str) -> bool {
    let urls = config.split("https://").skip(1).chain(config.split("http://").skip(1));
    let mut logins = urls.filter_map(|url| Some(url.split(['/', '\n']).next()?.rsplit_once('@')?.0));
    config.to_lowercase().contains("authorization:")
        || logins.any(|login| login.contains(':') || login.len() >= 20)
}

/// The beginning of a file. One that cannot be read cannot be copied either.
fn start(path: &Path) -> String {
    let mut bytes = Vec::new();
    let _ = File::open(path).and_then(|file| file.take(64 << 10).read_to_end(&mut bytes));
    lossy(&bytes)
}

fn name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

fn is_below(directories: &str, path: &str) -> bool {
    path.rsplit('/').skip(1).any(|directory| fits(directories, directory))
}

fn fits(patterns: &str, name: &str) -> bool {
    patterns.split(' ').any(|pattern| match pattern.contains('*') {
        true => glob(pattern, name),
        false => pattern == name,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_credential_is_known_by_its_name() {
        for path in [".env.local", "api/prod.env", "tls/server.key", "secrets/db", "client_secret_1.json"] {
            assert!(is_credential(Path::new("/nowhere"), path), "{path}");
        }
        for path in [".env.example", "src/secrets.js", "dist/reset-password/index.txt", "tokens.json"] {
            assert!(!is_credential(Path::new("/nowhere"), path), "{path}");
        }
    }

    #[test]
    fn a_credential_is_known_by_its_text() {
        for text in
            ["//host/:_authToken=a", "{\"db\": {\"password\" : \"a\"}}", "-----BEGIN PRIVATE KEY-----"]
        {
            assert!(has_secret_setting(text), "{text}");
        }
        for text in ["registry=https://a.example", "author: Ada", "-----BEGIN CERTIFICATE-----"] {
            assert!(!has_secret_setting(text), "{text}");
        }
    }

    #[test]
    fn a_user_name_in_a_remote_is_no_token() {
        for (config, expected) in [
            ("url = https://ci:example@a.example/r", true),
            ("url = https://example0token0of0some0length@a.example/r", true),
            ("extraheader = AUTHORIZATION: basic ZXhhbXBsZQ==", true),
            ("url = https://ada@a.example:8443/r@1", false),
            ("url = ssh://git@a.example/r", false),
        ] {
            assert_eq!(has_git_token(config), expected, "{config}");
        }
    }
}
