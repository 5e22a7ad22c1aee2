//! Who gets into a store, and what a store that was open to all is worth.

use std::os::unix::fs::{MetadataExt, PermissionsExt, chown};

use rustix::fs::XattrFlags;
use rustix::process::{getegid, geteuid};

use super::*;

fn set_mode(path: &Path, mode: u32) {
    fs::set_permissions(path, fs::Permissions::from_mode(mode)).expect("it is ours");
}

fn mode(path: &Path) -> u32 {
    fs::metadata(path).expect("it is there").mode() & 0o7777
}

#[test]
fn nobody_else_gets_into_a_store_whatever_folder_it_lies_in() {
    let home = Home::new("private");
    // user::rwx user:1234:rwx group::r-x mask::rwx other::r-x
    let entries =
        [(1u16, 7u16, u32::MAX), (2, 7, 1234), (4, 5, u32::MAX), (16, 7, u32::MAX), (32, 5, u32::MAX)];
    let mut list = 2u32.to_le_bytes().to_vec();
    for (tag, rights, id) in entries {
        list.extend([tag.to_le_bytes(), rights.to_le_bytes()].concat());
        list.extend(id.to_le_bytes());
    }
    let default = "system.posix_acl_default";
    if rustix::fs::setxattr(&home.0, default, &list, XattrFlags::empty()).is_err() {
        eprintln!("not run: needs access control lists in the temporary directory");
    }
    if geteuid().is_root() {
        chown(&home.0, None, Some(64_002)).expect("root can");
    }
    set_mode(&home.0, 0o2777);

    let store = home.0.join("folder/store");
    drop(Store::open(&store).expect("the store can be made"));
    for dir in ["", "trees", "tmp", "blobs", "blobs/sha256", "logs", "sums"] {
        let path = store.join(dir);
        assert_eq!(mode(&path), 0o700, "{}", path.display());
        assert_eq!(fs::metadata(&path).expect("it is there").gid(), getegid().as_raw());
        assert!(rustix::fs::getxattr(&path, default, &mut [0u8; 0]).is_err(), "{}", path.display());
    }
}

#[test]
fn a_store_of_somebody_else_is_refused_and_left_alone() {
    if !geteuid().is_root() {
        eprintln!("not run: needs root, to change owners");
        return;
    }
    let home = Home::new("theirs");
    chown(&home.0, Some(64_001), None).expect("root can");
    let error = Store::open(&home.0).expect_err("it is not ours");
    assert!(error.to_string().ends_with("belongs to user 64001, not to you"), "{error}");
    assert!(error.hint().is_some_and(|hint| hint.starts_with("export CAIRN_HOME=~root/")));
    assert_eq!(fs::read_dir(&home.0).expect("it is there").count(), 0);

    // Nor is a directory in it that somebody else has made, or a link of theirs.
    chown(&home.0, Some(0), None).expect("root can");
    std::os::unix::fs::symlink("/", home.0.join("logs")).expect("writable");
    std::os::unix::fs::lchown(home.0.join("logs"), Some(64_001), None).expect("root can");
    assert!(matches!(Store::open(&home.0), Err(Error::Owner { .. })));
}

#[test]
fn trees_that_others_could_change_are_made_again() {
    let home = Home::new("opened");
    let [kept, changed] = [b"kept".as_slice(), b"changed"].map(Digest::of);
    let layer = {
        let store = home.open();
        put_tree(&store, &kept, "text");
        put_tree(&store, &changed, "text");
        let layer = put_layer(&store, b"text");
        store.unpack(&layer).expect("a good layer");
        layer
    };
    for dir in ["", "trees", "blobs", "tmp"] {
        set_mode(&home.0.join(dir), 0o755);
    }
    let file = |id: &Digest| home.0.join("trees").join(id.hex()).join("file");
    fs::write(file(&layer), "a trojan").expect("writable");
    fs::write(file(&changed), "a trojan").expect("writable");

    let store = home.open();
    assert_eq!(mode(&home.0), 0o700);
    assert_eq!(mode(&home.0.join("trees")), 0o700);
    assert!(store.has_tree(&layer) && store.has_tree(&kept));
    assert_eq!(fs::read_to_string(file(&layer)).expect("it is there"), "text");
    assert!(!store.has_tree(&changed), "it has no blob to come back from");
}

#[test]
fn a_directory_with_other_things_in_it_keeps_its_mode() {
    let home = Home::new("shared");
    fs::write(home.0.join("somebody's file"), "").expect("writable");
    set_mode(&home.0, 0o1777);
    drop(home.open());
    assert_eq!(mode(&home.0), 0o1777);
    assert_eq!(mode(&home.0.join("trees")), 0o700);
}

#[test]
fn what_is_finished_is_served_from_a_read_only_disk() {
    let home = Home::new("read-only");
    let mount = |args: &[&str]| {
        let done = Command::new("mount").args(args).arg(&home.0).stderr(std::process::Stdio::null()).status();
        done.is_ok_and(|status| status.success())
    };
    if !mount(&["-t", "tmpfs", "tmpfs"]) {
        eprintln!("not run: needs root, to mount a file system");
        return;
    }
    let result = std::panic::catch_unwind(|| {
        let blob = home.open().put_blob(b"blob").expect("writable");
        assert!(mount(&["-o", "remount,ro"]));
        let store = home.open();
        assert!(store.has_blob(&blob) && store.open_blob(&blob).is_ok());
        assert!(store.lock("new", Lock::Exclusive).is_ok());
        assert!(store.put_blob(b"other").is_err());
    });
    let unmounted = Command::new("umount").arg(&home.0).status();
    assert!(unmounted.is_ok_and(|status| status.success()));
    result.expect("see above");
}
