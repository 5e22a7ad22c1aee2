//! Whom HTTPS believes: the authorities that this machine's owner chose.
//!
//! A company that looks into its traffic adds its own to the system's list, and
//! `SSL_CERT_FILE` or `SSL_CERT_DIR` may name another. Where there is no list at all, as in
//! many containers, Mozilla's is built in. A source is believed by its hash either way.

use std::sync::LazyLock;

use ureq::tls::{Certificate, RootCerts, TlsConfig};

static TLS: LazyLock<TlsConfig> = LazyLock::new(read);

/// Starts to read the system's list in the background. It can consist of hundreds of files.
pub fn preload_certificates() {
    // If no thread can be started, the first download reads the list.
    let _ = std::thread::Builder::new().spawn(tls);
}

pub(super) fn tls() -> TlsConfig {
    TLS.clone()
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
