//! The steps from a fork to a running command, so that a failure can be told by name.

use rustix::io::Errno;

/// One step. Some are about one layer or mount of many, by index.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[repr(u32)]
pub enum Step {
    Watch,
    Descriptors,
    Ceiling,
    UserMap,
    Propagation,
    Loopback,
    Network,
    HostName,
    Layer,
    Stage,
    Overlay,
    Proc,
    ProcPoint,
    Dev,
    DevPoint,
    Mount,
    MountPoint,
    Pivot,
    Emulator,
    Start,
    CommandMap,
    Directory,
    Identity,
    Limits,
    Filter,
    Trace,
    First,
    Exec,
}

/// Each step with its words, in the order of the numbers.
const WORDS: &[(Step, &str)] = &[
    (Step::Watch, "set the parent-death signal"),
    (Step::Descriptors, "close files of the caller"),
    (Step::Ceiling, "limit the number of processes"),
    (Step::UserMap, "map users into a new user namespace"),
    (Step::Propagation, "turn off mount propagation"),
    (Step::Loopback, "bring up the loopback interface"),
    (Step::Network, "create a network interface with /dev/net/tun"),
    (Step::HostName, "set the host name"),
    (Step::Layer, "open a layer"),
    (Step::Stage, "prepare mount points in memory"),
    (Step::Overlay, "mount the layers with overlayfs"),
    (Step::Proc, "mount /proc"),
    (Step::ProcPoint, "/proc"),
    (Step::Dev, "mount /dev"),
    (Step::DevPoint, "/dev"),
    (Step::Mount, "mount"),
    (Step::MountPoint, "mount point"),
    (Step::Pivot, "change to the new root"),
    (Step::Emulator, "register the emulator in a private binfmt_misc"),
    (Step::Start, "start the command's process in a user namespace of its own"),
    (Step::CommandMap, "map users for the command"),
    (Step::Directory, "working directory"),
    (Step::Identity, "take the command's user and capabilities"),
    (Step::Limits, "set resource limits"),
    (Step::Filter, "install the system call filter"),
    (Step::Trace, "inspect the command's process"),
    (Step::First, "start the first program"),
    (Step::Exec, "execute"),
];

impl Step {
    pub fn from_number(number: u32) -> Option<Step> {
        WORDS.get(number as usize).map(|&(step, _)| step)
    }

    pub fn words(self) -> &'static str {
        WORDS.get(self as usize).map_or("", |&(_, words)| words)
    }
}

/// A step that the kernel refused.
#[derive(Debug, Clone, Copy)]
pub struct StepError {
    pub step: Step,
    /// Which layer or mount.
    pub index: u32,
    pub errno: Errno,
}

/// Say which step an error belongs to.
pub trait AtStep<T> {
    fn at(self, step: Step) -> Result<T, StepError>;
    fn at_index(self, step: Step, index: usize) -> Result<T, StepError>;
}

impl<T> AtStep<T> for Result<T, Errno> {
    fn at(self, step: Step) -> Result<T, StepError> {
        self.at_index(step, 0)
    }

    fn at_index(self, step: Step, index: usize) -> Result<T, StepError> {
        self.map_err(|errno| StepError { step, index: index as u32, errno })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_stand_in_the_order_of_the_numbers() {
        for (number, (step, _)) in WORDS.iter().enumerate() {
            assert_eq!(*step as usize, number);
        }
        assert_eq!(Step::from_number(WORDS.len() as u32), None);
    }
}
