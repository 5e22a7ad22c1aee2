//! How much disk and memory a build needs: from what packages took here, or else from `sizes.tsv`.

use crate::Workspace;
use cairn_build::{Engine, Machine, Sizes};
use cairn_core::text::{count, size};
use cairn_core::tree::read_text;
use cairn_core::{Failure, Name, Result, Store};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;

/// Lets a build start that seems too large: a file system may compress, and a definition may have shrunk.
const IGNORE: &str = "CAIRN_IGNORE_SPACE";

/// What a build takes on top of what the store holds.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Needs {
    /// The disk that is enough, whichever packages are built at the same time.
    pub disk: u64,
    /// The disk without which it fails, and the package that takes most of it.
    pub least_disk: Option<(u64, Name)>,
    /// The largest process of any package.
    pub memory: Option<(u64, Name)>,
    /// How many packages are left out because they were never measured.
    pub unmeasured: usize,
}

/// What this machine has. What cannot be found out is `None`.
#[derive(Clone, Copy, Debug)]
pub struct Room {
    /// Free on the store's file system.
    pub disk: Option<u64>,
    /// With swap.
    pub memory: Option<u64>,
}

impl Room {
    pub fn of(store: &Store) -> Room {
        Room { disk: store.free_bytes(), memory: memory_here().map(|(memory, swap)| memory + swap) }
    }
}

impl Needs {
    /// What a build of exactly these packages takes.
    pub fn of_build(workspace: &Workspace, engine: &Engine, names: &[Name]) -> Needs {
        let sizes = sizes(workspace, engine);
        let measured: Vec<_> = names.iter().filter_map(|name| Some((name, *sizes.get(name)?))).collect();
        let inputs: BTreeSet<_> =
            names.iter().flat_map(|name| engine.tree.packages[name].dependencies()).collect();
        let inputs =
            inputs.into_iter().filter_map(|name| Some(sizes.get(name)?.image)).fold(0, u64::saturating_add);
        let unmeasured = names.len() - measured.len();
        Needs { unmeasured, ..Needs::of(&measured, inputs, &engine.named, engine.options.jobs) }
    }

    /// `inputs` is the size of the images that are unpacked on the way. The steps of `named` packages stay.
    fn of(packages: &[(&Name, Sizes)], inputs: u64, named: &BTreeSet<Name>, jobs: usize) -> Needs {
        let sum = |part: fn(&Sizes) -> u64| {
            packages.iter().map(|(_, sizes)| part(sizes)).fold(0, u64::saturating_add)
        };
        let most = |part: fn(&Sizes) -> u64| {
            packages.iter().map(|(name, sizes)| (part(sizes), (*name).clone())).max()
        };
        let mut steps: Vec<_> =
            packages.iter().map(|(name, sizes)| (named.contains(name), sizes.steps)).collect();
        steps.sort_unstable_by(|a, b| b.cmp(a));
        let at_once = jobs + steps.iter().filter(|(is_named, _)| *is_named).count();
        let lasting = [sum(|sizes| sizes.image), sum(|sizes| sizes.sources), inputs];
        let largest = most(|sizes| sizes.steps.saturating_add(sizes.image));
        Needs {
            disk: steps
                .iter()
                .take(at_once)
                .map(|(_, bytes)| *bytes)
                .chain(lasting)
                .fold(0, u64::saturating_add),
            least_disk: largest.map(|(bytes, name)| (bytes.max(lasting[0]), name)),
            memory: most(|sizes| sizes.memory),
            unmeasured: 0,
        }
    }

    /// Why the build is bound to fail, if it is.
    pub fn obstacle(&self, room: Room) -> Option<Failure> {
        let exceeds = |need: &Option<(u64, Name)>, has: Option<u64>| {
            need.clone().zip(has).filter(|(need, has)| need.0 > *has)
        };
        let failure = if let Some(((bytes, name), free)) = exceeds(&self.least_disk, room.disk) {
            Failure::failed(format!(
                "the build needs at least {} of disk, and {} is free",
                size(bytes),
                size(free)
            ))
            .cause(format!("its largest package is {name}"))
            .suggest("gc    # or set CAIRN_HOME to a directory on a larger disk")
        } else {
            let ((bytes, name), has) = exceeds(&self.memory, room.memory)?;
            Failure::failed(format!(
                "{name} needs {} of memory, and this machine has {}",
                size(bytes),
                size(has)
            ))
            .hint("add swap, or pull the image")
        };
        Some(failure.hint(format!("to try all the same: export {IGNORE}=1")))
    }

    /// A sentence for people.
    pub fn describe(&self, room: Room) -> String {
        let beside =
            |has: Option<u64>, how| has.map_or(String::new(), |bytes| format!(" ({} {how})", size(bytes)));
        let (free, here) = (beside(room.disk, "free"), beside(room.memory, "here"));
        let Some((memory, _)) = &self.memory else {
            return format!(
                "an unknown amount of disk{free} and memory{here}, since none of it has been measured"
            );
        };
        let text =
            format!("up to {} of disk{free} and at least {} of memory{here}", size(self.disk), size(*memory));
        match self.unmeasured {
            0 => text,
            number => format!("{text}, not counting {} never measured", count(number, "package")),
        }
    }
}

/// The sizes of every package that has been measured.
pub fn sizes(workspace: &Workspace, engine: &Engine) -> BTreeMap<Name, Sizes> {
    let text = workspace.root().ok().and_then(|root| read_text(root, "sizes.tsv").ok()?);
    let mut sizes = parse(&text.unwrap_or_default());
    sizes.extend(engine.tree.packages.keys().filter_map(|name| Some((name.clone(), engine.sizes(name)?))));
    sizes
}

/// Fails if the packages `left` cannot fit on this machine, and warns if they may not.
pub(crate) fn require_room(workspace: &Workspace, engine: &Engine, left: &[Name]) -> Result<()> {
    let is_elsewhere = engine.workers.is_some() || engine.options.foreign.is_some();
    if left.is_empty() || is_elsewhere || std::env::var_os(IGNORE).is_some_and(|value| !value.is_empty()) {
        return Ok(());
    }
    let (needs, room) = (Needs::of_build(workspace, engine, left), Room::of(&engine.store));
    if needs.obstacle(room).is_some() {
        // The steps that a package has finished are on the disk already, and may be the hungry ones.
        let fresh: Vec<Name> =
            left.iter().filter(|name| !crate::supply::is_begun(engine, name, left)).cloned().collect();
        Needs::of_build(workspace, engine, &fresh).obstacle(room).map_or(Ok(()), Err)?;
    }
    if room.disk.is_some_and(|free| needs.disk > free) {
        workspace.ui.warn(&format!("the disk may fill: the build needs {}", needs.describe(room)));
    }
    Ok(())
}

/// Lines of `NAME STEPS IMAGE SOURCES MEMORY`, in MiB. Any other line is left out, since these are only estimates.
pub(crate) fn parse(text: &str) -> BTreeMap<Name, Sizes> {
    let line = |line: &str| {
        let mut words = line.split_whitespace();
        Some((words.next()?.parse().ok()?, Sizes::parse(words, 1 << 20)?))
    };
    text.lines().filter_map(line).collect()
}

/// What builds may use here. Jobs that swap are slower than fewer jobs, and the system needs some memory too.
pub(crate) fn machine() -> Machine {
    let memory = memory_here().map_or(u64::MAX, |(memory, _)| memory / 10 * 9);
    Machine { cpus: u32::try_from(cairn_core::parallel::cpus()).unwrap_or(u32::MAX), memory }
}

fn memory_here() -> Option<(u64, u64)> {
    let read = |path| fs::read_to_string(path).unwrap_or_default();
    memory(&read("/proc/meminfo"), &read("/sys/fs/cgroup/memory.max"))
}

/// Bytes of memory and of swap. `limit` is that of a container, or no number.
fn memory(meminfo: &str, limit: &str) -> Option<(u64, u64)> {
    let bytes = |name| {
        let line = meminfo.lines().find_map(|line| line.strip_prefix(name))?;
        Some(line.split_whitespace().next()?.parse::<u64>().ok()? << 10)
    };
    Some((
        bytes("MemTotal:")?.min(limit.trim().parse().unwrap_or(u64::MAX)),
        bytes("SwapTotal:").unwrap_or(0),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn needs(named: &[&str], jobs: usize) -> Needs {
        let table = parse("# MiB\r\ncore/a\t100 1 2 30\r\ncore/b 50 1 2 70\ncore/c 20 1 2 5\ncore/bad 1 2\n");
        let packages: Vec<_> = table.iter().map(|(name, sizes)| (name, *sizes)).collect();
        Needs::of(&packages, 0, &named.iter().map(|name| name.parse().expect(name)).collect(), jobs)
    }

    #[test]
    fn the_estimate_counts_only_steps_that_are_on_the_disk_together() {
        let disk = |named, jobs| needs(named, jobs).disk >> 20;
        assert_eq!([disk(&[], 1), disk(&[], 2), disk(&["core/c"], 1)], [109, 159, 129]);
    }

    #[test]
    fn only_a_build_that_is_bound_to_fail_is_refused() {
        let refusal = |disk: u64, memory: u64| {
            let room = Room { disk: Some(disk << 20), memory: Some(memory << 20) };
            needs(&[], 2).obstacle(room).map(|failure| failure.line()).unwrap_or_default()
        };
        assert_eq!(refusal(101, 70), "");
        assert!(refusal(100, 70).contains("101.0 MiB of disk"));
        assert!(refusal(101, 69).contains("core/b needs 70.0 MiB of memory"));
        assert!(needs(&[], 2).obstacle(Room { disk: None, memory: None }).is_none());
    }

    #[test]
    fn swap_and_a_container_s_limit_count() {
        let meminfo = "MemTotal:  8 kB\nSwapTotal: 2 kB\n";
        assert_eq!(
            [memory(meminfo, "max\n"), memory(meminfo, "1024\n"), memory("", "")],
            [Some((8192, 2048)), Some((1024, 2048)), None]
        );
    }
}
