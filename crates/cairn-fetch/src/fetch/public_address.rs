//! Definitions name public places only.
//!
//! A definition is a stranger's text. It must not make this machine ask its own services,
//! its neighbours, or a cloud's metadata, whether by address, by a name that leads there,
//! or by a redirect. Places that the user names (`DEBIAN_MIRROR`, `mirrors.tsv`,
//! `CAIRN_SOURCES`, a proxy) may be anywhere.

use super::AttemptError;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, ToSocketAddrs};
use ureq::Error;
use ureq::config::Config;
use ureq::http::Uri;
use ureq::unversioned::resolver::{DefaultResolver, ResolvedSocketAddrs, Resolver};
use ureq::unversioned::transport::NextTimeout;

/// Whether an address is of this machine or its own networks.
pub(super) fn is_private_address(address: IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => is_private_address_v4(address),
        IpAddr::V6(address) => {
            let [first, second, ..] = address.segments();
            let local = address.is_loopback() || address.is_unspecified() || address.is_unique_local();
            local
                || address.is_unicast_link_local()
                || embedded(address, first, second).is_some_and(is_private_address_v4)
        }
    }
}

fn is_private_address_v4(address: Ipv4Addr) -> bool {
    let [first, second, ..] = address.octets();
    // 100.64.0.0/10 is shared by a provider's customers, and used by private overlays.
    let shared = first == 100 && (64..128).contains(&second);
    first == 0 || address.is_loopback() || address.is_private() || address.is_link_local() || shared
}

/// The IPv4 address that an IPv6 one stands for: mapped (`::ffff:`), by NAT64 (`64:ff9b::`) or 6to4 (`2002:`).
fn embedded(address: Ipv6Addr, first: u16, second: u16) -> Option<Ipv4Addr> {
    let bytes = address.octets();
    let at = |start: usize| Ipv4Addr::new(bytes[start], bytes[start + 1], bytes[start + 2], bytes[start + 3]);
    match (first, second) {
        (0x2002, _) => Some(at(2)),
        (0x64, 0xff9b) => Some(at(12)),
        _ => address.to_ipv4(),
    }
}

/// The host that was refused.
#[derive(Debug, thiserror::Error)]
#[error("{0} is an address of this machine or a private network")]
pub(super) struct PrivateAddress(pub String);

/// Resolves names, without the addresses that only the user may name.
#[derive(Debug)]
pub(super) struct PublicResolver {
    names: DefaultResolver,
    is_private_address: fn(IpAddr) -> bool,
}

impl PublicResolver {
    pub(super) fn new(is_private_address: fn(IpAddr) -> bool) -> PublicResolver {
        PublicResolver { names: DefaultResolver::default(), is_private_address }
    }
}

impl Resolver for PublicResolver {
    fn resolve(
        &self,
        uri: &Uri,
        config: &Config,
        timeout: NextTimeout,
    ) -> Result<ResolvedSocketAddrs, Error> {
        let found = self.names.resolve(uri, config, timeout)?;
        if config.proxy().is_some_and(|proxy| proxy.uri() == uri) {
            return Ok(found);
        }
        let mut kept = self.empty();
        found
            .iter()
            .filter(|address| !(self.is_private_address)(address.ip()))
            .for_each(|address| kept.push(*address));
        if kept.is_empty() {
            return Err(Error::Other(Box::new(PrivateAddress(uri.host().unwrap_or_default().to_owned()))));
        }
        Ok(kept)
    }
}

/// Refuses a host that says by itself where it is: what a proxy is asked for is not resolved here.
pub(super) fn refuse_private(uri: &Uri, is_private_address: fn(IpAddr) -> bool) -> Result<(), AttemptError> {
    let host = uri.host().unwrap_or_default();
    let bare = host.trim_matches(['[', ']']).trim_end_matches('.');
    let last = bare.rsplit('.').next().unwrap_or_default();
    // `127.1` and `0x7f000001` are addresses, too, to whoever resolves them.
    let is_address = bare.contains(':') || last.starts_with(|c: char| c.is_ascii_digit());
    let leads_inward =
        || (bare, 0).to_socket_addrs().is_ok_and(|mut at| at.any(|at| is_private_address(at.ip())));
    if last.eq_ignore_ascii_case("localhost") || (is_address && leads_inward()) {
        return Err(AttemptError::PrivateAddress(host.to_owned()));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_of_this_machine_and_private_networks_are_known_in_every_spelling() {
        let refused = |host: &str| {
            let uri = format!("http://{host}:8080/x").parse().expect("an address");
            refuse_private(&uri, is_private_address).is_err()
        };
        for host in [
            "localhost",
            "a.LocalHost.",
            "127.0.0.1",
            "127.1",
            "2130706433",
            "0x7f000001",
            "0.0.0.0",
            "10.1.2.3",
            "172.31.0.1",
            "192.168.1.1",
            "169.254.169.254",
            "100.64.0.1",
            "[::1]",
            "[::]",
            "[fd00::1]",
            "[fe80::1]",
            "[::ffff:10.0.0.1]",
            "[64:ff9b::7f00:1]",
            "[2002:7f00:1::]",
        ] {
            assert!(refused(host), "{host}");
        }
        for host in
            ["192.0.2.1", "172.32.0.1", "100.128.0.1", "[2001:db8::1]", "localhost.example", "10.example"]
        {
            assert!(!refused(host), "{host}");
        }
    }
}
