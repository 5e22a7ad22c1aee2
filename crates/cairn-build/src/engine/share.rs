//! How the packages that are being built share one machine.
//!
//! The *leader* is the running package with the longest way to the end of the build. Its commands see every CPU. The
//! others divide the CPUs among them once more, at a lower priority, and so get the time that the leader leaves idle.
//! Memory limits both how many packages run and how many CPUs each one sees, since makefiles start a job for each.

use cairn_core::tree::Name;

/// A large C++ file takes about this much memory. A package's largest process is a link that runs alone.
const LARGE_JOB: u64 = 768 << 20;
/// The largest process of a package that was never measured.
const UNMEASURED: u64 = 512 << 20;

/// What a package is expected to take.
#[derive(Clone, Copy, Debug, Default)]
pub struct Cost {
    /// Wall time, if it has the machine to itself.
    pub seconds: Option<f64>,
    /// CPU time on the machine of `times.tsv`.
    pub reference: Option<f64>,
    /// Bytes of its largest process.
    pub memory: Option<u64>,
    /// Bytes that its steps leave on the disk.
    pub disk: u64,
}

impl Cost {
    fn largest(&self) -> u64 {
        self.memory.unwrap_or(UNMEASURED).max(1)
    }

    fn memory_with(&self, cpus: u32) -> u64 {
        self.largest().saturating_add(self.largest().min(LARGE_JOB) * u64::from(cpus.saturating_sub(1)))
    }

    /// How many jobs it can run at once in so much memory, but at least one.
    pub fn cpus_within(&self, memory: u64) -> u32 {
        let more = memory.saturating_sub(self.largest()) / self.largest().min(LARGE_JOB);
        u32::try_from(more).map_or(u32::MAX, |more| more.saturating_add(1))
    }
}

/// What builds may use.
#[derive(Clone, Copy, Debug)]
pub struct Machine {
    pub cpus: u32,
    /// Bytes.
    pub memory: u64,
}

/// What a command gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Share {
    pub cpus: u32,
    pub is_background: bool,
}

impl Default for Machine {
    fn default() -> Self {
        Self { cpus: 1, memory: u64::MAX }
    }
}

#[derive(Debug)]
struct Running {
    name: Name,
    cost: Cost,
    /// The length of the longest way from it to the end.
    weight: u64,
    cpus: u32,
}

/// The packages that are being built, in the order in which they started.
#[derive(Debug)]
pub(super) struct Shares {
    machine: Machine,
    /// No command sees fewer CPUs, or more than the second number.
    bounds: (u32, u32),
    running: Vec<Running>,
}

impl Shares {
    /// Commands see `least` CPUs, and more if they may have `idle` ones.
    pub fn new(machine: Machine, least: u32, idle: bool) -> Self {
        // More than the sandbox can show is more than any build uses.
        let most = if idle { machine.cpus.min(1024).max(least) } else { least };
        Self { machine, bounds: (least, most), running: Vec::new() }
    }

    /// Counts a package as running if it fits beside the others, in memory and on the `free` disk. One always does.
    pub fn admit(&mut self, name: &Name, cost: Cost, weight: u64, free: u64) -> bool {
        let disk = self.running.iter().map(|one| one.cost.disk).fold(cost.disk, u64::saturating_add);
        let fits = disk <= free && cost.memory_with(self.bounds.0) <= self.memory_for(name);
        if !fits && !self.running.is_empty() {
            return false;
        }
        self.running.push(Running { name: name.clone(), cost, weight, cpus: self.bounds.0 });
        // A leader takes its memory before packages that start after it can.
        self.grant(name);
        true
    }

    pub fn release(&mut self, name: &Name) {
        self.running.retain(|one| one.name != *name);
    }

    /// The share of a command of `name` that starts now.
    pub fn grant(&mut self, name: &Name) -> Share {
        let Some(place) = self.running.iter().position(|one| one.name == *name) else {
            return Share { cpus: self.bounds.1, is_background: false };
        };
        let leader = self.running.iter().rev().max_by_key(|one| one.weight);
        let is_background = leader.is_some_and(|leader| leader.name != *name);
        let (mut cpus, mut memory) = (self.bounds.1, self.memory_for(name));
        if is_background {
            cpus /= u32::try_from(self.running.len() - 1).unwrap_or(u32::MAX);
            // The rest is for the packages that start next, one of which may lead.
            memory /= 2;
        }
        let one = &mut self.running[place];
        one.cpus = cpus.min(one.cost.cpus_within(memory)).max(self.bounds.0);
        Share { cpus: one.cpus, is_background }
    }

    /// The memory that the others leave.
    fn memory_for(&self, name: &Name) -> u64 {
        let others = self.running.iter().filter(|one| one.name != *name);
        others.map(|one| one.cost.memory_with(one.cpus)).fold(self.machine.memory, u64::saturating_sub)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GIB: u64 = 1 << 30;

    fn name(base: &str) -> Name {
        format!("core/{base}").parse().expect("a good name")
    }

    fn admit(shares: &mut Shares, base: &str, memory: u64, weight: u64) -> bool {
        shares.admit(&name(base), Cost { memory: Some(memory), disk: 4, ..Cost::default() }, weight, 14)
    }

    fn share(shares: &mut Shares, base: &str) -> (u32, bool) {
        let share = shares.grant(&name(base));
        (share.cpus, share.is_background)
    }

    #[test]
    fn the_longest_way_gets_every_cpu_and_the_others_fill_in() {
        let mut shares = Shares::new(Machine { cpus: 16, memory: 64 * GIB }, 2, true);
        assert!([("a", 5), ("llvm", 90), ("b", 5)].iter().all(|(base, weight)| admit(
            &mut shares,
            base,
            GIB,
            *weight
        )));
        assert_eq!(
            ["llvm", "a", "b"].map(|base| share(&mut shares, base)),
            [(16, false), (8, true), (8, true)]
        );
        assert!(!admit(&mut shares, "c", GIB, 5), "the disk has room for three");
        shares.release(&name("llvm"));
        assert_eq!(["a", "b"].map(|base| share(&mut shares, base)), [(16, false), (16, true)]);
    }

    #[test]
    fn no_more_jobs_start_than_memory_holds() {
        let mut shares = Shares::new(Machine { cpus: 64, memory: 13 * GIB }, 2, true);
        assert!(admit(&mut shares, "clang", GIB, 9));
        assert_eq!(share(&mut shares, "clang"), (17, false));
        assert!(!admit(&mut shares, "rust", 10 * GIB, 5));
        shares.release(&name("clang"));
        assert!(admit(&mut shares, "huge", 20 * GIB, 5), "alone, it may try");
        assert_eq!(share(&mut shares, "huge"), (2, false));
    }

    #[test]
    fn a_stated_number_of_cpus_is_kept() {
        let mut shares = Shares::new(Machine { cpus: 16, memory: 64 * GIB }, 3, false);
        assert!(admit(&mut shares, "a", GIB, 9) && admit(&mut shares, "b", GIB, 1));
        assert_eq!(["a", "b"].map(|base| share(&mut shares, base)), [(3, false), (3, true)]);
    }
}
