//! The files of a job as the tree of directories that the API wants.

use crate::job::Input;
use crate::storage::{Blob, Content};
use bazel_remote_apis::build::bazel::remote::execution::v2 as api;
use prost::Message;
use std::collections::BTreeMap;

#[derive(Default)]
struct Directory<'a> {
    files: BTreeMap<&'a str, &'a Input>,
    directories: BTreeMap<&'a str, Directory<'a>>,
}

/// The root's digest, and every directory and file as something to upload.
pub fn root(inputs: &[Input]) -> (api::Digest, Vec<Blob>) {
    let mut root = Directory::default();
    for input in inputs {
        let mut node = &mut root;
        let (above, name) = input.path.rsplit_once('/').unwrap_or(("", &input.path));
        for part in above.split('/').filter(|part| !part.is_empty()) {
            node = node.directories.entry(part).or_default();
        }
        node.files.insert(name, input);
    }
    let mut blobs = Vec::new();
    let digest = encode(&root, &mut blobs);
    (digest, blobs)
}

/// Both lists of a directory must be sorted, which the maps see to.
fn encode(node: &Directory<'_>, blobs: &mut Vec<Blob>) -> api::Digest {
    let mut directory = api::Directory::default();
    for (name, input) in &node.files {
        let digest = input.digest();
        blobs.push(Blob { digest: digest.clone(), content: Content::File(input.file.clone()) });
        directory.files.push(api::FileNode {
            name: (*name).to_owned(),
            digest: Some(digest),
            is_executable: input.executable,
            node_properties: None,
        });
    }
    for (name, inner) in &node.directories {
        let digest = Some(encode(inner, blobs));
        directory.directories.push(api::DirectoryNode { name: (*name).to_owned(), digest });
    }
    let blob = Blob::of(directory.encode_to_vec());
    let digest = blob.digest.clone();
    blobs.push(blob);
    digest
}

#[cfg(test)]
mod tests {
    use super::*;
    use cairn_core::digest::Digest;

    fn input(path: &str, text: &str) -> Input {
        let size = i64::try_from(text.len()).expect("short");
        Input {
            path: path.into(),
            file: "/none".into(),
            hash: Digest::of(text.as_bytes()),
            size,
            executable: false,
        }
    }

    #[test]
    fn the_order_of_the_files_changes_nothing() {
        let one = [input("a/b/c", "1"), input("a/d", "2"), input("e", "3")];
        let two = [input("e", "3"), input("a/d", "2"), input("a/b/c", "1")];
        let (digest, blobs) = root(&one);
        assert_eq!(digest, root(&two).0);
        assert_eq!(blobs.len(), 6, "three files, three directories");
        assert_ne!(digest, root(&one[1..]).0);
    }
}
