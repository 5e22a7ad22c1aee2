//! `cairn diff A B`: in what two images differ, and why they probably do.

use crate::args::Diff;
use crate::output::{Output, count, events, print_json, visible};
use cairn_build::diff::{self, Change, Difference, Known, Side};
use cairn_build::reproduce::read_image;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Kind, Result, doing};
use cairn_core::image::Image;
use cairn_core::index::Index;

use cairn_core::store::{Store, TempDir};

use cairn_workspace::Workspace;
use serde_json::json;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read};
use std::path::{Path, PathBuf};
use std::process::Command;

/// How many files diffoscope is asked about.
const LOOKED_INTO: usize = 5;

/// One operand: the image, and where its blobs are.
struct Operand {
    image: Image,
    blobs: PathBuf,
    /// Where a file was unpacked.
    _unpacked: Option<TempDir>,
}

impl Operand {
    fn side(&self) -> Side<'_> {
        Side { image: &self.image, blobs: &self.blobs }
    }
}

pub fn run(workspace: &Workspace, args: &Diff, output: Output) -> Result<()> {
    let store = workspace.store()?;
    let (first, second) = (operand(workspace, store, &args.first)?, operand(workspace, store, &args.second)?);
    let found =
        diff::images(first.side(), second.side(), &Known::default()).map_err(doing("compare the images"))?;
    let (one, other) = (first.image.manifest, second.image.manifest);
    if output.json {
        print_json(json!({"first": one, "second": other, "differences": events::differences(&found)}));
    } else {
        found.iter().for_each(|difference| println!("{}", visible(difference.to_string())));
        look_into(store, &first, &second, &found)?;
    }
    if one == other {
        output.note(&format!("equal: {one}"));
        return Ok(());
    }
    Err(Failure::new(
        Kind::Differs,
        format!("{} between {} and {}", count(found.len(), "difference"), args.first, args.second),
    )
    .cause(format!("{one} / {other}")))
}

/// A file, a digest, or a package.
fn operand(workspace: &Workspace, store: &Store, text: &str) -> Result<Operand> {
    if Path::new(text).is_file() {
        return unpack(store, Path::new(text));
    }
    let digest = match text.parse() {
        Ok(digest) => digest,
        Err(_) => super::last_build(workspace, &workspace.lookup()?.find(text)?)?,
    };
    let blobs = store.home().join("blobs/sha256");
    let image = read_image(&blobs, &digest).map_err(|problem| {
        Failure::failed(format!("the store has no image {digest}"))
            .cause(problem)
            .hint("give a file from `cairn export`, or a package that was built on this machine")
    })?;
    Ok(Operand { image, blobs, _unpacked: None })
}

/// An exported file, compressed or not, with one image.
fn unpack(store: &Store, file: &Path) -> Result<Operand> {
    let failed = || doing::<io::Error>(format!("read {}", file.display()));
    let directory = store.tmp_dir().map_err(doing("write to the store"))?;
    let mut from = BufReader::with_capacity(1 << 20, File::open(file).map_err(failed())?);
    let packed = from.fill_buf().map_err(failed())?.starts_with(&[0x1f, 0x8b]);
    let from: Box<dyn Read> =
        if packed { Box::new(flate2::bufread::GzDecoder::new(from)) } else { Box::new(from) };
    let into = directory.path().join("image");
    let unpacked = cairn_build::drivers::unpack(from, &into);
    unpacked.map_err(|e| Failure::failed(format!("{} is not an image", file.display())).because(&e))?;
    let digest = only_manifest(&into.join("index.json")).ok_or_else(|| {
        Failure::failed(format!("{} is not an OCI layout with one image", file.display()))
            .suggest("export NAME -o FILE writes one; so does skopeo copy … oci-archive:FILE")
    })?;
    let blobs = into.join("blobs/sha256");
    let image = read_image(&blobs, &digest)
        .map_err(|problem| Failure::failed(format!("{}: {digest}", file.display())).cause(problem))?;
    Ok(Operand { image, blobs, _unpacked: Some(directory) })
}

fn only_manifest(index: &Path) -> Option<Digest> {
    Index::parse(&fs::read(index).ok()?)?.only_digest()
}

/// Lets diffoscope, if there is one, tell more of the first files that differ in content.
fn look_into(store: &Store, first: &Operand, second: &Operand, found: &[Difference]) -> Result<()> {
    let content = |difference: &&Difference| matches!(difference.change, Change::Content { .. });
    let paths: Vec<&str> = found.iter().filter(content).map(|d| d.path.as_str()).take(LOOKED_INTO).collect();
    if paths.is_empty() || Command::new("diffoscope").arg("--version").output().is_err() {
        return Ok(());
    }
    let directory = store.tmp_dir().map_err(doing("write to the store"))?;
    for path in paths {
        for (number, operand) in [("1", first), ("2", second)] {
            let bytes = diff::content(operand.side(), path).map_err(doing("read the images"))?;
            let place = directory.path().join(number);
            fs::write(&place, bytes.unwrap_or_default()).map_err(doing("write to the store"))?;
        }
        println!("\n{}, by diffoscope:", visible(path));
        let status = Command::new("diffoscope")
            .args(["--no-progress", "--max-text-report-size=8192", "1", "2"])
            .current_dir(directory.path())
            .status();
        // It ends with 1 where files differ.
        if !status.as_ref().is_ok_and(|status| matches!(status.code(), Some(0 | 1))) {
            println!("(diffoscope failed: {status:?})");
        }
    }
    Ok(())
}
