//! `cairn export NAME FILE`: one file that docker, podman and skopeo load.

use crate::args::{Export, Global};
use crate::commands::finished;
use crate::error::{Result, doing, printing};
use crate::output::{Output, size};
use crate::session;
use cairn_core::layout;
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

pub fn run(global: &Global, args: &Export, output: Output) -> Result<()> {
    let to_pipe = args.file == Path::new("-") || links_to_stdout(&args.file);
    if to_pipe {
        output.require_pipe(&format!("cairn export {} - | docker load", args.name))?;
    }
    let mut engine = session::engine(global, &args.how, false, output)?;
    let name = session::find(&engine.tree, &args.name)?;
    let targets = std::slice::from_ref(&name);
    engine.imported = finished(global, &engine, &args.finished, targets, output)?;
    session::fetch(global, &engine, targets, args.how.offline, output)?;
    let built = session::run(&engine, targets)?;
    let built = built.iter().find(|b| b.record.name == name).expect("a target is among what was built");
    let reference = format!("{name}:{}", layout::tag(&built.record.version));
    let registry = if args.local { layout::LOCAL } else { "" };
    let image = [(format!("{registry}{reference}"), built.record.image)];
    if to_pipe {
        let out = BufWriter::with_capacity(1 << 20, io::stdout().lock());
        layout::export(&engine.store, &image, out).map_err(printing)?;
        output.note(&format!("{} {reference}", built.record.image));
        return Ok(());
    }
    let writing = format!("write {}", args.file.display());
    let is_tar = args.file.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("tar"));
    let write = |out: &mut dyn Write| {
        let export = if is_tar { layout::export_tar } else { layout::export };
        export(&engine.store, &image, out).map_err(doing(&writing))
    };
    if let Some(bytes) = write_file(&args.file, write)? {
        output.note(&format!("{}: {}, {}", args.file.display(), reference, size(bytes)));
    }
    println!("{} {}", built.record.image, args.file.display());
    Ok(())
}

/// Whether this is a link such as /dev/stdout.
pub fn links_to_stdout(file: &Path) -> bool {
    let identity = |path: &Path| fs::metadata(path).ok().map(|found| (found.dev(), found.ino()));
    file.is_symlink() && identity(file).is_some_and(|one| Some(one) == identity(Path::new("/proc/self/fd/1")))
}

/// Returns the size of a regular file. A device or a named pipe takes the bytes, and must not be replaced.
pub fn write_file(file: &Path, write: impl FnOnce(&mut dyn Write) -> Result<()>) -> Result<Option<u64>> {
    if !fs::metadata(file).is_ok_and(|found| !found.is_file() && !found.is_dir()) {
        return replace(file, write).map(Some);
    }
    let stream =
        File::options().write(true).open(file).map_err(doing(format!("write {}", file.display())))?;
    write(&mut BufWriter::with_capacity(1 << 20, stream)).map(|()| None)
}

/// Writes a file beside its final place and renames it when it is whole.
fn replace(file: &Path, write: impl FnOnce(&mut dyn Write) -> Result<()>) -> Result<u64> {
    let failed = |what: &str| doing::<io::Error>(format!("{what} {}", file.display()));
    if let Some(folder) = file.parent().filter(|f| !f.as_os_str().is_empty()) {
        fs::create_dir_all(folder).map_err(failed("make the directory of"))?;
    }
    let part = PathBuf::from(format!("{}.part", file.display()));
    let mut out = BufWriter::with_capacity(1 << 20, File::create(&part).map_err(failed("write"))?);
    let written = write(&mut out).and_then(|()| out.flush().map_err(failed("write")));
    if let Err(failure) = written {
        // The half-written file is of no use; if it cannot be removed it is still no FILE.
        let _ = fs::remove_file(&part);
        return Err(failure);
    }
    let file_handle = out.into_inner().map_err(|e| failed("write")(e.into_error()))?;
    file_handle.sync_all().map_err(failed("write"))?;
    let bytes = file_handle.metadata().map_err(failed("read"))?.len();
    fs::rename(&part, file).map_err(failed("write"))?;
    Ok(bytes)
}
