//! Whether one patch builds on another, judged by the lines in their hunks.

use std::collections::BTreeSet;

/// Whether `patch` expects to find a line that `earlier` adds to the same file.
pub(super) fn builds_on(patch: &str, earlier: &str) -> bool {
    let added = &lines(earlier, &['+']) - &lines(earlier, &[' ', '-']);
    !lines(patch, &[' ', '-']).is_disjoint(&added)
}

/// The file and text of each line that begins with one of `signs`. Lines such as `}` are too common to count.
fn lines<'a>(patch: &'a str, signs: &[char]) -> BTreeSet<(&'a str, &'a str)> {
    let (mut file, mut found) = (None, BTreeSet::new());
    for line in patch.lines() {
        if line.starts_with("+++ ") {
            file = changed_file(line);
        } else if let Some(text) =
            line.strip_prefix(signs).filter(|text| text.contains(char::is_alphanumeric))
        {
            found.extend(file.map(|file| (file, text)));
        }
    }
    found
}

/// The path in a line `+++ b/PATH`. The first directory is `a`, `b` or the like, and a date may follow the path.
pub(super) fn changed_file(line: &str) -> Option<&str> {
    Some(line.strip_prefix("+++ ")?.split('\t').next()?.split_once('/')?.1.trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_patch_needs_only_those_that_add_its_context() {
        let fix =
            "Subject: a fix\n--- a/x.c\n+++ b/x.c\n@@ -1,3 +1,3 @@\n new();\n-wrong();\n+right();\n }\n";
        for (earlier, is_needed) in [
            ("+++ b/x.c\n@@\n+new();\n", true),
            ("+++ x-1.0/x.c\t2030-01-01\n@@\n+wrong();\n", true),
            ("+++ b/y.c\n@@\n+new();\n", false),
            ("+++ b/x.c\n@@\n+other();\n+}\n", false),
            ("+++ b/x.c\n@@\n-new();\n other();\n+new();\n", false),
            ("+++ b/x.c\n@@\n+right();\n", false),
        ] {
            assert_eq!(builds_on(fix, earlier), is_needed, "{earlier}");
        }
    }
}
