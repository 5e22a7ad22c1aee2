//! Images that a definition pins under the name of a publisher, and that publisher's verdict on them.

use cairn_format::reference::{is_host, split_tag};
use cairn_format::url::Address;
use cairn_format::{Digest, Name};
use cairn_rules::{Input, Verdict};
use std::fmt;
use std::rc::Rc;

/// A judged pin. It can become a permit, so only this crate makes one, and nobody can change it:
///
/// ```compile_fail,E0616
/// fn forge(trusted: &mut cairn_evidence::pins::Pin, other: cairn_format::digest::Digest) {
///     trusted.0.image = other;
/// }
/// ```
#[derive(Debug, Clone)]
pub struct Pin(pub(crate) Input);

impl Pin {
    pub(crate) fn new(name: &str, digest: Digest, verdict: Rc<Verdict>) -> Pin {
        Pin(Input { name: name.to_owned(), image: digest, verdict })
    }

    pub fn refused(name: &str, digest: Digest, why: &str) -> Pin {
        Pin::new(name, digest, Verdict::refused(why).into())
    }

    /// As the definition has it.
    pub fn name(&self) -> &str {
        &self.0.name
    }

    pub fn digest(&self) -> Digest {
        self.0.image
    }

    pub fn verdict(&self) -> &Rc<Verdict> {
        &self.0.verdict
    }
}

impl fmt::Display for Pin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.0.name, self.0.image)
    }
}

/// An image's name as `HOST/PATH`, with Docker's defaults and without a tag. Every spelling of a name gives the
/// same text, so that none escapes its publisher's verdict.
pub fn repository(name: &str) -> String {
    let (name, _) = split_tag(name);
    address(&if name.contains('/') { name.to_owned() } else { format!("library/{name}") })
}

/// The same for the part in front of a publisher's packages. A scheme and a login are dropped.
pub fn address(text: &str) -> String {
    let text = text.to_lowercase();
    let address = Address::split(&text);
    let (host, path) = (address.host(), address.path.trim_end_matches('/'));
    if address.scheme.is_none() && !is_host(address.authority) {
        return format!("docker.io/{}{path}", address.authority);
    }
    let (host, port) =
        host.rsplit_once(':').map_or((host, ""), |(host, port)| (host, port.trim_start_matches('0')));
    let host = match host.trim_end_matches('.') {
        "index.docker.io" | "registry-1.docker.io" => "docker.io",
        host => host,
    };
    if matches!(port, "" | "80" | "443") { format!("{host}{path}") } else { format!("{host}:{port}{path}") }
}

/// What follows a publisher's address in an image's name, if the image is under that address.
pub fn below(address: &str, name: &str) -> Option<String> {
    Some(repository(name).strip_prefix(address)?.strip_prefix('/')?.to_owned())
}

/// The package that such a path ends with: `GROUP/NAME`, or `GROUP-NAME` alone.
pub fn package(path: &str) -> Option<Name> {
    let start = path.rmatch_indices('/').nth(1).map_or(0, |(at, _)| at + 1);
    path[start..].parse().or_else(|_| Name::from_flat(path)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_spelling_of_a_name_escapes_its_publisher() {
        for name in ["Images.Example/core/a:1", "images.example.:443/core/a", "images.example:0443/core-a"] {
            let found =
                below(&address("https://ada:secret@images.example/"), name).and_then(|path| package(&path));
            assert_eq!(found, "core/a".parse().ok(), "{name}");
        }
        assert_eq!(below(&address("index.docker.io/team"), "team/core-a").as_deref(), Some("core-a"));
        assert_eq!(below("images.example", "images.example.org/core/a"), None);
    }
}
