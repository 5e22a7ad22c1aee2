//! All that decides what a RUN does, as plain data.
//!
//! ```text
//! RunRequest ──key()───> step key: the same request is never run twice
//!    └────to_sandbox()─> cairn_sandbox::Request: the same facts, with places on disk
//! ```
//!
//! What is not in here (the host's environment, users, names, network) cannot
//! reach the command. Two machines with equal requests and equal trees give equal
//! results, as far as the command itself does.

use std::fs::File;
use std::path::PathBuf;

use cairn_core::digest::Digest;
use cairn_core::plan::Account;
use cairn_core::plan::{InlineFile, SecretMount};
use cairn_core::platform::Platform;
use cairn_sandbox as sandbox;

use crate::chain::{Chain, Trees};
use crate::files::{self, users, view::View};
use crate::steps::Key;

/// Where here-documents of a RUN appear, as in BuildKit.
const PIPES: &str = "/dev/pipes";

/// One RUN.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RunRequest {
    /// The files it sees.
    pub chain: Chain,
    /// Program and arguments.
    pub argv: Vec<String>,
    /// The environment, in order, without what the sandbox adds.
    pub env: Vec<(String, String)>,
    /// Absolute.
    pub cwd: String,
    /// Who runs it.
    pub uid: u32,
    /// Who runs it.
    pub gid: u32,
    /// All groups of who runs it.
    pub groups: Vec<u32>,
    /// What is mounted, in order.
    pub mounts: Vec<Mount>,
    /// Where secrets appear. As in Docker, another value does not run the step again.
    pub secrets: Vec<SecretMount>,
    /// Here-documents that are files.
    pub files: Vec<InlineFile>,
    /// The result becomes a layer.
    pub layer: bool,
    /// It keeps the locale and time zone of its image, as in Docker.
    pub is_application: bool,
    /// It can reach other hosts.
    pub network: bool,
    pub platform: Platform,
}

/// What is mounted.
#[derive(Clone, Debug, PartialEq)]
pub enum Mount {
    /// Files of a chain, read-only.
    Tree {
        /// Whose files.
        chain: Chain,
        /// Absolute path in it.
        path: String,
        /// Absolute path inside.
        target: String,
    },
    /// A copy of files of a chain (or nothing), writable, thrown away afterwards.
    Scratch {
        /// Whose files; `None` is an empty directory.
        from: Option<(Chain, String)>,
        /// Permissions and owner of the directory, if it is an empty one.
        mode: u32,
        /// Owner of an empty one.
        owner: (u32, u32),
        /// Absolute path inside.
        target: String,
    },
    /// Memory.
    Tmpfs {
        /// Absolute path inside.
        target: String,
        /// Limit in bytes.
        size: Option<u64>,
    },
}

/// Places on disk for one run.
#[derive(Debug)]
pub struct Places {
    /// Receives what changes.
    pub upper: PathBuf,
    /// For overlayfs.
    pub work: PathBuf,
    /// What each [`Mount::Scratch`] binds, in order.
    pub scratch: Vec<PathBuf>,
    /// Takes the output.
    pub log: File,
}

/// What may differ between two runs that must give the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Circumstances {
    /// Processors that the command sees.
    pub cpus: u32,
    /// Host name, address layout and the like.
    pub conditions: sandbox::Conditions,
    /// Ceilings.
    pub limits: sandbox::Limits,
    /// The model that an emulator shows.
    pub emulated_cpu: &'static str,
}

impl Default for Circumstances {
    fn default() -> Self {
        Self {
            cpus: 1,
            emulated_cpu: crate::emulator::CPU,
            conditions: sandbox::Conditions::default(),
            limits: sandbox::Limits::default(),
        }
    }
}

impl RunRequest {
    /// A request by `user` in the files of `chain`, which `view` shows. It has no command yet.
    pub(super) fn by(
        user: &Account,
        chain: &Chain,
        view: &View,
        mut env: Vec<(String, String)>,
    ) -> Result<Self, files::Error> {
        let (uid, gid) = users::resolve(user, view)?;
        // As under runc, HOME comes from the image's /etc/passwd unless the definition sets it.
        if !env.iter().any(|(name, _)| name == "HOME") {
            env.push(("HOME".to_owned(), users::home(uid, view)?));
        }
        Ok(Self {
            chain: chain.clone(),
            env,
            uid,
            gid,
            groups: users::groups(user, gid, view)?,
            ..Self::default()
        })
    }
    /// Names the result. [`Circumstances`] are not in it: they must not matter.
    pub fn key(&self) -> Digest {
        let mut key = Key::new("run 2");
        key.list(&self.groups, |key, group| key.number(*group));
        key.digests(&self.chain.ids())
            .texts(&self.argv)
            .list(&self.env, |key, (name, value)| key.text(name).text(value))
            .text(&self.cwd)
            .number(self.uid)
            .number(self.gid)
            .list(&self.mounts, |key, mount| mount.add_to(key))
            .list(&self.files, |key, file| key.text(&file.name).bytes(&file.data))
            .number(self.layer)
            .platform(self.platform);
        if self.is_application {
            key.text("application").number(self.network);
        }
        for SecretMount { id, target, env, required, mode, owner } in &self.secrets {
            key.text(id).text(target.as_deref().unwrap_or_default()).text(env.as_deref().unwrap_or_default());
            key.number(*required).number(*mode).number(owner.0).number(owner.1);
        }
        key.finish()
    }

    /// The request to the sandbox.
    pub fn to_sandbox(
        &self,
        trees: &Trees,
        places: Places,
        circumstances: &Circumstances,
    ) -> sandbox::Request {
        let mut scratch = places.scratch.iter();
        let mut mounts: Vec<sandbox::Mount> = Vec::new();
        for mount in &self.mounts {
            mounts.push(match mount {
                Mount::Tree { chain, path, target } => sandbox::Mount::Tree {
                    lower: trees.lower(chain),
                    path: path.clone(),
                    target: target.clone(),
                },
                Mount::Scratch { target, .. } => sandbox::Mount::Bind {
                    source: scratch.next().expect("one place for each such mount").clone(),
                    target: target.clone(),
                    read_only: false,
                },
                Mount::Tmpfs { target, size } => {
                    sandbox::Mount::Tmpfs { target: target.clone(), size: *size }
                }
            });
        }
        mounts.extend(self.files.iter().map(|file| sandbox::Mount::File {
            data: file.data.clone(),
            mode: 0o755,
            owner: (0, 0),
            target: format!("{PIPES}/{}", file.name),
        }));
        if self.network {
            mounts.extend(sandbox::resolver_files());
        }
        sandbox::Request {
            lower: trees.lower(&self.chain),
            upper: places.upper,
            work: places.work,
            below: sandbox::LowerMetadata::default(),
            argv: self.argv.clone(),
            env: self.env.clone(),
            cwd: self.cwd.clone(),
            uid: self.uid,
            gid: self.gid,
            groups: self.groups.clone(),
            mounts,
            cpus: circumstances.cpus,
            network: self.network,
            emulation: None,
            fixed_locale: !self.is_application,
            limits: circumstances.limits.clone(),
            log: Some(places.log),
            masked: Vec::new(),
            terminal: None,
            conditions: circumstances.conditions.clone(),
        }
    }
}

impl Mount {
    /// Absolute path inside.
    pub fn target(&self) -> &str {
        match self {
            Self::Tree { target, .. } | Self::Scratch { target, .. } | Self::Tmpfs { target, .. } => target,
        }
    }

    fn add_to<'k>(&self, key: &'k mut Key) -> &'k mut Key {
        match self {
            Self::Tree { chain, path, target } => {
                key.text("tree").digests(&chain.ids()).text(path).text(target)
            }
            Self::Scratch { from, mode, owner, target } => {
                key.text("scratch").text(target).number(*mode).number(owner.0).number(owner.1);
                if let Some((chain, path)) = from {
                    key.digests(&chain.ids()).text(path);
                }
                key
            }
            Self::Tmpfs { target, size } => {
                key.text("tmpfs").text(target).number(size.map_or(0, |size| size + 1))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chain::Tree;

    fn request() -> RunRequest {
        RunRequest {
            chain: Chain::default(),
            argv: vec!["/bin/true".into()],
            env: vec![("A".into(), "b".into())],
            cwd: "/".into(),
            uid: 0,
            gid: 0,
            groups: Vec::new(),
            mounts: Vec::new(),
            files: Vec::new(),
            layer: false,
            secrets: Vec::new(),
            is_application: false,
            network: false,
            platform: Platform::Amd64,
        }
    }

    #[test]
    fn every_field_that_decides_the_result_changes_the_key() {
        let plain = request();
        let mut chain = Chain::default();
        chain.push(Tree { id: Digest::of(b"t"), plain: true });
        let tmpfs = |size| Mount::Tmpfs { target: "/t".into(), size };
        let file = InlineFile { name: "EOF".into(), data: b"x".to_vec() };
        let others = [
            RunRequest { chain: chain.clone(), ..request() },
            RunRequest { argv: vec!["/bin/false".into()], ..request() },
            RunRequest { argv: vec!["/bin/true".into(), String::new()], ..request() },
            RunRequest { env: vec![("Ab".into(), String::new())], ..request() },
            RunRequest { env: Vec::new(), ..request() },
            RunRequest { cwd: "/tmp".into(), ..request() },
            RunRequest { uid: 1, ..request() },
            RunRequest { gid: 1, ..request() },
            RunRequest { groups: vec![1], ..request() },
            RunRequest { mounts: vec![tmpfs(None)], ..request() },
            RunRequest { mounts: vec![tmpfs(Some(0))], ..request() },
            RunRequest { files: vec![file], ..request() },
            RunRequest { layer: true, ..request() },
        ];
        let mut keys: Vec<Digest> = others.iter().map(RunRequest::key).collect();
        keys.push(plain.key());
        keys.sort();
        keys.dedup();
        assert_eq!(keys.len(), others.len() + 1);
        assert_eq!(plain.key(), request().key());
    }
}
