//! `cairn graph` and `cairn why`.

use crate::args::{Graph, Why};
use crate::output::{Output, print_json};
use cairn_core::failure::{Failure, Result};
use cairn_core::graph;
use cairn_core::json::Value;
use cairn_core::tree::{Name, Tree};
use cairn_workspace::Workspace;

/// Packages in build order, each with what it needs.
pub fn graph(workspace: &Workspace, args: &Graph, output: Output) -> Result<()> {
    let tree = workspace.tree()?;
    let targets = workspace.lookup()?.targets(&args.packages.names)?;
    if args.packages.names.is_empty() {
        output.left_out(tree);
    }
    let nodes = if args.users { users(tree, &targets)? } else { order(tree, &targets)? };
    for node in nodes {
        if output.json {
            let (package, digests) = (&tree.packages[&node.name], workspace.digests()?);
            let inputs = node.needs.iter().map(|need| Some((need.clone(), digests.get(need)?.image)));
            let definition = inputs.collect::<Option<_>>().map(|all| graph::definition_digest(package, &all));
            print_json(&Value::object([
                ("package", Value::from(node.name.as_str())),
                ("needs", Value::strings(node.needs.iter().map(Name::to_string))),
                ("cross", Value::strings(package.cross_inputs().map(|(name, _)| name.to_string()))),
                ("definition", definition.map_or(Value::Null, |digest| digest.to_string().into())),
            ]));
        } else if node.needs.is_empty() {
            println!("{}", node.name);
        } else {
            let needs: Vec<_> = node.needs.iter().map(Name::as_str).collect();
            println!("{}  <-  {}", node.name, needs.join("  "));
        }
    }
    Ok(())
}

/// Everything that is built again when one of `changed` changes, in build order.
fn users(tree: &Tree, changed: &[Name]) -> Result<Vec<graph::Node>> {
    let all: Vec<Name> = tree.packages.keys().cloned().collect();
    let mut nodes = order(tree, &all)?;
    let affected = graph::affected(&nodes, changed.to_vec());
    nodes.retain(|node| affected.contains(&node.name));
    Ok(nodes)
}

fn order(tree: &Tree, targets: &[Name]) -> Result<Vec<graph::Node>> {
    graph::order(tree, targets).map_err(|e| Failure::failed("the packages cannot be ordered").because(&e))
}

/// The shortest chain from the package that needs to the one that is needed.
pub fn why(workspace: &Workspace, args: &Why, output: Output) -> Result<()> {
    let tree = workspace.tree()?;
    let (needed, by) = (workspace.lookup()?.find(&args.needed)?, workspace.lookup()?.find(&args.by)?);
    let chain = graph::why(tree, &by, &needed)
        .map_err(|e| Failure::failed("the packages cannot be ordered").because(&e))?;
    let Some(chain) = chain else {
        return Err(Failure::failed(format!("{by} does not need {needed}")).suggest(format!("graph {by}")));
    };
    if output.json {
        print_json(&Value::strings(chain.iter().map(Name::to_string)));
    } else {
        println!("{}", chain.iter().map(Name::as_str).collect::<Vec<_>>().join(" needs "));
    }
    Ok(())
}
