//! Adding a person's public key to `trust/keys`.

use cairn_core::atomic::write_whole;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::report::Report;
use cairn_trust::date;
use cairn_trust::people::Person;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A key, and its owner if that person is new. Exactly one of `gpg` and `ssh` must be given.
pub struct NewKey {
    pub person: String,
    pub gpg: Option<String>,
    pub ssh: Option<PathBuf>,
    pub name: Option<String>,
    pub organisation: Option<String>,
    pub roles: Vec<String>,
    pub not_after: String,
}

/// Writes `trust/keys/PERSON/`: the key's public half and `person.toml`.
pub fn add(root: &Path, args: &NewKey, now: i64, output: &dyn Report) -> Result<()> {
    let folder = root.join("trust/keys").join(&args.person);
    let toml = folder.join("person.toml");
    let (kind, file, fingerprint, public) = match (&args.gpg, &args.ssh) {
        (Some(wanted), None) => {
            let fingerprint = gpg_fingerprint(wanted)?;
            let public =
                output_of(Command::new("gpg").args(["--batch", "--armor", "--export", &fingerprint]))?;
            ("openpgp", format!("{}.asc", &fingerprint[fingerprint.len() - 16..]), fingerprint, public)
        }
        (None, Some(path)) => {
            let public = std::fs::read(path).map_err(doing(format!("read {}", path.display())))?;
            let listed = output_of(Command::new("ssh-keygen").args(["-l", "-E", "sha256", "-f"]).arg(path))?;
            let listed = String::from_utf8_lossy(&listed).into_owned();
            let fingerprint = listed.split(' ').nth(1).unwrap_or_default().to_owned();
            let plain: String = fingerprint.chars().filter(char::is_ascii_alphanumeric).collect();
            let end = plain[plain.len().saturating_sub(16)..].to_lowercase();
            ("ssh", format!("{end}.pub"), fingerprint, public)
        }
        _ => return Err(Failure::usage("give one key: --gpg FINGERPRINT or --ssh FILE.pub")),
    };
    let key = format!(
        "\n[[key]]\nkind = \"{kind}\"\nfile = \"{file}\"\nfingerprint = \"{fingerprint}\"\n\
         not-before = \"{}\"\nnot-after = \"{}\"\n",
        date::show(now),
        args.not_after
    );
    let text = match std::fs::read_to_string(&toml) {
        Ok(old) => old + &key,
        Err(e) if e.kind() != std::io::ErrorKind::NotFound => {
            return Err(doing(format!("read {}", toml.display()))(e));
        }
        Err(_) => format!(
            "name = \"{}\"\norganisation = \"{}\"\nroles = [{}]\n{key}",
            args.name.as_deref().unwrap_or(&args.person).replace('\\', "\\\\").replace('"', "\\\""),
            args.organisation.as_deref().unwrap_or("none"),
            args.roles.iter().map(|r| format!("\"{r}\"")).collect::<Vec<_>>().join(", ")
        ),
    };
    // What could not be loaded again is not written.
    let person = Person::parse(&args.person, &text)
        .map_err(|e| Failure::usage("this would not be a valid person.toml").because(&e))?;
    write_whole(&folder.join(&file), &public)?;
    write_whole(&toml, text.as_bytes())?;
    let keys =
        if person.keys.len() == 1 { "1 key".to_owned() } else { format!("{} keys", person.keys.len()) };
    output.note(&format!(
        "{}: {keys}; now cairn policy propose --threshold K, then enough roots: cairn policy sign",
        toml.display()
    ));
    Ok(())
}

/// The primary key's fingerprint, lower case.
fn gpg_fingerprint(wanted: &str) -> Result<String> {
    let listing = output_of(Command::new("gpg").args(["--batch", "--with-colons", "--fingerprint", wanted]))?;
    let listing = String::from_utf8_lossy(&listing).into_owned();
    let mut fingerprints =
        listing.lines().skip_while(|l| !l.starts_with("pub:")).filter(|l| l.starts_with("fpr:"));
    let fingerprint = fingerprints.next().and_then(|l| l.split(':').nth(9)).map(str::to_lowercase);
    let keys = listing.lines().filter(|l| l.starts_with("pub:")).count();
    match (keys, fingerprint) {
        (1, Some(fingerprint)) if fingerprint.len() >= 40 => Ok(fingerprint),
        (n, _) => Err(Failure::usage(format!("{wanted} names {n} keys in gpg's keyring, not one"))
            .hint("gpg --list-keys --with-fingerprint")),
    }
}

fn output_of(command: &mut Command) -> Result<Vec<u8>> {
    let name = command.get_program().to_string_lossy().into_owned();
    let output = command.output().map_err(doing(format!("run {name}")))?;
    if !output.status.success() || output.stdout.is_empty() {
        return Err(
            Failure::failed(format!("{name} failed")).cause(String::from_utf8_lossy(&output.stderr).trim())
        );
    }
    Ok(output.stdout)
}

/// The only secret key that gpg has, or else the usual SSH key.
pub fn own_key() -> Result<(Option<String>, Option<PathBuf>)> {
    let listed = output_of(Command::new("gpg").args(["--batch", "--with-colons", "--list-secret-keys"]));
    let listed = String::from_utf8_lossy(&listed.unwrap_or_default()).into_owned();
    let after_sec = listed.split("\nsec:").flat_map(|key| key.lines().find(|line| line.starts_with("fpr:")));
    let keys: Vec<&str> = after_sec.filter_map(|line| line.split(':').nth(9)).collect();
    let ssh = std::env::home_dir().map(|home| home.join(".ssh/id_ed25519.pub")).filter(|path| path.exists());
    match (&keys[..], ssh) {
        ([one], _) => Ok((Some((*one).to_owned()), None)),
        ([], Some(ssh)) => Ok((None, Some(ssh))),
        ([], None) => Err(Failure::usage("you have no key to sign with")
            .hint("gpg --quick-generate-key 'Your Name <you@example.org>' ed25519 sign")),
        (keys, _) => {
            let failure = Failure::usage("gpg has several secret keys: which one is yours for this?");
            Err(keys.iter().fold(failure, |failure, key| failure.hint(format!("--gpg {key}"))))
        }
    }
}
