//! Proxies, as the environment names them.
//!
//! `http_proxy` and `https_proxy` are for addresses that begin so, `all_proxy` for both, and
//! where only the other one is set, it serves, too. `no_proxy` lists what is asked directly:
//! `host`, `.domain`, `192.0.2.0/24` or `*`. Upper case counts as well.
//!
//! An HTTP proxy is asked for `http://` addresses by their whole name, since many allow a
//! tunnel (`CONNECT`) to the port of HTTPS only:
//!
//! ```text
//! GET http://deb.example/debian/x HTTP/1.1
//! ```

use super::AttemptError;
use std::net::IpAddr;
use ureq::http::Uri;
use ureq::unversioned::transport::{
    Buffers, ConnectionDetails, Connector, DefaultConnector, NextTimeout, TcpConnector, Transport,
};
use ureq::{Error, Proxy, ProxyProtocol};

/// What the environment says.
#[derive(Debug, Default)]
pub(super) struct Proxies {
    /// Variable and value.
    http: Option<(String, String)>,
    https: Option<(String, String)>,
    direct: Vec<String>,
}

impl Proxies {
    pub(super) fn read(variable: impl Fn(&str) -> Option<String>) -> Proxies {
        let one = |name: &str| {
            let names = [name.to_owned(), name.to_uppercase()];
            let set = names.into_iter().filter_map(|name| Some((variable(&name)?, name)));
            set.map(|(value, name)| (name, value)).find(|(_, value)| !value.trim().is_empty())
        };
        let (http, https, all) = (one("http_proxy"), one("https_proxy"), one("all_proxy"));
        let first = |choice: [&Option<(String, String)>; 3]| choice.into_iter().flatten().next().cloned();
        let direct = one("no_proxy").map(|(_, list)| list).unwrap_or_default();
        Proxies {
            http: first([&http, &all, &https]),
            https: first([&https, &all, &http]),
            direct: direct
                .split([',', ' '])
                .map(str::trim)
                .filter(|one| !one.is_empty())
                .map(str::to_owned)
                .collect(),
        }
    }

    /// The proxy for an address, if it has one.
    pub(super) fn of(&self, uri: &Uri) -> Result<Option<Proxy>, AttemptError> {
        let host = uri.host().unwrap_or_default().trim_matches(['[', ']']);
        let set = if uri.scheme_str() == Some("https") { &self.https } else { &self.http };
        let Some((name, value)) = set else { return Ok(None) };
        if self.direct.iter().any(|entry| covers(entry, host)) {
            return Ok(None);
        }
        let proxy = Proxy::new(value.trim()).map_err(|_| AttemptError::Proxy(name.clone()))?;
        if proxy.protocol() == ProxyProtocol::Https && !cfg!(feature = "https") {
            return Err(AttemptError::NoHttps);
        }
        Ok(Some(proxy))
    }
}

/// Whether an entry of `no_proxy` means this host.
fn covers(entry: &str, host: &str) -> bool {
    if let (Some((net, bits)), Ok(host)) = (entry.split_once('/'), host.parse::<IpAddr>()) {
        return net.parse().ok().zip(bits.parse().ok()).is_some_and(|(net, bits)| is_in(host, net, bits));
    }
    let name = entry.trim_start_matches('*').trim_start_matches('.').to_lowercase();
    let host = host.to_lowercase();
    entry == "*" || host.strip_suffix(&name).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
}

fn is_in(host: IpAddr, net: IpAddr, bits: u32) -> bool {
    let (host, net, length) = match (host, net) {
        (IpAddr::V4(host), IpAddr::V4(net)) => (host.to_bits().into(), net.to_bits().into(), 32),
        (IpAddr::V6(host), IpAddr::V6(net)) => (host.to_bits(), net.to_bits(), 128),
        _ => return false,
    };
    let differ: u128 = host ^ net;
    bits <= length && differ.checked_shr(length - bits).unwrap_or(0) == 0
}

/// Connects as ureq does, but for `http://` through an HTTP proxy.
#[derive(Debug, Default)]
pub(super) struct Route {
    usual: DefaultConnector,
    tcp: TcpConnector,
}

impl Connector for Route {
    type Out = Box<dyn Transport>;

    fn connect(
        &self,
        details: &ConnectionDetails<'_>,
        before: Option<()>,
    ) -> Result<Option<Self::Out>, Error> {
        let plain = details.uri.scheme_str() == Some("http");
        let proxy = details.config.proxy().filter(|proxy| plain && proxy.protocol() == ProxyProtocol::Http);
        let Some(proxy) = proxy else { return self.usual.connect(details, before) };
        let addrs = details.resolver.resolve(proxy.uri(), details.config, details.timeout)?;
        let to_proxy = ConnectionDetails {
            uri: proxy.uri(),
            addrs,
            config: details.config,
            request_level: details.request_level,
            resolver: details.resolver,
            now: details.now,
            timeout: details.timeout,
            current_time: details.current_time.clone(),
            run_connector: details.run_connector.clone(),
            register_shutdown: details.register_shutdown.clone(),
        };
        let connected = self.tcp.connect(&to_proxy, before)?;
        let host = details
            .uri
            .authority()
            .map_or("", |authority| authority.as_str().rsplit('@').next().unwrap_or_default());
        let wrap = |inner| {
            let whole = Whole { inner, origin: format!("http://{host}"), allowed: authorization(proxy) };
            Box::new(whole) as Box<dyn Transport>
        };
        Ok(connected.map(wrap))
    }
}

/// The line by which a proxy knows its user.
fn authorization(proxy: &Proxy) -> String {
    let Some(user) = proxy.username() else { return String::new() };
    format!("Proxy-Authorization: {}\r\n", super::logins::basic(user, proxy.password().unwrap_or_default()))
}

/// Names the whole address in the first line of each request.
#[derive(Debug)]
struct Whole<T> {
    inner: T,
    /// `http://deb.example`
    origin: String,
    /// A further line, or nothing.
    allowed: String,
}

impl<T: Transport> Transport for Whole<T> {
    fn buffers(&mut self) -> &mut dyn Buffers {
        self.inner.buffers()
    }

    fn transmit_output(&mut self, amount: usize, timeout: NextTimeout) -> Result<(), Error> {
        let output = self.inner.buffers().output();
        let request = whole(&output[..amount], &self.origin, &self.allowed);
        let place =
            output.get_mut(..request.len()).ok_or(Error::LargeResponseHeader(request.len(), amount))?;
        place.copy_from_slice(&request);
        self.inner.transmit_output(request.len(), timeout)
    }

    fn await_input(&mut self, timeout: NextTimeout) -> Result<bool, Error> {
        self.inner.await_input(timeout)
    }

    fn is_open(&mut self) -> bool {
        self.inner.is_open()
    }
}

/// `GET /x …` as a proxy wants it. Requests have no body, so what is sent begins with one.
fn whole(request: &[u8], origin: &str, allowed: &str) -> Vec<u8> {
    let Some(rest) = request.strip_prefix(b"GET ") else { return request.to_vec() };
    let line = rest.windows(2).position(|end| end == b"\r\n").map_or(rest.len(), |at| at + 2);
    [b"GET ", origin.as_bytes(), &rest[..line], allowed.as_bytes(), &rest[line..]].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chosen(variables: &[(&str, &str)], url: &str) -> Option<String> {
        let value =
            |name: &str| variables.iter().find(|(n, _)| *n == name).map(|(_, value)| (*value).to_owned());
        let proxy = Proxies::read(value).of(&url.parse().expect("an address")).expect("a good proxy");
        proxy.map(|proxy| format!("{}:{}", proxy.host(), proxy.port()))
    }

    #[test]
    fn each_address_goes_through_the_proxy_that_is_set_for_it() {
        let both = [("http_proxy", "a.example:1"), ("HTTPS_PROXY", "http://b.example:2")];
        assert_eq!(chosen(&both, "http://x.example/").as_deref(), Some("a.example:1"));
        assert_eq!(chosen(&both, "https://x.example/").as_deref(), Some("b.example:2"));
        let one = [("https_proxy", " "), ("ALL_PROXY", "socks5://c.example")];
        assert_eq!(chosen(&one, "https://x.example/").as_deref(), Some("c.example:1080"));
        assert_eq!(chosen(&one[..1], "https://x.example/"), None);
    }

    #[test]
    fn what_no_proxy_names_is_asked_directly() {
        let variables = [
            ("http_proxy", "a.example:1"),
            ("no_proxy", "deb.example, .corp.example,192.0.2.0/24,2001:db8::/32"),
        ];
        for direct in
            ["deb.example", "x.deb.example", "CORP.example", "x.corp.example", "192.0.2.9", "[2001:db8::1]"]
        {
            assert_eq!(chosen(&variables, &format!("http://{direct}/")), None, "{direct}");
        }
        for other in ["example", "mydeb.example", "192.0.3.1", "[2001:db9::1]"] {
            assert!(chosen(&variables, &format!("http://{other}/")).is_some(), "{other}");
        }
        assert_eq!(chosen(&[("http_proxy", "a.example:1"), ("no_proxy", "*")], "http://x/"), None);
    }

    #[test]
    fn a_proxy_that_is_no_address_is_an_error_and_never_left_out() {
        let wrong = Proxies::read(|name| (name == "http_proxy").then(|| "gopher://x".to_owned()));
        let error = wrong.of(&"http://x.example/".parse().expect("an address")).expect_err("refused");
        assert!(error.to_string().contains("http_proxy"), "{error}");
    }

    #[test]
    fn a_proxy_reads_the_whole_address() {
        let sent =
            whole(b"GET /x HTTP/1.1\r\nHost: a\r\n\r\n", "http://a", "Proxy-Authorization: Basic eA==\r\n");
        let want = "GET http://a/x HTTP/1.1\r\nProxy-Authorization: Basic eA==\r\nHost: a\r\n\r\n";
        assert_eq!(String::from_utf8_lossy(&sent), want);
    }
}
