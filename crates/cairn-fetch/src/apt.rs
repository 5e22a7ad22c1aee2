//! Which archives the machine's apt is set up for.
//!
//! ```text
//! apt-get indextargets          what it has lists of, with their origin
//! apt-get update --print-uris   what it would ask, where the lists are deleted
//! ```
//!
//! Container images come without lists, so the second is the first thing many see.

use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::OnceLock;

use cairn_core::text::lossy;

/// Where Debian's apt package keeps the helper; it is not in `PATH`.
pub(crate) const HELPER: &str = "/usr/lib/apt/apt-helper";

/// What apt could download a file of Debian's from.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Archives {
    /// No apt here.
    None,
    /// Base URLs in apt's order, security archives last.
    Debian(Vec<String>),
    /// The same on a Debian whose lists are deleted: some may be somebody else's.
    Unread(Vec<String>),
    /// Only these others.
    Other(Vec<String>),
}

/// Asks apt once, because that takes about a second.
pub(crate) fn archives() -> &'static io::Result<Archives> {
    static ARCHIVES: OnceLock<io::Result<Archives>> = OnceLock::new();
    ARCHIVES.get_or_init(read_archives)
}

fn read_archives() -> io::Result<Archives> {
    if !Path::new(HELPER).exists() {
        return Ok(Archives::None);
    }
    let known = apt(&["indextargets", "--format", "$(ORIGIN)\t$(REPO_URI)"])?;
    if known.trim().is_empty() && is_debian(&std::fs::read_to_string("/etc/os-release").unwrap_or_default()) {
        let bases = unread(&apt(&["update", "--print-uris"])?);
        return Ok(if bases.is_empty() { Archives::Other(Vec::new()) } else { Archives::Unread(bases) });
    }
    Ok(sorted(&known))
}

/// The value of a setting such as `Dir::State::lists/d`.
pub(crate) fn path(setting: &str) -> io::Result<PathBuf> {
    let line = run("apt-config", &["shell", "VALUE", setting])?;
    Ok(line.trim().trim_start_matches("VALUE=").trim_matches('\'').into())
}

pub(crate) fn apt(arguments: &[&str]) -> io::Result<String> {
    run("apt-get", arguments)
}

/// What one of apt's programs prints; its own words if it fails.
pub(crate) fn run(program: &str, arguments: &[&str]) -> io::Result<String> {
    let output = Command::new(program).args(arguments).env("LC_ALL", "C").stdin(Stdio::null()).output()?;
    if output.status.success() {
        return Ok(lossy(&output.stdout));
    }
    let said = lossy(&output.stderr);
    let line = said.lines().find_map(|line| line.strip_prefix("E: ")).unwrap_or("failed without a message");
    Err(io::Error::other(format!("{program}: {line}")))
}

/// Reads lines `ORIGIN TAB URL`.
fn sorted(listing: &str) -> Archives {
    let (mut debian, mut others) = (Vec::new(), Vec::new());
    for (origin, base) in listing.lines().filter_map(|line| line.split_once('\t')) {
        // Backports lie in Debian's own pool.
        let is_debian = matches!(origin, "Debian" | "Debian Backports");
        let (list, one) = if is_debian { (&mut debian, base) } else { (&mut others, origin) };
        if !list.iter().any(|had| had == one) {
            list.push(one.to_owned());
        }
    }
    if debian.is_empty() { Archives::Other(others) } else { Archives::Debian(security_last(debian)) }
}

/// Reads lines `'http://deb.example/debian/dists/SUITE/InRelease' …`.
fn unread(uris: &str) -> Vec<String> {
    let mut bases: Vec<String> = Vec::new();
    for line in uris.lines().filter(|line| line.contains("/InRelease'")) {
        let base = line.trim_start_matches('\'').split("/dists/").next().unwrap_or_default();
        if !bases.iter().any(|had| had == base) {
            bases.push(base.to_owned());
        }
    }
    security_last(bases)
}

fn security_last(mut bases: Vec<String>) -> Vec<String> {
    bases.sort_by_key(|base| is_security(base));
    bases
}

/// Whether a base URL, or the name of a list of mirrors, is that of the security archive.
pub(crate) fn is_security(base: &str) -> bool {
    base.trim_end_matches('/').rsplit('/').next().is_some_and(|last| last.contains("security"))
}

fn is_debian(os_release: &str) -> bool {
    os_release.lines().any(|line| line.strip_prefix("ID=").is_some_and(|id| id.trim_matches('"') == "debian"))
}

/// Where Debian's own images state their archives since Debian 12.
const DEB822: &str = "/etc/apt/sources.list.d/debian.sources";

/// How to give apt the indexes of Debian's source packages; `None` if it has some.
pub(crate) fn without_sources() -> Option<String> {
    let listed = apt(&["indextargets", "--format", "$(CREATED_BY)\t$(ORIGIN)\t$(SOURCESENTRY)"]).ok()?;
    let usual = if Path::new(DEB822).exists() { DEB822 } else { "/etc/apt/sources.list" };
    add_sources(&listed, usual)
}

/// Debian's default is one of these two, without `deb-src`:
///
/// ```text
/// /etc/apt/sources.list                      deb URL SUITE main
/// /etc/apt/sources.list.d/debian.sources     Types: deb
/// ```
fn add_sources(listed: &str, usual: &str) -> Option<String> {
    let mut file = usual;
    for line in listed.lines() {
        let mut fields = line.splitn(3, '\t');
        let (made_by, origin) = (fields.next(), fields.next());
        if origin == Some("Debian") {
            if made_by == Some("Sources") {
                return None;
            }
            file = fields.next().and_then(|entry| Some(entry.rsplit_once(':')?.0)).unwrap_or(file);
        }
    }
    Some(if file.ends_with(".sources") {
        format!("make \"Types: deb\" in {file} \"Types: deb deb-src\", then: apt-get update")
    } else {
        format!("repeat the \"deb\" lines of {file} as \"deb-src\", then: apt-get update")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn urls(list: &[&str]) -> Vec<String> {
        list.iter().map(|url| (*url).to_owned()).collect()
    }

    #[test]
    fn only_archives_of_debian_are_asked_the_main_one_first() {
        let listing = "Debian\thttp://m/debian-security/\nDebian\thttp://m/debian/\nDebian\thttp://m/debian/\n\
                       Docker\thttp://d/\nDebian Backports\thttp://b/debian/\n";
        let want = urls(&["http://m/debian/", "http://b/debian/", "http://m/debian-security/"]);
        assert_eq!(sorted(listing), Archives::Debian(want));
        assert_eq!(sorted("Ubuntu\thttp://u/\nUbuntu\thttp://v/\n"), Archives::Other(urls(&["Ubuntu"])));
    }

    #[test]
    fn an_image_whose_lists_are_deleted_still_names_its_archives() {
        let uris = "'http://m/debian-security/dists/x-security/InRelease' m_x 0 \n\
                    'http://m/debian/dists/x/InRelease' m_y 0 \n'http://m/debian/dists/x/main/Packages.xz' m_z 0 \n";
        assert_eq!(unread(uris), ["http://m/debian", "http://m/debian-security"]);
        assert!(is_debian("NAME=x\nID=debian\n") && !is_debian("ID=ubuntu\nID_LIKE=debian\n"));
    }

    #[test]
    fn the_way_to_source_indexes_fits_the_file_that_is_there() {
        let listed = |file: &str| format!("Packages\tOther\t/x:1\nPackages\tDebian\t{file}:1\n");
        let deb822 = add_sources(&listed(DEB822), "").expect("none yet");
        assert!(deb822.contains("Types: deb deb-src") && deb822.contains(DEB822), "{deb822}");
        assert_eq!(add_sources("", DEB822), Some(deb822));
        let lines = add_sources(&listed("/etc/apt/sources.list"), DEB822).expect("none yet");
        assert!(lines.contains("of /etc/apt/sources.list as \"deb-src\""), "{lines}");
        assert_eq!(add_sources("Sources\tDebian\tx:1\n", DEB822), None);
    }
}
