//! Running another program for what it prints.

use crate::limits;
use cairn_core::failure::Failure;
use cairn_core::text::lossy;
use std::io;
use std::process::{Command, Output, Stdio};

/// Why a program gave no result.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("cannot run {program}: {source}")]
    Start { program: String, source: io::Error },
    #[error("{program} failed: {stderr}")]
    Exit { program: String, code: Option<i32>, stdout: Vec<u8>, stderr: String },
}

/// The standard output of a command that succeeds. It gets no input.
pub fn run(command: &mut Command) -> Result<Vec<u8>, Error> {
    stdout(command.stdin(Stdio::null()).output(), command)
}

/// The same for a command that speaks to a network, within the [`limits`].
pub fn online(command: &mut Command) -> Result<Vec<u8>, Error> {
    stdout(limits::watch(command, limits::MAX_BYTES, &mut || {}), command)
}

pub(crate) fn stdout(output: io::Result<Output>, command: &Command) -> Result<Vec<u8>, Error> {
    let program = command.get_program().display().to_string();
    match output {
        Err(source) => Err(Error::Start { program, source }),
        Ok(output) if output.status.success() => Ok(output.stdout),
        Ok(output) => {
            let stderr = lossy(&output.stderr).trim().to_owned();
            Err(Error::Exit { program, code: output.status.code(), stdout: output.stdout, stderr })
        }
    }
}

/// The same for a command such as diff, which exits with 1 if it finds differences. `None` if there are none.
pub fn differences(command: &mut Command) -> Result<Option<Vec<u8>>, Error> {
    match run(command) {
        Ok(_) => Ok(None),
        Err(Error::Exit { code: Some(1), stdout, .. }) => Ok(Some(stdout)),
        Err(error) => Err(error),
    }
}

impl From<Error> for Failure {
    fn from(error: Error) -> Failure {
        match error {
            Error::Start { program, source } if source.kind() == io::ErrorKind::NotFound => {
                let package = if program == "diff" { "diffutils" } else { &program };
                Failure::failed(format!("{program} is not installed"))
                    .hint(format!("apt-get install {package}"))
            }
            Error::Start { program, source } => {
                Failure::failed(format!("cannot run {program}")).because(&source)
            }
            Error::Exit { program, stderr, .. } => Failure::failed(format!("{program} failed")).cause(stderr),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_comparison_that_fails_is_not_taken_for_one_without_differences() {
        let compare =
            |script| differences(Command::new("sh").args(["-c", script])).map_err(|error| error.to_string());
        assert_eq!(compare("true"), Ok(None));
        assert_eq!(compare("echo +a; exit 1"), Ok(Some("+a\n".into())));
        assert_eq!(compare("echo full >&2; exit 2"), Err("sh failed: full".into()));
    }
}
