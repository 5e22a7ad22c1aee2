//! Whom HTTPS believes: the authorities that this machine's owner chose.
//!
//! A company that looks into its traffic adds its own to the system's list, and
//! `SSL_CERT_FILE` or `SSL_CERT_DIR` may name another. Where there is no list at all, as in
//! many containers, Mozilla's is built in. A source is believed by its hash either way.

use ureq::tls::{Certificate, RootCerts, TlsConfig};

pub(super) fn tls() -> TlsConfig {
    let found = rustls_native_certs::load_native_certs().certs;
    let roots = if found.is_empty() {
        RootCerts::WebPki
    } else {
        found.iter().map(|certificate| Certificate::from_der(certificate).to_owned()).into()
    };
    TlsConfig::builder().root_certs(roots).build()
}
