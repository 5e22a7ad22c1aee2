//! One thing changes in a package or in its source, and the review must report it.

use super::{Review, files};
use cairn_build::Sources;
use cairn_build::sources::SourceError;
use cairn_core::graph::definition_list;
use cairn_core::plan::SourceUrl;
use cairn_core::text::visible;
use cairn_core::tree::StatCache;
use cairn_core::{Digest, Package, Platform, Store, Tree};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};

#[derive(Debug, Clone)]
struct Member {
    path: String,
    mode: u32,
    is_link: bool,
    /// The content, or the link's target.
    bytes: Vec<u8>,
}

fn file(path: &str, bytes: impl Into<Vec<u8>>) -> Member {
    Member { path: path.to_owned(), mode: 0o644, is_link: false, bytes: bytes.into() }
}

/// Unlike the writer of layers, this takes any order and repeated names.
fn tar(members: &[Member]) -> Vec<u8> {
    let mut archive = Vec::new();
    for Member { path, mode, is_link, bytes } in members {
        let (kind, target, data): (_, &[u8], &[u8]) =
            if *is_link { (b"2", bytes, b"") } else { (b"0", b"", bytes) };
        let numbers = format!("{mode:07o}\0{0:07o}\0{0:07o}\0{1:011o}\0{0:011o}\0        ", 0, data.len());
        let mut header = [0; 512];
        for (at, field) in [
            (0, path.as_bytes()),
            (100, numbers.as_bytes()),
            (156, kind),
            (157, target),
            (257, b"ustar\x0000"),
        ] {
            header[at..at + field.len()].copy_from_slice(field);
        }
        let sum: u32 = header.iter().copied().map(u32::from).sum();
        header[148..155].copy_from_slice(format!("{sum:06o}\0").as_bytes());
        archive.extend([&header, data].concat());
        archive.resize(archive.len().next_multiple_of(512), 0);
    }
    [archive, vec![0; 1024]].concat()
}

struct InStore<'a>(&'a Store);

impl Sources for InStore<'_> {
    fn fetch(
        &self,
        _: &SourceUrl,
        hash: &Digest,
        _: &mut dyn FnMut(u64, Option<u64>),
    ) -> Result<PathBuf, SourceError> {
        Ok(self.0.source_path(hash))
    }
}

/// A package's own files, and its sources.
type Version = (Vec<Member>, Vec<Vec<u8>>);

fn define(root: &Path, store: &Store, (members, sources): &Version) -> Package {
    let mut recipe = "FROM scratch AS package\nCOPY . /\n".to_owned();
    for source in sources {
        let hash = Digest::of(source);
        fs::write(store.source_path(&hash), source).expect("a source");
        recipe += &format!("ADD --checksum={hash} https://upstream.invalid/{} /\n", hash.hex());
    }
    for member in members.iter().chain([&file("Containerfile", recipe)]) {
        let path = root.join("packages/core/lib").join(&member.path);
        fs::create_dir_all(path.parent().expect("a parent")).expect("a directory");
        if member.is_link {
            symlink(visible(&member.bytes), path).expect("a link");
        } else {
            fs::write(&path, &member.bytes).expect("a file");
            fs::set_permissions(path, fs::Permissions::from_mode(member.mode)).expect("a mode");
        }
    }
    let tree = Tree::load_for(root, Platform::Amd64, &StatCache::none()).expect("a tree");
    tree.packages.into_values().next().expect("a package")
}

fn review(old: &Version, new: &Version) -> String {
    let work = tempfile::tempdir().expect("a directory");
    let (store, root) =
        (&Store::open(&work.path().join("store")).expect("a store"), &work.path().join("new"));
    let packages = [define(&work.path().join("old"), store, old), define(root, store, new)];
    let [old, new] = packages.each_ref().map(|package| definition_list(package, &BTreeMap::new()));
    let shown = RefCell::new(String::new());
    let write = &|text: &str| shown.borrow_mut().push_str(text);
    let out = Review {
        root,
        store,
        fetch: &InStore(store),
        searches_large_sources: true,
        write,
        omissions: 0.into(),
    };
    files::show(&out, &packages[1], &old, &new).expect("a review");
    shown.take()
}

fn members() -> impl Strategy<Value = Vec<Member>> {
    let text = "[a-z \n]{1,200}".prop_map(String::into_bytes);
    let content = prop_oneof![3 => text, 1 => vec(any::<u8>(), 1..600)];
    let paths = subsequence(vec!["main.c", "src/main.c", "src/a b", "src/x/.hidden", "tests/main.c"], 1..=5);
    (paths, vec(content, 5))
        .prop_map(|(paths, contents)| paths.iter().zip(contents).map(|(a, b)| file(a, b)).collect())
}

#[derive(Debug, Clone, Copy)]
enum Edit {
    Byte,
    Name,
    Mode,
    LinkTarget,
    FileToLink,
}

/// Makes the two equal members differ. A review reports that if it contains one of the returned texts.
fn apply(edit: Edit, old: &mut Member, new: &mut Member, at: Index, flip: u8) -> Vec<String> {
    let name = old.path.rsplit('/').next().expect("a name").to_owned();
    match edit {
        Edit::Byte => {
            let at = at.index(new.bytes.len());
            new.bytes[at] ^= flip;
            let line = |bytes: &[u8]| {
                let number = bytes[..at].iter().filter(|byte| **byte == b'\n').count();
                visible(bytes.split(|byte| *byte == b'\n').nth(number).expect("a line"))
            };
            let named = format!("{name}, {} bytes, {}\n", new.bytes.len(), Digest::of(&new.bytes));
            vec![format!("\n+{}\n", line(&new.bytes)), format!("\n-{}\n", line(&old.bytes)), named]
        }
        Edit::Name => {
            new.path += &flip.to_string();
            vec![format!("{name}{flip}")]
        }
        Edit::Mode => {
            new.mode = 0o700 | u32::from(flip);
            vec![format!("{name} is now executable"), format!("{name}: file, mode {:o}", new.mode)]
        }
        Edit::LinkTarget | Edit::FileToLink => {
            (old.is_link, old.bytes) = (matches!(edit, Edit::LinkTarget), b"usual".to_vec());
            (new.is_link, new.bytes) = (true, format!("other{flip}").into_bytes());
            vec![format!("{name} to other{flip}"), format!("{name}: link to other{flip}")]
        }
    }
}

proptest! {
    #[test]
    fn any_changed_byte_name_mode_or_link_is_reported(
        mut old in members(),
        edit in select(vec![Edit::Byte, Edit::Byte, Edit::Name, Edit::Mode, Edit::LinkTarget, Edit::FileToLink]),
        (which, at, flip) in (any::<Index>(), any::<Index>(), 1..=255u8),
        archives_around in 0..3,
    ) {
        let (mut new, which) = (old.clone(), which.index(old.len()));
        let reports = apply(edit, &mut old[which], &mut new[which], at, flip);
        let version = |members: Vec<Member>| match archives_around {
            0 => (members, vec![]),
            1 => (vec![], vec![tar(&members)]),
            _ => (vec![], vec![tar(&[file("inner.tar", tar(&members))])]),
        };
        let shown = review(&version(old), &version(new));
        prop_assert!(reports.iter().any(|report| shown.contains(report)), "{reports:?} in {shown}");
    }
}

#[test]
fn no_way_of_packing_a_source_hides_a_change() {
    let (usual, other) = (file("lib-1/run", "usual\n"), tar(&[file("debian/rules", "rules\n")]));
    let with = |bytes: &[u8]| tar(&[file("lib-2/run", bytes)]);
    let old = (vec![], vec![tar(std::slice::from_ref(&usual)), other.clone()]);
    for (sources, report) in [
        (vec![with(b"changed\n"), tar(&[file("debian/rules", "")])], "-usual\n+changed\n"),
        (vec![with(b"usual\n"), with(b"behind a decoy\n")], "-usual\n+behind a decoy\n"),
        (vec![with(b"changed\n#\0\n")], "+changed\n+#\\u{0}\n"),
        (vec![with(b"caf\xe9\n")], "+caf\\xe9\n"),
        (vec![with(&[b"echo changed\n", &[0; 999][..]].concat())], "+echo changed\n"),
        (vec![with(&[1; 99])], "not shown: BINARY run, 99 bytes"),
        (vec![with(b"usual\n")], "paths are relative to ./lib-2/"),
        (vec![tar(&[file("lib-1/run", "first of two\n"), usual.clone()])], "+first of two\n"),
        (vec![tar(&[usual.clone(), file("lib-1/run", "second of two\n")])], "+second of two\n"),
        (vec![tar(&[usual.clone(), file("lib-1/a\n==== b", "")])], "new a\\n==== b: file"),
        (vec![[tar(&[usual]), vec![0; 512]].concat()], "padding are not shown"),
        (vec![b"not an archive\n".to_vec()], "+not an archive\n"),
        (vec![other], "no longer a source"),
    ] {
        let shown = review(&old, &(vec![], sources));
        assert!(shown.contains(report), "{report:?} in {shown}");
    }
}
