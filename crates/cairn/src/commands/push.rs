//! `cairn push REGISTRY`: finished images to any registry. skopeo carries them: it keeps digests, knows every
//! kind of login, and sends only the layers that the registry lacks. Where a tag has an image for another
//! platform already, it gets an index of both.

use crate::args::{Global, How, Push};
use crate::commands::publish::{Finished, finished, tags};
use crate::error::{Failure, Result, doing};
use crate::output::{Output, print_json};
use crate::session;
use cairn_core::digest::Digest;
use cairn_core::image::{MANIFEST_TYPE, MAX_DOCUMENT};
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::store::Store;
use cairn_publish::platforms;
use std::path::Path;
use std::process::Command;
use std::{fs, io};

pub fn run(global: &Global, args: &Push, output: Output) -> Result<()> {
    let registry = Registry::parse(&args.registry)?;
    let engine = session::engine(global, &How::default(), false, output)?;
    let Finished { here, built, missing } = finished(&engine, &args.packages)?;
    let tmp = engine.store.tmp_dir().map_err(doing("make a folder"))?;
    for name in &here {
        let record = &built[name].record;
        let failed = || doing::<layout::Error>(format!("push {name}"));
        let image = [(name.to_string(), record.image)];
        layout::folder(&engine.store, &image, tmp.path()).map_err(failed())?;
        let (os, architecture) = record.platform.split_once('/').unwrap_or(("linux", &record.platform));
        let platform = platforms::platform(os, architecture);
        for tag in tags(&record.version) {
            let to = format!("{}/{name}:{tag}", registry.place);
            output.note(&format!("{to} …"));
            let from = format!("{name}:latest");
            let mut entries = registry.others(&to, &platform)?;
            if entries.is_empty() {
                registry.take(&[], tmp.path(), &from, &to)?;
            } else {
                let alone = format!("{}/{name}@{}", registry.place, record.image);
                registry.take(&[], tmp.path(), &from, &alone)?;
                let manifest = engine.store.read_blob_small(&record.image, MAX_DOCUMENT as u64);
                let size = manifest.map_err(doing("read an image"))?.len();
                entries.push(platforms::entry(MANIFEST_TYPE, record.image, size, platform.clone()));
                registry.list(&engine.store, entries, &to)?;
            }
            if output.json {
                print_json(&Value::object([
                    ("event", Value::from("pushed")),
                    ("package", name.as_str().into()),
                    ("image", record.image.to_string().into()),
                    ("reference", to.into()),
                ]));
            } else {
                println!("{} {to}", record.image);
            }
        }
    }
    if missing > 0 {
        output.note(&format!("not built here: {missing}"));
    }
    Ok(())
}

struct Registry {
    /// HOST or HOST/PATH.
    place: String,
    https: bool,
}

impl Registry {
    fn parse(text: &str) -> Result<Registry> {
        let (scheme, place) = text.split_once("://").unwrap_or(("https", text));
        let place = place.trim_end_matches('/');
        if place.is_empty() || !matches!(scheme, "http" | "https" | "docker") {
            return Err(Failure::usage(format!("{text} is not a registry"))
                .hint("cairn push registry.example.org/team"));
        }
        Ok(Registry { place: place.to_owned(), https: scheme != "http" })
    }

    /// What the registry has under this tag for other platforms: entries of an index.
    fn others(&self, to: &str, ours: &Value) -> Result<Vec<Value>> {
        let at = format!("docker://{to}");
        let inspect = |options| self.skopeo(Path::new("."), "--tls-verify=false", options, &[&at]);
        let document = match inspect(&["inspect", "--raw"])? {
            Ok(document) => document,
            // Some registries refuse to speak of what is not there.
            Err(said)
                if ["unknown", "not found", "denied", "unauthorized"]
                    .iter()
                    .any(|word| said.contains(word)) =>
            {
                return Ok(Vec::new());
            }
            Err(said) => return Err(self.refused(to, &said)),
        };
        let config = inspect(&["inspect", "--config", "--raw"])?;
        let config = config.ok().and_then(|config| Value::parse(&config).ok());
        Ok(platforms::others(&document, config.as_ref(), ours))
    }

    /// Makes `to` an index of images that the registry has.
    fn list(&self, store: &Store, entries: Vec<Value>, to: &str) -> Result<()> {
        let failed = || doing::<io::Error>(format!("push {to}"));
        let tmp = store.tmp_dir().map_err(doing("make a folder"))?;
        let document = platforms::index(entries).compact();
        let blobs = tmp.path().join("blobs/sha256");
        fs::create_dir_all(&blobs).map_err(failed())?;
        let put = |path: &Path, text: &str| fs::write(path, text).map_err(failed());
        put(&blobs.join(Digest::of(document.as_bytes()).hex()), &document)?;
        put(&tmp.path().join("oci-layout"), r#"{"imageLayoutVersion":"1.0.0"}"#)?;
        put(&tmp.path().join("index.json"), &platforms::layout(document.as_bytes()).compact())?;
        self.take(&["--multi-arch=index-only"], tmp.path(), "latest", to)
    }

    /// Copies what is called `name` in the layout at `from`.
    fn take(&self, options: &[&str], from: &Path, name: &str, to: &str) -> Result<()> {
        let copy = [&["copy", "--quiet", "--preserve-digests"], options].concat();
        let places = [format!("oci:.:{name}"), format!("docker://{to}")];
        let ended = self.skopeo(from, "--dest-tls-verify=false", &copy, &[&places[0], &places[1]])?;
        ended.map(drop).map_err(|said| self.refused(to, &said))
    }

    fn refused(&self, to: &str, said: &str) -> Failure {
        let why = said.lines().last().unwrap_or("it does not say why");
        let failure = Failure::failed(format!("cannot push {to}")).cause(why);
        let host = self.place.split('/').next().unwrap_or_default();
        let refused = ["unauthorized", "denied", "authentication"].iter().any(|word| why.contains(word));
        let plain = why.contains("server gave HTTP response");
        match (refused, plain) {
            (true, _) => failure.hint(format!("skopeo login {host}")),
            (_, true) => failure.hint(format!("cairn push http://{}", self.place)),
            _ => failure,
        }
    }

    /// What skopeo prints in the folder `at`, or why it failed. `plain` is its option for a registry without HTTPS.
    fn skopeo(
        &self,
        at: &Path,
        plain: &str,
        command: &[&str],
        places: &[&str],
    ) -> Result<std::result::Result<Vec<u8>, String>> {
        let mut skopeo = Command::new("skopeo");
        // What is trusted here is this store's to say, not the policy for what skopeo pulls.
        skopeo.current_dir(at).arg("--insecure-policy").args(command);
        if !self.https {
            skopeo.arg(plain);
        }
        let ended = match skopeo.args(places).output() {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                return Err(Failure::failed("skopeo is not installed").hint("apt-get install skopeo"));
            }
            ended => ended.map_err(doing("run skopeo"))?,
        };
        let failed = || String::from_utf8_lossy(&ended.stderr).into_owned();
        Ok(if ended.status.success() { Ok(ended.stdout) } else { Err(failed()) })
    }
}
