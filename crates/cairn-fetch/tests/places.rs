//! The tree's own sources: each can still be downloaded when a mirror has moved on.

use cairn_core::plan::SourceUrl;
use cairn_core::tree::Tree;
use cairn_fetch::fetch::Mirrors;
use cairn_fetch::fetch::debian::pool_path;
use std::fs;
use std::path::Path;

#[test]
fn every_source_has_a_place_that_outlives_debians_mirrors() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let tree = Tree::load(&root.join("packages")).expect("a tree");
    let table = fs::read_to_string(root.join("mirrors.tsv")).expect("a table");
    let mirrors = Mirrors::parse(&table).expect("a good table");
    let sources = tree.packages.values().flat_map(|package| {
        package.needs.sources.iter().map(move |(digest, source)| (&package.name, digest, source))
    });
    let mut count = 0;
    for (name, digest, source) in sources {
        // The registries of languages keep every file that they ever had.
        if matches!(source.url, SourceUrl::Registry { .. }) {
            continue;
        }
        let url = source.url.to_string();
        let more: Vec<&str> = mirrors.locations(digest).collect();
        let in_pool =
            std::iter::once(&*url).chain(more.iter().copied()).any(|place| pool_path(place).is_some());
        let archives = if in_pool { mirrors.debian.len() } else { 0 };
        let lasting = usize::from(matches!(source.url, SourceUrl::Http(_)))
            + more.iter().filter(|place| pool_path(place).is_none()).count()
            + archives
            + mirrors.directories.len();
        assert!(lasting > 0, "{name}: {url} is only on mirrors that delete old files");
        assert!(
            1 + more.len() + archives + mirrors.directories.len() > 1,
            "{name}: {url} has no second place"
        );
        count += 1;
    }
    assert!(count > 90, "{count} sources");
}
