//! The root filesystem: layers, `/proc`, `/dev`, the request's mounts, and the change to
//! it. Runs in init, in its own mount namespace: nothing here reaches the host's mounts.
//!
//! What is needed on the way lives in one tmpfs, laid over `work`, and goes with it:
//!
//! ```text
//!   base/        the lowest layer of all: the mount points, so that the command finds
//!                them and `upper` does not get them
//!   root/        where the root filesystem is mounted before it becomes the root
//!   tree/        where a stack of layers is mounted before a part of it is taken
//!   empty/       a layer with nothing in it
//!   dev/         what becomes /dev
//!   first        the program that starts the command, see [`crate::program`]
//! ```
//!
//! The result:
//!
//! ```text
//!   /            overlay: upper / lower… / base (mount points)
//!   /proc        of the new process namespace, read-only throughout; init is hidden
//!     cpuinfo stat        what the request says
//!     cmdline keys bus …  nothing
//!   /dev         a tmpfs: null zero full random urandom tty, fd links, shm, pts
//! ```

pub mod devices;

use std::ffi::{CStr, CString};
use std::ops::Range;
use std::os::fd::{AsFd, IntoRawFd, OwnedFd};

use rustix::fs::{
    AtFlags, CWD, FileType, Gid, Mode, OFlags, ResolveFlags, Uid, chownat, fstat, mkdirat, openat2, unlinkat,
};
use rustix::io::Errno;
use rustix::mount::{
    FsMountFlags, FsOpenFlags, MountAttrFlags, MountFlags, MountPropagationFlags, MoveMountFlags,
    OpenTreeFlags, UnmountFlags, fsconfig_create, fsconfig_set_flag, fsconfig_set_string, fsmount, fsopen,
    mount, mount_change, move_mount, open_tree, unmount,
};

use crate::file::{create_at, directory_at, open_at};
use crate::plan::{MountPlan, Plan, What};
use crate::step::{AtStep, Step, StepError};
use crate::sys;
use crate::text::Text;

pub const READ_ONLY: u64 = MountAttrFlags::MOUNT_ATTR_RDONLY.bits() as u64;
pub const NO_SUID: u64 = MountAttrFlags::MOUNT_ATTR_NOSUID.bits() as u64;
pub const NO_DEV: u64 = MountAttrFlags::MOUNT_ATTR_NODEV.bits() as u64;
pub const NO_EXEC: u64 = MountAttrFlags::MOUNT_ATTR_NOEXEC.bits() as u64;

/// What `/proc` tells of the host's machine, disks, memory and keys, and no build needs.
const HIDDEN_FILES: [&CStr; 29] = [
    c"allocinfo",
    c"bootconfig",
    c"buddyinfo",
    c"cmdline",
    c"config.gz",
    c"diskstats",
    c"interrupts",
    c"iomem",
    c"ioports",
    c"kallsyms",
    c"kcore",
    c"key-users",
    c"keys",
    c"kmsg",
    c"kpagecgroup",
    c"kpagecount",
    c"kpageflags",
    c"mdstat",
    c"modules",
    c"pagetypeinfo",
    c"partitions",
    c"sched_debug",
    c"slabinfo",
    c"softirqs",
    c"swaps",
    c"timer_list",
    c"vmallocinfo",
    c"vmcore",
    c"zoneinfo",
];
const HIDDEN_DIRECTORIES: [&CStr; 7] = [c"acpi", c"asound", c"bus", c"driver", c"fs", c"irq", c"scsi"];

/// Build it and make it `/`. Returns `/proc`, still writable by way of this descriptor, the first
/// program, and the directory that takes what the command changes.
pub fn enter(plan: &mut Plan) -> Result<[OwnedFd; 3], StepError> {
    let private = MountPropagationFlags::PRIVATE | MountPropagationFlags::REC;
    mount_change(c"/", private).at(Step::Propagation)?;
    let upper = by_descriptor(&plan.upper, plan.lower.len())?;
    let made = directory_at(CWD, &plan.upper).at_index(Step::Layer, plan.lower.len())?;
    let work = by_descriptor(&plan.overlay_work, plan.lower.len() + 1)?;
    // Memory covers it next.
    let places = directory_at(CWD, &plan.work).at(Step::Stage)?;
    let stage = stage(plan).at(Step::Stage)?;
    let first = memory_file(&stage, c"first", &plan.first, 0o555).at(Step::Stage)?;
    let base = directory_at(&stage, c"base").at(Step::Stage)?;
    for (index, mount) in plan.mounts.iter_mut().enumerate() {
        let made = make(plan.rootless, &stage, &places, index, &mount.what).at_index(Step::Mount, index)?;
        let stat = fstat(&made).at_index(Step::Mount, index)?;
        let is_file = FileType::from_raw_mode(stat.st_mode) != FileType::Directory;
        mount.made = Some((made, is_file));
        make_points(&base, mount, 0..mount.in_layer).at(Step::Stage)?;
    }
    let root = stack(&stage, c"root", &plan.lower, c"base", Some([&upper, &work]))?;
    let dev = devices::mount(plan, &stage, &root)?;
    let proc = processes(plan, &root, &dev)?;
    for (index, mount) in plan.mounts.iter_mut().enumerate() {
        place(&root, mount).at_index(Step::MountPoint, index)?;
    }
    rustix::process::fchdir(&root).at(Step::Pivot)?;
    rustix::process::pivot_root(c".", c".").at(Step::Pivot)?;
    unmount(c".", UnmountFlags::DETACH).at(Step::Pivot)?;
    rustix::process::chdir(c"/").at(Step::Pivot)?;
    Ok([proc, first, made])
}

fn make(
    rootless: bool,
    stage: &OwnedFd,
    places: &OwnedFd,
    index: usize,
    what: &What,
) -> Result<OwnedFd, Errno> {
    let mut name: Text<16> = Text::new();
    name.push(b"mount").push_number(index as u32);
    let mut work: Text<16> = Text::new();
    work.push(b"work").push_number(index as u32);
    match what {
        What::Directory { dir, work, path } => {
            let [upper, work] = [named(CWD, dir)?, named(places, work)?];
            part_of_layers(stage, &[], path, Some([&upper, &work]))
        }
        What::Tree { lower, path } => part_of_layers(stage, lower, path, None),
        What::File { data, mode, owner } => {
            let dir = new_directory(stage, name.as_c_str(), 0o755)?;
            let file = memory_file(&dir, c"file", data, *mode)?;
            if !rootless {
                let (uid, gid) = (Uid::from_raw_unchecked(owner.0), Gid::from_raw_unchecked(owner.1));
                chownat(&dir, c"file", Some(uid), Some(gid), AtFlags::empty())?;
            }
            let view = match rootless.then(|| veiled(stage, &dir, stage, work.as_c_str())) {
                Some(Ok(veiled)) => {
                    // A part can be taken only of what is attached.
                    attach(&veiled, &directory_at(stage, c"tree")?)?;
                    clone_mount(&veiled, c"file")?
                }
                _ => clone_mount(file, c"")?,
            };
            sys::mount_setattr(&view, READ_ONLY | NO_SUID | NO_DEV, false)?;
            Ok(view)
        }
        What::Tmpfs { size } => {
            let memory = memory(size.as_deref())?;
            if !rootless {
                return Ok(memory);
            }
            attach(&memory, &new_directory(stage, name.as_c_str(), 0o755)?)?;
            let upper = new_directory(&memory, c"all", 0o1777)?;
            veiled(stage, &upper, &memory, c"work").or(Ok(memory))
        }
    }
}

/// A directory in memory as it is, but through overlayfs: for an ordinary user's tmpfs the kernel
/// writes the person's number into `/proc/mounts`, which must not reach an image. `beside` is on the
/// same tmpfs. Fails before Linux 6.8.
pub fn veiled(stage: &OwnedFd, upper: &OwnedFd, beside: &OwnedFd, work: &CStr) -> Result<OwnedFd, Errno> {
    let work = named(new_directory(beside, work, 0o755)?, c".")?;
    overlay(stage, &[], c"empty", Some([&named(upper, c".")?, &work])).map_err(|failure| failure.errno)
}

fn new_directory(above: &OwnedFd, name: &CStr, mode: u32) -> Result<OwnedFd, Errno> {
    mkdirat(above, name, Mode::from_raw_mode(mode))?;
    directory_at(above, name)
}

/// A new file of the stage, to be executed or mounted.
fn memory_file(stage: &OwnedFd, name: &CStr, data: &[u8], mode: u32) -> Result<OwnedFd, Errno> {
    write_all(&create_at(stage, name, mode)?, data)?;
    open_at(stage, name, OFlags::PATH)
}

/// Attach `made` where the request wants it, by whatever links lie on the way there
/// within the root filesystem.
fn place(root: &OwnedFd, mount: &mut MountPlan) -> Result<(), Errno> {
    make_points(root, mount, mount.in_layer..mount.points.len())?;
    let target = inside(root, &mount.target, OFlags::PATH | OFlags::CLOEXEC)?;
    let Some((made, _)) = mount.made.take() else { return Ok(()) };
    attach(&made, &target)
}

/// Make some of the points of a mount below `root`.
fn make_points(root: &OwnedFd, mount: &MountPlan, which: Range<usize>) -> Result<(), Errno> {
    for n in which {
        let Some(path) = mount.points.get(n) else { continue };
        let last = n + 1 == mount.points.len();
        let is_file = mount.made.as_ref().is_some_and(|(_, is_file)| *is_file);
        match make_point(root, path, last && is_file) {
            Ok(()) | Err(Errno::EXIST) => {}
            Err(errno) => return Err(errno),
        }
    }
    Ok(())
}

fn make_point(root: &OwnedFd, path: &CStr, file: bool) -> Result<(), Errno> {
    let bytes = path.to_bytes();
    let split = bytes.iter().rposition(|&byte| byte == b'/');
    let (mut above, mut name): (Text<4096>, Text<256>) = (Text::new(), Text::new());
    above.push(split.map_or(b".", |at| &bytes[..at]));
    name.push(split.map_or(bytes, |at| &bytes[at + 1..]));
    let above = inside(root, above.as_c_str(), directory())?;
    if file {
        return create_at(&above, name.as_c_str(), 0o644).map(drop);
    }
    mkdirat(&above, name.as_c_str(), Mode::from_raw_mode(0o755))
}

/// Open a path as if `root` were the root directory.
fn inside(root: &OwnedFd, path: &CStr, flags: OFlags) -> Result<OwnedFd, Errno> {
    let resolve = ResolveFlags::IN_ROOT | ResolveFlags::NO_MAGICLINKS;
    openat2(root, path, flags, Mode::empty(), resolve)
}

/// The same `/proc`, attached nowhere and so never sealed: where init must write to the
/// memory of others ([`crate::vdso`]), or set their priority.
pub fn own_processes(plan: &Plan, proc: &OwnedFd) -> Result<Option<OwnedFd>, StepError> {
    if plan.clock_ahead == 0 && plan.nice.is_none() {
        return Ok(None);
    }
    clone_mount(proc, c"").map(Some).at(Step::Proc)
}

/// Make all of `/proc` read-only, when init has written what it had to.
pub fn seal_processes(proc: &OwnedFd) -> Result<(), StepError> {
    sys::mount_setattr(proc, READ_ONLY | NO_SUID | NO_DEV | NO_EXEC, false).at(Step::Proc)
}

/// The tmpfs drawn above, in place of `work`.
fn stage(plan: &Plan) -> Result<OwnedFd, Errno> {
    let fs = configure(c"tmpfs", &[(c"source", c"dev"), (c"mode", c"0755"), (c"size", c"64m")])?;
    let stage = create(&fs, if plan.rootless { NO_SUID | NO_DEV } else { NO_SUID })?;
    move_mount(&stage, c"", CWD, &plan.work, MoveMountFlags::MOVE_MOUNT_F_EMPTY_PATH)?;
    let mode = Mode::from_raw_mode(0o755);
    for part in [c"base", c"root", c"tree", c"empty", c"dev", c"base/proc", c"base/dev"] {
        mkdirat(&stage, part, mode)?;
    }
    Ok(stage)
}

/// Stack `lower`, and below them all `last`, at `point`; both are directories of the stage.
fn stack(
    stage: &OwnedFd,
    point: &CStr,
    lower: &[CString],
    last: &CStr,
    writable: Option<[&Text<32>; 2]>,
) -> Result<OwnedFd, StepError> {
    let open = || directory_at(stage, point).at(Step::Overlay);
    match overlay(stage, lower, last, writable) {
        Ok(layers) => {
            attach(&layers, &open()?).at(Step::Overlay)?;
            Ok(layers)
        }
        // Before Linux 6.8 overlayfs does not take its layers one by one.
        Err(StepError { step: Step::Overlay, errno: Errno::INVAL, .. }) => {
            classic_overlay(stage, point, lower, last, writable)?;
            open()
        }
        Err(failure) => Err(failure),
    }
}

pub fn directory() -> OFlags {
    OFlags::PATH | OFlags::DIRECTORY | OFlags::CLOEXEC
}

/// Open a directory of the host and name it by descriptor: short, and `/proc/mounts` then
/// shows the build nothing of the host's paths. It stays open until [`sys::close_from`].
fn by_descriptor(path: &CStr, index: usize) -> Result<Text<32>, StepError> {
    named(CWD, path).at_index(Step::Layer, index)
}

fn named(dir: impl AsFd, path: &CStr) -> Result<Text<32>, Errno> {
    let fd = directory_at(dir, path)?;
    let mut text = Text::new();
    text.push(b"/proc/self/fd/").push_number(fd.into_raw_fd() as u32);
    Ok(text)
}

/// Not attached anywhere yet.
fn overlay(
    stage: &OwnedFd,
    lower: &[CString],
    last: &CStr,
    writable: Option<[&Text<32>; 2]>,
) -> Result<OwnedFd, StepError> {
    let fs = configure(c"overlay", &[(c"source", c"overlay")]).at(Step::Overlay)?;
    for (index, path) in lower.iter().enumerate() {
        let layer = by_descriptor(path, index)?;
        fsconfig_set_string(&fs, c"lowerdir+", layer.as_c_str()).at(Step::Overlay)?;
    }
    let last = named(stage, last).at(Step::Overlay)?;
    fsconfig_set_string(&fs, c"lowerdir+", last.as_c_str()).at(Step::Overlay)?;
    if let Some([upper, work]) = writable {
        fsconfig_set_string(&fs, c"upperdir", upper.as_c_str()).at(Step::Overlay)?;
        fsconfig_set_string(&fs, c"workdir", work.as_c_str()).at(Step::Overlay)?;
        // Builds have no use for fsync; whoever keeps the result syncs it once.
        fsconfig_set_flag(&fs, c"volatile").at(Step::Overlay)?;
    }
    fsconfig_set_flag(&fs, c"userxattr").at(Step::Overlay)?;
    create(&fs, NO_DEV).at(Step::Overlay)
}

/// The same by the old call, whose options are at most a page: hence bare numbers, relative
/// to the directory of descriptors.
fn classic_overlay(
    stage: &OwnedFd,
    point: &CStr,
    lower: &[CString],
    last: &CStr,
    writable: Option<[&Text<32>; 2]>,
) -> Result<(), StepError> {
    let mut options: Text<4096> = Text::new();
    options.push(b"userxattr,lowerdir=");
    for (index, path) in lower.iter().enumerate() {
        options.push(last_part(&by_descriptor(path, index)?)).push(b":");
    }
    options.push(last_part(&named(stage, last).at(Step::Overlay)?));
    if let Some([upper, work]) = writable {
        options.push(b",volatile,upperdir=").push(last_part(upper));
        options.push(b",workdir=").push(last_part(work));
    }
    let point = named(stage, point).at(Step::Overlay)?;
    rustix::process::chdir(c"/proc/self/fd").at(Step::Overlay)?;
    let point = point.as_c_str();
    mount(c"overlay", point, c"overlay", MountFlags::NODEV, options.as_c_str()).at(Step::Overlay)
}

fn last_part<const N: usize>(path: &Text<N>) -> &[u8] {
    path.as_bytes().rsplit(|&byte| byte == b'/').next().unwrap_or(b"")
}

fn processes(plan: &Plan, root: &OwnedFd, dev: &OwnedFd) -> Result<OwnedFd, StepError> {
    // Init is a copy of the caller: its command line and memory are the host's business.
    let fs = configure(c"proc", &[(c"hidepid", c"ptraceable")]).at(Step::Proc)?;
    let proc = create(&fs, NO_SUID | NO_DEV | NO_EXEC).at(Step::Proc)?;
    attach(&proc, &point(root, c"proc").at(Step::ProcPoint)?).at(Step::ProcPoint)?;
    if let Some(most) = &plan.pid_max {
        write_file(&proc, c"sys/kernel/pid_max", most).at(Step::Ceiling)?;
    }
    // As in Docker everybody may listen on port 80: it is the sandbox's own.
    match write_file(&proc, c"sys/net/ipv4/ip_unprivileged_port_start", b"0") {
        Err(Errno::NOENT) => {}
        other => other.at(Step::Proc)?,
    }
    for (name, contents) in &plan.proc_files {
        create_at(dev, c".proc", 0o444)
            .and_then(|file| write_all(&file, contents.as_bytes()))
            .at(Step::Proc)?;
        cover(dev, c".proc", &proc, name).at(Step::Proc)?;
        unlinkat(dev, c".proc", AtFlags::empty()).at(Step::Proc)?;
    }
    let files = HIDDEN_FILES.iter().map(|name| (dev, c"null", name));
    let directories = HIDDEN_DIRECTORIES.iter().map(|name| (dev, c".empty", name));
    mkdirat(dev, c".empty", Mode::from_raw_mode(0o555)).at(Step::Proc)?;
    for (from, nothing, name) in files.chain(directories) {
        match cover(from, nothing, &proc, name) {
            // Not every kernel has every one.
            Err(Errno::NOENT) => {}
            other => other.at(Step::Proc)?,
        }
    }
    unlinkat(dev, c".empty", AtFlags::REMOVEDIR).at(Step::Proc)?;
    Ok(proc)
}

/// Put a read-only view of `dev/source` over `proc/name`.
fn cover(dev: &OwnedFd, source: &CStr, proc: &OwnedFd, name: &CStr) -> Result<(), Errno> {
    let target = open_at(proc, name, OFlags::PATH)?;
    let view = clone_mount(dev, source)?;
    sys::mount_setattr(&view, READ_ONLY | NO_SUID | NO_EXEC, false)?;
    attach(&view, &target)
}

/// A view of `path` in a stack of layers, read-only if none of them is `writable`.
fn part_of_layers(
    stage: &OwnedFd,
    lower: &[CString],
    path: &CStr,
    writable: Option<[&Text<32>; 2]>,
) -> Result<OwnedFd, Errno> {
    // overlayfs wants two layers at least, and a part can be taken only of what is attached.
    let all = stack(stage, c"tree", lower, c"empty", writable).map_err(|failure| failure.errno)?;
    let part = inside(&all, path, OFlags::PATH | OFlags::CLOEXEC)?;
    let view = clone_mount(&part, c"")?;
    let read_only = if writable.is_none() { READ_ONLY } else { 0 };
    sys::mount_setattr(&view, read_only | NO_SUID | NO_DEV, false)?;
    Ok(view)
}

fn memory(size: Option<&CStr>) -> Result<OwnedFd, Errno> {
    let fs = configure(c"tmpfs", &[(c"source", c"tmpfs"), (c"mode", c"1777")])?;
    if let Some(size) = size {
        fsconfig_set_string(&fs, c"size", size)?;
    }
    create(&fs, NO_SUID | NO_DEV)
}

/// A file system of this kind with its first options, for [`create`].
pub fn configure(kind: &CStr, options: &[(&CStr, &CStr)]) -> Result<OwnedFd, Errno> {
    let fs = fsopen(kind, FsOpenFlags::FSOPEN_CLOEXEC)?;
    options.iter().try_for_each(|(key, value)| fsconfig_set_string(&fs, *key, *value)).map(|()| fs)
}

pub fn create(fs: &OwnedFd, attributes: u64) -> Result<OwnedFd, Errno> {
    fsconfig_create(fs)?;
    fsmount(fs, FsMountFlags::FSMOUNT_CLOEXEC, MountAttrFlags::from_bits_retain(attributes as u32))
}

/// `/proc` or `/dev` in the root filesystem: a directory, reached by no symbolic link.
/// A layer that has one there would otherwise choose what gets mounted over.
pub fn point(root: &OwnedFd, name: &CStr) -> Result<OwnedFd, Errno> {
    let resolve = ResolveFlags::NO_SYMLINKS | ResolveFlags::BENEATH;
    openat2(root, name, directory() | OFlags::NOFOLLOW, Mode::empty(), resolve)
}

pub fn clone_mount(dir: impl AsFd, path: &CStr) -> Result<OwnedFd, Errno> {
    let flags =
        OpenTreeFlags::OPEN_TREE_CLONE | OpenTreeFlags::OPEN_TREE_CLOEXEC | OpenTreeFlags::AT_EMPTY_PATH;
    open_tree(dir, path, flags)
}

pub fn attach(mount: &OwnedFd, point: &OwnedFd) -> Result<(), Errno> {
    let flags = MoveMountFlags::MOVE_MOUNT_F_EMPTY_PATH | MoveMountFlags::MOVE_MOUNT_T_EMPTY_PATH;
    move_mount(mount, c"", point, c"", flags)
}

/// Write a short file that exists, in one piece as `/proc` demands.
pub fn write_file(dir: impl AsFd, path: &CStr, contents: &[u8]) -> Result<(), Errno> {
    let file = open_at(dir, path, OFlags::WRONLY)?;
    rustix::io::write(&file, contents).map(|_| ())
}

fn write_all(file: &OwnedFd, mut contents: &[u8]) -> Result<(), Errno> {
    while !contents.is_empty() {
        let written = rustix::io::write(file, contents)?;
        contents = contents.get(written..).unwrap_or(&[]);
    }
    Ok(())
}
