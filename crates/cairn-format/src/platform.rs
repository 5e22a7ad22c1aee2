//! The platforms that images are built for.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use core::fmt;
use core::str::FromStr;

use crate::name::Name;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Platform {
    #[default]
    Amd64,
    Arm64,
}

/// The build argument that tells a plan its platform. It is absent for amd64.
pub const ARGUMENT: &str = "TARGETPLATFORM";

/// In front of a package's name, this means its amd64 image in a build for another platform.
pub const CROSS: &str = "linux/amd64/";

/// The amd64 package whose programs can stand in for emulated ones.
pub const TWINS: &str = "bootstrap/twins";

impl Platform {
    pub const ALL: [Platform; 2] = [Platform::Amd64, Platform::Arm64];
    /// The one that this program runs on.
    pub const NATIVE: Platform =
        if cfg!(target_arch = "aarch64") { Platform::Arm64 } else { Platform::Amd64 };

    pub fn as_str(self) -> &'static str {
        match self {
            Platform::Amd64 => "linux/amd64",
            Platform::Arm64 => "linux/arm64",
        }
    }

    /// The second of the two platforms.
    pub fn other(self) -> Platform {
        match self {
            Platform::Amd64 => Platform::Arm64,
            Platform::Arm64 => Platform::Amd64,
        }
    }

    /// Whether this machine builds for it under the emulator.
    pub fn is_emulated(self) -> bool {
        self == Platform::Arm64 && self != Platform::NATIVE
    }

    /// As an image's config names it.
    pub fn architecture(self) -> &'static str {
        self.as_str().trim_start_matches("linux/")
    }

    /// As `uname -m` names it.
    pub fn machine(self) -> &'static str {
        match self {
            Platform::Amd64 => "x86_64",
            Platform::Arm64 => "aarch64",
        }
    }

    /// The directory of its recorded digests, from the top of a tree.
    pub fn digests(self) -> &'static str {
        match self {
            Platform::Amd64 => "digests",
            Platform::Arm64 => "digests/arm64",
        }
    }

    /// `None` for amd64, which keys and definitions do not mention.
    pub fn unless_default(self) -> Option<Platform> {
        Some(self).filter(|platform| *platform != Platform::Amd64)
    }

    pub fn of(args: &BTreeMap<String, String>) -> Platform {
        args.get(ARGUMENT).and_then(|text| text.parse().ok()).unwrap_or_default()
    }

    /// `NAME-arm64` for arm64, and `NAME` for amd64.
    pub fn variant_of(self, name: &Name) -> Name {
        let variant = |platform: Platform| format!("{name}-{}", platform.architecture()).parse().ok();
        self.unless_default().and_then(variant).unwrap_or_else(|| name.clone())
    }
}

/// The package behind a name that begins with [`CROSS`].
pub fn cross_package(name: &str) -> Option<Name> {
    name.strip_prefix(CROSS)?.parse().ok()
}

impl FromStr for Platform {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Platform, Self::Err> {
        match text.strip_prefix("linux/").unwrap_or(text) {
            "amd64" | "amd64/v1" | "x86_64" => Ok(Platform::Amd64),
            "arm64" | "arm64/v8" | "aarch64" => Ok(Platform::Arm64),
            _ => Err("expected linux/amd64 or linux/arm64, one at a time"),
        }
    }
}

impl fmt::Display for Platform {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}
