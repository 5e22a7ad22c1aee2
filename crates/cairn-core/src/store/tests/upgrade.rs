//! What a store of an earlier release is worth.

use super::*;

fn make_old(home: &Home) {
    fs::remove_file(home.0.join("version")).expect("it is there");
}

#[test]
fn images_steps_and_logs_stay_and_only_what_cannot_be_checked_goes() {
    let home = Home::new("upgrade");
    let [summed, unsummed] = [b"summed".as_slice(), b"unsummed"].map(Digest::of);
    let layer = {
        let store = home.open();
        [summed, unsummed].iter().for_each(|id| put_tree(&store, id, "text"));
        put_layer(&store, b"text")
    };
    fs::remove_file(home.0.join("sums").join(unsummed.hex())).expect("it is there");
    fs::create_dir(home.0.join("logs/core-zlib")).expect("writable");
    for path in ["logs/core-zlib/index", "logs/core-zlib/001.log", "tmp/interrupted-0"] {
        fs::write(home.0.join(path), path).expect("writable");
    }
    make_old(&home);
    let store = home.open();
    assert!(store.has_blob(&layer) && store.has_tree(&summed) && !store.has_tree(&unsummed));
    assert!(["index", "001.log"].iter().all(|file| home.0.join("logs/core-zlib/0").join(file).exists()));
    assert!(!home.0.join("tmp/interrupted-0").exists());
}

#[test]
fn own_builds_stay_own_and_those_of_a_copy_do_not_become_so() {
    let (home, key) = (Home::new("upgrade-records"), Digest::of(b"key"));
    let own = format!(r#""provenance":"{}""#, home.open().identity().hex());
    let (later, earlier) = (u32::MAX, 1);
    for (engine, origin, finished, host, new_origin, new_host) in [
        ("embedded", "built", later, "", "built", own.as_str()),
        ("embedded", "built", earlier, "", "built", ""),
        ("embedded", "built", later, r#""emulator":"qemu""#, "built", r#""emulator":"qemu""#),
        ("embedded", "built", later, r#""provenance":"unknown""#, "built", r#""provenance":"unknown""#),
        ("embedded", "imported", earlier, "", "pulled-unvouched", ""),
        ("remote", "imported", earlier, "", "remote", ""),
    ] {
        let record = |origin: &str, host: &str| {
            let middle = format!(r#""engine":"{engine}","origin":"{origin}","finished":{finished}"#);
            format!("{{\"cairnBuildRecord\":1,{middle},\"host\":{{{host}}}}}\n")
        };
        home.open().put_step(&key, record(origin, host).as_bytes()).expect("writable");
        make_old(&home);
        let upgraded = home.open().get_step(&key).expect("readable").expect("it is whole");
        assert_eq!(String::from_utf8_lossy(&upgraded), record(new_origin, new_host));
    }
}

#[test]
fn a_store_is_not_shared_with_an_older_or_a_newer_cairn() {
    let home = Home::new("upgrade-busy");
    let older = home.open();
    make_old(&home);
    assert!(matches!(Store::open(&home.0), Err(Error::Older { .. })));
    drop(older);
    drop(home.open());
    fs::write(home.0.join("version"), "1000\n").expect("writable");
    assert!(matches!(Store::open(&home.0), Err(Error::Newer { .. })));
}
