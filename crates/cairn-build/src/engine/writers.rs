//! Which line of a definition wrote a file of its image.

use cairn_core::containerfile::wildcard::has_wildcards;
use cairn_core::plan::{CopyFrom, Op, Step};
use cairn_core::tree::Name;

use super::Engine;
use super::stage::Build;
use crate::chain::Chain;
use crate::diff::{Change, Difference};

/// For each difference, the step that wrote the file in this store's build of `name`. `None` if the store no
/// longer has the steps.
pub(crate) fn writers(engine: &Engine, name: &Name, differences: &[Difference]) -> Option<Vec<Option<Step>>> {
    let package = engine.package(name, engine.finished_needs(name).ok()?);
    let plan = package.plan(None).ok()?;
    let mut build = Build::looking(&package, &plan);
    let chain = build.run().ok()?.chain;
    let writer = |difference: &Difference| match &difference.change {
        // A whole layer differs, in a file that a later step removes.
        Change::Large { first, .. } | Change::Repeated { first, .. } if build.writers.contains_key(first) => {
            build.writers.get(first)
        }
        _ => build.writer(&chain, &difference.path),
    };
    Some(differences.iter().map(|difference| writer(difference).cloned()).collect())
}

impl Build<'_> {
    /// Follows a copied file back into the stage that made it.
    fn writer(&self, chain: &Chain, path: &str) -> Option<&Step> {
        let node = self.view_of(Some(chain)).ok()?.lookup(path.as_bytes(), false).ok()??;
        let tree = chain.trees().iter().rev().nth(node.tree())?;
        let step = self.writers.get(&tree.id)?;
        let Op::Copy(copy) = &step.op else { return Some(step) };
        let CopyFrom::Stage(_) = copy.from else { return Some(step) };
        let stage = self.chain_of(&copy.from).ok()??;
        let view = self.view_of(Some(&stage)).ok()?;
        let is_alike = |path: &String| match view.lookup(path.as_bytes(), false) {
            Ok(Some(found)) if node.meta.is_dir() => found.meta.is_dir(),
            Ok(Some(found)) => !found.meta.is_dir() && found.meta.len() == node.meta.len(),
            _ => false,
        };
        let original =
            copy.sources.iter().flat_map(|source| originals(source, &copy.dest, path)).find(is_alike);
        original.and_then(|original| self.writer(&stage, &original)).or(Some(step))
    }
}

/// Where `COPY source dest` may have taken `path` from: out of a directory, or as the source itself.
fn originals(source: &str, dest: &str, path: &str) -> [String; 2] {
    let directory: Vec<&str> = source.split('/').take_while(|part| !has_wildcards(part)).collect();
    let path = path.trim_start_matches('/');
    let inside = path.strip_prefix(dest.trim_matches('/')).unwrap_or(path);
    [format!("{}/{inside}", directory.join("/")), source.to_owned()]
}
