//! `COPY`, `ADD` and `WORKDIR`: paths, owners and addresses.

use std::str::FromStr;

use percent_encoding::percent_decode_str;

use super::Effect;
use super::Planner;
use crate::containerfile::ignore::Patterns;
use crate::containerfile::wildcard::{self, Refused};
use crate::containerfile::{Add, Copy as CopyLine, Error, Heredoc, Transfer, Word};
use crate::digest::Digest;
use crate::path::{absolute, join};
use crate::plan::env::Mirror;
use crate::plan::stages::Origin;
use crate::plan::state::State;
use crate::plan::{
    Account, Copy, CopyFrom, DEBIAN_MIRROR, Fetch, InlineFile, Mkdir, Mode, Op, Registry, SourceUrl,
};
use crate::url::{Address, is_http};

/// What `COPY` and `ADD` have in common, with all variables replaced.
struct Expanded {
    /// As they are written.
    sources: Vec<(String, Word)>,
    /// What follows the instruction in the history: ` --chown=1:2 a b /c # buildkit`, as BuildKit words it.
    history: String,
    /// The step, if the sources are in the context.
    copy: Copy,
}

pub(super) fn copy(
    planner: &Planner<'_>,
    state: &State,
    stage: usize,
    line: &CopyLine,
) -> Result<Effect, Error> {
    let from = match &line.from {
        None => CopyFrom::Context,
        Some(from) => copy_from(planner, planner.stages.source(stage, from)?),
    };
    let parts = expand(planner, state, &line.transfer)?;
    for (source, word) in &parts.sources {
        if is_remote(source) {
            let message = "COPY does not fetch";
            let expected = "ADD --checksum=sha256:… URL DEST";
            return planner.refuse(word.span(), message, expected);
        }
        refuse_git(planner, source, word)?;
    }
    let mut copy = Copy { from, parents: line.parents, ..parts.copy };
    if line.parents {
        copy.sources = parts.sources.iter().map(|(source, _)| with_pivot(source)).collect();
    }
    let parents = if line.parents { " --parents" } else { "" };
    Ok((Some(Op::Copy(copy)), format!("COPY{parents}{}", parts.history)))
}

pub(super) fn add(planner: &Planner<'_>, state: &State, line: &Add) -> Result<Effect, Error> {
    let parts = expand(planner, state, &line.transfer)?;
    let history = format!("ADD{}", parts.history);
    if let Some((source, word)) = parts.sources.iter().find(|(source, _)| is_remote(source)) {
        let fetch = fetch(planner, state, line, (source, word), parts.copy)?;
        return Ok((Some(Op::Fetch(fetch)), history));
    }
    for (source, word) in &parts.sources {
        refuse_git(planner, source, word)?;
    }
    if let Some(checksum) = &line.checksum {
        let mirrors = || Registry::ALL.map(Registry::argument).into_iter().chain([DEBIAN_MIRROR]);
        let named = |word: &Word| mirrors().find(|mirror| word.text.contains(mirror));
        let mirror = line.transfer.sources.iter().find_map(|word| Some((word, named(word)?)));
        return Err(match mirror {
            Some((word, mirror)) => planner.recipe.error(
                word.span(),
                format!("{mirror} is not known in this stage"),
                format!("ARG {mirror} once more above: a stage sees only the arguments it declares"),
            ),
            None => planner.recipe.error(
                checksum.span(),
                "a checksum for a file that is not fetched",
                "an address that begins with https:// or http://",
            ),
        });
    }
    Ok((Some(Op::Copy(Copy { unpack: line.unpack.unwrap_or(true), ..parts.copy })), history))
}

/// The step of a `WORKDIR` whose absolute path is `path`, unless it is `/`.
pub(super) fn mkdir(
    planner: &Planner<'_>,
    state: &State,
    path: &str,
    word: &Word,
) -> Result<Option<Op>, Error> {
    if path == "/" {
        return Ok(None);
    }
    let user = state.config.user.as_str();
    let owner = (!user.is_empty()).then(|| Account::for_files(user)).transpose();
    let owner = owner.map_err(|expected| {
        let message = format!("USER {user} is not a user");
        planner.recipe.error(word.span(), message, expected)
    })?;
    Ok(Some(Op::Mkdir(Mkdir { path: path.to_owned(), owner })))
}

/// By the numbering of the plan.
pub(super) fn copy_from(planner: &Planner<'_>, origin: Origin) -> CopyFrom {
    match origin {
        Origin::Stage(index) => CopyFrom::Stage(planner.place(index)),
        Origin::Image(image) => CopyFrom::Image(image),
        Origin::Scratch => unreachable!("scratch is refused as a source"),
    }
}

fn expand(planner: &Planner<'_>, state: &State, line: &Transfer) -> Result<Expanded, Error> {
    let mirror = match state.mirror.is_some() {
        true => Mirror::Symbol,
        false => Mirror::Unknown,
    };
    let bad_pattern = |word: &Word, text: &str, why: Refused| {
        planner.recipe.error(word.span(), format!("{text:?} is not a pattern: {why}"), "")
    };
    // A registry's variable stands for itself, where the stage declares it without a value.
    let variable = |name: &str| match Registry::of_argument(name) {
        Some(registry) if state.registries.contains(&registry) => Some(registry.symbol()),
        _ => state.env.get(name),
    };
    let source = |word: &Word| {
        let text = planner.expander.word_from(word, &variable, mirror)?;
        if !is_remote(&text) {
            wildcard::check(&text).map_err(|why| bad_pattern(word, &text, why))?;
        }
        Ok((text, word.clone()))
    };
    let exclude = |word: &Word| {
        let text = planner.word(state, word)?;
        Patterns::new([&text]).map_err(|bad| bad_pattern(word, &text, bad.why))?;
        Ok(text)
    };
    let mut history = String::new();
    let (mut chown, mut chmod) = (None, None);
    if let Some(word) = &line.chown {
        let text = planner.word(state, word)?;
        // As in Docker, an unset variable leaves the files with their usual owner.
        if !text.is_empty() {
            chown = Some(planner.read(word, &text, "owns no files", Account::for_files)?);
            history += &format!(" --chown={text}");
        }
    }
    if let Some(word) = &line.chmod {
        let text = planner.word(state, word)?;
        chmod = Some(planner.read(word, &text, "is not a mode", Mode::parse)?);
        history += &format!(" --chmod={text}");
    }
    let sources = line.sources.iter().map(source).collect::<Result<Vec<_>, Error>>()?;
    let dest = planner.word(state, &line.dest)?;
    history.extend(sources.iter().map(|(source, _)| format!(" {source}")));
    history.extend(line.inline.iter().map(|file| format!(" <<{}", file.name)));
    let copy = Copy {
        from: CopyFrom::Context,
        sources: sources.iter().map(|(source, _)| absolute(source)).collect(),
        exclude: line.exclude.iter().map(exclude).collect::<Result<_, _>>()?,
        inline: line.inline.iter().map(|doc| inline(planner, state, doc)).collect::<Result<_, _>>()?,
        dest: destination(planner, state, &dest, line)?,
        chown,
        chmod,
        link: line.link,
        parents: false,
        unpack: false,
    };
    Ok(Expanded { sources, history: format!("{history} {dest} # buildkit"), copy })
}

fn inline(planner: &Planner<'_>, state: &State, heredoc: &Heredoc) -> Result<InlineFile, Error> {
    let body = heredoc.text();
    let text = match heredoc.expand {
        true => planner.expander.heredoc(&body, &state.env, state.mirror_rule())?,
        false => body.text,
    };
    Ok(InlineFile { name: heredoc.name.clone(), data: text.into_bytes() })
}

fn destination(planner: &Planner<'_>, state: &State, dest: &str, line: &Transfer) -> Result<String, Error> {
    let is_dir = dest.is_empty() || dest == "." || dest.ends_with('/') || dest.ends_with("/.");
    if !is_dir && !planner.recipe.is_application && line.sources.len() + line.inline.len() > 1 {
        let message = "several sources, and a destination that may be a file";
        let expected = format!("{dest}/ for a directory");
        return planner.refuse(line.dest.span(), message, expected);
    }
    let path = join(state.cwd(), dest);
    Ok(if is_dir && path != "/" { path + "/" } else { path })
}

fn fetch(
    planner: &Planner<'_>,
    state: &State,
    line: &Add,
    (source, word): (&str, &Word),
    copy: Copy,
) -> Result<Fetch, Error> {
    let Some(checksum) = &line.checksum else {
        let message = "a file from the network without a checksum";
        return planner.refuse(word.span(), message, "ADD --checksum=sha256:… URL DEST");
    };
    if copy.sources.len() + copy.inline.len() != 1 {
        return planner.refuse(word.span(), "a checksum and several sources", "one ADD for each");
    }
    if !copy.exclude.is_empty() {
        return planner.refuse(line.transfer.exclude[0].span(), "--exclude for a single file", "no flag");
    }
    let text = planner.word(state, checksum)?;
    let Ok(digest) = Digest::from_str(&text) else {
        let expected = "sha256: and 64 digits 0-9 a-f";
        return planner.refuse(checksum.span(), format!("{text:?} is not a checksum"), expected);
    };
    let url = planner.read(word, source, "is not a URL", SourceUrl::from_str)?;
    let file_name = url.file_name();
    if file_name == ".." {
        return planner.refuse(word.span(), "an address without a file name", "https://HOST/PATH/FILE");
    }
    Ok(Fetch {
        source: url,
        checksum: digest,
        file_name,
        dest: copy.dest,
        chown: copy.chown,
        chmod: copy.chmod,
        link: copy.link,
        unpack: line.unpack.unwrap_or(false),
    })
}

const MIRROR_PREFIX: &str = "${DEBIAN_MIRROR}";

fn is_remote(source: &str) -> bool {
    is_http(source) || source.starts_with(MIRROR_PREFIX) || Registry::split(source).is_some()
}

/// Sources that BuildKit would clone.
fn refuse_git(planner: &Planner<'_>, source: &str, word: &Word) -> Result<(), Error> {
    let schemes = ["git://", "ssh://", "git@", "git+"];
    if !schemes.iter().any(|scheme| source.starts_with(scheme)) {
        return Ok(());
    }
    let message = "a Git repository as source is not supported";
    let expected = "an archive, by ADD --checksum=sha256:… URL";
    planner.refuse(word.span(), message, expected)
}

impl FromStr for SourceUrl {
    type Err = &'static str;

    /// Reads what [`SourceUrl`] displays. The error says what would be right.
    fn from_str(text: &str) -> Result<Self, &'static str> {
        if let Some(path) = text.strip_prefix(MIRROR_PREFIX) {
            let main = path.strip_prefix('/').filter(|path| path.starts_with("pool/"));
            let path =
                main.or(Some(path).filter(|path| path.starts_with("-security/pool/"))).unwrap_or_default();
            let plain = |part: &str| {
                !matches!(part, "" | "." | "..")
                    && part.bytes().all(|c| c.is_ascii_alphanumeric() || b"+-._~:%".contains(&c))
            };
            if !path.split('/').all(plain) {
                return Err("${DEBIAN_MIRROR}/pool/… with the path of a file");
            }
            return Ok(Self::Debian { path: path.to_owned() });
        }
        if let Some((registry, path)) = Registry::split(text) {
            let path = path.strip_prefix('/').unwrap_or_default();
            registry.entry(path)?;
            return Ok(Self::Registry { registry, path: path.to_owned() });
        }
        let path = text.split(['?', '#']).next().unwrap_or_default();
        if !is_http(path)
            || Address::split(path).authority.is_empty()
            || !text.bytes().all(|c| c.is_ascii_graphic())
        {
            return Err("https://HOST/PATH, other characters written as %XX");
        }
        if path.ends_with(".git") {
            return Err("an archive: Git repositories are not supported");
        }
        Ok(Self::Http(text.to_owned()))
    }
}

impl SourceUrl {
    /// The last part of the path, as BuildKit names the file.
    pub fn file_name(&self) -> String {
        let path = match self {
            Self::Debian { path } | Self::Registry { path, .. } => path.as_str(),
            Self::Http(url) => {
                let path = url.split(['?', '#']).next().unwrap_or_default();
                Address::split(path).path
            }
        };
        const UNNAMED: &str = "__unnamed__";
        let Some(path) = percent_decode(path) else { return UNNAMED.to_owned() };
        match path.trim_end_matches('/').rsplit('/').next() {
            None | Some("" | ".") => UNNAMED.to_owned(),
            Some(name) => name.to_owned(),
        }
    }
}

/// `None` for a malformed escape, which BuildKit refuses too.
fn percent_decode(text: &str) -> Option<String> {
    let is_escape = |rest: &str| rest.bytes().take(2).filter(u8::is_ascii_hexdigit).count() == 2;
    let decoded = percent_decode_str(text).decode_utf8().ok()?;
    if decoded.contains('\0') || !text.split('%').skip(1).all(is_escape) {
        return None;
    }
    Some(decoded.into_owned())
}

/// `/parent/./what/is/kept`.
fn with_pivot(source: &str) -> String {
    let (parent, kept) = source.split_once("/./").unwrap_or(("", source));
    let parent = absolute(parent);
    format!("{}/.{}", parent.trim_end_matches('/'), absolute(kept))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pivot_says_what_is_kept() {
        for (source, want) in [
            ("a/b", "/./a/b"),
            ("/a/./b/c", "/a/./b/c"),
            ("./a/b", "/./a/b"),
            ("a/./b/../../c", "/a/./c"),
            ("x/*/./*.c", "/x/*/./*.c"),
        ] {
            assert_eq!(with_pivot(source), want, "{source}");
        }
    }

    #[test]
    fn a_file_is_named_after_its_address() {
        for (url, want) in [
            ("https://zlib.net/zlib-1.3.1.tar.gz", "zlib-1.3.1.tar.gz"),
            ("https://x.org/a/b.tar?raw=1#x", "b.tar"),
            ("https://x.org/libstdc%2B%2B.tar", "libstdc++.tar"),
            ("https://x.org/a/", "a"),
            ("https://x.org", "__unnamed__"),
            ("https://x.org/?a/b", "__unnamed__"),
            ("https://x.org/%zz", "__unnamed__"),
            ("https://x.org/a/..", ".."),
            ("${DEBIAN_MIRROR}/pool/main/g/gcc/gcc_3.3.orig.tar.gz", "gcc_3.3.orig.tar.gz"),
            ("${DEBIAN_MIRROR}-security/pool/updates/main/t/tor/tor_1.orig.tar.gz", "tor_1.orig.tar.gz"),
        ] {
            let parsed: SourceUrl = url.parse().expect("the table is valid");
            assert_eq!(parsed.file_name(), want, "{url}");
            assert_eq!(parsed.to_string(), url);
        }
        for wrong in [
            "${DEBIAN_MIRROR}",
            "${DEBIAN_MIRROR}/dists/x",
            "${DEBIAN_MIRROR}/pool/../x",
            "${DEBIAN_MIRROR}x/pool/a",
            "https://",
            "https:///x",
            "https://x.org/a b",
            "https://x.org/a.git",
            "https://x.org/a.git#main",
            "ftp://x.org/a",
        ] {
            assert!(SourceUrl::from_str(wrong).is_err(), "{wrong}");
        }
    }
}
