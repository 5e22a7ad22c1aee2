//! `cairn list` and `cairn show`: which packages there are, and what one of them is.

use crate::args::{List, Name as Named};
use crate::output::{Output, count, duration, milliseconds, print_json, size, visible};
use cairn_build::{Engine, Sizes};
use cairn_core::digests::Entry;
use cairn_core::failure::{Result, doing};
use cairn_core::image::Config;
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::tree::summary;
use cairn_core::tree::{Configs, Name, Package};
#[cfg(feature = "whole")]
use cairn_core::{branches::Branches, date};
use cairn_workspace::BuildOptions;
use cairn_workspace::{Workspace, names};

/// What a line is about.
struct Listed<'a> {
    package: &'a Package,
    recorded: Option<Entry>,
    built: bool,
    /// What the definition says of itself in its first line.
    what: String,
}

/// Every package, or those with all of the words in name or description.
pub fn list(workspace: &Workspace, args: &List, output: Output) -> Result<()> {
    let engine = workspace.engine(&BuildOptions::OFFLINE)?;
    let names: Vec<Name> = engine.tree.packages.keys().cloned().collect();
    if args.names {
        for name in &names {
            if output.json {
                print_json(&Value::object([("event", "name".into()), ("package", name.as_str().into())]));
            } else {
                println!("{name}");
            }
        }
        return Ok(());
    }
    let finished = engine.finished_all(&names)?;
    let mut found = Vec::new();
    for name in &names {
        let listed =
            look(&engine, name, finished.get(name).is_some_and(|built| built.record.origin.is_local()))?;
        let text = format!("{name} {}", listed.what).to_lowercase();
        let fits = |word: &String| {
            let word = word.to_lowercase();
            let mut others = names::other_names(name).flat_map(|others| others.split(' '));
            text.contains(word.trim_start_matches(layout::LOCAL)) || others.any(|other| other == word)
        };
        if args.words.iter().all(fits) {
            found.push(listed);
        }
    }
    if output.json {
        let sizes = workspace.sizes(&engine);
        for listed in &found {
            let record = finished.get(&listed.package.name).map(|built| &built.record);
            let cpu_ms = record.and_then(|record| record.cpu_milliseconds);
            let recorded = record.filter(|record| engine.recorded(&record.name) == Some(record.image));
            let witnesses = recorded
                .map(|record| engine.reproduced(record))
                .transpose()
                .map_err(doing("read the store"))?;
            let mut members = members(listed);
            members.push(("cpu_ms", cpu_ms.map_or(Value::Null, Value::from)));
            members.push(("reproduced", Value::Bool(witnesses.flatten().is_some())));
            members.push(("sizes", sizes.get(&listed.package.name).map_or(Value::Null, sizes_json)));
            print_json(&Value::object(members));
        }
        return Ok(());
    }
    found.sort_by_key(|listed| rank(listed.package.name.group()));
    let width = |text: fn(&Listed) -> usize| found.iter().map(text).max().unwrap_or(0);
    let (names, versions) = (width(|l| l.package.name.as_str().len()), width(|l| version(l).len()));
    for listed in &found {
        let mark = match finished.get(&listed.package.name) {
            Some(_) if listed.built => "built",
            Some(_) => "here",
            None => "",
        };
        let line = format!(
            "{:names$}  {:versions$}  {mark:5}  {}",
            listed.package.name.as_str(),
            version(listed),
            visible(&listed.what)
        );
        println!("{}", line.trim_end());
    }
    output.left_out(&engine.tree);
    output.note(&match found.len() {
        0 => "no package has these words in its name or description".to_owned(),
        number => format!("{}; cairn show NAME describes one", count(number, "package")),
    });
    Ok(())
}

/// What is ready to run comes first, and what only leads to other packages last.
fn rank(group: &str) -> u8 {
    match group {
        "pallet" => 0,
        "core" => 2,
        "bootstrap" | "crates" | "modules" => 3,
        _ => 1,
    }
}

fn sizes_json(&Sizes { steps, image, sources, memory }: &Sizes) -> Value {
    let members = [("steps", steps), ("image", image), ("sources", sources), ("memory", memory)];
    Value::object(
        members.map(|(name, bytes)| (name, Value::Number(i64::try_from(bytes).unwrap_or(i64::MAX)))),
    )
}

fn look<'a>(engine: &'a Engine, name: &Name, built: bool) -> Result<Listed<'a>> {
    let package = &engine.tree.packages[name];
    let digests = engine.digests.lock().expect("no panic while it is held");
    Ok(Listed { package, recorded: digests.get(name).cloned(), built, what: summary(package)? })
}

fn version<'a>(listed: &'a Listed) -> &'a str {
    listed.recorded.as_ref().map_or("-", |entry| &entry.version)
}

fn members(listed: &Listed) -> Vec<(&'static str, Value)> {
    let image = listed.recorded.as_ref().map(|entry| entry.image.to_string());
    vec![
        ("event", Value::from("package")),
        ("package", listed.package.name.as_str().into()),
        ("version", version(listed).into()),
        ("image", image.map_or(Value::Null, Value::from)),
        ("built", Value::Bool(listed.built)),
        ("text", listed.what.as_str().into()),
    ]
}

/// One package: what it is, what it needs, how long it takes and how to run it.
pub fn show(workspace: &Workspace, args: &Named, output: Output) -> Result<()> {
    let engine = workspace.engine(&BuildOptions::OFFLINE)?;
    let name = workspace.lookup()?.find(&args.name)?;
    let (left, tasks) = workspace.unfinished(&engine, std::slice::from_ref(&name), false)?;
    let listed = look(&engine, &name, left.is_empty())?;
    let bytes = bytes(&engine, &name)?;
    let origin = engine.finished(&name)?.map(|built| built.record.origin);
    let elsewhere = origin.filter(|origin| !origin.is_local());
    let listed = Listed { built: listed.built && elsewhere.is_none(), ..listed };
    let needs = listed.package.dependencies();
    // The program of a first build has no library for dates.
    #[cfg(feature = "whole")]
    let branch = Branches::load(workspace.root()?)?.branch(&name, version(&listed)).cloned();
    if output.json {
        let mut members = members(&listed);
        members.push(("needs", Value::strings(needs.iter().map(|need| need.as_str()))));
        members.push(("bytes", bytes.map_or(Value::Null, |bytes| Value::Number(bytes as i64))));
        members.push(("origin", origin.map_or(Value::Null, |origin| origin.name().into())));
        members.push(("to_build", Value::strings(left.iter().map(Name::as_str))));
        members.push(("about_ms", milliseconds(tasks.left(|_| 0.0))));
        #[cfg(feature = "whole")]
        if let Some(branch) = branch {
            members.push(("branch", branch.name.into()));
            members.push(("end_of_support", branch.end.map_or(Value::Null, |end| date::show(end.0).into())));
        }
        print_json(&Value::object(members));
        return Ok(());
    }
    println!("{name} {}: {}", version(&listed), visible(&listed.what));
    match &listed.recorded {
        Some(entry) => println!("image:  {}", entry.image),
        None => println!("image:  no digest is recorded yet"),
    }
    match (bytes, left.len()) {
        (Some(bytes), _) => match elsewhere {
            Some(origin) => println!("built:  not here ({}), {}", origin.name(), size(bytes)),
            None => println!("built:  yes, {}", size(bytes)),
        },
        (None, 1) => println!("built:  no; it takes about {}", duration(tasks.left(|_| 0.0))),
        (None, more) => println!(
            "built:  no; with {} that it needs about {}",
            count(more - 1, "package"),
            duration(tasks.left(|_| 0.0))
        ),
    }
    #[cfg(feature = "whole")]
    if let Some(branch) = branch {
        println!("branch: {branch}");
    }
    if !needs.is_empty() {
        println!("needs:  {}", needs.iter().map(|need| need.as_str()).collect::<Vec<_>>().join(" "));
    }
    print_commands(listed.package, &Configs::new(&engine.tree).of(&name));
    Ok(())
}

/// Prints how to load the image and, if it has a command, how to run it. An image that needs options
/// or arguments has a line `# Example: docker run … IMAGE …` in its definition's first comment.
fn print_commands(package: &Package, config: &Config) {
    let name = &package.name;
    println!("run:    cairn export {name} {}.tgz && docker load -i {0}.tgz", name.base());
    if config.entrypoint.is_none() && config.cmd.is_none() {
        return;
    }
    let version = config.labels.get("org.opencontainers.image.version").map_or("", String::as_str);
    let image = format!("{}{name}:{}", layout::LOCAL, layout::tag(version));
    let example =
        package.recipe.comment.iter().find_map(|line| line.trim().strip_prefix("Example: docker run "));
    let words = example.unwrap_or("--rm IMAGE").split(' ');
    let words: Vec<&str> = words.map(|word| if word == "IMAGE" { &image } else { word }).collect();
    println!("        docker run {}", visible(words.join(" ")));
}

/// The size of the image, unpacked, if it was built.
fn bytes(engine: &Engine, name: &Name) -> Result<Option<u64>> {
    let Some(built) = engine.finished(name)? else { return Ok(None) };
    let image = layout::image(&engine.store, &built.record.image).map_err(doing(format!("read {name}")))?;
    Ok(Some(image.layers.iter().map(|layer| layer.size).sum()))
}
