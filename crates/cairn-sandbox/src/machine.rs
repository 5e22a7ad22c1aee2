//! What `uname` and `/proc` say about the machine, where that is not the kernel's own answer.

use std::ffi::CStr;

use crate::{Request, cpus};

const OTHER_RELEASE: &str = "2.6.99-elsewhere";
const OTHER_VERSION: &str = "#2 SMP elsewhere";

/// Files below `/proc` with the contents that replace theirs.
pub fn proc_files(request: &Request) -> Vec<(&'static CStr, String)> {
    let cpuinfo = if machine(request) == "aarch64" { cpus::arm_cpuinfo } else { cpus::cpuinfo };
    let mut files = vec![(c"cpuinfo", cpuinfo(request.cpus)), (c"stat", cpus::stat(request.cpus))];
    if request.conditions.old_kernel_name {
        files.extend([
            (c"version", format!("Linux version {OTHER_RELEASE} (nobody@example) {OTHER_VERSION}\n")),
            (c"sys/kernel/osrelease", format!("{OTHER_RELEASE}\n")),
            (c"sys/kernel/version", format!("{OTHER_VERSION}\n")),
            (c"meminfo", other_meminfo()),
        ]);
    }
    files
}

/// The `struct utsname` to answer with, if any.
pub fn uname(request: &Request) -> Option<Vec<u8>> {
    let (kernel, is_varied) = (rustix::system::uname(), request.conditions.old_kernel_name);
    let real = [kernel.release(), kernel.version()].map(|text| text.to_str().unwrap_or_default());
    let [release, version] = if is_varied { [OTHER_RELEASE, OTHER_VERSION] } else { real };
    let fields = ["Linux", &request.conditions.hostname, release, version, machine(request), "(none)"];
    let padded = |field: &str| field.bytes().chain(std::iter::repeat(0)).take(65).collect::<Vec<u8>>();
    (is_varied || request.emulation.is_some()).then(|| fields.map(padded).concat())
}

/// The host's figures, with one more GiB in total.
fn other_meminfo() -> String {
    let text = std::fs::read_to_string("/proc/meminfo").unwrap_or_default();
    let total: u64 = text.split_whitespace().nth(1).and_then(|number| number.parse().ok()).unwrap_or(0);
    text.replacen(&total.to_string(), &(total + (1 << 20)).to_string(), 1)
}

/// An x86 twin must name the machine of the program that it stands in for.
fn machine(request: &Request) -> &'static str {
    if request.emulation.is_some() { "aarch64" } else { std::env::consts::ARCH }
}
