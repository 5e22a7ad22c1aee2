//! Running arm64 programs on x86, through a `binfmt_misc` that only the sandbox has (Linux 6.7).
//!
//! ```text
//! /dev/.emulator/bin/qemu       read-only, so that no command can change the host's copy
//!                twins/         x86 programs that stand in for certain arm64 ones
//!                MODEL          a script: #!/dev/.emulator/bin/qemu -cpu
//! ```
//!
//! `binfmt_misc` cannot give qemu options, and a variable would be visible to commands. So the script is the
//! interpreter: the kernel puts its name, which is the CPU model, after `-cpu`.

use std::os::fd::OwnedFd;

use rustix::io::Errno;

use crate::{Emulation, Mount};

const PLACE: &str = "/dev/.emulator";

/// A 64-bit, little-endian ELF program for AArch64, position-independent or not.
const MAGIC: &[u8; 20] = b"\x7fELF\x02\x01\x01\0\0\0\0\0\0\0\0\0\x02\0\xb7\0";
const MASK: &[u8; 20] = b"\xff\xff\xff\xff\xff\xff\xff\0\0\0\0\0\0\0\0\0\xfe\xff\xff\xff";

impl Emulation {
    /// What must be among the mounts of a request with this emulation.
    pub fn mounts(&self) -> Vec<Mount> {
        let tree = |lower: &[_], name| Mount::Tree {
            lower: lower.to_vec(),
            path: "/".to_owned(),
            target: format!("{PLACE}/{name}"),
        };
        let script = format!("#!{PLACE}/bin/qemu -cpu\n").into_bytes();
        let mut mounts = vec![
            tree(std::slice::from_ref(&self.directory), "bin"),
            Mount::File { data: script, mode: 0o555, owner: (0, 0), target: format!("{PLACE}/{}", self.cpu) },
        ];
        mounts.extend((!self.twins.is_empty()).then(|| tree(&self.twin_layers, "twins")));
        mounts
    }

    /// Lines for the file `register`. The kernel tries the last one first.
    pub(crate) fn rules(&self) -> Vec<String> {
        let hex = |bytes: &[u8]| bytes.iter().map(|byte| format!("\\x{byte:02x}")).collect::<String>();
        let mut rules = vec![format!(":qemu:M::{}:{}:{}:PF", hex(MAGIC), hex(MASK), self.cpu)];
        rules.extend(
            self.twins
                .iter()
                .map(|(name, start)| format!(":twin-{name}:M::{}::{PLACE}/twins/{name}:PF", hex(start))),
        );
        rules
    }
}

/// Runs in init, in the new root and in a new user namespace: otherwise this would be the host's `binfmt_misc`.
/// The rules last as long as the descriptor.
pub fn register(rules: &[String]) -> Result<OwnedFd, Errno> {
    let binfmt = crate::root::create(&crate::root::configure(c"binfmt_misc", &[])?, 0)?;
    rustix::process::chdir(PLACE)?;
    rules.iter().try_for_each(|rule| crate::root::write_file(&binfmt, c"register", rule.as_bytes()))?;
    rustix::process::chdir(c"/")?;
    Ok(binfmt)
}
