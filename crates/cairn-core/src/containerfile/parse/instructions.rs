//! What each instruction takes, except `FROM`.

use std::collections::HashSet;

use super::{Line, Parser, mount};
use crate::containerfile::expand::Rules;
use crate::containerfile::flags::Flags;
use crate::containerfile::heredoc::Mark;
use crate::containerfile::split::{self, NoJson};
use crate::containerfile::{Add, Arg, Command, Copy, Error, Heredoc, Kind, Pair, Run, Transfer, Word};
use crate::image::Healthcheck;

/// Instructions without flags and here-documents.
pub(super) fn parse(parser: &mut Parser<'_>, line: Line<'_>) -> Result<Kind, Error> {
    if !matches!(line.name.as_str(), "RUN" | "COPY" | "ADD" | "HEALTHCHECK") {
        parser.flags(&line, &[], &[])?;
    }
    Ok(match line.name.as_str() {
        "RUN" => run(parser, line)?,
        "COPY" => copy(parser, line)?,
        "ADD" => add(parser, line)?,
        "HEALTHCHECK" => Kind::Healthcheck(healthcheck(parser, line)?),
        "ARG" => Kind::Arg(args(parser, &line)?),
        "ENV" => Kind::Env(pairs(parser, &line)?),
        "LABEL" => Kind::Label(pairs(parser, &line)?),
        "USER" => Kind::User(whole(parser, line, "a user, as USER 1000:1000")?),
        "WORKDIR" => Kind::Workdir(whole(parser, line, "a directory")?),
        "STOPSIGNAL" => Kind::StopSignal(whole(parser, line, "a signal, as SIGTERM")?),
        "MAINTAINER" => Kind::Maintainer(line.rest.text),
        "SHELL" => Kind::Shell(shell(parser, &line)?),
        "CMD" => Kind::Cmd(command(parser, &line)?),
        "ENTRYPOINT" => Kind::Entrypoint(command(parser, &line)?),
        "VOLUME" => Kind::Volume(list(parser, &line, "at least one directory")?),
        "EXPOSE" => {
            let mut ports = parser.counted(split::blanks(&line.rest))?;
            not_empty(parser, &line, &ports, "at least one port, such as EXPOSE 80/tcp")?;
            ports.sort_by(|a, b| a.text.cmp(&b.text));
            Kind::Expose(parser.all_checked(ports)?)
        }
        other => unreachable!("{other} was checked to be one of the instructions above"),
    })
}

fn not_empty(parser: &Parser<'_>, line: &Line<'_>, words: &[Word], expected: &str) -> Result<(), Error> {
    if words.is_empty() {
        return Err(missing(parser, line, expected));
    }
    Ok(())
}

fn missing(parser: &Parser<'_>, line: &Line<'_>, expected: &str) -> Error {
    parser.source.error(line.name_span, format!("{} has no value", line.name), expected)
}

/// All that stands behind the instruction, as one value.
fn whole(parser: &Parser<'_>, line: Line<'_>, expected: &str) -> Result<Word, Error> {
    if line.rest.text.is_empty() {
        return Err(missing(parser, &line, expected));
    }
    parser.checked(line.rest)
}

/// A JSON list if it is one; a list with something else than strings is an error.
fn json(parser: &Parser<'_>, line: &Line<'_>) -> Result<Option<Vec<Word>>, Error> {
    if !line.rest.text.starts_with('[') {
        return Ok(None);
    }
    match split::json(&line.rest) {
        Ok(words) => {
            // An argument with a NUL could not be given to any program.
            match words.iter().find(|word| word.text.contains('\0')) {
                Some(word) => parser.refuse(word.span(), "a NUL character", "text"),
                None => parser.counted(words).map(Some),
            }
        }
        Err(NoJson::Invalid) => Ok(None),
        Err(NoJson::MoreBehind(at)) => {
            let span = line.rest.locate_range(at..line.rest.text.len());
            let message =
                "text after a list: Docker 26 drops it, later versions run the whole line in a shell";
            let expected =
                "the list alone; put a comment on its own line, and write a shell command without [ ]";
            parser.refuse(span, message, expected)
        }
        Err(NoJson::NotAString(at)) => {
            let span = line.rest.locate_range(at..at + 1);
            parser.refuse(span, "the list has an item that is not a string", "\"…\"")
        }
    }
}

/// Words that are JSON strings or parted by blanks, each to be expanded.
fn list(parser: &Parser<'_>, line: &Line<'_>, expected: &str) -> Result<Vec<Word>, Error> {
    let words = match json(parser, line)? {
        Some(words) => words,
        None => parser.counted(split::blanks(&line.rest))?,
    };
    // Of white space that does not part words, too.
    let words: Vec<Word> = words.iter().map(Word::trim).collect();
    not_empty(parser, line, &words, expected)?;
    if let Some(word) = words.iter().find(|word| word.text.is_empty()) {
        return parser.refuse(word.span(), "an empty string", expected);
    }
    parser.all_checked(words)
}

fn args(parser: &Parser<'_>, line: &Line<'_>) -> Result<Vec<Arg>, Error> {
    let words = parser.counted(split::quoted(&line.rest, parser.lines.escape))?;
    not_empty(parser, line, &words, "NAME or NAME=VALUE")?;
    words.into_iter().map(|word| arg(parser, &word)).collect()
}

fn arg(parser: &Parser<'_>, word: &Word) -> Result<Arg, Error> {
    let (name, default) = word.split_assignment();
    let default = parser.checked_if_any(default)?;
    if parser.is_application {
        // Docker takes any word for a name, even those of a remark behind the argument. It also removes quotes from
        // the name and expands it, which matters only if it gets a value.
        let unquoted = name.text.replace(['"', '\''], "");
        if !unquoted.is_empty() && (default.is_none() || !unquoted.contains(['$', parser.lines.escape])) {
            return Ok(Arg { span: word.span(), name: unquoted, default });
        }
    }
    let is_name = name.text.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        && name.text.bytes().all(|c| c.is_ascii_alphanumeric() || c == b'_');
    if !is_name {
        let message = format!("{:?} is not a valid argument name", name.text);
        let span = if name.text.is_empty() { word.span() } else { name.span() };
        return parser.refuse(span, message, "letters, digits and _, not starting with a digit");
    }
    Ok(Arg { span: word.span(), name: name.text, default })
}

/// `key=value …`, or the old form `key value` where the value is all the rest.
fn pairs(parser: &Parser<'_>, line: &Line<'_>) -> Result<Vec<Pair>, Error> {
    let words = parser.counted(split::quoted(&line.rest, parser.lines.escape))?;
    not_empty(parser, line, &words, "KEY=VALUE")?;
    if !words[0].text.contains('=') {
        let (key, value) = split::first(&line.rest);
        if value.text.is_empty() {
            let message = format!("{} {} has no value", line.name, key.text);
            return parser.refuse(key.span(), message, "KEY=VALUE");
        }
        return Ok(vec![pair(parser, key, value)?]);
    }
    let cut = |word: &Word| match word.split_assignment() {
        (key, Some(value)) => pair(parser, key, value),
        (_, None) => {
            let message = format!("{:?} has no =", word.text);
            let expected = "KEY=VALUE; a value with spaces needs quotes";
            parser.refuse(word.span(), message, expected)
        }
    };
    words.iter().map(cut).collect()
}

fn pair(parser: &Parser<'_>, key: Word, value: Word) -> Result<Pair, Error> {
    if key.text.is_empty() {
        return parser.refuse(key.span(), "a value without a name", "KEY=VALUE");
    }
    Ok(Pair { key: parser.checked(key)?, value: parser.checked(value)? })
}

fn shell(parser: &Parser<'_>, line: &Line<'_>) -> Result<Vec<String>, Error> {
    match json(parser, line)? {
        Some(words) if !words.is_empty() => Ok(words.into_iter().map(|word| word.text).collect()),
        _ => {
            let span = line.value_span();
            let message = "SHELL takes a list of strings";
            parser.refuse(span, message, "SHELL [\"/bin/bash\", \"-c\"]")
        }
    }
}

/// The command of `RUN`, `CMD` and `ENTRYPOINT`.
fn command(parser: &Parser<'_>, line: &Line<'_>) -> Result<Command, Error> {
    if line.rest.text.is_empty() {
        return Err(missing(parser, line, "a command"));
    }
    Ok(match json(parser, line)? {
        Some(words) => Command::Exec(words.into_iter().map(|word| word.text).collect()),
        None => Command::Shell(line.rest.text.clone()),
    })
}

fn run(parser: &mut Parser<'_>, line: Line<'_>) -> Result<Kind, Error> {
    if let Some(flag) = line.flags.iter().find(|flag| matches!(flag.name.as_str(), "security" | "device")) {
        let message = format!("RUN --{} is not supported", flag.name);
        return parser.refuse(flag.span, message, "no such flag: every RUN has the same rights");
    }
    let flags = parser.flags(&line, &["network"], &["mount"])?;
    let network = flags.value("network")?;
    let wants_network =
        parser.is_application && network.as_ref().is_none_or(|network| network.text == "default");
    if let Some(network) = network.filter(|network| !wants_network && network.text != "none") {
        if parser.is_application {
            let expected = "no flag, and cairn build --allow-network";
            return parser.refuse(network.span(), "RUN never shares the host's network", expected);
        }
        let expected = "no flag, or --network=none; download files with ADD --checksum=sha256:… URL";
        return parser.refuse(network.span(), "RUN never has a network", expected);
    }
    let mounts = flags.values("mount")?;
    let mounts = mounts.iter().map(|value| mount::parse(parser, value)).collect::<Result<_, _>>()?;
    let command = command(parser, &line)?;
    if command == Command::Exec(Vec::new()) {
        return Err(missing(parser, &line, "a command"));
    }
    let heredocs = match &command {
        Command::Shell(_) => parser.heredocs(line.whole)?,
        Command::Exec(_) => Vec::new(),
    };
    Ok(Kind::Run(Run { command, heredocs, wants_network, mounts }))
}

fn healthcheck(parser: &Parser<'_>, line: Line<'_>) -> Result<Healthcheck, Error> {
    let options = super::healthcheck::options(parser, &line)?;
    let (kind, rest) = split::first(&line.rest);
    let test = match kind.text.to_ascii_uppercase().as_str() {
        "NONE" if rest.text.is_empty() => {
            return Ok(Healthcheck { test: vec!["NONE".to_owned()], ..Healthcheck::default() });
        }
        "CMD" => match command(parser, &Line { rest, ..line })? {
            Command::Shell(text) => vec!["CMD-SHELL".to_owned(), text],
            Command::Exec(words) => [vec!["CMD".to_owned()], words].concat(),
        },
        _ => return Err(missing(parser, &line, "NONE, or CMD and a command")),
    };
    Ok(Healthcheck { test, ..options })
}

fn copy(parser: &mut Parser<'_>, line: Line<'_>) -> Result<Kind, Error> {
    let known = ["chmod", "chown", "from", "link", "parents"];
    let flags = parser.flags(&line, &known, &["exclude"])?;
    let from = flags.value("from")?;
    if let Some(from) = from.as_ref().filter(|from| from.text.contains('$')) {
        return parser.refuse(
            from.span(),
            "--from is never expanded",
            "a name; FROM may use a global ARG, and --from that stage",
        );
    }
    let parents = flags.switch("parents")?.unwrap_or(false);
    Ok(Kind::Copy(Copy { from, transfer: transfer(parser, &line, &flags)?, parents }))
}

fn add(parser: &mut Parser<'_>, line: Line<'_>) -> Result<Kind, Error> {
    if let Some(flag) = line.flags.iter().find(|flag| flag.name == "keep-git-dir") {
        let message = "ADD from a Git repository is not supported";
        let expected = "an archive, by ADD --checksum=sha256:… URL";
        return parser.refuse(flag.span, message, expected);
    }
    let known = ["checksum", "chmod", "chown", "link", "unpack"];
    let flags = parser.flags(&line, &known, &["exclude"])?;
    Ok(Kind::Add(Add {
        checksum: parser.checked_if_any(flags.value("checksum")?)?,
        unpack: flags.switch("unpack")?,
        transfer: transfer(parser, &line, &flags)?,
    }))
}

/// Sources, destination and the flags that `COPY` and `ADD` share.
fn transfer(parser: &mut Parser<'_>, line: &Line<'_>, flags: &Flags<'_>) -> Result<Transfer, Error> {
    let as_json = json(parser, line)?;
    let heredocs = if as_json.is_none() { parser.heredocs(line.whole)? } else { Vec::new() };
    let mut words = match as_json {
        Some(words) => words,
        None => parser.counted(split::blanks(&line.rest))?,
    };
    for word in words.iter().filter(|word| word.text.contains(['"', '\''])) {
        parser.checked(word.clone()).map_err(|mut error| {
            if error.message.starts_with("an unmatched") {
                error.expected = format!("{} [\"…\", \"…\"] for names with spaces", line.name).into();
            }
            error
        })?;
    }
    let Some(dest) = words.pop().filter(|_| !words.is_empty()) else {
        let span = line.value_span();
        let message = format!("{} needs a source and a destination", line.name);
        return parser.refuse(span, message, format!("{} SOURCE… DEST", line.name));
    };
    if Mark::parse(&dest.text).is_some() {
        let message = "a here-document cannot be the destination";
        return parser.refuse(dest.span(), message, "a path");
    }
    let (sources, inline) = part_inline(parser, words, heredocs)?;
    Ok(Transfer {
        sources: parser.all_checked(sources)?,
        inline,
        chown: parser.checked_if_any(flags.value("chown")?)?,
        chmod: parser.checked_if_any(flags.value("chmod")?)?,
        link: flags.switch("link")?.unwrap_or(false),
        exclude: parser.all_checked(flags.values("exclude")?)?,
        dest: parser.checked(dest)?,
    })
}

/// Parts the sources that are here-documents from those that are paths.
fn part_inline(
    parser: &Parser<'_>,
    words: Vec<Word>,
    heredocs: Vec<Heredoc>,
) -> Result<(Vec<Word>, Vec<Heredoc>), Error> {
    let (inline, paths): (Vec<Word>, Vec<Word>) =
        words.into_iter().partition(|word| !heredocs.is_empty() && Mark::parse(&word.text).is_some());
    let first = inline.first().or(paths.first()).map(Word::span).unwrap_or_default();
    let error = |message: &str, expected: &str| parser.refuse(first, message, expected);
    if inline.len() != heredocs.len() {
        return error("a here-document that is not a source", "a name without spaces, such as <<EOF");
    }
    let mut names = HashSet::new();
    for heredoc in &heredocs {
        if heredoc.name.contains('/') || matches!(heredoc.name.as_str(), "." | "..") {
            return error("the name of a here-document names the file", "no / in it");
        }
        if !names.insert(&heredoc.name) {
            return error("two here-documents of the same name", "a name for each");
        }
        if heredoc.expand {
            parser.check(&heredoc.content, Rules::heredoc())?;
        }
    }
    Ok((paths, heredocs))
}
