//! What is to be done elsewhere, as a line of JSON.

use bazel_remote_apis::build::bazel::remote::execution::v2 as api;
use cairn_core::digest::Digest;
use cairn_core::json::Value;
use std::path::PathBuf;

/// A command with all that it reads.
#[derive(Debug)]
pub struct Job {
    /// Answers begin with it.
    pub id: i64,
    /// Begins with a path in the inputs.
    pub command: Vec<String>,
    pub inputs: Vec<Input>,
    /// A directory that the command makes, and where it goes here.
    pub output: String,
    pub to: PathBuf,
    /// After so many seconds the server ends the command; 0 leaves that to the server.
    pub seconds: i64,
    /// No earlier result may be returned.
    pub no_cache: bool,
    /// What an earlier try was called by the server: perhaps it still runs.
    pub operation: Option<String>,
}

/// A file that the command finds.
#[derive(Debug)]
pub struct Input {
    /// Where the command finds it.
    pub path: String,
    /// Where it is here.
    pub file: PathBuf,
    pub hash: Digest,
    pub size: i64,
    pub executable: bool,
}

impl Job {
    pub fn read(line: &str) -> Option<Job> {
        let value = Value::parse(line.as_bytes()).ok()?;
        let text = |name: &str| value.get(name)?.as_str().map(str::to_owned);
        let list = |name: &str| value.get(name)?.as_array();
        Some(Job {
            id: value.get("id")?.as_number()?,
            command: list("command")?
                .iter()
                .map(|word| word.as_str().map(str::to_owned))
                .collect::<Option<_>>()?,
            inputs: list("inputs")?.iter().map(Input::read).collect::<Option<_>>()?,
            output: text("output")?,
            to: text("to")?.into(),
            seconds: value.get("seconds")?.as_number()?,
            no_cache: value.get("no_cache") == Some(&Value::Bool(true)),
            operation: text("operation"),
        })
    }

    /// The input that the command runs.
    pub fn program(&self) -> Option<&Input> {
        let path = self.command.first()?.trim_start_matches("./");
        self.inputs.iter().find(|input| input.path == path)
    }
}

impl Input {
    pub fn digest(&self) -> api::Digest {
        api::Digest { hash: self.hash.hex(), size_bytes: self.size }
    }

    fn read(value: &Value) -> Option<Input> {
        Some(Input {
            path: value.get("path")?.as_str()?.to_owned(),
            file: value.get("file")?.as_str()?.into(),
            hash: value.get("hash")?.as_str()?.parse().ok()?,
            size: value.get("size")?.as_number()?,
            executable: value.get("executable").is_some(),
        })
    }
}
