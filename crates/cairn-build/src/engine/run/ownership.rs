//! What files on disk leave unsaid, which is devices and, in a store of an ordinary user, owners: before a RUN, for
//! the sandbox that answers for them; after it, for the tree that is made of what it left.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, Metadata};
use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::Path;

use cairn_core::digest::Digest;
use cairn_core::path::split;
use cairn_core::store::Store;
use cairn_core::tar::{self, Owners};
use cairn_core::text::lossy;
use cairn_sandbox::LowerMetadata;

use crate::chain::Chain;
use crate::error::Cause;
use crate::layer;
use crate::owner::Ownership;
use crate::owner::{self, LinkOwners, Owner};
use crate::request::{Mount, RunRequest};
use crate::steps::Key;
use crate::view::View;

/// Setuid and setgid.
const SPECIAL: u32 = 0o6000;

/// What the sandbox has to know of the files of `chain`, which `view` shows, for a command of `uid`.
pub fn below(store: &Store, chain: &Chain, view: &View, uid: u32) -> Result<LowerMetadata, Cause> {
    let mut below = LowerMetadata::default();
    for tree in chain.trees() {
        if let Owners::Logical { others, .. } = store.tree_owners(&tree.id)? {
            for (path, owner) in others.into_iter().filter(|(_, owner)| *owner != (0, 0)) {
                let node = view.lookup(&path, false)?.filter(|node| node.path == path);
                if node.is_some_and(|node| view.owner(&node).ok() == Some(owner)) {
                    below.links.insert(path, owner);
                }
            }
        }
        let odd = odd_files(store, &tree.id)?;
        below.private = below.private || uid != 0 && odd.flags.contains(&PRIVATE);
        for path in odd.special {
            let node = view.lookup(&path, false)?.filter(|node| node.path == path);
            if node.is_some_and(|node| node.meta.is_file() && node.meta.mode() & SPECIAL != 0) {
                below.special.insert([b"/", &path[..]].concat());
            }
        }
    }
    Ok(below)
}

/// Whether the command of `request` can come across a device of the store.
pub fn has_devices(store: &Store, request: &RunRequest) -> Result<bool, Cause> {
    // The sandbox has a /dev of its own.
    let mut trees: Vec<_> = request.chain.ids().into_iter().map(|id| (id, DEVICE_OUTSIDE_DEV)).collect();
    for mount in &request.mounts {
        if let Mount::Tree { chain, .. } | Mount::Scratch { from: Some((chain, _)), .. } = mount {
            trees.extend(chain.ids().into_iter().map(|id| (id, DEVICE)));
        }
    }
    for (tree, flag) in trees {
        if odd_files(store, &tree)?.flags.contains(&flag) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Fails if a command wrote to what stands for a device, which would turn it into a regular file.
pub fn check_devices(root: &Path) -> io::Result<()> {
    layer::walk(root, b"", &mut |disk, path, meta| {
        let is_device = || rustix::fs::lgetxattr(disk, tar::DEVICE_XATTR, &mut [0u8; 0]).is_ok();
        if meta.is_file() && meta.len() > 0 && is_device() {
            let path = lossy(path);
            return Err(io::Error::other(format!("it wrote to the device /{path}; only those in /dev work")));
        }
        Ok(())
    })
}

/// Some file may not be read by everybody.
const PRIVATE: u8 = b'p';
const DEVICE: u8 = b'd';
const DEVICE_OUTSIDE_DEV: u8 = b'o';

/// Files of a tree that need care.
#[derive(Default)]
struct Odd {
    flags: BTreeSet<u8>,
    /// Those with setuid or setgid.
    special: Vec<Vec<u8>>,
}

/// Looked up once for each tree: the flags, then the paths, each after a zero byte.
fn odd_files(store: &Store, tree: &Digest) -> Result<Odd, Cause> {
    let key = Key::of("odd files 2", tree);
    if let Some(known) = store.get_step(&key)? {
        let mut words = known.split(|byte| *byte == 0).map(<[u8]>::to_vec);
        return Ok(Odd { flags: words.next().into_iter().flatten().collect(), special: words.collect() });
    }
    let mut odd = Odd::default();
    layer::walk(&store.tree_path(tree), b"", &mut |disk, path, meta| {
        let needed = if meta.is_dir() { 0o005 } else { 0o004 };
        if (meta.is_dir() || meta.is_file()) && meta.mode() & needed != needed {
            odd.flags.insert(PRIVATE);
        }
        if meta.is_file() && meta.mode() & SPECIAL != 0 {
            odd.special.push(path.to_vec());
        }
        // A file that its owner may not read can be a device too.
        if meta.is_file() && !matches!(tar::read_device(disk, meta), Ok(None)) {
            odd.flags.insert(DEVICE);
            odd.flags.extend((!path.starts_with(b"dev/")).then_some(DEVICE_OUTSIDE_DEV));
        }
        Ok(())
    })?;
    let words = [vec![odd.flags.iter().copied().collect()], odd.special.clone()].concat();
    store.put_step(&key, &words.join(&0))?;
    Ok(odd)
}

/// Makes what `user` left in `root` a tree, and says whether that [is plain](layer::is_plain). In an ordinary user's
/// store, writes down what root's disk would say: a new file is the user's, with the group of a setgid directory.
pub fn capture(root: &Path, ownership: Ownership, user: Owner, links: &mut LinkOwners) -> io::Result<bool> {
    if ownership == Ownership::Disk {
        return layer::is_plain(root);
    }
    let mut groups = BTreeMap::from([(Vec::new(), group_of_new(root, &fs::symlink_metadata(root)?, user)?)]);
    let mut plain = true;
    layer::walk(root, b"", &mut |disk, path, meta| {
        plain &= !layer::removes(disk, meta)?;
        let owner = (user.0, groups[split(path).0]);
        if meta.is_dir() || meta.is_file() {
            if owner::read_attribute(disk, meta)?.is_none() {
                owner::write_attribute(disk, meta, owner)?;
            }
        } else if !owner::is_whiteout(meta) {
            links.entry(path.to_vec()).or_insert(owner);
        }
        if meta.is_dir() {
            groups.insert(path.to_vec(), group_of_new(disk, meta, user)?);
        }
        Ok(())
    })?;
    Ok(plain)
}

/// The group that new files get in a directory.
fn group_of_new(disk: &Path, meta: &Metadata, user: Owner) -> io::Result<u32> {
    let inherited = if meta.mode() & 0o2000 != 0 { owner::read_attribute(disk, meta)? } else { None };
    Ok(inherited.unwrap_or(user).1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs::Permissions;
    use std::os::unix::fs::PermissionsExt;

    #[test]
    fn files_in_a_setgid_directory_have_its_group() {
        let root = std::env::temp_dir().join(format!("cairn-unsaid-{}", std::process::id()));
        let make = || -> io::Result<()> {
            fs::create_dir_all(root.join("d/e"))?;
            fs::write(root.join("d/f"), "")?;
            fs::write(root.join("g"), "")?;
            std::os::unix::fs::symlink("f", root.join("d/l"))?;
            fs::set_permissions(root.join("d"), Permissions::from_mode(0o2775))?;
            owner::write_attribute(&root.join("d"), &fs::symlink_metadata(root.join("d"))?, (0, 7))?;
            let mut links = LinkOwners::new();
            capture(&root, Ownership::Logical, (5, 6), &mut links)?;
            let owner = |path: &str| {
                let disk = root.join(path);
                owner::read_attribute(&disk, &fs::symlink_metadata(&disk)?)
            };
            assert_eq!(
                (owner("d/e")?, owner("d/f")?, owner("g")?),
                (Some((5, 7)), Some((5, 7)), Some((5, 6)))
            );
            assert_eq!(links, LinkOwners::from([(b"d/l".to_vec(), (5, 7))]));
            Ok(())
        };
        let made = make();
        fs::remove_dir_all(&root).expect("it is ours");
        made.expect("temporary files can have attributes");
    }
}
