//! `--remote ADDRESS`: packages are built by other machines, behind the Remote Execution API.
//!
//! ```text
//! Engine ──Order──> Farm ──job──> cairn-remote ──> server ──> cairn worker, on some machine
//!                    └── image <── its blobs, each hashed again
//! ```
//!
//! One job builds one package: its definition, its sources and the images that it needs go there,
//! its image comes back. Owners, modes and links are inside the layers, so no server changes them.

pub mod worker;

use crate::record::BuildRecord;
use crate::steps::Key;
use crate::workers::{Order, Workers};
use cairn_core::digest::{self, Digest};
use cairn_core::failure::{Failure, Result, doing};
use cairn_core::image::Image;
use cairn_core::json::Value;
use cairn_core::layout;
use cairn_core::plan::ImageRef;
use cairn_core::store::Store;
use cairn_core::text::lossy;
use cairn_core::tree::FileKind;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex};

/// Packages that are asked for at once: the server has a queue, and knows its machines.
pub const JOBS: usize = 64;

/// How to use a server.
pub struct Settings<'a> {
    pub address: &'a str,
    /// CPUs that each build sees; 0 means all that its worker has.
    pub cpus: u32,
    /// Seconds after which the server stops a build; 0 leaves that to the server.
    pub timeout: u32,
    /// `NAME=VALUE` for each request.
    pub headers: Vec<String>,
    /// Send the token and the headers even without TLS.
    pub insecure: bool,
}

/// Who waits for an answer, by the number of the job.
type Waiting = Arc<Mutex<BTreeMap<i64, Sender<Value>>>>;

pub struct Farm {
    store: Arc<Store>,
    /// Ends when this is closed.
    client: Mutex<ChildStdin>,
    process: Mutex<Child>,
    waiting: Waiting,
    next: AtomicI64,
    worker: Program,
    timeout: u32,
    cpus: u32,
}

/// What the worker runs: every job gets it.
struct Program {
    path: PathBuf,
    hash: Digest,
    size: u64,
}

impl Farm {
    pub fn open(settings: &Settings<'_>, store: Arc<Store>) -> Result<Farm> {
        let worker = program("cairn-worker")?;
        let file = File::open(&worker).map_err(doing(format!("open {}", worker.display())))?;
        let (hash, size) =
            digest::copy(file, io::sink()).map_err(doing(format!("read {}", worker.display())))?;
        let mut process = Command::new(program("cairn-remote")?)
            .arg(settings.address)
            .env("CAIRN_REMOTE_HEADERS", settings.headers.join("\n"))
            .envs(settings.insecure.then_some(("CAIRN_REMOTE_INSECURE", "1")))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .map_err(doing("start cairn-remote"))?;
        let client = process.stdin.take().expect("it was asked for");
        let mut answers = BufReader::new(process.stdout.take().expect("it was asked for")).lines();
        let first = answers.next().and_then(Result::ok).unwrap_or_default();
        let first = Value::parse(first.as_bytes()).unwrap_or(Value::Null);
        if first.get("ready").is_none() {
            let why = first.text("error").unwrap_or("cairn-remote does not start");
            return Err(Failure::failed("packages cannot be built remotely")
                .cause(why)
                .hint("docs/guides/farm.md"));
        }
        let waiting: Waiting = Arc::default();
        let told = waiting.clone();
        std::thread::spawn(move || {
            for line in answers.map_while(Result::ok) {
                let Ok(answer) = Value::parse(line.as_bytes()) else { continue };
                let Some(id) = answer.number("id") else { continue };
                if let Some(who) = told.lock().expect("no panic while it is held").get(&id) {
                    let _ = who.send(answer);
                }
            }
            // Nobody waits for a program that is gone.
            told.lock().expect("no panic while it is held").clear();
        });
        Ok(Farm {
            store,
            client: Mutex::new(client),
            process: Mutex::new(process),
            waiting,
            next: AtomicI64::new(1),
            worker: Program { path: worker, hash, size },
            cpus: settings.cpus,
            timeout: settings.timeout,
        })
    }

    fn send(&self, job: &Value) -> Result<(), String> {
        let mut client = self.client.lock().expect("no panic while it is held");
        writeln!(client, "{}", job.compact()).map_err(|e| format!("cairn-remote does not listen: {e}"))
    }
}

impl Drop for Farm {
    fn drop(&mut self) {
        // What the server has begun, it goes on with.
        let mut process = self.process.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
        let _ = process.kill();
        let _ = process.wait();
    }
}

impl Workers for Farm {
    fn build(&self, order: &Order<'_>) -> Result<Option<Image>, String> {
        // An image that is named by its digest is on this machine, whoever made it.
        if order.package.needs.images.keys().any(|image| matches!(image, ImageRef::Digest { .. })) {
            return Ok(None);
        }
        let tmp = self.store.tmp_dir().map_err(|e| e.to_string())?;
        let inputs = Inputs::of(self, order, tmp.path())?;
        let id = self.next.fetch_add(1, Ordering::Relaxed);
        // Where an earlier cairn was ended, its order may still be in work.
        let operation = Key::of("remote operation", &order.definition);
        let before: Option<String> = self.store.get_parsed(&operation).unwrap_or_default();
        let to = tmp.path().join("out");
        let (name, cpus, definition) =
            (order.package.name.as_str(), self.cpus.to_string(), order.definition.to_string());
        let command = ["./cairn", "worker", name, &cpus, &definition];
        let mut job = vec![
            ("id", Value::from(id)),
            ("command", Value::strings(command)),
            ("inputs", Value::Array(inputs.0)),
            ("output", worker::OUT.into()),
            ("to", to.to_string_lossy().into_owned().into()),
            ("seconds", i64::from(self.timeout).into()),
            ("no_cache", order.no_cache.into()),
        ];
        if let Some(before) = before.filter(|before| !before.is_empty() && !order.no_cache) {
            job.push(("operation", before.into()));
        }
        let (sender, receiver) = channel();
        self.waiting.lock().expect("no panic while it is held").insert(id, sender);
        self.send(&Value::object(job))?;
        let answer = self.wait(id, &receiver, &operation);
        self.waiting.lock().expect("no panic while it is held").remove(&id);
        let answer = answer?;
        let text = |name: &str| answer.text(name).unwrap_or_default();
        if answer.get("exit").is_none() {
            // What the server lost, this machine can still build.
            let damaged = answer.get("damaged") == Some(&Value::Bool(true));
            return if damaged { Ok(None) } else { Err(text("error").to_owned()) };
        }
        if text("text").contains(worker::DAMAGED) {
            return Ok(None);
        }
        if answer.number("exit") != Some(0) {
            return Err(format!("the remote build failed\n{}", text("text").trim_end()));
        }
        self.import(order, &to).map(Some)
    }
}

impl Farm {
    /// The last answer; remembers on the way what the server calls the job.
    fn wait(&self, id: i64, answers: &Receiver<Value>, key: &Digest) -> Result<Value, String> {
        loop {
            let answer =
                answers.recv().map_err(|_| format!("cairn-remote exited before job {id} finished"))?;
            match answer.text("operation") {
                // Without it a later cairn starts the job again, which is only slower.
                Some(name) => drop(self.store.put_step(key, name.as_bytes())),
                None => {
                    let _ = self.store.put_step(key, b"");
                    return Ok(answer);
                }
            }
        }
    }

    /// Nothing is believed but the hashes: the worker says which image it is, and of what.
    fn import(&self, order: &Order<'_>, out: &Path) -> Result<Image, String> {
        let record =
            fs::read(out.join(worker::RECORD)).map_err(|e| format!("the worker sent no record: {e}"))?;
        let record = BuildRecord::decode(&record).ok_or("the worker sent a record that cannot be read")?;
        if record.definition != order.definition {
            return Err("the worker built a different definition from the one that was sent".to_owned());
        }
        layout::import(&self.store, out, &record.image).map_err(|e| e.to_string())
    }
}

/// `name` beside this program, or in PATH.
fn program(name: &str) -> Result<PathBuf> {
    let beside = std::env::current_exe().ok().map(|program| program.with_file_name(name));
    let path = std::env::var_os("PATH").unwrap_or_default();
    let mut places =
        beside.into_iter().chain(std::env::split_paths(&path).map(|directory| directory.join(name)));
    places.find(|place| place.is_file()).ok_or_else(|| {
        Failure::failed(format!("{name} is missing, which --remote needs"))
            .hint("make remote    # in a clone of cairn")
    })
}

/// The files of a job, in the words of `cairn-remote`.
struct Inputs(Vec<Value>);

impl Inputs {
    fn of(farm: &Farm, order: &Order<'_>, tmp: &Path) -> Result<Inputs, String> {
        let mut inputs = Inputs(Vec::new());
        inputs.add("cairn", &farm.worker.path, &farm.worker.hash, farm.worker.size, true);
        let package = order.package;
        let directory = format!("{}/{}", worker::PACKAGES, package.name);
        inputs.text(&format!("{directory}/Containerfile"), &package.dir.join("Containerfile"), false)?;
        let mut rest = Vec::new();
        for entry in package.files.iter().filter(|entry| entry.path != "Containerfile") {
            match &entry.kind {
                FileKind::File { executable, .. } => {
                    inputs.text(
                        &format!("{directory}/{}", entry.path),
                        &package.dir.join(&entry.path),
                        *executable,
                    )?;
                }
                // Servers treat these in different ways: the worker makes them.
                FileKind::Link { target } => rest.push(Value::strings([&entry.path, target])),
                FileKind::EmptyDir => rest.push(Value::strings([&entry.path])),
            }
        }
        let write = |name: &str, text: &str| {
            let path = tmp.join(name);
            fs::write(&path, text).map_err(|e| format!("{}: {e}", path.display())).map(|()| path)
        };
        inputs.text(worker::REST, &write("rest", &Value::Array(rest).compact())?, false)?;
        if order.no_cache {
            // Servers may merge equal actions even when told to skip their cache.
            inputs.text("nonce", &write("nonce", &format!("{:?}", std::time::SystemTime::now()))?, false)?;
        }
        let mut records = String::new();
        for (name, built) in order.needs {
            let stub = format!("{}/{name}/Containerfile", worker::PACKAGES);
            inputs.text(&stub, &write("stub", "FROM scratch\n")?, false)?;
            records += &lossy(&built.record.encode());
            let record = &built.record;
            for blob in [record.image, record.config].iter().chain(&record.layers) {
                let size = farm
                    .store
                    .blob_size(blob)
                    .ok_or_else(|| format!("{blob} of {name} is not in the store"))?;
                let path = format!("blobs/sha256/{}", blob.hex());
                inputs.add(&path, &farm.store.blob_path(blob), blob, size, false);
            }
        }
        inputs.text(worker::NEEDS, &write("needs", &records)?, false)?;
        for (&hash, source) in &package.needs.sources {
            let path = order.sources.fetch(&source.url, &hash, &mut |_, _| {}).map_err(|e| e.message)?;
            let size = fs::metadata(&path).map_err(|e| format!("{}: {e}", path.display()))?.len();
            inputs.add(&format!("{}/{}", worker::SOURCES, hash.hex()), &path, &hash, size, false);
        }
        Ok(inputs)
    }

    /// A small file, hashed now.
    fn text(&mut self, path: &str, file: &Path, executable: bool) -> Result<(), String> {
        let bytes = fs::read(file).map_err(|e| format!("{}: {e}", file.display()))?;
        self.add(path, file, &Digest::of(&bytes), bytes.len() as u64, executable);
        Ok(())
    }

    fn add(&mut self, path: &str, file: &Path, hash: &Digest, size: u64, executable: bool) {
        let mut members = vec![
            ("path", Value::from(path)),
            ("file", file.to_string_lossy().into_owned().into()),
            ("hash", hash.to_string().into()),
            ("size", size.cast_signed().into()),
        ];
        members.extend(executable.then_some(("executable", true.into())));
        self.0.push(Value::object(members));
    }
}
