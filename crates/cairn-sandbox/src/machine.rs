//! What `uname` and `/proc` say about the machine, where that is not the kernel's own answer.

use std::ffi::CStr;

use crate::{Request, cpus};

const OTHER_RELEASE: &str = "2.6.99-elsewhere";
const OTHER_VERSION: &str = "#2 SMP elsewhere";

/// Files below `/proc` with the contents that replace theirs.
pub fn proc_files(request: &Request) -> Vec<(&'static CStr, String)> {
    let mut files = vec![(c"cpuinfo", cpus::cpuinfo(request.cpus)), (c"stat", cpus::stat(request.cpus))];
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
    let fields = [
        "Linux",
        &request.conditions.hostname,
        OTHER_RELEASE,
        OTHER_VERSION,
        std::env::consts::ARCH,
        "(none)",
    ];
    let padded = |field: &str| field.bytes().chain(std::iter::repeat(0)).take(65).collect::<Vec<u8>>();
    request.conditions.old_kernel_name.then(|| fields.map(padded).concat())
}

/// The host's figures, with one more GiB in total.
fn other_meminfo() -> String {
    let text = std::fs::read_to_string("/proc/meminfo").unwrap_or_default();
    let total: u64 = text.split_whitespace().nth(1).and_then(|number| number.parse().ok()).unwrap_or(0);
    text.replacen(&total.to_string(), &(total + (1 << 20)).to_string(), 1)
}
