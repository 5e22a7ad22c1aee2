//! The qemu that runs arm64 steps on x86: one release of Debian's static build, pinned by its hash.

use std::fs::{File, Permissions};
use std::io::{self, BufReader, Seek, SeekFrom};
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;

use cairn_core::digest::Digest;
use cairn_core::plan::SourceUrl;
pub use cairn_core::platform::TWINS;
use cairn_core::store::Store;
use cairn_core::tar::{Reader, Strictness};
use cairn_packed::Packing;

use crate::chain::Trees;
use crate::error::Cause;
use crate::sources::Sources;
use crate::steps::Key;

pub const NAME: &str = "qemu 10.0.13";
/// The oldest common arm64 CPU, and a recent one for the second build of `reproduce`.
pub const CPU: &str = "cortex-a53";
pub const OTHER_CPU: &str = "neoverse-n1";
/// Where the image of [`TWINS`] has each program as `NAME`, and the start of its arm64 original as `NAME.start`.
pub(crate) const TWINS_DIRECTORY: &str = "usr/libexec/twins";

const PACKAGE: &str = "pool/main/q/qemu/qemu-user_10.0.13+ds-0+deb13u1_amd64.deb";
const SNAPSHOT: &str = "http://snapshot.debian.org/archive/debian/20261121T150000Z";
const CHECKSUM: &str = "ca6ede739327a20ae5a3498230c8a3a9a072c586e131bc6bcc1201eb1725e336";
/// Where `data.tar.xz` begins in that file.
const DATA: u64 = 3180;

pub fn checksum() -> Digest {
    Digest::from_hex(CHECKSUM).expect("64 hex digits")
}

pub fn source() -> SourceUrl {
    SourceUrl::Debian { path: PACKAGE.to_owned() }
}

/// The name of its tree in the store.
pub fn tree() -> Digest {
    Key::new("emulator").text(CHECKSUM).finish()
}

/// The directory that holds it, downloaded and unpacked if need be.
pub(crate) fn directory(
    store: &Store,
    trees: &Trees,
    sources: &dyn Sources,
    told: &mut dyn FnMut(u64, Option<u64>),
) -> Result<PathBuf, Cause> {
    if !trees.has(&tree()) {
        // An application has no mirrors.tsv that could name the snapshot.
        let archived = SourceUrl::Http(format!("{SNAPSHOT}/{PACKAGE}"));
        let package = sources
            .fetch(&source(), &checksum(), told)
            .or_else(|first| sources.fetch(&archived, &checksum(), told).map_err(|_| first))?;
        let tmp = store.tmp_dir()?;
        let root = tmp.new_tree()?;
        extract(File::open(package)?, File::create_new(root.join("qemu"))?)?;
        trees.commit(&root, &tree(), Default::default())?;
    }
    Ok(store.tree_path(&tree()))
}

fn extract(mut package: File, mut program: File) -> io::Result<()> {
    package.seek(SeekFrom::Start(DATA))?;
    let mut archive = Reader::new(Packing::Xz.unpack(BufReader::new(package)), Strictness::Archive);
    while let Some(entry) = archive.next_entry().map_err(io::Error::other)? {
        if entry.path == b"usr/bin/qemu-aarch64" {
            io::copy(&mut archive, &mut program)?;
            return program.set_permissions(Permissions::from_mode(0o755));
        }
    }
    Err(io::Error::other("the emulator's package has no qemu-aarch64"))
}
