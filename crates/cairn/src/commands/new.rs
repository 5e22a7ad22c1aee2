//! `cairn new GROUP/NAME SOURCE`: a first definition and a first test.

use crate::args::New;
use crate::output::Output;
use cairn_core::failure::{Failure, Result};
use cairn_core::text::{count, quote};
use cairn_core::tree::{RECIPE, TEST};
use cairn_core::url::is_url;
use cairn_packaging::Packager;
use cairn_packaging::new::{self, NewPackage, locked, write};
use cairn_workspace::{Workspace, names};
use serde_json::json;
use std::path::Path;

pub fn run(workspace: &Workspace, args: &New, output: Output) -> Result<()> {
    let name =
        names::parse(&args.name).map_err(|why| match names::parse(&format!("user/{}", args.name)) {
            Ok(name) => Failure::usage(format!(
                "{} has no group: use user for a program, core for a library",
                args.name
            ))
            .suggest(format!("new {name} {}", quote(&args.source))),
            Err(_) => why,
        })?;
    require_file(&args.source)?;
    let dir = workspace.root()?.join("packages").join(name.as_str());
    if dir.exists() {
        return Err(Failure::usage(format!("{} already exists", dir.display())));
    }
    let context = Packager::of(workspace)?;
    let files = [RECIPE, TEST].map(|file| format!("packages/{name}/{file}"));
    let show_files =
        || output.result(&files.join("\n"), json!({"event": "created", "package": name, "files": files}));
    let source = Path::new(&args.source);
    if locked::is_lock(source) {
        let list = locked::list(&context, &name, source, args.omit_dev)?;
        write(&dir, RECIPE, &list.recipe)?;
        write(&dir, TEST, &list.test)?;
        show_files();
        // Only their owner can read downloaded files.
        let copy = format!("COPY --from={name} --chown=1000:1000 {0} {0}", list.directory);
        let next = format!("{copy} in the package that is made of them");
        output.note(&format!("{}: {}\nNext: {next}", args.source, count(list.count, "file")));
        return Ok(());
    }
    let request = NewPackage { name: &args.name, source: &args.source, url: args.url.as_deref() };
    let archive = new::archive(&context, &request)?;
    let (looked, version) = new::draft(&context, &name, &archive, &dir)?;
    show_files();
    output.note(&format!(
        "{}: {}, version {version}, licence {}\n\
         This hash is unchecked: compare it with what upstream signs.\n\
         Next: replace the text in <…> in both files, then  cairn build {name} && cairn test {name} && cairn lint {name}",
        archive.url,
        looked.system.name(),
        looked.licence.unwrap_or("unknown"),
    ));
    Ok(())
}

/// Looking a name up in Debian's indexes takes a minute, so a word that can only be a file is checked first.
fn require_file(source: &str) -> Result<()> {
    let is_archive = source.contains(".tar") || source.ends_with(".tgz") || source.ends_with(".zip");
    if is_url(source) || Path::new(source).is_file() || !(is_archive || source.contains('/')) {
        return Ok(());
    }
    Err(Failure::failed(format!("there is no file {source}"))
        .hint("give an archive, its address with https://, or the name of a Debian source package"))
}
