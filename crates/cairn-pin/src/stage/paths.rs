//! Paths that are different in the new images.

use std::ops::Range;

use cairn_build::contents::Contents;
use cairn_core::containerfile::wildcard::glob;
use cairn_core::containerfile::{Copy, Kind, Word};
use cairn_core::failure::Result;

use super::Stage;

use crate::line::{Line, places, range};
use crate::outcome::Remark;
use crate::{Pinned, is_in, pallets, versions};

/// Directories that other distributions merge or prefer. A file of one may be in any other of its row.
const ALIKE: [&[&str]; 4] = [
    &["/usr/bin", "/bin", "/usr/sbin", "/sbin", "/usr/local/bin", "/usr/local/sbin"],
    &["/usr/lib", "/lib", "/lib64", "/usr/lib64", "/usr/local/lib"],
    &["/usr/lib/go", "/usr/local/go"],
    &["/usr", "/usr/local"],
];

impl Stage<'_, '_> {
    pub(super) fn translate_paths(&mut self, line: &Line) {
        // The part of the line that has paths of this stage.
        let own = match &line.kind {
            Kind::Label(_) => return,
            Kind::Copy(copy) if copy.transfer.inline.is_empty() => {
                self.translate_sources(line, copy);
                range(copy.transfer.dest.span())
            }
            _ => line.range.clone(),
        };
        if let Some(base) = self.base() {
            self.follow_move(&own, base);
        }
        if let Kind::Run(run) = &line.kind {
            for mount in &run.mounts {
                let field = |keys| mount.fields.iter().find(|(key, _)| is_in(keys, key))?.1.as_ref();
                if let Some(image) = field("from").and_then(|from| self.image(from))
                    && let Some(source) = field("source src")
                {
                    self.follow_move(&range(source.span()), image);
                }
            }
        }
        // The file at the old path has no pool, and the one at the new path includes it.
        if line.is_start_command() && self.original().is_some_and(|original| original.software == "php") {
            self.replace_path(&own, "/usr/local/etc/php-fpm.conf", "/etc/php-fpm.conf");
        }
    }

    fn translate_sources(&mut self, line: &Line, copy: &Copy) {
        let Some((from, image)) = copy.from.as_ref().and_then(|from| Some((from, self.image(from)?))) else {
            return;
        };
        for source in &copy.transfer.sources {
            self.follow_move(&range(source.span()), image);
        }
        let (_, is_unchanged) = self.document.origin(self.index, from);
        if is_unchanged
            && !self.pinner.check
            && let Err(why) = self.find_sources(image, &copy.transfer.sources)
        {
            let text = format!(
                "cannot check these paths: {}; run cairn pin again when the image can be fetched",
                why.what
            );
            self.outcome.remark(line.range.start, Remark::Obstacle(text));
        }
    }

    /// Corrects the paths that are known to differ between an image and the one that it has just replaced.
    fn follow_move(&mut self, part: &Range<usize>, image: &Pinned) {
        let Some(original) = &image.original else { return };
        let software = pallets::software(&image.package);
        let series = versions::series(software, &image.version);
        match software {
            "python" => self.replace_python_version(part, &series),
            "php" => self.move_path(part, "/usr/local/etc/php-fpm.d/www.conf", "/etc/php-fpm.d/www.conf"),
            "uv" => {
                self.replace_path(part, "/uv", "/usr/bin/uv");
                self.replace_path(part, "/uvx", "/usr/bin/uvx");
            }
            "postgresql" => {
                let Some(old) = original.version.as_ref().map(|old| versions::series(software, old)) else {
                    return;
                };
                self.move_path(
                    part,
                    &format!("/usr/lib/postgresql/{old}"),
                    &format!("/usr/lib/postgresql/{series}"),
                );
            }
            _ => {}
        }
        // The distribution's own Python has been replaced too.
        let python = self.state.packages.iter().find(|package| package.as_str() == "core/python");
        if let Some((_, version)) =
            python.and_then(|python| self.pinner.catalogues.first()?.images.get(python))
        {
            self.replace_python_version(part, &versions::series("python", version));
        }
    }

    fn move_path(&mut self, part: &Range<usize>, old: &str, new: &str) {
        if old == new {
            return;
        }
        self.replace_path(part, old, new);
        if self.outcome.searched.insert(old.to_owned())
            && let Some(file) = self.project.file_with(old)
        {
            let file = file.strip_prefix(".").unwrap_or(&file).display();
            self.warn(part.start, format!("{file} uses {old}: if it runs in this image, write {new}"));
        }
    }

    fn replace_path(&mut self, part: &Range<usize>, old: &str, new: &str) {
        for start in places(&self.document.text[part.clone()], old).map(|index| part.start + index) {
            self.outcome.edits.replace(start..start + old.len(), new);
        }
    }

    /// Python's version is in the names of its program and of its library directory, perhaps as a variable.
    fn replace_python_version(&mut self, part: &Range<usize>, new: &str) {
        let text = &self.document.text[part.clone()];
        for (index, name) in text.match_indices("python").chain(text.match_indices("pip")) {
            let rest = &text[index + name.len()..];
            let Some(old) = rest.split(|c: char| !c.is_alphanumeric() && !"._${}%*".contains(c)).next()
            else {
                continue;
            };
            let minor =
                self.variables().expand(old).strip_prefix("3.").and_then(|minor| minor.parse::<u8>().ok());
            let start = part.start + index + name.len();
            if minor.is_some_and(|minor| format!("3.{minor}") != new) {
                self.outcome.edits.replace(start..start + old.len(), new);
            }
        }
    }

    /// Looks up each source of a COPY in the image.
    fn find_sources(&mut self, image: &Pinned, sources: &[Word]) -> Result<()> {
        // A pattern may match nothing on purpose, and a variable may be overridden, so they are only questioned
        // when the image moves.
        let is_certain = |word: &&Word| image.original.is_some() || !word.text.contains(['*', '?', '[', '$']);
        let unedited =
            sources.iter().filter(|word| self.outcome.edits.overlapping(&range(word.span())).is_none());
        let paths = unedited.filter(is_certain).map(|word| (word, self.variables().expand(&word.text)));
        let sources: Vec<_> = paths
            .filter(|(_, path)| !path.trim_matches(['/', '.']).is_empty() && !path.contains('$'))
            .collect();
        if sources.is_empty() {
            return Ok(());
        }
        let contents = image.contents(self.pinner.from)?;
        for (word, path) in sources.into_iter().filter(|(_, path)| !exists(&contents, path)) {
            let path = format!("/{}", path.trim_start_matches("./").trim_start_matches('/'));
            match alternatives(&path).into_iter().find(|path| exists(&contents, path)) {
                Some(found) => self.outcome.edits.replace(range(word.span()), found),
                None => {
                    let remedy =
                        format!("{} has no such file; remove it, or copy it from elsewhere", image.package);
                    self.leave(range(word.span()).start, &path, &remedy);
                }
            }
        }
        Ok(())
    }
}

/// The last part of the path may have wildcards.
fn exists(contents: &Contents<'_>, path: &str) -> bool {
    let (directory, pattern) =
        path.trim_matches('/').rsplit_once('/').unwrap_or(("", path.trim_matches('/')));
    let fits = |found: &str| {
        found.strip_prefix(directory).is_some_and(|name| glob(pattern, name.trim_start_matches('/')))
    };
    contents.resolve(path.as_bytes()).is_some()
        || contents.entries().iter().any(|entry| fits(&String::from_utf8_lossy(&entry.path)))
}

fn alternatives(path: &str) -> Vec<String> {
    let below = |directory: &&str| {
        path.strip_prefix(directory).filter(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let rows = ALIKE.iter().filter_map(|row| Some((row, row.iter().rev().find_map(below)?)));
    rows.flat_map(|(row, rest)| row.iter().map(move |directory| format!("{directory}{rest}"))).collect()
}
