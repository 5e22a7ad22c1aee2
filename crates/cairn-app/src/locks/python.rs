//! Python's lock files, as a directory for pip: the locked files, and a `requirements.txt` that finds only them.

use cairn_build::drivers::normal::Builder;
use cairn_core::digest::Digest;
use cairn_core::platform::Platform;
use cairn_core::text;
use cairn_packaging::Packager;
use cairn_packaging::lock::python::{self, Distribution, PythonLock};
use cairn_packaging::lock::{Error, Hash, Locked};

use super::{Attempt, add_source, download};

/// `uv.lock`, `pylock.toml` or `poetry.lock`.
pub(super) fn add(packager: &Packager<'_>, text: &str, layer: &mut Builder<'_>) -> Attempt<()> {
    let lock = PythonLock::parse(text)?;
    let mut files = Vec::new();
    for package in lock.downloads() {
        files.extend(usable(packager.tree.platform, &package.name, package.files())?);
    }
    layer.add_text("constraints.txt", &lock.downloads().filter_map(constraint).collect::<String>())?;
    let requirements = lock.requirements().into_iter().map(|wanted| wanted.to_string());
    finish(packager, layer, &files, requirements.chain(["--constraint constraints.txt".to_owned()]).collect())
}

/// A `requirements.txt` with hashes. It has no file names, so the index is asked for them.
pub(super) fn add_requirements(packager: &Packager<'_>, text: &str, layer: &mut Builder<'_>) -> Attempt<()> {
    let (mut files, mut requirements) = (Vec::new(), Vec::new());
    let scratch = packager.store.tmp_dir()?;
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
        let known = packager.fetcher.pypi_files(name, &scratch.path().join("index"))?;
        // Otherwise an index could choose what is installed, by leaving a file out.
        let named = |hash: &Digest| -> Attempt<_> {
            let (file, _) = known
                .iter()
                .find(|(_, known)| known == hash)
                .ok_or(format!("the index has no file of {name} with {hash}"))?;
            Ok((file.as_str(), Some(Hash::Sha256(*hash))))
        };
        files.extend(usable(
            packager.tree.platform,
            name,
            hashes.iter().map(named).collect::<Attempt<_>>()?,
        )?);
        requirements.push(requirement.to_owned());
    }
    finish(packager, layer, &files, requirements)
}

/// A wheel without compiled code; otherwise the source archive and the wheels for musl.
fn usable(
    platform: Platform,
    name: &str,
    mut files: Vec<(&str, Option<Hash>)>,
) -> Result<Vec<Locked>, Error> {
    let is_pure = |file: &str| file.ends_with("-none-any.whl");
    let has_pure = files.iter().any(|(file, _)| is_pure(file));
    let is_ours = |file: &str| {
        !file.ends_with(".whl") || file.contains("musllinux") && file.contains(platform.machine())
    };
    files.retain(|(file, _)| if has_pure { is_pure(file) } else { is_ours(file) });
    files.into_iter().map(|(file, hash)| python::locked(name, file, hash)).collect()
}

/// uv can lock several versions of a package, each for certain environments.
fn constraint(Distribution { name, version, resolution_markers, .. }: &Distribution) -> Option<String> {
    if resolution_markers.is_empty() {
        return None;
    }
    Some(format!("{name}=={version} ; {}\n", resolution_markers.join(" or ")))
}

fn finish(
    packager: &Packager<'_>,
    layer: &mut Builder<'_>,
    files: &[Locked],
    requirements: Vec<String>,
) -> Attempt<()> {
    for (file, hash) in files.iter().zip(download(packager, files)?) {
        add_source(packager, layer, file.location.rsplit('/').next().unwrap_or_default(), &hash)?;
    }
    Ok(layer.add_text(
        "requirements.txt",
        &format!("--no-index\n--find-links .\n{}\n", requirements.join("\n")),
    )?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pip_gets_only_files_that_work_with_musl_on_this_platform() {
        let all = [
            "a-none-any.whl",
            "a.tar.gz",
            "a-musllinux_aarch64.whl",
            "a-musllinux_x86_64.whl",
            "a-manylinux_aarch64.whl",
        ];
        for (offered, wanted) in [(&all[..], &all[..1]), (&all[1..], &all[1..3])] {
            let files = offered.iter().map(|file| (*file, Some(Hash::Sha256(Digest::of(b""))))).collect();
            let taken = usable(Platform::Arm64, "a", files).expect("all have hashes");
            assert_eq!(
                taken.iter().filter_map(|file| file.location.rsplit('/').next()).collect::<Vec<_>>(),
                wanted
            );
        }
    }
}
