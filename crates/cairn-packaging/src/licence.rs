//! The SPDX name of a project's licence. It goes into the SBOM, so anything doubtful is left open.

/// Each licence, and passages that its text has. Licences mention each other, so titles include their dates.
const KNOWN: [(&str, &[&str]); 14] = [
    ("AGPL-3.0-or-later", &["gnu affero general public license version 3, 19 november"]),
    ("LGPL-3.0-or-later", &["gnu lesser general public license version 3, 29 june"]),
    ("LGPL-2.1-or-later", &["gnu lesser general public license version 2.1, february"]),
    ("LGPL-2.0-or-later", &["gnu library general public license version 2, june"]),
    ("GPL-3.0-or-later", &["gnu general public license version 3, 29 june"]),
    ("GPL-2.0-or-later", &["gnu general public license version 2, june"]),
    ("Apache-2.0", &["apache license version 2.0, january 2004"]),
    ("MPL-2.0", &["mozilla public license", "version 2.0", "incompatible with secondary licenses"]),
    (
        "MIT",
        &["permission is hereby granted, free of charge", "the above copyright notice and this permission"],
    ),
    ("ISC", &["distribute this software for any purpose with or without fee", "appear in all copies"]),
    ("Zlib", &["altered source versions must be plainly marked", "may not be removed or altered"]),
    ("Unlicense", &["this is free and unencumbered software released into the public domain"]),
    ("BSD-2-Clause", &["redistribution and use in source and binary forms", "in binary form must reproduce"]),
    ("BSL-1.0", &["boost software license - version 1.0"]),
];

/// The GNU licences for a project that excludes later versions.
const ONLY: [&str; 6] =
    ["AGPL-3.0-only", "LGPL-3.0-only", "LGPL-2.1-only", "LGPL-2.0-only", "GPL-3.0-only", "GPL-2.0-only"];

/// Passages that turn a known licence into another one.
const VARIANTS: [&str; 9] = [
    "all advertising materials",
    "commons clause",
    "except as contained in this notice",
    "good, not evil",
    "linking exception",
    "llvm exceptions",
    "no express or implied licenses to any party's patent",
    "only valid version of the gpl",
    "redistributions of any form whatsoever",
];

/// The licence on which all licence files agree, given as names and texts.
pub fn of_project<'a>(
    files: impl Iterator<Item = (&'a str, &'a str)>,
    fixed_version: bool,
) -> Option<&'static str> {
    // A file COPYRIGHT often has only names.
    let found = files.map(|(name, text)| (name, of_text(text))).filter(|found| *found != ("COPYRIGHT", None));
    let mut found: Vec<&str> = found.map(|(_, licence)| licence).collect::<Option<_>>()?;
    found.sort_unstable();
    found.dedup();
    // Version 3 of the LGPL is a supplement to the GPL, and comes with it.
    let ([licence] | ["GPL-3.0-or-later", licence @ "LGPL-3.0-or-later"]) = found[..] else { return None };
    let only = ONLY.into_iter().find(|only| only.strip_suffix("only") == licence.strip_suffix("or-later"));
    Some(only.filter(|_| fixed_version).unwrap_or(licence))
}

fn of_text(text: &str) -> Option<&'static str> {
    let text = flatten(text);
    let mut found = KNOWN.into_iter().filter(|(_, passages)| passages.iter().all(|part| text.contains(part)));
    let (licence, _) = found.next()?;
    if found.next().is_some() || VARIANTS.iter().any(|passage| text.contains(passage)) {
        return None;
    }
    Some(if licence == "BSD-2-Clause" && text.contains("endorse or promote") {
        "BSD-3-Clause"
    } else {
        licence
    })
}

/// Whether a file of this name usually begins with the project's licence notice.
pub fn has_notice(name: &str) -> bool {
    [".c", ".cc", ".cpp", ".go", ".js", ".py", ".rs"].iter().any(|ending| name.ends_with(ending))
}

/// Whether a notice names one version of a GNU licence and no later one.
pub fn excludes_later_versions(notice: &str) -> bool {
    let notice = flatten(notice);
    match notice.split_once("spdx-license-identifier: ").and_then(|(_, rest)| rest.split(' ').next()) {
        Some(name) => name.contains("gpl-") && !name.contains('+') && !name.contains("later"),
        None => {
            notice.contains("general public license")
                && ["version 2", "version 3"].iter().any(|version| notice.contains(version))
                && !notice.contains("later")
        }
    }
}

/// In lower case, without line breaks and the marks of comments and Markdown.
fn flatten(text: &str) -> String {
    let words = text.split_whitespace().map(|word| word.trim_matches(['#', '*', '/', '=', '_']));
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ").to_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    const GPL: &str = "GNU GENERAL PUBLIC LICENSE\n Version 3, 29 June 2007 … version 3 of the GNU Affero General Public License";
    const BSD: &str = "Redistribution and use in source and binary forms … in binary form must reproduce";

    #[test]
    fn a_licence_is_named_correctly_or_left_open() {
        let guess = |texts: &[&str]| of_project(texts.iter().map(|text| ("COPYING", *text)), false);
        assert_eq!(guess(&[GPL]), Some("GPL-3.0-or-later"));
        assert_eq!(guess(&[BSD]), Some("BSD-2-Clause"));
        assert_eq!(guess(&[&format!("{BSD} to endorse or\npromote")]), Some("BSD-3-Clause"));
        assert_eq!(guess(&[&format!("{BSD} All advertising materials")]), None);
        assert_eq!(guess(&[&format!("{BSD} {GPL}")]), None);
        assert_eq!(guess(&[BSD, GPL]), None);
        assert_eq!(guess(&["All rights reserved."]), None);
    }

    #[test]
    fn the_sources_say_whether_later_versions_apply() {
        assert!(excludes_later_versions("// SPDX-License-Identifier: GPL-3.0\n"));
        assert!(!excludes_later_versions("GNU General Public\n * License, version 3 or any later version"));
        assert_eq!(of_project([("COPYING", GPL)].into_iter(), true), Some("GPL-3.0-only"));
    }
}
