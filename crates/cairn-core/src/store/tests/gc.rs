//! What `gc` must leave alone, besides what its roots lead to.

use std::fs::{File, FileTimes};
use std::time::SystemTime;

use super::*;

const DAY: Duration = Duration::from_secs(24 * 60 * 60);

fn silent(_: &str) {}

#[test]
fn a_rehearsal_counts_and_removes_nothing() {
    let home = Home::new("rehearsal");
    let blob = home.open().put_blob(b"blob").expect("writable");
    fs::create_dir_all(home.0.join("logs/core-gone")).expect("writable");
    fs::write(home.0.join("logs/core-gone/001.log"), "output").expect("writable");
    let rehearsal = home.open().collect(&GcRoots::default(), true, &silent).expect("nobody else uses it");
    assert_eq!(rehearsal, Freed { items: 2, bytes: 10, blobs: [blob].into() });
    assert!(home.open().has_blob(&blob));
    assert_eq!(
        home.open().collect(&GcRoots::default(), false, &silent).expect("nobody else uses it"),
        rehearsal
    );
    assert!(!home.open().has_blob(&blob) && !home.0.join("logs/core-gone").exists());
}

#[test]
fn what_was_used_lately_can_be_kept_with_all_it_leads_to() {
    let home = Home::new("lately");
    let [used, unused] = [b"used".as_slice(), b"unused"].map(Digest::of);
    let store = home.open();
    for id in [&used, &unused] {
        put_tree(&store, id, "text");
        store.put_step(id, format!("tree {id}").as_bytes()).expect("writable");
        let long_ago = SystemTime::now() - DAY * 100;
        let record = File::open(home.0.join("steps").join(id.hex())).expect("it is there");
        let times = FileTimes::new().set_accessed(long_ago).set_modified(long_ago);
        record.set_times(times).expect("it is ours");
    }
    assert!(store.get_step(&used).expect("readable").is_some());
    drop(store);
    let since = |days| GcRoots { since: Some(SystemTime::now() - DAY * days), ..GcRoots::default() };
    assert_eq!(
        home.open().collect(&since(7), true, &silent).expect("alone").items,
        0,
        "all of it is new here"
    );
    // Trees and records were made just now; only a later day tells them apart.
    let later = GcRoots { since: Some(SystemTime::now() + Duration::from_secs(1)), ..GcRoots::default() };
    let record = File::open(home.0.join("steps").join(used.hex())).expect("it is there");
    record.set_times(FileTimes::new().set_accessed(SystemTime::now() + DAY)).expect("it is ours");
    home.open().collect(&later, false, &silent).expect("nobody else uses it");
    let store = home.open();
    assert!(store.has_tree(&used) && !store.has_tree(&unused));
}
