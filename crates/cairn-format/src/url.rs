//! The parts of an address: `[SCHEME://][LOGIN@]HOST[:PORT][/PATH]`.
//!
//! Directories, image names and apt's sources are written in the same places as URLs, and a URL parser refuses many
//! of them. So this only splits text. What is sent to a server is parsed by the HTTP client.

/// An address, split without changing a byte.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address<'a> {
    pub scheme: Option<&'a str>,
    /// `[LOGIN@]HOST[:PORT]`
    pub authority: &'a str,
    /// The rest, from its first slash on.
    pub path: &'a str,
}

impl<'a> Address<'a> {
    pub fn split(text: &'a str) -> Address<'a> {
        let (scheme, rest) = split_scheme(text);
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        Address { scheme, authority, path }
    }

    /// `HOST[:PORT]`
    pub fn host(&self) -> &'a str {
        self.authority.rsplit('@').next().unwrap_or_default()
    }
}

/// The scheme, if there is one, and what follows it.
pub fn split_scheme(text: &str) -> (Option<&str>, &str) {
    text.split_once("://").map_or((None, text), |(scheme, rest)| (Some(scheme), rest))
}

/// Whether this is a URL, and not a directory or a bare name.
pub fn is_url(text: &str) -> bool {
    split_scheme(text).0.is_some()
}

/// Whether this is an `http` or `https` URL.
pub fn is_http(text: &str) -> bool {
    matches!(split_scheme(text).0, Some("http" | "https"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_login_or_a_path_is_never_taken_for_the_host() {
        for (text, scheme, host, path) in [
            ("https://ada:p@ss@a.example:80/b@c", Some("https"), "a.example:80", "/b@c"),
            ("a.example", None, "a.example", ""),
            ("/srv/my site", None, "", "/srv/my site"),
        ] {
            let address = Address::split(text);
            assert_eq!((address.scheme, address.host(), address.path), (scheme, host, path));
        }
        assert!(!is_http("javascript:http://a"));
    }
}
