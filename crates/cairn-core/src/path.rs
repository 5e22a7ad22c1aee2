//! Paths as BuildKit spells them, by their text alone.

/// The shortest path that means the same, as Go's `path.Clean`; `.` for nothing.
pub fn clean(path: &str) -> String {
    let rooted = path.starts_with('/');
    let mut parts: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => {
                parts.pop();
            }
            ".." if rooted => {}
            part => parts.push(part),
        }
    }
    let joined = parts.join("/");
    match (rooted, joined.is_empty()) {
        (true, _) => format!("/{joined}"),
        (false, true) => ".".to_owned(),
        (false, false) => joined,
    }
}

/// The same seen from `/`; never climbs above it.
pub(crate) fn absolute(path: &str) -> String {
    clean(&format!("/{path}"))
}

/// `path`, seen from the directory `dir`.
pub(crate) fn join(dir: &str, path: &str) -> String {
    match path.starts_with('/') {
        true => clean(path),
        false => absolute(&format!("{dir}/{path}")),
    }
}

/// A path of a layer, parted into its directory and its last name.
pub fn split(path: &[u8]) -> (&[u8], &[u8]) {
    match path.iter().rposition(|byte| *byte == b'/') {
        Some(slash) => (&path[..slash], &path[slash + 1..]),
        None => (b"", path),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_never_leave_the_root() {
        let table = [
            ("/a/b", "/a/b", "/a/b"),
            ("a//b/./c/", "a/b/c", "/a/b/c"),
            ("../../etc", "../../etc", "/etc"),
            ("/a/../../b", "/b", "/b"),
            ("a/..", ".", "/"),
            ("", ".", "/"),
        ];
        for (path, cleaned, from_root) in table {
            assert_eq!((clean(path).as_str(), absolute(path).as_str()), (cleaned, from_root), "{path}");
        }
        assert_eq!(join("/home", "x/../y"), "/home/y");
        assert_eq!(join("/home", "../../y"), "/y");
        assert_eq!(join("/home", "/y/"), "/y");
    }
}
