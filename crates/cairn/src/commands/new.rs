//! `cairn new GROUP/NAME SOURCE`: a first definition and a first test.

use crate::args::{Global, New};
use crate::error::{Failure, Result};
use crate::output::Output;
use crate::project::{self, Project};
use crate::session;
use crate::sources;
use cairn_core::tree::{RECIPE, TEST};
use cairn_packaging::Context;
use cairn_packaging::new::{self, Request, locked, write};
use std::path::Path;

pub fn run(global: &Global, args: &New, output: Output) -> Result<()> {
    let project = Project::find(global)?;
    let store = project::store(global)?;
    let tree = session::tree(&project, &store)?;
    let name = crate::names::parse(&args.name)?;
    let dir = project.packages().join(name.as_str());
    if dir.exists() {
        return Err(Failure::usage(format!("{} already exists", dir.display())));
    }
    let fetcher = sources::fetcher(&project)?;
    let context =
        Context { root: &project.root, tree: &tree, store: &store, fetcher: &fetcher, report: &output };
    let source = Path::new(&args.source);
    if locked::is_lock(source) {
        let list = locked::list(&context, &name, source, args.omit_dev)?;
        write(&dir, RECIPE, &list.recipe)?;
        write(&dir, TEST, &list.test)?;
        println!("packages/{name}/{RECIPE}\npackages/{name}/{TEST}");
        // Only their owner can read downloaded files.
        let copy = format!("COPY --from={name} --chown=1000:1000 {0} {0}", list.folder);
        let next = format!("{copy} in the package that is made of them");
        output.note(&format!("{}: {} files\nNext: {next}", args.source, list.count));
        return Ok(());
    }
    let request = Request { name: &args.name, source: &args.source, url: args.url.as_deref() };
    let archive = new::archive(&context, &request)?;
    let (looked, version) = new::draft(&context, &name, &archive, &dir)?;
    println!("packages/{name}/{RECIPE}\npackages/{name}/{TEST}");
    output.note(&format!(
        "{}: {}, version {version}, licence {}\n\
         The hash is that of the file as it came: compare it with what upstream signs.\n\
         Next: replace the text in <…> in both files, then  cairn build {name} && cairn test {name} && cairn lint {name}",
        archive.url,
        looked.system.name(),
        looked.licence.unwrap_or("unknown"),
    ));
    Ok(())
}
