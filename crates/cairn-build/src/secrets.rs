//! The values of `--secret`. They stay in memory: no plan, key or record holds them.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read, Write};
use std::os::fd::AsRawFd;
use std::{env, fmt};

use cairn_core::failure::{Failure, Result, doing};
use cairn_core::plan::SecretMount;
use cairn_sandbox as sandbox;
use rustix::fs::{MemfdFlags, memfd_create};

/// Docker's limit.
const MAX_SIZE: u64 = 500 << 10;
/// Masking a shorter value would make a log unreadable, and so reveal it.
const SHORTEST_MASKED: usize = 4;

/// Values by their IDs.
#[derive(Clone, Default)]
pub struct Secrets(BTreeMap<String, Vec<u8>>);

impl fmt::Debug for Secrets {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.0.keys()).finish()
    }
}

/// Why a step cannot have a secret.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("the secret {0} is required: add --secret id={0},src=FILE or --secret id={0},env=VARIABLE")]
    Missing(String),
    #[error("the secret {0} is not text, so a variable cannot hold it: mount it as a file")]
    NotText(String),
}

impl Secrets {
    /// Reads the file or variable that each `--secret` names.
    pub fn read(options: &[String]) -> Result<Secrets> {
        let read = |option: &String| {
            // The option is not quoted, because somebody may have typed the value itself.
            let (id, source) = parse(option, |name| env::var_os(name).is_some())
                .ok_or_else(|| Failure::usage("--secret takes id=NAME,src=FILE or id=NAME,env=VARIABLE"))?;
            Ok((id.to_owned(), source.read().map_err(doing(format!("read the secret {id}")))?))
        };
        options.iter().map(read).collect::<Result<_>>().map(Secrets)
    }

    /// Each ID with its value, unless that is blank.
    pub fn values(&self) -> impl Iterator<Item = (&str, &[u8])> {
        let all = self.0.iter().map(|(id, value)| (id.as_str(), value.as_slice()));
        all.filter(|(_, value)| !value.trim_ascii().is_empty())
    }

    /// Gives a command the secrets that it mounts. Its log hides all of them.
    pub(crate) fn provide(
        &self,
        mounts: &[SecretMount],
        request: &mut sandbox::Request,
    ) -> Result<(), Error> {
        for SecretMount { id, target, env, required, mode, owner } in mounts.iter().cloned() {
            let value = match self.0.get(&id) {
                Some(value) => value,
                None if required => return Err(Error::Missing(id)),
                None => continue,
            };
            if let Some(target) = target {
                request.mounts.push(sandbox::Mount::File { data: value.clone(), mode, owner, target });
            }
            if let Some(name) = env {
                let text = String::from_utf8(value.clone()).ok().filter(|text| !text.contains('\0'));
                request.env.retain(|(other, _)| *other != name);
                request.env.push((name, text.ok_or(Error::NotText(id))?));
            }
        }
        // Line by line, because a program may print a multi-line value with a prefix or other line ends.
        let lines =
            self.0.values().flat_map(|value| value.split(|byte| *byte == b'\n')).map(<[u8]>::trim_ascii);
        request.masked = lines.filter(|line| line.len() >= SHORTEST_MASKED).map(<[u8]>::to_vec).collect();
        Ok(())
    }

    /// The options for a child process, each with the file in memory that the child must inherit.
    pub(crate) fn for_child(&self) -> io::Result<Vec<(String, File)>> {
        let mut options = Vec::new();
        for (id, value) in &self.0 {
            // Unlike an argument, a file in memory is not shown in the process list, and a crash leaves nothing behind.
            let mut file = File::from(memfd_create("secret", MemfdFlags::empty())?);
            file.write_all(value)?;
            options.push((format!("--secret=id={id},src=/proc/self/fd/{}", file.as_raw_fd()), file));
        }
        Ok(options)
    }
}

#[derive(Debug, PartialEq, Eq)]
enum Source<'a> {
    File(&'a str),
    Variable(&'a str),
}

impl Source<'_> {
    fn read(&self) -> io::Result<Vec<u8>> {
        match self {
            Source::Variable(name) => match env::var_os(name) {
                Some(value) => Ok(value.into_encoded_bytes()),
                None => Err(io::Error::other("its variable is not set")),
            },
            Source::File(path) => {
                let mut value = Vec::new();
                if File::open(path)?.take(MAX_SIZE + 1).read_to_end(&mut value)? as u64 > MAX_SIZE {
                    return Err(io::Error::other("it is larger than 500 KiB"));
                }
                Ok(value)
            }
        }
    }
}

/// A secret's ID and source, by Docker's rules.
fn parse(option: &str, is_set: impl Fn(&str) -> bool) -> Option<(&str, Source<'_>)> {
    let (mut id, mut kind, mut file, mut variable) = (None, None, None, None);
    for field in option.split(',') {
        match field.split_once('=')? {
            ("id", value) if !value.is_empty() => id = Some(value),
            ("type", value @ ("file" | "env")) => kind = Some(value),
            ("src" | "source", value) => file = Some(value),
            ("env", value) => variable = Some(value),
            _ => return None,
        }
    }
    let id = id?;
    let source = match (variable, kind, file) {
        (Some(variable), _, _) => Source::Variable(variable),
        (None, Some("env"), name) => Source::Variable(name.unwrap_or(id)),
        (None, None, None) if is_set(id) => Source::Variable(id),
        (None, _, file) => Source::File(file.unwrap_or(id)),
    };
    Some((id, source))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dockers_forms_of_the_option_mean_the_same() {
        for (option, expected) in [
            ("id=a,src=b", Some(("a", Source::File("b")))),
            ("env=B,id=a", Some(("a", Source::Variable("B")))),
            ("type=env,id=a,src=B", Some(("a", Source::Variable("B")))),
            ("id=SET", Some(("SET", Source::Variable("SET")))),
            ("id=unset", Some(("unset", Source::File("unset")))),
            ("src=b", None),
            ("TOKEN=value", None),
        ] {
            assert_eq!(parse(option, |name| name == "SET"), expected, "{option}");
        }
    }
}
