//! Which stage or image a name means, and which stages a target needs.

use std::collections::{BTreeMap, HashMap};
use std::str::FromStr;

use super::ImageRef;
use super::env::{Env, Expander, Mirror};
use crate::containerfile::{Error, Recipe, Stage, Word};
use crate::digest::Digest;
use crate::name::Name;
use crate::platform::{CROSS, Platform};

/// What a stage starts from, by the numbering of the recipe.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Origin {
    Scratch,
    Stage(usize),
    Image(ImageRef),
}

/// Reads the name of an image: a package of the tree, or anything with a digest.
///
/// The error says what would be right.
pub fn parse_image(text: &str) -> Result<ImageRef, String> {
    if let Some((name, digest)) = text.split_once('@') {
        let digest = Digest::from_str(digest)
            .map_err(|_| "a digest of the form sha256:… with 64 hexadecimal digits".to_owned())?;
        if !is_reference(name) {
            return Err("an image name before the @".to_owned());
        }
        return Ok(ImageRef::Digest { name: name.to_owned(), digest });
    }
    // A tag is refused because it can move, and the same definition would then give another image.
    Name::from_str(text).map(ImageRef::Package).map_err(|_| {
        "scratch, an earlier stage, a package as core/gcc, or an image pinned as NAME@sha256:…".to_owned()
    })
}

/// Host, path and tag of an image.
fn is_reference(text: &str) -> bool {
    let allowed = |c: u8| c.is_ascii_alphanumeric() || matches!(c, b'.' | b'_' | b'-' | b'/' | b':');
    !text.is_empty()
        && text.bytes().all(allowed)
        && text.split('/').all(|part| part.starts_with(|c: char| c.is_ascii_alphanumeric()))
}

/// The stages of a recipe, by name.
pub(super) struct Stages<'a> {
    recipe: &'a Recipe,
    names: HashMap<&'a str, usize>,
}

impl<'a> Stages<'a> {
    pub fn new(recipe: &'a Recipe) -> Self {
        let named = |(index, stage): (usize, &'a Stage)| Some((stage.name.as_deref()?, index));
        Self { recipe, names: recipe.stages.iter().enumerate().filter_map(named).collect() }
    }

    /// Names are the same in capitals.
    pub fn by_name(&self, name: &str) -> Option<usize> {
        self.names.get(name.to_ascii_lowercase().as_str()).copied()
    }

    /// The stages that `target` needs, itself included, in the order of the recipe, each with
    /// what it starts from.
    pub fn needed(
        &self,
        expander: &Expander<'_>,
        globals: &Env,
        args: &BTreeMap<String, String>,
        target: usize,
    ) -> Result<Vec<(usize, Origin)>, Error> {
        let mut wanted = vec![false; self.recipe.stages.len()];
        wanted[target] = true;
        let mut found = Vec::new();
        // Nothing refers to a later stage, so one pass from the back finds all.
        for index in (0..=target).rev() {
            if !wanted[index] {
                continue;
            }
            let mut origin = self.origin(expander, globals, index)?;
            if let Some(word) = &self.recipe.stages[index].platform {
                let text = expander.word(word, globals, Mirror::Unknown)?;
                origin = self
                    .on_platform(index, origin, &text, args)
                    .map_err(|(message, expected)| self.recipe.error(word.span(), message, expected))?;
            }
            if let Origin::Stage(base) = origin {
                wanted[base] = true;
            }
            for from in self.recipe.stages[index].instructions.iter().flat_map(|i| i.kind.froms()) {
                if let Origin::Stage(stage) = self.source(index, from)? {
                    wanted[stage] = true;
                }
            }
            found.push((index, origin));
        }
        found.reverse();
        Ok(found)
    }

    /// A stage on another platform than the build's can only name a package's recorded amd64 image.
    fn on_platform(
        &self,
        index: usize,
        origin: Origin,
        text: &str,
        args: &BTreeMap<String, String>,
    ) -> Result<Origin, (String, String)> {
        let ours = Platform::of(args);
        match (text.parse::<Platform>(), origin) {
            (Ok(platform), origin) if platform == ours => Ok(origin),
            (Ok(Platform::Amd64), Origin::Image(ImageRef::Package(package)))
                if self.recipe.stages[index].instructions.is_empty() =>
            {
                let name = format!("{CROSS}{package}");
                let missing = || {
                    (
                        format!("digests/ records no amd64 image of {package}"),
                        format!("cairn build --platform linux/amd64 --update {package}"),
                    )
                };
                Ok(Origin::Image(ImageRef::Digest {
                    digest: args.get(&name).and_then(|digest| digest.parse().ok()).ok_or_else(missing)?,
                    name,
                }))
            }
            (Ok(platform), _) => Err((
                format!("this stage is for {platform}, and the build for {ours}"),
                format!("no flag, or cairn build --platform {platform}"),
            )),
            (Err(_), _) => Err((format!("platform {text:?} is not supported"), ours.to_string())),
        }
    }

    /// What the stage at `index` starts from.
    fn origin(&self, expander: &Expander<'_>, globals: &Env, index: usize) -> Result<Origin, Error> {
        let recipe = self.recipe;
        let stage = &recipe.stages[index];

        let name = expander.word(&stage.base, globals, Mirror::Forbidden)?;
        if name.is_empty() {
            let message = format!("{} is empty here", stage.base.text);
            let expected = "an image; FROM sees only ARGs before the first FROM";
            return Err(recipe.error(stage.base.span(), message, expected));
        }
        if name == "scratch" {
            return Ok(Origin::Scratch);
        }
        if let Some(earlier) = self.by_name(&name).filter(|earlier| *earlier < index) {
            return Ok(Origin::Stage(earlier));
        }
        image(recipe, index, &stage.base, &name).map(Origin::Image)
    }

    /// Where files come from with `--from=` or `from=` in the stage at `index`.
    pub fn source(&self, index: usize, from: &Word) -> Result<Origin, Error> {
        let recipe = self.recipe;
        let found = match from.text.parse::<usize>() {
            Ok(number) if number < recipe.stages.len() => Some(number),
            Ok(_) => {
                let message = format!("there is no stage number {}", from.text);
                return Err(recipe.error(from.span(), message, "the name of an earlier stage"));
            }
            Err(_) => self.by_name(&from.text),
        };
        match found {
            Some(stage) if stage < index => Ok(Origin::Stage(stage)),
            Some(stage) => {
                let what = if stage == index { "the current stage" } else { "a later stage" };
                let message = format!("{:?} is {what}", from.text);
                Err(recipe.error(from.span(), message, "an earlier stage"))
            }
            None if from.text == "scratch" => {
                Err(recipe.error(from.span(), "scratch has no files", "a stage or an image"))
            }
            None => image(recipe, index, from, &from.text).map(Origin::Image),
        }
    }
}

fn image(recipe: &Recipe, index: usize, word: &Word, name: &str) -> Result<ImageRef, Error> {
    let name = recipe.contexts.get(name).map_or(name, String::as_str);
    let parsed = match recipe.is_application && !name.contains('@') {
        _ if name.starts_with(CROSS) => Err("FROM --platform=linux/amd64 and a package".to_owned()),
        true => {
            Err(format!("an earlier stage, or NAME@sha256:…, which this writes: cairn pin {}", recipe.path))
        }
        false => parse_image(name),
    };
    parsed.map_err(|expected| {
        let names: Vec<&str> =
            recipe.stages[..index].iter().filter_map(|stage| stage.name.as_deref()).collect();
        let near = crate::containerfile::nearest(name, &names);
        let (message, expected) = if recipe.stages[index..].iter().any(|s| s.name.as_deref() == Some(name)) {
            (format!("stage {name:?} is not defined above this line"), "an earlier stage".to_owned())
        } else if let Some(near) = near {
            (format!("{name:?} is neither a stage nor an image"), format!("did you mean {near}?"))
        } else if name.contains('@') {
            (format!("{name:?} is not pinned"), expected)
        } else if name.contains('/') || name.contains(':') {
            (format!("{name:?} is not pinned: a tag can move"), expected)
        } else {
            (format!("{name:?} is neither a stage nor an image"), expected)
        };
        recipe.error(word.span(), message, expected)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_image_is_a_package_or_pinned() {
        let pin = format!("sha256:{}", "0".repeat(64));
        for text in ["core/gcc", "bootstrap/stage0", &format!("debian:12@{pin}")] {
            assert_eq!(parse_image(text).map(|image| image.to_string()).as_deref(), Ok(text));
        }
        let wrong = ["debian", "debian:12", "core/gcc:1", "a/b/c", "x@sha256:12", "@sha256:", "A/b"];
        for text in wrong.into_iter().chain([format!("@{pin}").as_str(), &format!("-x@{pin}")]) {
            assert!(parse_image(text).is_err(), "{text}");
        }
    }
}
