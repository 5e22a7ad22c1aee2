//! A Dockerfile that is about to be edited, and the places where it names images.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use cairn_core::atomic::write_whole;
use cairn_core::containerfile::{Kind, Recipe, Span, Word, parse_application};
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::plan::expand_global;
use cairn_core::reference::split_tag;
use cairn_core::tree::application::read_dockerfile;
use cairn_trust::pins;

pub struct Document {
    path: PathBuf,
    pub(super) text: String,
    pub(super) recipe: Recipe,
    /// A message for each instruction that cairn refuses.
    pub(super) skipped: Vec<String>,
}

/// A word that names an image.
pub(super) struct Use<'a> {
    pub word: &'a Word,
    /// With its tag, and with variables replaced.
    pub name: String,
    pub digest: Option<Digest>,
    /// Some RUN line runs on it.
    pub is_built_in: bool,
}

impl Use<'_> {
    pub fn tag(&self) -> Option<&str> {
        split_tag(&self.name).1
    }
}

impl Document {
    /// An instruction that cairn refuses does not stop the others from being pinned, unless it names an image.
    pub fn read(path: &Path) -> Result<Document> {
        let reading = format!("read {}", path.display());
        let text = read_dockerfile(path).map_err(doing(&reading))?;
        let (mut readable, mut skipped) = (text.clone(), Vec::new());
        loop {
            match parse_application(&path.to_string_lossy(), &readable) {
                Ok(recipe) => return Ok(Document { path: path.to_owned(), text, recipe, skipped }),
                Err(error) if skipped.len() < 100 && blank(&mut readable, error.line as usize) => {
                    skipped.push(format!("{}:{}: {}", error.path, error.line, error.message));
                }
                Err(error) => return Err(doing(reading)(error)),
            }
        }
    }

    /// Whether it names an image under this address.
    pub fn mentions(&self, address: &str) -> bool {
        self.uses().iter().any(|image| pins::below(address, &image.name).is_some())
    }

    pub(super) fn uses(&self) -> Vec<Use<'_>> {
        let stages = || self.recipe.stages.iter().enumerate();
        let with_run = stages()
            .filter(|(_, stage)| stage.instructions.iter().any(|line| matches!(line.kind, Kind::Run(_))));
        let built_in: Vec<Span> =
            with_run.map(|(index, stage)| self.origin(index, &stage.base).0.span()).collect();
        let mut uses = Vec::new();
        for (index, word) in
            stages().flat_map(|(index, stage)| stage.references().map(move |word| (index, word)))
        {
            let text = self.expanded(word);
            let (name, digest) = text.split_once('@').unwrap_or((&text, ""));
            if text != "scratch" && self.stage(index, word).is_none() {
                uses.push(Use {
                    word,
                    name: name.to_owned(),
                    digest: digest.parse().ok(),
                    is_built_in: built_in.contains(&word.span()),
                });
            }
        }
        uses
    }

    /// The word that names the image at the bottom of what `word` means in a stage, and whether it is unchanged.
    pub(super) fn origin<'a>(&'a self, mut stage: usize, mut word: &'a Word) -> (&'a Word, bool) {
        let mut is_unchanged = true;
        while let Some(below) = self.stage(stage, word) {
            (stage, word) = (below, &self.recipe.stages[below].base);
            is_unchanged &= self.recipe.stages[below].instructions.is_empty();
        }
        (word, is_unchanged)
    }

    fn stage(&self, before: usize, word: &Word) -> Option<usize> {
        let name = self.expanded(word).to_lowercase();
        let named = self.recipe.stages[..before].iter().position(|stage| stage.name.as_ref() == Some(&name));
        named.or(name.parse().ok().filter(|number| *number < before))
    }

    fn expanded(&self, word: &Word) -> String {
        let text = expand_global(&self.recipe, &BTreeMap::new(), word).ok();
        text.filter(|text| !text.is_empty()).unwrap_or_else(|| word.text.clone())
    }

    /// The smallest edit that pins an image. Where an `ARG` holds the name or the digest, that is edited.
    pub(super) fn replacement(&self, image: &Use<'_>, name: &str, digest: Digest) -> (Span, String) {
        let word = self.argument(&image.word.text).unwrap_or(image.word);
        let (span, text) = unquoted(word);
        if name != image.name {
            return (span, format!("{name}@{digest}"));
        }
        let (front, back) = text.split_once('@').unwrap_or((text, ""));
        match (self.argument(back), back.strip_prefix("sha256:").and_then(|hex| self.argument(hex))) {
            (Some(value), _) => (unquoted(value).0, digest.to_string()),
            (_, Some(value)) => (unquoted(value).0, digest.hex()),
            _ => (span, format!("{front}@{digest}")),
        }
    }

    /// The default of the global argument, if `text` is just `$NAME` or `${NAME}`.
    fn argument(&self, text: &str) -> Option<&Word> {
        let name = text.trim_matches('"').strip_prefix('$')?.trim_matches(['{', '}']);
        self.recipe.global_args.iter().rfind(|arg| arg.name == name)?.default.as_ref()
    }

    /// A message with its file and line in front.
    pub(super) fn at(&self, span: Span, message: &str) -> String {
        format!(
            "{}:{}: {message}",
            self.path.display(),
            self.text[..span.start as usize].matches('\n').count() + 1
        )
    }

    /// Replaces the file, or what it links to, and keeps its permissions.
    pub(super) fn write(&self, text: &str) -> Result<()> {
        let failed = || doing(format!("write {}", self.path.display()));
        let path = self.path.canonicalize().map_err(failed())?;
        let permissions = fs::metadata(&path).map_err(failed())?.permissions();
        write_whole(&path, text.as_bytes())?;
        fs::set_permissions(&path, permissions).map_err(failed())
    }
}

fn unquoted(word: &Word) -> (Span, &str) {
    let inside = ['"', '\''].into_iter().find_map(|quote| word.text.strip_prefix(quote)?.strip_suffix(quote));
    inside.map_or((word.span(), &word.text), |text| (word.locate_range(1..1 + text.len()), text))
}

/// Overwrites the instruction around a line with spaces, so that all offsets stay. Returns whether it did.
fn blank(text: &mut String, line: usize) -> bool {
    let (mut start, mut end) = (0, 0);
    for (number, content) in (1..).zip(text.split_inclusive('\n')) {
        end += content.len();
        match (content.trim_end().ends_with('\\'), number < line) {
            (true, _) => {}
            (false, true) => start = end,
            (false, false) => break,
        }
    }
    let instruction = text[start..end].trim().to_lowercase();
    let spaces: String =
        text[start..end].bytes().map(|byte| if byte == b'\n' { '\n' } else { ' ' }).collect();
    text.replace_range(start..end, &spaces);
    !instruction.is_empty() && !instruction.starts_with("from") && !instruction.contains("from=")
}
