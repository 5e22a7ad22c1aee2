//! What to change so that a build reproduces: the line at fault, and the usual fix.

use std::collections::BTreeMap;

use cairn_core::text::{count, redact, visible_line};

use super::Reproduced;
use crate::Engine;
use crate::diff::{Cause, Change, Difference};

/// So that the advice fits on one screen.
const MOST_CAUSES: usize = 4;
const MOST_CHARACTERS: usize = 70;

/// Directories that tools fill as they work, and that no image needs.
const CACHES: [&str; 9] = [
    "/.cache/",
    "/.npm/",
    "/.pnpm-store/",
    "/.cargo/registry/",
    "/.gradle/",
    "/.m2/",
    "/var/cache/",
    "/var/log/",
    "/tmp/",
];

/// Up to three lines for each cause: the instruction, the files, and the fix.
pub fn advice(engine: &Engine, result: &Reproduced) -> Vec<String> {
    let name = &result.first.record.name;
    let package = &engine.tree.packages[name];
    let writers = crate::engine::writers::writers(engine, name, &result.differences).unwrap_or_default();
    let mut causes: BTreeMap<_, Vec<&str>> = BTreeMap::new();
    // A Python package's RECORD has the hashes of its other files, so it differs whenever one of them does.
    let is_record = |difference: &Difference| difference.path.ends_with(".dist-info/RECORD");
    let has_other_file = !result.differences.iter().all(is_record);
    for (index, difference) in result.differences.iter().enumerate() {
        if is_record(difference) && has_other_file {
            continue;
        }
        let step = writers.get(index).and_then(Option::as_ref).map(|step| (step.line, &step.text));
        causes.entry((step, fix(difference))).or_default().push(&difference.path);
    }
    // Only the first build can be traced. A file that it lacks usually has a counterpart with another name.
    let traced: Vec<_> =
        causes.keys().filter(|(step, _)| step.is_some()).map(|(_, fix)| fix.clone()).collect();
    causes.retain(|(step, fix), _| step.is_some() || fix.is_some() && !traced.contains(fix));

    let mut lines = Vec::new();
    for ((step, fix), paths) in causes.iter().take(MOST_CAUSES) {
        lines.push(match step {
            Some((line, text)) => format!("{}:{line}: {}", package.containerfile.path, shortened(text)),
            None => format!("A step of {name}"),
        });
        lines.push(match paths.len() - 1 {
            0 => format!("  wrote {}", shortened(paths[0])),
            more => format!("  wrote {} and {}", shortened(paths[0]), count(more, "more file")),
        });
        lines.extend(fix.iter().map(|fix| format!("  Fix: {fix}")));
    }
    if causes.len() > MOST_CAUSES {
        lines.push(format!(
            "Fix these, and run it again to see {}",
            count(causes.len() - MOST_CAUSES, "more cause")
        ));
    }
    lines
}

fn shortened(text: &str) -> String {
    let text = visible_line(redact(text));
    match text.char_indices().nth(MOST_CHARACTERS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

fn fix(difference: &Difference) -> Option<String> {
    let path = format!("/{}", difference.path);
    let cache = CACHES.iter().filter_map(|cache| Some(path.find(cache)? + cache.len() - 1)).min();
    if let Some(end) = cache {
        return Some(format!(
            "keep that directory out of the image: RUN --mount=type=tmpfs,target={} …",
            &path[..end]
        ));
    }
    let fix = match &difference.change {
        _ if path.starts_with("/etc/shadow") => {
            r"adduser records the day. End that RUN with: && sed -i -E 's/^([^:]*:[^:]*:)[0-9]+/\1/' /etc/shadow*"
        }
        _ if path.ends_with(".pyc") => {
            "write no bytecode: put ENV PYTHONDONTWRITEBYTECODE=1 before that line, and give pip --no-compile"
        }
        _ if path.ends_with("/uv_cache.json") => {
            "uv records file times: put ENV UV_NO_INSTALLER_METADATA=1 before that line"
        }
        Change::Large { .. } if path.starts_with("/layer ") => {
            "a later line removes or replaces the file that differs; do that in the same RUN"
        }
        Change::Repeated { .. } => "copy that file only once; engines disagree on whether to write it again",
        Change::Content { cause: Cause::Time, .. } if path.ends_with(".jar") || path.ends_with(".war") => {
            "give its files a fixed date: Maven's -Dproject.build.outputTimestamp=1980-02-01T00:00:00Z, \
             or modificationtime=\"318211200000\" in Ant's <jar>"
        }
        Change::Content { cause, .. } => fix_for(*cause)?,
        _ => return None,
    };
    Some(fix.to_owned())
}

fn fix_for(cause: Cause) -> Option<&'static str> {
    Some(match cause {
        Cause::Time => {
            "leave out the build date, or take it from $SOURCE_DATE_EPOCH: date -u -d @$SOURCE_DATE_EPOCH"
        }
        Cause::Order | Cause::Locale => "sort the list with LC_ALL=C sort, or run one job at a time",
        Cause::TemporaryName | Cause::Path => "build in a directory with a fixed name",
        Cause::Processors | Cause::HostName | Cause::Kernel | Cause::User => {
            "give the build a fixed value instead of asking the machine"
        }
        Cause::Random => "make keys and IDs when the container starts, or give the tool a fixed seed",
        Cause::Address | Cause::Length | Cause::Unknown => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_fix_fits_the_file() {
        for (path, expected) in [
            ("root/.cache/pip/selfcheck/a", Some("target=/root/.cache …")),
            ("home/node/.npm/_cacache/tmp/a", Some("target=/home/node/.npm …")),
            ("tmp/build/a.pyc", Some("target=/tmp …")),
            ("app/__pycache__/a.pyc", Some("--no-compile")),
            ("lib/a-1.dist-info/uv_cache.json", Some("UV_NO_INSTALLER_METADATA=1 before that line")),
            ("etc/shadow-", Some("/etc/shadow*")),
            ("app/my.cache/a", None),
        ] {
            let found = fix(&Difference { path: path.to_owned(), change: Change::OnlyFirst });
            assert_eq!(found.is_some(), expected.is_some(), "{path}");
            assert!(found.unwrap_or_default().ends_with(expected.unwrap_or_default()), "{path}");
        }
    }

    #[test]
    fn a_time_in_a_jar_is_fixed_with_the_options_of_its_build_tool() {
        let names_maven = |path: &str, cause| {
            let (part, first, second) = Default::default();
            let change = Change::Content { part, offset: 10, first, second, cause, is_text: false };
            fix(&Difference { path: path.to_owned(), change }).is_some_and(|fix| fix.contains("Maven"))
        };
        assert!(names_maven("app/a.jar", Cause::Time));
        assert!(!names_maven("app/a.jar", Cause::Order));
        assert!(!names_maven("app/a.bin", Cause::Time));
    }
}
