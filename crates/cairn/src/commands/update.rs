//! `cairn update`: Debian's fixes and newer versions, and the lines that change.

use crate::args::{Global, Update};
use crate::error::{Failure, Result, doing};
use crate::output::{Output, print_json};
use crate::project::{self, Project};
use crate::session;
use crate::sources::{self, StoreSources};
use cairn_core::json::Value;
use cairn_core::text::visible_line;
use cairn_core::tree::{Package, RECIPE};
use cairn_fetch::index::{self, Index};
use cairn_packaging::update::edit::{self, Change};
use cairn_packaging::update::lookup::{Newer, look};
use cairn_packaging::update::{arrives, relock};
use std::fs;
use std::sync::Arc;
use std::time::{SystemTime, UNIX_EPOCH};

pub fn run(global: &Global, args: &Update, output: Output) -> Result<()> {
    let project = Project::find(global)?;
    let store = Arc::new(project::store(global)?);
    let tree = session::tree(&project, &store)?;
    if let Some(file) = &args.lock {
        let names = session::targets(&tree, &args.packages)?;
        for name in &names {
            let (files, changed) = relock(&tree.packages[name], file, &store, &mut |url| output.note(url))?;
            println!("{name} {files} files, {changed} lines changed");
        }
        return Ok(());
    }
    let index = Index::open(&store.home().join("apt")).map_err(|error| match &error {
        index::Error::NoIndex { fix, .. } => Failure::failed(error.to_string()).hint(fix),
        _ => Failure::failed("cannot ask Debian's index").because(&error),
    })?;
    let sources = StoreSources::new(&project, store, false)?;
    let table = project.root.join("mirrors.tsv");
    let mut mirrors = sources::mirrors_text(&project)?;
    let (mut newer, mut left) = (0, 0);
    let mut names = session::targets(&tree, &args.packages)?;
    if args.packages.names.is_empty() {
        // The versions of the bootstrap chain are chosen for what builds them.
        names.retain(|name| name.group() != "bootstrap");
    }
    for name in names {
        let package = &tree.packages[&name];
        let found = look(&index, package, &sources::mirrors(&mirrors)?)?;
        found.notes.iter().for_each(|note| output.note(&format!("{name}: {note}")));
        // What mends the version in use comes first; one edit at a time can be written.
        let fixes = found.fixes.map(|newer| (newer, true));
        let version = found.version.filter(|_| !args.fixes).map(|newer| (newer, false));
        let chosen: Vec<(Newer, bool)> = match args.write {
            true => version.or(fixes).into_iter().collect(),
            false => fixes.into_iter().chain(version).collect(),
        };
        for (one, is_fixes) in &chosen {
            if args.write {
                if let Err(error) = arrives(&sources, &one.edit) {
                    output.note(&format!("{name}: {} is out, but {error}", one.to));
                    left += 1;
                    continue;
                }
                let path = package.dir.join(RECIPE);
                let what = format!("write {}", path.display());
                fs::write(&path, &one.edit.text).map_err(doing(what))?;
                mirrors = edit::mirrors(&mirrors, &one.edit);
            }
            newer += 1;
            show(package, one, *is_fixes, output);
        }
    }
    if args.write && newer > 0 && !mirrors.is_empty() {
        let mirrors = edit::archive_of(&mirrors, &next_midnight());
        fs::write(&table, &mirrors).map_err(doing(format!("write {}", table.display())))?;
    }
    output.note(&match (newer, args.write) {
        (0, _) if left > 0 => "No definition was changed".to_owned(),
        (0, _) => "Everything is up to date".to_owned(),
        (_, true) => "Next: git diff, then cairn build, cairn test and cairn lint".to_owned(),
        (_, false) => "To change the definitions: cairn update --write [GROUP/NAME]".to_owned(),
    });
    Ok(())
}

/// When an archive that is saved once a day has all that the index lists now.
fn next_midnight() -> String {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_secs());
    let day = cairn_trust::date::show(i64::try_from(now).unwrap_or_default() + cairn_trust::date::DAY);
    format!("{}T000000Z", day.replace('-', ""))
}

fn show(package: &Package, newer: &Newer, is_fixes: bool, output: Output) {
    if !output.json {
        let what = if is_fixes { " (fixes)" } else { "" };
        println!("{} {} → {}{what}", package.name, visible_line(&newer.from), visible_line(&newer.to));
        return;
    }
    let line = |line: &Change| {
        Value::object([
            ("line", Value::Number(line.number as i64)),
            ("old", line.old.as_str().into()),
            ("new", line.new.as_str().into()),
        ])
    };
    let value = Value::object([
        ("event", Value::from("update")),
        ("package", package.name.as_str().into()),
        ("from", newer.from.as_str().into()),
        ("version", newer.to.as_str().into()),
        ("fixes", Value::Bool(is_fixes)),
        ("lines", Value::Array(newer.edit.lines.iter().map(line).collect())),
    ]);
    print_json(&value);
}
