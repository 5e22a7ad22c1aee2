//! Downloads from published directories and public registries. Nothing that arrives is believed.

use cairn_evidence::client::{Publishers, Transport};
use cairn_evidence::{Download, index, pins};
use cairn_format::index::{Descriptor, INDEX_TYPE, MANIFEST_TYPE};
use cairn_format::json::Value;
use cairn_format::reference::url;
use cairn_format::url::{Address, is_url};
use cairn_format::{Digest, Name, Report, write_whole};
use flate2::read::GzDecoder;
use std::fs::File;
use std::io::Read;
use std::path::PathBuf;
use std::time::Duration;
use ureq::Agent;
use ureq::tls::{Certificate, RootCerts, TlsConfig};

/// The largest bundle of signatures, compressed or not.
const MAX_BUNDLE: u64 = 512 << 20;
const MAX_DOCUMENT: u64 = 4 << 20;
const SILENCE: Option<Duration> = Some(Duration::from_secs(30));

type Result<T> = std::result::Result<T, String>;

pub struct Web {
    agent: Agent,
    /// The indexes that were downloaded, for use offline.
    indexes: PathBuf,
}

impl Web {
    pub fn new(indexes: PathBuf) -> Web {
        // Where the system has no list of authorities, as in many containers, Mozilla's is built in.
        let system = rustls_native_certs::load_native_certs().certs;
        let own = system.iter().map(|certificate| Certificate::from_der(certificate).to_owned());
        let roots = if system.is_empty() { RootCerts::WebPki } else { own.into() };
        let config = Agent::config_builder()
            .tls_config(TlsConfig::builder().root_certs(roots).build())
            .timeout_connect(SILENCE)
            .timeout_per_read(SILENCE)
            .timeout_global(Some(Duration::from_secs(900)))
            .http_status_as_error(false)
            .user_agent(concat!("cairn-verify/", env!("CARGO_PKG_VERSION")));
        Web { agent: config.build().into(), indexes }
    }

    /// What a registry, or a published directory that acts as one, serves for a tag or a digest.
    pub fn manifest(&self, repository: &str, tag: &str) -> Result<Vec<u8>> {
        self.get(&api(repository, &format!("manifests/{tag}")), MAX_DOCUMENT)
    }

    /// The layer that `cairn push` puts the signatures in.
    fn evidence_layer(&self, place: &str) -> Result<Vec<u8>> {
        let repository = format!("{place}/cairn-evidence");
        let manifest = Value::parse(&self.manifest(&repository, "latest")?).ok();
        let layer = manifest
            .and_then(|manifest| Descriptor::read(manifest.get("layers")?.as_array()?.first()?).digest());
        let layer = layer.ok_or("cairn-evidence is not what cairn push writes")?;
        self.get(&api(&repository, &format!("blobs/{layer}")), MAX_BUNDLE)
    }

    /// A file or a URL.
    fn get(&self, location: &str, limit: u64) -> Result<Vec<u8>> {
        if !is_url(location) {
            // Opening a pipe would wait for ever.
            let file = Some(location)
                .filter(|path| PathBuf::from(path).is_file())
                .and_then(|path| File::open(path).ok());
            return read(file.ok_or(format!("there is no file {location}"))?, limit);
        }
        let request =
            || self.agent.get(location).header("Accept", format!("{INDEX_TYPE}, {MANIFEST_TYPE}, */*"));
        let mut response = request().call().map_err(|why| why.to_string())?;
        let challenge = response.headers().get("www-authenticate").and_then(|value| value.to_str().ok());
        if let Some(token) = challenge.and_then(|challenge| self.token(challenge, location)) {
            let request = request().header("Authorization", format!("Bearer {token}"));
            response = request.call().map_err(|why| why.to_string())?;
        }
        if !response.status().is_success() {
            return Err(format!("{location}: {}", response.status()));
        }
        read(response.into_body().into_reader(), limit)
    }

    /// Most registries give even public images only to those who first ask for a token.
    fn token(&self, challenge: &str, location: &str) -> Option<String> {
        let parameter =
            |name| challenge.strip_prefix("Bearer ")?.split_once(&format!("{name}=\""))?.1.split('"').next();
        // A server must not be able to send this client to another machine's plain HTTP port.
        let is_safe = |realm: &&str| {
            realm.starts_with("https://") || Address::split(realm).host() == Address::split(location).host()
        };
        let query = ["service", "scope"].into_iter().filter_map(|name| Some((name, parameter(name)?)));
        let answer = self.agent.get(parameter("realm").filter(is_safe)?).query_pairs(query).call().ok()?;
        let answer = Value::parse(&read(answer.into_body().into_reader(), MAX_DOCUMENT).ok()?).ok()?;
        Some(answer.get("token").or(answer.get("access_token"))?.as_str()?.to_owned())
    }
}

impl Transport for Web {
    type Store = Web;

    fn evidence(web: &Web, place: &str, cached: Option<Vec<u8>>, _: &dyn Report) -> Result<Vec<u8>> {
        let sum = || web.get(&format!("{place}/evidence.sha256"), 100).unwrap_or_default();
        if let Some(cached) =
            cached.filter(|cached| is_url(place) && sum().trim_ascii() == Digest::of(cached).hex().as_bytes())
        {
            return Ok(cached);
        }
        let unpack = |packed: Vec<u8>| read(GzDecoder::new(&packed[..]), MAX_BUNDLE);
        match web.get(&format!("{place}/evidence.gz"), MAX_BUNDLE).and_then(unpack) {
            Err(why) if is_url(place) => web
                .evidence_layer(place)
                .and_then(unpack)
                .map_err(|other| format!("{why}; as a registry: {other}")),
            result => result,
        }
    }

    fn index(from: &Publishers<'_, Web>, name: &str, digest: Digest) -> Option<Vec<u8>> {
        let repository = pins::repository(name);
        let package = pins::package(&repository)?;
        let address = [package.to_string(), package.flat()]
            .iter()
            .find_map(|end| repository.strip_suffix(&format!("/{end}")))?;
        index(from, &from.places(address), &package, digest)
    }
}

/// The document with this digest, if it is an index.
pub fn index(
    from: &Publishers<'_, Web>,
    places: &[String],
    package: &Name,
    digest: Digest,
) -> Option<Vec<u8>> {
    let (web, is_it) =
        (from.store, |bytes: &Vec<u8>| Digest::of(bytes) == digest && index::read(bytes).is_some());
    let kept = web.indexes.join(digest.hex());
    let mut locations = vec![kept.display().to_string()];
    for place in places.iter().filter(|_| from.download != Download::Never) {
        locations.push(format!("{place}/blobs/sha256/{}", digest.hex()));
        let repositories = [package.to_string(), package.flat()].into_iter().filter(|_| is_url(place));
        locations
            .extend(repositories.map(|path| api(&format!("{place}/{path}"), &format!("manifests/{digest}"))));
    }
    let document =
        locations.iter().find_map(|location| web.get(location, MAX_DOCUMENT).ok().filter(is_it))?;
    // If it cannot be kept, it is downloaded again next time.
    let _ = write_whole(&kept, &document);
    Some(document)
}

/// A URL of the registries' protocol.
fn api(repository: &str, rest: &str) -> String {
    let whole = url(repository);
    let Address { scheme, authority, path } = Address::split(&whole);
    let host = if authority == "docker.io" { "registry-1.docker.io" } else { authority };
    format!("{}://{host}/v2{}/{rest}", scheme.unwrap_or_default(), path.to_lowercase())
}

fn read(from: impl Read, limit: u64) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    match from.take(limit + 1).read_to_end(&mut bytes) {
        Ok(length) if length as u64 > limit => Err(format!("it has more than {limit} bytes")),
        Ok(_) => Ok(bytes),
        Err(why) => Err(why.to_string()),
    }
}
