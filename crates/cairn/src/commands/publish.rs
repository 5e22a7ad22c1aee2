//! `cairn publish DIR`: finished images for others, as files that any web server hands out.

pub use cairn_publish::metadata::tags;

use crate::args::{Global, How, Names, Publish};
use crate::commands::fetch::needed;
use crate::commands::seeds;
use crate::commands::trust::Context;
use crate::error::{Failure, Result, doing};
use crate::output::{Output, count, size};
use crate::project::Project;
use crate::session;
use cairn_build::{Built, Engine};
use cairn_core::tree::Name;
use cairn_publish::advisories::{self, Scanned};
use cairn_publish::catalogue::{self, Site};
use cairn_publish::metadata::{self, Known};
use cairn_publish::{Folder, Upload, image, index};
use cairn_sign::vouched::{Vouched, vouched};
use std::collections::BTreeMap;
use std::sync::Arc;

/// What can be given to others.
pub struct Finished {
    pub here: Vec<Name>,
    pub built: BTreeMap<Name, Arc<Built>>,
    /// How many others were meant.
    pub missing: usize,
}

/// The finished ones of `packages`. Those that somebody names must all be.
pub fn finished(engine: &Engine, packages: &Names) -> Result<Finished> {
    let targets = session::targets(&engine.tree, packages)?;
    let built = engine.finished_all(&targets).map_err(|e| session::failure(&e))?;
    let (here, missing): (Vec<Name>, Vec<Name>) = targets.into_iter().partition(|n| built.contains_key(n));
    if here.is_empty() || !packages.names.is_empty() && !missing.is_empty() {
        let missing: Vec<&str> = missing.iter().map(Name::as_str).collect();
        return Err(Failure::failed(format!("not built here: {}", missing.join(", ")))
            .hint(format!("cairn build {}", missing.join(" "))));
    }
    Ok(Finished { here, built, missing: missing.len() })
}

pub fn run(global: &Global, args: &Publish, output: Output) -> Result<()> {
    let project = Project::find(global)?;
    let engine = session::engine(global, &How::default(), false, output)?;
    let Finished { here, built: finished, missing } = finished(&engine, &args.packages)?;
    let repository = args.repository.clone().unwrap_or_default();
    // The path of the repository on its host: registries have it in every address.
    let prefix = repository.split_once('/').map_or("", |(_, path)| path);
    let context = Context::open(global)?;
    let vouched = vouched(&context.judge(), &context.subjects)?;
    let mut opaque = seeds::lines(&engine.tree, &here)?;
    let folder = Folder::open(&args.dir).map_err(doing("publish"))?;
    let mut absent = 0;
    for (_, hash, _) in needed(&engine.tree, &here)? {
        absent += usize::from(!folder.source(&engine.store, hash).map_err(doing("publish the sources"))?);
    }
    let (mut published, mut entries, mut scanned) = (Vec::new(), Vec::new(), Vec::new());
    for name in &here {
        let failed = || doing::<cairn_publish::Error>(format!("publish {name}"));
        let nobody = Vouched::default();
        let said = vouched.get(name).unwrap_or(&nobody);
        let known = Known::of(&engine, &folder, &finished[name]).map_err(failed())?;
        let upload = Upload {
            name,
            manifest: finished[name].record.image,
            tags: metadata::tags(&finished[name].record.version),
            votes: said.votes.clone(),
            referrers: known.referrers(),
        };
        let one = image(&folder, &engine.store, prefix, &upload).map_err(failed())?;
        let opaque = opaque.remove(name).unwrap_or_default();
        entries.push(known.entry(&engine, &folder, &one, said, opaque)?);
        scanned.push(Scanned { name: name.clone(), image: upload.manifest, components: known.components() });
        published.push(one);
    }
    let (state, day) =
        metadata::commit(&project.root).unwrap_or((String::new(), "1970-01-01T00:00:00Z".to_owned()));
    advisories::write(&folder, &repository, &day, &scanned).map_err(doing("write what is fixed"))?;
    let site = Site { repository, state };
    catalogue::write(&folder, &site, &entries).map_err(doing("write the catalogue"))?;
    index(&folder, &published).map_err(doing("publish"))?;
    let rest = if missing == 0 { String::new() } else { format!("; not built here: {missing}") };
    output.note(&format!(
        "{}: {}, {} to fetch{rest}",
        args.dir.display(),
        count(published.len(), "image"),
        size(published.iter().map(|one| one.packed).sum()),
    ));
    if absent > 0 {
        let absent = count(absent, "source");
        output.note(&format!(
            "not published, because this store lacks them: {absent}; cairn fetch brings them"
        ));
    }
    Ok(())
}
