//! An image as people write it: `[SCHEME://][HOST/PATH/]NAME[:TAG][@DIGEST]`.

use crate::digest::Digest;
use crate::failure::{Failure, Result};
use crate::name::Name;
use crate::url::{Address, is_url};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reference {
    /// All but the tag and the digest.
    pub repository: String,
    pub tag: Option<String>,
    pub digest: Option<Digest>,
}

impl Reference {
    pub fn parse(text: &str) -> Result<Reference> {
        let text = text.strip_prefix("docker://").unwrap_or(text);
        let (front, last) = text.split_at(text.rfind('/').map_or(0, |at| at + 1));
        let (last, digest) = last.split_once('@').map_or((last, None), |(name, digest)| (name, Some(digest)));
        let (last, tag) = split_tag(last);
        let parse =
            |digest: &str| digest.parse().map_err(|error| Failure::usage(format!("{digest}: {error}")));
        Ok(Reference {
            repository: format!("{front}{last}"),
            tag: tag.map(str::to_owned),
            digest: digest.map(parse).transpose()?,
        })
    }

    /// `[SCHEME://]HOST`, if it begins with one.
    pub fn host(&self) -> Option<&str> {
        let path = Address::split(&self.repository).path;
        let host = self.repository.strip_suffix(path)?;
        let is_directory = host.starts_with('.') || std::path::Path::new(host).join("packages").is_dir();
        if path.is_empty() || is_directory || !is_host(host) { None } else { Some(host) }
    }

    /// Each way to split it into a publisher's address and a package: as `GROUP/NAME`, and as `GROUP-NAME`.
    pub fn readings(&self) -> Vec<(&str, Name)> {
        let Some(host) = self.host() else { return Vec::new() };
        let mut slashes =
            self.repository.rmatch_indices('/').map(|(at, _)| at).filter(|at| *at >= host.len());
        let mut split = || slashes.next().map(|at| (&self.repository[..at], &self.repository[at + 1..]));
        let flat = split().and_then(|(address, name)| Some((address, Name::from_flat(name).ok()?)));
        let nested = split().and_then(|(address, name)| Some((address, name.parse().ok()?)));
        nested.into_iter().chain(flat).collect()
    }

    /// Where its publisher's evidence may be. A published directory is served at the top of its host.
    pub fn addresses(&self) -> Vec<String> {
        let mut all: Vec<&str> = self.readings().into_iter().map(|(address, _)| address).collect();
        all.extend(self.host().filter(|host| !all.contains(host)));
        all.into_iter().map(str::to_owned).collect()
    }
}

/// An address as a URL. Without a scheme it is `https`, except on the loopback interface, as for Docker.
pub fn url(address: &str) -> String {
    let address = address.strip_prefix("docker://").unwrap_or(address).trim_end_matches('/');
    let host = address.split(['/', ':']).next().unwrap_or_default();
    let is_loopback = host == "localhost"
        || address.starts_with("[::1]")
        || host.parse::<std::net::Ipv4Addr>().is_ok_and(|ip| ip.is_loopback());
    match is_url(address) {
        true => address.to_owned(),
        false => format!("{}://{address}", if is_loopback { "http" } else { "https" }),
    }
}

/// Splits `REPOSITORY[:TAG]`. A host's port is not a tag.
pub fn split_tag(name: &str) -> (&str, Option<&str>) {
    let last = name.rfind('/').map_or(0, |at| at + 1);
    match name[last..].split_once(':') {
        Some((base, tag)) => (&name[..last + base.len()], Some(tag)),
        None => (name, None),
    }
}

/// Whether the first part of a name is a host. As for Docker, a host has a dot or a port, or is `localhost`.
pub fn is_host(first: &str) -> bool {
    first == "localhost" || first.contains(['.', ':'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pinned_image_leads_to_its_publisher_and_a_package_name_to_none() {
        let addresses = |text: &str| Reference::parse(text).expect(text).addresses();
        assert_eq!(addresses(&format!("a.example/pallet/go:1@{}", Digest::of(b""))), ["a.example"]);
        assert_eq!(addresses("http://a:80/team/pallet/go"), ["http://a:80/team", "http://a:80"]);
        assert_eq!(addresses("a.example/team/pallet-go"), ["a.example", "a.example/team"]);
        for name in ["go", "pallet/go", "./packages/core/go/", "/a.b/packages/core/go", "python3.13"] {
            assert!(addresses(name).is_empty(), "{name}");
        }
        assert_eq!(
            [url("127.0.0.1:80/"), url("127.a.example")],
            ["http://127.0.0.1:80", "https://127.a.example"]
        );
    }

    #[test]
    fn a_port_is_not_a_tag() {
        assert_eq!(split_tag("a:80/b"), ("a:80/b", None));
        assert_eq!(split_tag("a:80/b:1"), ("a:80/b", Some("1")));
        assert_eq!(split_tag("b:1"), ("b", Some("1")));
    }
}
