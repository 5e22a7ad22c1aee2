//! `RUN`: the command line, its here-documents and its mounts.

mod secret;

use super::Planner;
use super::files;
use crate::containerfile::{Command, Error, Instruction, Mount, Run as RunLine, Word, mount_kind};
use crate::path;
use crate::plan::state::State;
use crate::plan::{Account, CopyFrom, InlineFile, MountKind, Op, Run, RunMount};

/// The shell unless `SHELL` names another.
const SHELL: [&str; 2] = ["/bin/sh", "-c"];

/// Where a here-document with a `#!` line is put while it runs.
const PIPES: &str = "/dev/pipes";

pub(super) fn run(
    planner: &Planner<'_>,
    state: &State,
    stage: usize,
    instruction: &Instruction,
    line: &RunLine,
) -> Result<super::Effect, Error> {
    let (argv, files) = command(state, line);
    let user = Account::for_process(&state.config.user).map_err(|expected| {
        let message = format!("USER {} is not a user", state.config.user);
        planner.recipe.error(instruction.span, message, expected)
    })?;
    planner.spend(instruction.span, state.env.size())?;
    let (mut mounts, mut secrets) = (Vec::new(), Vec::new());
    for line in &line.mounts {
        let kind = line.fields.iter().rfind(|(key, _)| key == "type").and_then(|(_, kind)| kind.as_ref());
        if kind.is_some_and(|kind| kind.text.eq_ignore_ascii_case("secret")) {
            secrets.push(secret::read(planner, state, line)?);
        } else {
            mounts.push(mount(planner, state, stage, line)?);
        }
    }
    let run = Run {
        env: state.env.to_vec(),
        cwd: state.cwd().to_owned(),
        user,
        mounts,
        secrets,
        files,
        argv,
        wants_network: line.wants_network,
    };
    let history = history(state, &run.argv);
    Ok((Some(Op::Run(run)), history))
}

/// The command line with the shell in front, and the files it needs.
fn command(state: &State, line: &RunLine) -> (Vec<String>, Vec<InlineFile>) {
    let text = match &line.command {
        Command::Exec(argv) => return (argv.clone(), Vec::new()),
        Command::Shell(text) => text,
    };
    // If the line is `<<EOF` and nothing else, the body itself is the script.
    let ([only], true) = (line.heredocs.as_slice(), crate::containerfile::is_mark(text)) else {
        return (with_shell(state, &with_bodies(text, line)), Vec::new());
    };
    let body = only.text().text;
    if body.starts_with("#!") {
        let path = format!("{PIPES}/{}", only.name);
        let file = InlineFile { name: only.name.clone(), data: body.into_bytes() };
        return (with_shell(state, &path), vec![file]);
    }
    (with_shell(state, &body), Vec::new())
}

/// The line as the shell reads it, with all bodies behind it.
fn with_bodies(text: &str, line: &RunLine) -> String {
    let mut out = text.to_owned();
    for heredoc in &line.heredocs {
        out += &format!("\n{}{}", heredoc.content.text, heredoc.name);
    }
    out
}

/// The shell of the stage in front of a command.
pub(super) fn with_shell(state: &State, text: &str) -> Vec<String> {
    let default = || SHELL.map(str::to_owned).to_vec();
    let mut argv = state.config.shell.clone().filter(|s| !s.is_empty()).unwrap_or_else(default);
    argv.push(text.to_owned());
    argv
}

/// `RUN |1 A=b /bin/sh -c make # buildkit`: arguments come first, with their number.
fn history(state: &State, argv: &[String]) -> String {
    let mut words = Vec::new();
    if state.args.iter().len() > 0 {
        words.push(format!("|{}", state.args.iter().len()));
        words.extend(state.args.iter().map(|(name, given)| {
            format!("{name}={}", state.env.get(name).or(given.as_deref()).unwrap_or_default())
        }));
    }
    words.extend(argv.iter().cloned());
    format!("RUN {} # buildkit", words.join(" "))
}

/// A mount while its fields are read, in order: some count only for a type named before.
#[derive(Default)]
struct Fields {
    kind: Option<String>,
    from: Option<Word>,
    source: String,
    target: String,
    read_only: Option<bool>,
    id: String,
    /// Packages never share a cache, so only its presence matters.
    sharing: bool,
    size: Option<u64>,
    mode: Option<u32>,
    uid: Option<u32>,
    gid: Option<u32>,
}

fn mount(planner: &Planner<'_>, state: &State, stage: usize, line: &Mount) -> Result<RunMount, Error> {
    let mut fields = Fields::default();
    for (key, word) in &line.fields {
        let span = word.as_ref().map_or(line.span, Word::span);
        let value = word.as_ref().map(|word| planner.word(state, word)).transpose()?;
        if key == "from" {
            fields.from.clone_from(word);
            continue;
        }
        fields
            .read(key, value.as_deref())
            .map_err(|(message, expected)| planner.recipe.error(span, message, expected))?;
    }
    let error = |message: &str, expected: &str| planner.refuse(line.span, message, expected);
    if fields.target.is_empty() {
        return error("a mount without a target", "target=/PATH");
    }
    let target = path::join(state.cwd(), &fields.target);
    if target == "/" {
        return error("a mount over /", "a directory below it");
    }
    let is_for_cache =
        fields.sharing || !fields.id.is_empty() || fields.mode.or(fields.uid).or(fields.gid).is_some();
    if is_for_cache && !fields.is("cache") {
        return error("id, sharing, mode, uid and gid are for caches", "type=cache");
    }
    let from = match &fields.from {
        Some(from) if !fields.is("tmpfs") => {
            Some(files::copy_from(planner, planner.stages.source(stage, from)?))
        }
        _ => None,
    };
    let read_only = fields.read_only.unwrap_or(fields.is("bind"));
    Ok(RunMount { target, read_only, kind: fields.into_kind(from) })
}

impl Fields {
    fn is(&self, kind: &str) -> bool {
        self.kind.as_deref().unwrap_or("bind") == kind
    }

    fn read(&mut self, key: &str, value: Option<&str>) -> Result<(), (String, &'static str)> {
        let text = value.unwrap_or_default();
        let wrong = |expected| (format!("{text:?} is not a valid {key}"), expected);
        let number = |radix| u32::from_str_radix(text, radix).ok();
        match key {
            "type" => {
                mount_kind(text)?;
                self.kind = Some(text.to_ascii_lowercase());
            }
            "source" | "src" => self.source = text.to_owned(),
            "target" | "dst" | "destination" => self.target = text.to_owned(),
            "readonly" | "ro" => self.read_only = Some(switch(value).ok_or(wrong("true or false"))?),
            "readwrite" | "rw" => {
                self.read_only = Some(!switch(value).ok_or(wrong("true or false"))?);
            }
            "id" => self.id = text.to_owned(),
            "size" if self.is("tmpfs") => {
                self.size = Some(bytes(text).ok_or(wrong("a number of bytes, such as 64m or 1g"))?);
            }
            "size" => return Err(("only a tmpfs has a size".to_owned(), "type=tmpfs before it")),
            "sharing" if matches!(&*text.to_ascii_lowercase(), "shared" | "private" | "locked") => {
                self.sharing = true
            }
            "sharing" => return Err(wrong("shared, private or locked")),
            "mode" => {
                let mode = number(8).filter(|mode| *mode <= 0o7777);
                self.mode = Some(mode.ok_or(wrong("an octal number up to 7777"))?);
            }
            "uid" => self.uid = Some(number(10).ok_or(wrong("a number"))?),
            "gid" => self.gid = Some(number(10).ok_or(wrong("a number"))?),
            // Only an SSH mount gets here with other keys, and its type is refused.
            _ => {}
        }
        Ok(())
    }

    fn into_kind(self, from: Option<CopyFrom>) -> MountKind {
        let source = path::absolute(&self.source);
        match self.kind.as_deref() {
            Some("tmpfs") => MountKind::Tmpfs { size: self.size },
            Some("cache") => MountKind::Cache {
                id: if self.id.is_empty() { path::clean(&self.target) } else { self.id },
                from,
                source,
                mode: self.mode.unwrap_or(0o755),
                uid: self.uid.unwrap_or(0),
                gid: self.gid.unwrap_or(0),
            },
            _ => MountKind::Bind { from: from.unwrap_or(CopyFrom::Context), source },
        }
    }
}

/// A key alone says yes.
fn switch(value: Option<&str>) -> Option<bool> {
    match value {
        None | Some("1" | "t" | "T" | "true" | "TRUE" | "True") => Some(true),
        Some("0" | "f" | "F" | "false" | "FALSE" | "False") => Some(false),
        Some(_) => None,
    }
}

/// `64m`, `1.5g`, `1024`, `10MiB`: powers of 1024.
fn bytes(text: &str) -> Option<u64> {
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    let unit = text[end..].trim_start_matches(' ').to_ascii_lowercase();
    let unit = unit.strip_suffix("ib").or(unit.strip_suffix('b')).unwrap_or(&unit);
    let shift = 10 * ["", "k", "m", "g", "t", "p"].iter().position(|known| *known == unit)?;
    let number: f64 = text[..end].parse().ok()?;
    let size = number * (1u64 << shift) as f64;
    (size >= 1.0 && size < (1u64 << 53) as f64).then_some(size as u64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_count_in_powers_of_two() {
        for (text, want) in [
            ("1024", Some(1024)),
            ("64m", Some(64 << 20)),
            ("64MiB", Some(64 << 20)),
            ("1.5g", Some(3 << 29)),
            ("2 KB", Some(2048)),
            ("0", None),
            ("-1", None),
            ("1x", None),
            ("", None),
        ] {
            assert_eq!(bytes(text), want, "{text}");
        }
    }
}
