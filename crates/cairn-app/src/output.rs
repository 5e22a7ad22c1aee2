//! `--output`, in Docker's spelling: an image file, or the image's files.

use std::ffi::OsStr;
use std::fs::{self, File, Permissions};
use std::io::{self, Write};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use cairn_build::contents::Contents;
use cairn_core::disk::set_mode;
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::tar::{Entry, Kind, Writer};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    /// One file that Docker, Podman and skopeo load.
    Image,
    /// An OCI layout.
    Layout,
    Directory,
    /// The files as a tar archive.
    Archive,
}

#[derive(Debug)]
pub struct Destination {
    pub format: Format,
    /// `-` is standard output.
    pub path: PathBuf,
    pub name: Option<String>,
}

impl Destination {
    /// `PATH`, or `type=TYPE,dest=PATH` with more options.
    pub fn parse(text: &str) -> Result<Destination> {
        let wrong = |why: String| {
            Failure::usage(format!("--output {text}: {why}"))
                .hint("-o image.tar, -o DIRECTORY, or -o type=oci|docker|local|tar,dest=PATH")
        };
        let Some(options) = text.split(',').map(|option| option.split_once('=')).collect::<Option<Vec<_>>>()
        else {
            let format = match text {
                _ if text.is_empty() || text.contains("type=") => {
                    return Err(wrong("expected KEY=VALUE".to_owned()));
                }
                "-" => Format::Archive,
                _ if [".tar", ".tgz", ".tar.gz"].iter().any(|ending| text.ends_with(ending)) => Format::Image,
                _ => Format::Directory,
            };
            return Ok(Destination { format, path: text.into(), name: None });
        };
        // The last five ask Docker for what cairn always does.
        let known = [
            "type",
            "dest",
            "name",
            "tar",
            "rewrite-timestamp",
            "compression",
            "force-compression",
            "oci-mediatypes",
            "platform-split",
        ];
        if let Some((key, _)) = options.iter().find(|(key, _)| !known.contains(key)) {
            return Err(wrong(format!("{key} is not supported")));
        }
        let get = |key: &str| options.iter().rfind(|(name, _)| *name == key).map(|(_, value)| *value);
        let format = match get("type").unwrap_or_default() {
            "oci" | "docker" if get("tar") == Some("false") => Format::Layout,
            "oci" | "docker" => Format::Image,
            "local" => Format::Directory,
            "tar" => Format::Archive,
            other => return Err(wrong(format!("the type {other:?} is not supported"))),
        };
        let path = get("dest").unwrap_or("-");
        if path.is_empty() || path == "-" && matches!(format, Format::Layout | Format::Directory) {
            return Err(wrong("dest must name a path".to_owned()));
        }
        Ok(Destination { format, path: path.into(), name: get("name").map(str::to_owned) })
    }
}

/// What [`write_directory`] would create. A file that it overwrites may be one of the user's sources.
pub fn new_paths(contents: &Contents<'_>, dir: &Path) -> Vec<PathBuf> {
    if !dir.exists() {
        return vec![dir.to_owned()];
    }
    let paths = contents.entries().into_iter().map(|entry| dir.join(OsStr::from_bytes(&entry.path)));
    paths.filter(|path| path.symlink_metadata().is_err() && path.parent().is_some_and(Path::exists)).collect()
}

pub fn write_archive(contents: &Contents<'_>, date: u32, out: &mut dyn Write) -> io::Result<()> {
    let mut writer = Writer::new(out);
    writer.time = date;
    for entry in contents.entries() {
        writer.append(entry, &mut contents.open(entry)?).map_err(io::Error::other)?;
    }
    writer.finish().map_err(io::Error::other)?.flush()
}

/// Adds the files to `dir`. Nothing is written through a link, and no device or setuid program is made.
pub fn write_directory(contents: &Contents<'_>, dir: &Path) -> Result<()> {
    fs::create_dir_all(dir).map_err(doing(format!("make {}", dir.display())))?;
    for entry in contents.entries() {
        let path = dir.join(OsStr::from_bytes(&entry.path));
        write_entry(contents, entry, &path).map_err(doing(format!("write {}", path.display())))?;
    }
    Ok(())
}

/// Gives the regular files that [`write_directory`] has written the image's date.
pub fn date_directory(contents: &Contents<'_>, dir: &Path, date: u32) -> io::Result<()> {
    let time = UNIX_EPOCH + Duration::from_secs(date.into());
    // A file that its owner may not read cannot be opened for this.
    let is_readable = |entry: &&Entry| matches!(entry.kind, Kind::File { .. }) && entry.mode & 0o400 != 0;
    let mut files = contents.entries().into_iter().filter(is_readable);
    files.try_for_each(|entry| File::open(dir.join(OsStr::from_bytes(&entry.path)))?.set_modified(time))
}

/// Its parent was written before, as a real directory.
fn write_entry(contents: &Contents<'_>, entry: &Entry, path: &Path) -> io::Result<()> {
    match fs::symlink_metadata(path) {
        Ok(old) if old.is_dir() && entry.kind == Kind::Dir => return Ok(()),
        // What is there may be a link from an earlier export, and writing through it could change any of the user's
        // files.
        Ok(_) => fs::remove_file(path)?,
        Err(_) => {}
    }
    match &entry.kind {
        Kind::Dir => fs::create_dir(path).and_then(|()| set_mode(path, entry.mode & 0o1777 | 0o700)),
        Kind::Symlink { target } => symlink(OsStr::from_bytes(target), path),
        Kind::File { .. } => {
            let mut file = File::create_new(path)?;
            file.set_permissions(Permissions::from_mode(entry.mode & 0o777))?;
            io::copy(&mut contents.open(entry)?, &mut file).map(drop)
        }
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn docker_s_spellings_of_an_output_mean_the_same_here() {
        for (text, format) in [
            ("a.tgz", Some(Format::Image)),
            ("out", Some(Format::Directory)),
            ("-", Some(Format::Archive)),
            ("type=docker", Some(Format::Image)),
            ("type=oci,tar=false,dest=d", Some(Format::Layout)),
            ("type=local", None),
            ("type=oci,push=true", None),
            ("type=oci,dest", None),
        ] {
            assert_eq!(Destination::parse(text).ok().map(|to| to.format), format, "{text}");
        }
    }
}
