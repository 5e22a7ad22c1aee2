//! Python's lock files, as a directory for pip: the locked files, and a `requirements.txt` that finds only them.

use cairn_build::drivers::normal::Builder;
use cairn_core::digest::Digest;
use cairn_core::text;
use cairn_packaging::Context;
use cairn_packaging::lock::{Error, Hash, Locked, python};
use toml::Value;

use super::{Attempt, add_source, download, field, list};

/// `uv.lock`, `pylock.toml` or `poetry.lock`.
pub(super) fn add(context: &Context<'_>, text: &str, layer: &mut Builder<'_>) -> Attempt<()> {
    let lock = Value::Table(text.parse()?);
    let packages = list(&lock, "package").iter().chain(list(&lock, "packages"));
    let (own, others): (Vec<_>, Vec<_>) = packages.partition(|package| python::is_own(package));
    let mut files = Vec::new();
    for package in &others {
        let name = field(package, "name");
        if let Some(place) = python::other_place(package) {
            return Err(Error::Elsewhere(format!("{name} ({place})")).into());
        }
        files.extend(usable(context, name, python::files(package, lock.get("metadata")))?);
    }
    let constraints: String = others.iter().copied().filter_map(constraint).collect();
    layer.add_text("constraints.txt", &constraints)?;
    // uv lists what the project needs directly; the other formats mark each package.
    let is_main = |package: &&Value| {
        package.get("groups").is_none() || list(package, "groups").contains(&"main".into())
    };
    let wanted: Vec<&Value> = match own.iter().any(|package| package.get("source").is_some()) {
        true => own.iter().flat_map(|package| list(package, "dependencies")).collect(),
        false => others.into_iter().filter(is_main).collect(),
    };
    let is_own = |wanted: &Value| own.iter().any(|package| field(package, "name") == field(wanted, "name"));
    let requirements = wanted.into_iter().filter(|wanted| !is_own(wanted)).map(requirement);
    finish(context, layer, &files, requirements.chain(["--constraint constraints.txt".to_owned()]).collect())
}

/// A `requirements.txt` with hashes. It has no file names, so the index is asked for them.
pub(super) fn add_requirements(context: &Context<'_>, text: &str, layer: &mut Builder<'_>) -> Attempt<()> {
    let (mut files, mut requirements) = (Vec::new(), Vec::new());
    let scratch = context.store.tmp_dir()?;
    for line in text.replace("\r\n", "\n").replace("\\\n", " ").lines() {
        let mut parts = line.split('#').next().unwrap_or_default().split("--hash").map(str::trim);
        let requirement = parts.next().unwrap_or_default();
        if requirement.is_empty()
            || ["-i", "--index-url", "--extra-index-url", "--require-hashes"]
                .iter()
                .any(|option| requirement.starts_with(option))
        {
            continue;
        }
        let hashes: Vec<Digest> = parts.filter_map(|part| text::hash(part.trim_start_matches('='))).collect();
        if hashes.is_empty() || !requirement.starts_with(|c: char| c.is_ascii_alphanumeric()) {
            return Err(format!(
                "{requirement} has no hash: use pip-compile --generate-hashes, pip lock or uv lock"
            )
            .into());
        }
        let name = requirement
            .split(|c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c))
            .next()
            .unwrap_or_default();
        let known = context.fetcher.pypi_files(name, &scratch.path().join("index"))?;
        // Otherwise an index could choose what is installed, by leaving a file out.
        let named = |hash: &Digest| -> Attempt<_> {
            let (file, _) = known
                .iter()
                .find(|(_, known)| known == hash)
                .ok_or(format!("the index has no file of {name} with {hash}"))?;
            Ok((file.as_str(), Some(Hash::Sha256(*hash))))
        };
        files.extend(usable(context, name, hashes.iter().map(named).collect::<Attempt<_>>()?)?);
        requirements.push(requirement.to_owned());
    }
    finish(context, layer, &files, requirements)
}

/// A wheel without compiled code; otherwise the source archive and the wheels for musl.
fn usable(
    context: &Context<'_>,
    name: &str,
    mut files: Vec<(&str, Option<Hash>)>,
) -> Result<Vec<Locked>, Error> {
    let is_pure = |file: &str| file.ends_with("-none-any.whl");
    let has_pure = files.iter().any(|(file, _)| is_pure(file));
    let is_ours = |file: &str| {
        !file.ends_with(".whl")
            || file.contains("musllinux") && file.contains(context.tree.platform.machine())
    };
    files.retain(|(file, _)| if has_pure { is_pure(file) } else { is_ours(file) });
    let locked = |(file, hash): (&str, Option<Hash>)| {
        Ok(Locked {
            location: python::location(name, file),
            hash: hash.ok_or_else(|| Error::NoHash(name.to_owned()))?,
        })
    };
    files.into_iter().map(locked).collect()
}

fn requirement(package: &Value) -> String {
    let extras: Vec<&str> = list(package, "extra").iter().filter_map(Value::as_str).collect();
    let marker = field(package, if package.get("markers").is_some() { "markers" } else { "marker" });
    let parts = [
        ("", field(package, "name"), ""),
        ("[", &extras.join(","), "]"),
        ("==", field(package, "version"), ""),
        (" ; ", marker, ""),
    ];
    parts
        .iter()
        .filter(|(_, text, _)| !text.is_empty())
        .flat_map(|(before, text, after)| [*before, text, after])
        .collect()
}

/// uv can lock several versions of a package, each for certain environments.
fn constraint(package: &Value) -> Option<String> {
    let markers: Vec<&str> = list(package, "resolution-markers").iter().filter_map(Value::as_str).collect();
    let (name, version) = (field(package, "name"), field(package, "version"));
    (!markers.is_empty()).then(|| format!("{name}=={version} ; {}\n", markers.join(" or ")))
}

fn finish(
    context: &Context<'_>,
    layer: &mut Builder<'_>,
    files: &[Locked],
    requirements: Vec<String>,
) -> Attempt<()> {
    for (file, hash) in files.iter().zip(download(context, files)?) {
        add_source(context, layer, file.location.rsplit('/').next().unwrap_or_default(), &hash)?;
    }
    Ok(layer.add_text(
        "requirements.txt",
        &format!("--no-index\n--find-links .\n{}\n", requirements.join("\n")),
    )?)
}
