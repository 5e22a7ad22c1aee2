//! What a build takes from a package's own directory is what its definition lists.

mod common;

use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::Path;

use cairn_core::tar;
use common::Area;

/// The image, or the error, of a build during which `edit` changes the package's directory.
fn build_with(edit: fn(&Path) -> std::io::Result<()>) -> Result<String, String> {
    let area = Area::new();
    let dir = area.package("core/x", "FROM scratch AS package\nCOPY files /");
    fs::create_dir_all(dir.join("files/sub")).expect("writable");
    for name in ["files/a", "files/sub/b", "unused"] {
        fs::write(dir.join(name), "text").expect("writable");
    }
    symlink("a", dir.join("files/link")).expect("writable");
    let (engine, _) = area.engine();
    edit(&dir).expect("writable");
    let built = engine.build(&["core/x".parse().expect("a good name")]);
    built.map(|built| built[0].record.image.to_string()).map_err(|error| error.to_string())
}

#[test]
fn what_the_definition_does_not_have_changes_nothing() {
    let image = build_with(|_| Ok(()));
    assert!(image.is_ok());
    assert_eq!(build_with(|dir| fs::write(dir.join("files/new"), "")), image);
    assert_eq!(build_with(|dir| fs::write(dir.join(".containerignore"), "files/a")), image);
    assert_eq!(build_with(|dir| fs::remove_file(dir.join("unused"))), image);
    let relink =
        |dir: &Path| fs::remove_file(dir.join("files/link")).and(symlink("b", dir.join("files/link")));
    assert_eq!(build_with(relink), image);
    let deduplicate = |dir: &Path| {
        fs::remove_file(dir.join("files/a"))?;
        fs::hard_link(dir.join("files/sub/b"), dir.join("files/a"))
    };
    assert_eq!(build_with(deduplicate), image);
}

#[test]
fn a_file_that_changes_during_the_build_stops_it() {
    let refuses = |path: &str, edit| {
        let error = build_with(edit).expect_err(path);
        assert!(error.contains(&format!("{path} changed during the build")), "{error}");
    };
    refuses("files/a", |dir| fs::write(dir.join("files/a"), "edit"));
    refuses("files/a", |dir| fs::set_permissions(dir.join("files/a"), fs::Permissions::from_mode(0o755)));
    refuses("files/sub/b", |dir| fs::remove_file(dir.join("files/sub/b")));
    refuses("files/sub", |dir| {
        fs::remove_dir_all(dir.join("files/sub")).and(symlink(".", dir.join("files/sub")))
    });
}

#[test]
fn a_command_sees_a_device_as_a_device_and_cannot_turn_it_into_a_file() {
    let area = Area::new();
    let package = |command: &str| {
        let recipe = format!(
            "TOOL\nADD root.tar /root/\nRUN [\"/tool\", {command}]\nFROM scratch AS package\nCOPY --from=base /root /"
        );
        let kind = tar::Kind::Char { major: 5, minor: 1 };
        let entry = tar::Entry { path: b"console".into(), kind, mode: 0o600, uid: 0, gid: 0 };
        let mut writer = tar::Writer::new(Vec::new());
        writer.append(&entry, &mut std::io::empty()).expect("memory does not fail");
        let archive = writer.finish().expect("memory does not fail");
        fs::write(area.package("core/x", &recipe).join("root.tar"), archive).expect("writable");
    };
    package(r#""rename", "/root/console", "/root/moved", ",", "device", "/root", "moved", "5", "1""#);
    assert_eq!(area.entries("core/x"), ["600 0:0 moved Char { major: 5, minor: 1 }"]);
    package(r#""write", "/root/console", "text""#);
    let error = area.build("core/x").0.expect_err("it would be a regular file").to_string();
    assert!(error.contains("it wrote to the device /root/console"), "{error}");
}
