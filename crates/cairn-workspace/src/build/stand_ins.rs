//! `--build-context NAME=OTHER` in a package tree: one package, or a pinned image, stands in for another.

use super::BuildOptions;
use crate::Workspace;
use cairn_build::Engine;
use cairn_core::{Failure, Name, Result, Tree, doing, graph};
use std::sync::Arc;

impl Workspace {
    /// An engine on a changed copy of the tree. Each of `contexts` must change something that `operands` name.
    pub fn engine_with_stand_ins(
        &self,
        chosen: &BuildOptions,
        contexts: &[String],
        operands: &[String],
    ) -> Result<Engine> {
        // An application's contexts are part of its definition.
        if contexts.is_empty() || self.application.is_some() {
            return self.engine(chosen);
        }
        let mut tree = self.read_tree()?;
        let pairs: Vec<_> =
            contexts.iter().map(|given| self.stand_in(&mut tree, given)).collect::<Result<_>>()?;
        for (name, other) in &pairs {
            tree.stand_in(name, other);
        }
        let package = |text: &String| Ok(self.lookup_in(&tree).find_stage(text)?.0.to_string());
        let packages: Vec<_> = operands.iter().map(package).collect::<Result<_>>()?;
        let order = graph::order(&tree, &self.lookup_in(&tree).targets(&packages)?)
            .map_err(doing("order the packages"))?;
        let mut engine = self.engine_on(Arc::new(tree), chosen)?;
        for (name, other) in &pairs {
            let affected = graph::affected(&order, [name.clone()]);
            if affected.len() == 1 || name == other {
                return Err(Failure::usage(format!("--build-context {name}={other} would change nothing"))
                    .hint("in NAME=OTHER, NAME is what the package is built from, and OTHER replaces it"));
            }
            engine.digests.get_mut().expect("no panic while it is held").stand_in(name, other);
            engine.replaced.extend(affected);
        }
        Ok(engine)
    }

    /// The pinned image that the value of a `--build-context` names, if it names one.
    pub(crate) fn context_image(&self, value: &str) -> Result<Option<String>> {
        let Some(location) = value.strip_prefix("oci-layout://") else {
            return Ok(value.contains('@').then(|| value.trim_start_matches("docker-image://").to_owned()));
        };
        Ok(Some(format!("oci-layout@{}", self.import_context(location)?)))
    }

    /// The two packages of `NAME=OTHER`. An image is added to the tree as a package.
    fn stand_in(&self, tree: &mut Tree, given: &str) -> Result<(Name, Name)> {
        let expected = |what: &str| Failure::usage(format!("--build-context {given}: expected {what}"));
        let Some((name, other)) = given.split_once('=') else {
            return Err(expected("NAME=OTHER, two packages").suggest("list    # every package"));
        };
        let name = self.lookup_in(tree).find(name)?;
        let other = match self.context_image(other)? {
            Some(image) => tree.add_image(&name, &image).map_err(|why| expected(&why))?,
            None => self.lookup_in(tree).find(other)?,
        };
        Ok((name, other))
    }
}
