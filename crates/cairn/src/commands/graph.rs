//! `cairn graph` and `cairn why`.

use crate::args::{Graph, Why};
use crate::output::{Output, join, print_json};
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::graph::{self, Node};
use cairn_core::tree::Name;
use cairn_workspace::Workspace;
use serde_json::json;

/// Packages in build order, each with what it needs.
pub fn graph(workspace: &Workspace, args: &Graph, output: Output) -> Result<()> {
    let tree = workspace.tree()?;
    let targets = workspace.lookup()?.targets(&args.packages.names)?;
    if args.packages.names.is_empty() {
        output.left_out(tree);
    }
    let tops = if args.users { tree.packages.keys().cloned().collect() } else { targets.clone() };
    let mut nodes = graph::order(tree, &tops).map_err(doing("order the packages"))?;
    if args.users {
        let affected = graph::affected(&nodes, targets);
        nodes.retain(|node| affected.contains(&node.name));
    }
    for Node { name, needs, .. } in nodes {
        if output.json {
            let (package, digests) = (&tree.packages[&name], workspace.digests()?);
            let inputs = needs.iter().map(|need| Some((need.clone(), digests.get(need)?.image)));
            let definition = inputs.collect::<Option<_>>().map(|all| graph::definition_digest(package, &all));
            let cross = Vec::from_iter(package.cross_inputs().map(|(name, _)| name));
            print_json(json!({"package": name, "needs": needs, "cross": cross, "definition": definition}));
        } else if needs.is_empty() {
            println!("{name}");
        } else {
            println!("{name}  <-  {}", join(&needs, "  "));
        }
    }
    Ok(())
}

/// The shortest chain from the package that needs to the one that is needed.
pub fn why(workspace: &Workspace, args: &Why, output: Output) -> Result<()> {
    let (tree, lookup) = (workspace.tree()?, workspace.lookup()?);
    let (needed, by) = (lookup.find(&args.needed)?, lookup.find(&args.by)?);
    let chain =
        |top: &Name, bottom: &Name| graph::why(tree, top, bottom).map_err(doing("order the packages"));
    if let Some(chain) = chain(&by, &needed)? {
        output.result(&join(&chain, " needs "), json!(chain));
        return Ok(());
    }
    // Scripts ask by the exit status whether one package needs another, so the other order fails too.
    Err(match chain(&needed, &by)? {
        Some(chain) => {
            Failure::failed(format!("{by} does not need {needed}, but {}", join(&chain, " needs ")))
                .suggest(format!("why {by} {needed}"))
        }
        None => Failure::failed(format!("{by} does not need {needed}, nor the other way round"))
            .suggest(format!("graph {by}")),
    })
}
