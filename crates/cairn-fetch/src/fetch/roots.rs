//! Whom HTTPS believes: the authorities that this machine's owner chose.
//!
//! A company that looks into its traffic adds its own to the system's list, and
//! `SSL_CERT_FILE` or `SSL_CERT_DIR` may name another. Where there is no list at all, as in
//! many containers, Mozilla's is built in. A source is believed by its hash either way.

use std::sync::LazyLock;

use ureq::http::Uri;
use ureq::tls::{Certificate, RootCerts, TlsConfig};
use ureq::{Proxy, ProxyProtocol};

static SYSTEM: LazyLock<TlsConfig> = LazyLock::new(read);

/// The system's list can consist of hundreds of files, so it is read only if a request uses TLS.
pub(super) fn for_request(uri: &Uri, proxy: Option<&Proxy>) -> TlsConfig {
    if uri.scheme_str() == Some("https")
        || proxy.is_some_and(|proxy| proxy.protocol() == ProxyProtocol::Https)
    {
        SYSTEM.clone()
    } else {
        TlsConfig::builder().root_certs(RootCerts::new_with_certs(&[])).build()
    }
}

fn read() -> TlsConfig {
    let found = rustls_native_certs::load_native_certs().certs;
    let roots = if found.is_empty() {
        RootCerts::WebPki
    } else {
        found.iter().map(|certificate| Certificate::from_der(certificate).to_owned()).into()
    };
    TlsConfig::builder().root_certs(roots).build()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn has_authorities(url: &'static str, proxy: Option<&str>) -> bool {
        let proxy = proxy.map(|proxy| Proxy::new(proxy).expect("a proxy"));
        let config = for_request(&Uri::from_static(url), proxy.as_ref());
        !matches!(config.root_certs(), RootCerts::Specific(list) if list.is_empty())
    }

    #[test]
    fn servers_and_proxies_that_use_tls_can_be_verified() {
        assert!(has_authorities("https://site.example", None));
        assert!(has_authorities("https://site.example", Some("http://proxy.example")));
        assert!(has_authorities("http://site.example", Some("https://proxy.example")));
        assert!(!has_authorities("http://site.example", Some("http://proxy.example")));
    }
}
