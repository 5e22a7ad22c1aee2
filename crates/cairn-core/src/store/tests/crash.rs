//! What a crash of the machine may cost: only what it damaged.

use super::*;

/// The machine went down while a process used the store, and is up again.
fn reboot(home: &Home) {
    fs::write(home.0.join("dirty/another-boot.x"), "").expect("writable");
}

fn markers(home: &Home) -> usize {
    fs::read_dir(home.0.join("dirty")).expect("it is there").count()
}

#[test]
fn what_is_whole_after_a_crash_of_the_machine_is_kept() {
    let home = Home::new("crash");
    let [whole, torn] = [b"whole".as_slice(), b"torn"].map(Digest::of);
    let (blob, torn_blob) = {
        let store = home.open();
        for id in [&whole, &torn] {
            store.put_step(id, b"value").expect("writable");
            put_tree(&store, id, "text");
        }
        (store.put_blob(b"blob").expect("writable"), store.put_blob(b"torn blob").expect("writable"))
    };
    fs::write(home.0.join("trees").join(torn.hex()).join("file"), "").expect("writable");
    fs::write(home.0.join("blobs/sha256").join(torn_blob.hex()), "").expect("writable");
    reboot(&home);
    for _ in 0..2 {
        let store = home.open();
        assert_eq!(markers(&home), 0);
        assert!(store.has_tree(&whole) && store.has_blob(&blob));
        assert!(!store.has_tree(&torn), "a torn tree must not be used");
        assert!(!store.has_blob(&torn_blob), "a torn blob counts as none");
        assert_eq!(store.get_step(&whole).expect("readable"), Some(b"value".to_vec()));
        assert_eq!(store.examine().expect("readable").problems, []);
    }
    put_tree(&home.open(), &torn, "text");
    assert!(home.open().has_tree(&torn), "it can be made again");
}

#[test]
fn a_torn_tree_of_a_layer_is_unpacked_again_from_its_blob() {
    let home = Home::new("crash-layer");
    let layer = {
        let store = home.open();
        let layer = put_layer(&store, b"text");
        store.unpack(&layer).expect("a good layer");
        layer
    };
    let file = home.0.join("trees").join(layer.hex()).join("file");
    for sums in ["as they were", "none"] {
        fs::write(&file, "te").expect("writable");
        if sums.starts_with("none") {
            fs::remove_dir_all(home.0.join("sums")).expect("it is there");
        }
        reboot(&home);
        assert!(home.open().has_tree(&layer));
        assert_eq!(fs::read_to_string(&file).expect("it is there"), "text", "{sums}");
    }
}

#[test]
fn a_killed_process_leaves_nothing_to_check_once_another_has_ended() {
    let home = Home::new("markers");
    let program = std::env::current_exe().expect("tests are programs");
    let mut child = write_in_a_child(&program, &home);
    while fs::read_dir(home.0.join("trees")).map_or(0, Iterator::count) < 1 {
        std::thread::sleep(Duration::from_millis(5));
    }
    let store = home.open();
    store.put_blob(b"blob").expect("writable");
    assert_eq!(markers(&home), 2);
    drop(store);
    assert_eq!(markers(&home), 1, "the other process still writes");
    child.kill().expect("it runs until killed");
    child.wait().expect("it was killed");
    assert_eq!(markers(&home), 1);
    drop(home.open());
    assert_eq!(markers(&home), 0);
}
