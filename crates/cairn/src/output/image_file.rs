//! The one writer of image files, for `export`, `pull -o` and `build -o`.

use super::printing;
use cairn_core::digest::Digest;
use cairn_core::failure::{Result, doing};
use cairn_core::layout;
use cairn_core::store::Store;
use cairn_core::tree::Name;
use std::error::Error;
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::os::unix::fs::MetadataExt;
use std::path::Path;

const BUFFER: usize = 1 << 20;

/// Whether a file's name asks for gzip's frame. `None` if it does not say.
pub fn is_gzip(path: &Path) -> Option<bool> {
    match path.to_string_lossy().to_lowercase() {
        name if name.ends_with(".tar") => Some(false),
        name if name.ends_with("gz") => Some(true),
        _ => None,
    }
}

/// What an image is called in a file, unless the user has named it.
pub fn local_name(package: &Name, version: &str) -> String {
    format!("{}{package}:{}", layout::LOCAL, layout::tag(version))
}

/// Whether this is `-`, or a link such as /dev/stdout. Nothing else may be printed there then.
pub fn is_stdout(path: &Path) -> bool {
    let identity = |path: &Path| fs::metadata(path).ok().map(|found| (found.dev(), found.ino()));
    let is_link_to_it = path.is_symlink()
        && identity(path).is_some_and(|one| Some(one) == identity(Path::new("/proc/self/fd/1")));
    path == Path::new("-") || is_link_to_it
}

/// The path to the file that receives the bytes, also if the shell has redirected standard output to it.
pub fn real_path(path: &Path) -> std::path::PathBuf {
    if is_stdout(path) { "/proc/self/fd/1".into() } else { path.into() }
}

/// Writes images with their names.
pub fn write(
    store: &Store,
    images: &[(String, Digest)],
    tags: layout::Tags,
    path: &Path,
    gzip: bool,
) -> Result<Option<u64>> {
    write_with(path, |out| match gzip {
        false => layout::export_tar(store, images, tags, out),
        true => layout::export(store, images, tags, out),
    })
}

/// Writes any archive. Returns its size, if it became a regular file.
pub fn write_with<E>(
    path: &Path,
    content: impl FnOnce(&mut dyn Write) -> std::result::Result<(), E>,
) -> Result<Option<u64>>
where
    E: Error + From<io::Error> + 'static,
{
    let stream = |out: &mut dyn Write| -> std::result::Result<(), E> {
        let mut out = BufWriter::with_capacity(BUFFER, out);
        content(&mut out)?;
        Ok(out.flush()?)
    };
    let writing = format!("write {}", path.display());
    if is_stdout(path) {
        return stream(&mut io::stdout().lock()).map(|()| None).map_err(printing);
    }
    // A device, a named pipe or an open descriptor takes the bytes, and must not be replaced.
    if path.starts_with("/dev/fd")
        || fs::metadata(path).is_ok_and(|found| !found.is_file() && !found.is_dir())
    {
        let mut file = File::create(path).map_err(doing(&writing))?;
        return stream(&mut file).map(|()| None).map_err(doing(&writing));
    }
    if let Some(directory) = path.parent() {
        fs::create_dir_all(directory).map_err(doing(format!("make the directory of {}", path.display())))?;
    }
    // A regular file gets its name only when it is whole.
    let mut part = path.as_os_str().to_owned();
    part.push(".part");
    let mut file = File::create(&part).map_err(doing(&writing))?;
    let written = stream(&mut file).and_then(|()| {
        file.sync_all()?;
        fs::rename(&part, path)?;
        Ok(Some(file.metadata()?.len()))
    });
    if written.is_err() {
        // The first error is the one to report.
        let _ = fs::remove_file(&part);
    }
    written.map_err(doing(writing))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_means_the_same_format_to_export_and_build() {
        let (plain, gzip) = (Some(false), Some(true));
        for (name, format) in [
            ("a.tar", plain),
            ("A.TAR", plain),
            ("a.tgz", gzip),
            ("a.tar.gz", gzip),
            ("a.oci", None),
            ("-", None),
        ] {
            assert_eq!(is_gzip(Path::new(name)), format, "{name}");
        }
    }

    #[test]
    fn a_failed_write_keeps_the_old_file_and_leaves_no_other() {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let path = directory.path().join("a.tar");
        assert_eq!(write_with(&path, |out| out.write_all(b"old")).expect("written"), Some(3));
        write_with(&path, |out| out.write_all(b"new").and(Err(io::Error::other("damaged"))))
            .expect_err("refused");
        assert_eq!(fs::read(&path).expect("it is there"), b"old");
        assert_eq!(fs::read_dir(&directory).expect("it is there").count(), 1);
    }
}
