//! The order of packages: who needs whom, what comes first, and what a package is.
//!
//! ```text
//! FROM core/gcc      COPY --from=core/make      RUN --mount=from=core/sed
//!        └───────────────────┴──── edges ────────────────┘
//! ```
//!
//! Only the stages that the last one needs make edges. The order is stable: of those
//! that could come next, the first by name does.

mod definition;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::containerfile;
use crate::plan::ImageRef;
use crate::tree::{Name, Tree};

pub use definition::{definition_digest, definition_list};

/// A package in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// Which.
    pub name: Name,
    /// The packages it needs directly, sorted; all of them come before.
    pub needs: Vec<Name>,
}

/// Why there is no order.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// A target that does not exist.
    #[error("there is no package {name}{hint}")]
    NoTarget { name: Name, hint: String },
    /// A recipe names a package that does not exist; shows the line.
    #[error("{0}")]
    Unknown(Box<containerfile::Error>),
    /// A package that is needed cannot be read.
    #[error("{0}")]
    Broken(String),
    /// Packages that need each other: a short such circle, first name repeated.
    #[error("these packages need each other: {}", circle(.0))]
    Cycle(Vec<Name>),
}

fn circle(names: &[Name]) -> String {
    names.iter().map(Name::as_str).collect::<Vec<_>>().join(" -> ")
}

/// `targets` and all they need, each after its needs.
pub fn order(tree: &Tree, targets: &[Name]) -> Result<Vec<Node>, Error> {
    let edges = closure(tree, targets)?;
    let sorted = sorted(&edges);
    if sorted.len() < edges.len() {
        return Err(Error::Cycle(short_cycle(edges)));
    }
    let node =
        |name: &Name| Node { name: name.clone(), needs: edges[name].iter().copied().cloned().collect() };
    Ok(sorted.into_iter().map(node).collect())
}

/// The packages that can be built whatever is wrong with others, sorted: nothing they need is
/// missing, broken or part of a circle.
pub fn sound(tree: &Tree) -> Vec<Name> {
    let edges = tree.packages.iter().map(|(name, package)| (name, package.dependencies())).collect();
    let mut sound: Vec<Name> = sorted(&edges).into_iter().cloned().collect();
    sound.sort();
    sound
}

/// The `changed` packages, and all in `order` that are built from them, directly or not.
pub fn affected(order: &[Node], changed: impl IntoIterator<Item = Name>) -> BTreeSet<Name> {
    let mut affected = BTreeSet::from_iter(changed);
    for node in order {
        if node.needs.iter().any(|need| affected.contains(need)) {
            affected.insert(node.name.clone());
        }
    }
    affected
}

/// What each package needs directly.
type Edges<'a> = BTreeMap<&'a Name, Vec<&'a Name>>;

/// Who needs each package directly.
fn dependents<'a>(edges: &Edges<'a>) -> Edges<'a> {
    let mut dependents: Edges<'a> = edges.keys().map(|name| (*name, Vec::new())).collect();
    for (name, needs) in edges {
        for need in needs {
            dependents.entry(need).or_default().push(name);
        }
    }
    dependents
}

/// Each package after its needs; without those that wait for themselves or for one that is not
/// there.
fn sorted<'a>(edges: &Edges<'a>) -> Vec<&'a Name> {
    let dependents = dependents(edges);
    let mut waiting: BTreeMap<_, _> = edges.iter().map(|(name, needs)| (*name, needs.len())).collect();
    let mut ready: BTreeSet<_> = edges.keys().copied().filter(|name| waiting[name] == 0).collect();
    let mut sorted = Vec::new();
    while let Some(name) = ready.pop_first() {
        sorted.push(name);
        for dependent in &dependents[name] {
            let left = waiting.get_mut(dependent).expect("whoever needs something is in the list");
            *left -= 1;
            if *left == 0 {
                ready.insert(dependent);
            }
        }
    }
    sorted
}

/// What is reached from the targets, with its edges.
fn closure<'a>(tree: &'a Tree, targets: &'a [Name]) -> Result<Edges<'a>, Error> {
    let exists = |name: &Name| tree.packages.contains_key(name) || tree.broken.contains_key(name);
    let guess = |name: &Name| Some(format!("did you mean {}?", tree.nearest(name.as_str())?));
    if let Some(name) = targets.iter().find(|name| !exists(name)) {
        return Err(Error::NoTarget {
            name: name.clone(),
            hint: guess(name).map(|guess| format!("; {guess}")).unwrap_or_default(),
        });
    }
    let (mut edges, mut left) = (Edges::new(), Vec::from_iter(targets));
    while let Some(name) = left.pop() {
        if edges.contains_key(name) {
            continue;
        }
        if let Some(error) = tree.broken.get(name) {
            return Err(Error::Broken(error.to_string()));
        }
        let package = &tree.packages[name];
        for (image, span) in &package.needs.images {
            let ImageRef::Package(need) = image else { continue };
            if !exists(need) {
                let expected = guess(need).unwrap_or("a package of this tree".to_owned());
                let message = format!("there is no package {need}");
                return Err(Error::Unknown(Box::new(package.recipe.error(*span, message, expected))));
            }
            left.push(need);
        }
        edges.insert(name, package.dependencies());
    }
    Ok(edges)
}

/// From how many packages a circle is looked for: from each would take a large tree too long.
const STARTS: usize = 64;

/// A short circle, begun at its first name; up to [`STARTS`] packages, the shortest.
fn short_cycle(mut edges: Edges<'_>) -> Vec<Name> {
    // What can be sorted from below or from above is in no circle.
    for name in [sorted(&edges), sorted(&dependents(&edges))].concat() {
        edges.remove(name);
    }
    let circles = edges.iter().take(STARTS).flat_map(|(start, needs)| {
        let paths = needs.iter().filter_map(|next| shortest_path(&edges, next, start));
        paths.map(|path| [vec![(*start).clone()], path].concat())
    });
    circles.min_by_key(Vec::len).unwrap_or_default()
}

/// The shortest way from one package down to another, both included.
fn shortest_path(edges: &Edges<'_>, from: &Name, to: &Name) -> Option<Vec<Name>> {
    let mut came_from: BTreeMap<&Name, Option<&Name>> = BTreeMap::from([(from, None)]);
    let mut queue = VecDeque::from([from]);
    while let Some(name) = queue.pop_front() {
        if name == to {
            let steps = std::iter::successors(Some(name), |name| came_from[*name]);
            let mut path: Vec<Name> = steps.cloned().collect();
            path.reverse();
            return Some(path);
        }
        for next in edges.get(name).into_iter().flatten() {
            if !came_from.contains_key(next) {
                came_from.insert(next, Some(name));
                queue.push_back(next);
            }
        }
    }
    None
}

/// Why `from` needs `to`: the shortest chain, both included; `None` if it does not.
pub fn why(tree: &Tree, from: &Name, to: &Name) -> Result<Option<Vec<Name>>, Error> {
    let edges = closure(tree, std::slice::from_ref(from))?;
    Ok(shortest_path(&edges, from, to))
}

#[cfg(test)]
mod tests;
