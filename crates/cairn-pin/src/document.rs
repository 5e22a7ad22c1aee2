//! A Dockerfile that is about to be edited, and the places where it names images.

use std::collections::BTreeMap;
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};

use cairn_core::atomic::write_whole;
use cairn_core::containerfile::{Recipe, Span, Word, parse_application};
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::plan::expand_global;
use cairn_core::reference::split_tag;
use cairn_core::tree::application::read_dockerfile;
use cairn_trust::pins;

use super::line::{Line, Variables, range};
use cairn_client::settings::Settings;

pub struct Document {
    pub(super) path: PathBuf,
    pub(super) text: String,
    pub(super) recipe: Recipe,
    /// The offset of each instruction that cairn refuses, and the reason.
    pub(super) skipped: Vec<(usize, String)>,
    /// One for each stage of the recipe.
    pub(super) stages: Vec<Outline>,
    /// The stage that becomes the application's image.
    pub(super) target: usize,
}

/// A stage's lines, and its place among the other stages.
pub(super) struct Outline {
    /// The stage that its FROM names.
    pub parent: Option<usize>,
    pub lines: Vec<Line>,
    /// As they are after its last line.
    pub variables: Variables,
    /// The target needs it.
    is_built: bool,
}

/// A word that names an image.
pub(super) struct Use<'a> {
    pub word: &'a Word,
    /// With its tag, and with variables replaced.
    pub name: String,
    pub digest: Option<Digest>,
    /// The stage whose FROM this is.
    pub base_of: Option<usize>,
    /// Its files are copied to the top of a stage.
    pub is_added: bool,
}

impl Use<'_> {
    pub fn range(&self) -> Range<usize> {
        range(self.word.span())
    }

    pub fn tag(&self) -> Option<&str> {
        split_tag(&self.name).1
    }
}

impl Document {
    /// An instruction that cairn refuses does not stop the others from being pinned, unless it names an image.
    pub fn read(path: &Path, settings: &Settings) -> Result<Document> {
        let reading = format!("read {}", path.display());
        let text = read_dockerfile(path).map_err(doing(&reading))?;
        let (mut readable, mut skipped) = (text.clone(), Vec::new());
        let recipe = loop {
            match parse_application(&path.to_string_lossy(), &readable) {
                Ok(recipe) => break recipe,
                Err(error) if skipped.len() < 100 && blank(&mut readable, error.line as usize) => {
                    let before = text.split_inclusive('\n').take((error.line as usize).saturating_sub(1));
                    skipped.push((
                        before.map(str::len).sum(),
                        format!("{}; expected {}", error.message, error.expected),
                    ));
                }
                Err(error) => return Err(doing(reading)(error)),
            }
        };
        let named =
            |name: &String| recipe.stages.iter().position(|stage| stage.name == Some(name.to_lowercase()));
        let target = settings.target.as_ref().and_then(named).unwrap_or(recipe.stages.len() - 1);
        let mut document =
            Document { path: path.to_owned(), text, recipe, skipped, stages: Vec::new(), target };
        document.stages = document.outlines();
        Ok(document)
    }

    fn outlines(&self) -> Vec<Outline> {
        let (mut global, mut outlines) = (Variables::default(), Vec::<Outline>::new());
        global.declare(&self.recipe.global_args, &Variables::default());
        for (index, stage) in self.recipe.stages.iter().enumerate() {
            let parent = self.stage(index, &stage.base);
            let mut variables = parent.map(|parent| outlines[parent].variables.clone()).unwrap_or_default();
            let read = |instruction| Line::read(&self.recipe, instruction, &mut variables, &global);
            let lines = stage.instructions.iter().map(read).collect();
            outlines.push(Outline { parent, lines, variables, is_built: index == self.target });
        }
        for (index, stage) in self.recipe.stages.iter().enumerate().rev() {
            for needed in stage.references().filter_map(|word| self.stage(index, word)) {
                outlines[needed].is_built |= outlines[index].is_built;
            }
        }
        outlines
    }

    /// A stage, and those that it is based on.
    fn ancestry(&self, stage: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(stage), |stage| self.stages[*stage].parent)
    }

    /// Whether the stage's layers are part of the application's image.
    pub(super) fn is_shipped(&self, stage: usize) -> bool {
        self.ancestry(self.target).any(|other| other == stage)
    }

    /// Whether the target needs the stage at this offset.
    pub(super) fn is_built(&self, offset: usize) -> bool {
        self.stage_at(offset).is_none_or(|stage| self.stages[stage].is_built)
    }

    fn stage_at(&self, offset: usize) -> Option<usize> {
        self.recipe.stages.iter().rposition(|stage| range(stage.span).start <= offset)
    }

    /// Where the base image is named, if the stage at this offset runs on the builder's platform.
    pub(super) fn cross_base(&self, offset: usize) -> Option<usize> {
        let first = &self.recipe.stages[self.ancestry(self.stage_at(offset)?).last()?];
        first.is_for_builder().then(|| range(first.base.span()).start)
    }

    /// The lines of a stage and of those that it is based on.
    pub(super) fn lines_up_to(&self, stage: usize) -> impl Iterator<Item = &Line> {
        self.ancestry(stage).flat_map(|stage| &self.stages[stage].lines)
    }

    /// The lines of a stage and of those that are based on it.
    pub(super) fn lines_from(&self, stage: usize) -> impl Iterator<Item = &Line> {
        let derived =
            (stage..self.stages.len()).filter(move |later| self.ancestry(*later).any(|one| one == stage));
        derived.flat_map(|stage| &self.stages[stage].lines)
    }

    /// The images below the build stages that a stage, or one that is based on it, copies from.
    pub(super) fn builders_for(&self, stage: usize) -> impl Iterator<Item = Use<'_>> {
        let origins = self
            .lines_from(stage)
            .flat_map(|line| line.kind.froms())
            .map(|word| self.origin(self.stages.len(), word));
        let bases: Vec<_> = origins.filter(|(_, is_unchanged)| !is_unchanged).map(|(word, _)| word).collect();
        self.uses().into_iter().filter(move |image| bases.contains(&image.word))
    }

    /// Whether it names an image under this address.
    pub fn mentions(&self, address: &str) -> bool {
        self.uses().iter().any(|image| pins::below(address, &image.name).is_some())
    }

    pub(super) fn uses(&self) -> Vec<Use<'_>> {
        let stages = || self.recipe.stages.iter().enumerate();
        let mut uses = Vec::new();
        for (index, word) in
            stages().flat_map(|(index, stage)| stage.references().map(move |word| (index, word)))
        {
            let text = self.expanded(word);
            let (name, digest) = text.split_once('@').unwrap_or((&text, ""));
            if text != "scratch" && self.stage(index, word).is_none() {
                let line = self.stages[index].lines.iter().find(|line| line.kind.froms().contains(&word));
                uses.push(Use {
                    word,
                    name: name.to_owned(),
                    digest: digest.parse().ok(),
                    base_of: (*word == self.recipe.stages[index].base).then_some(index),
                    is_added: line.and_then(Line::destination) == Some("/"),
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
