//! One gate for each platform. Votes for one never count for the other.

use cairn_core::digest::Digest;
use cairn_core::platform::Platform;
use cairn_core::tree::Name;

use super::{Gate, inherit_worst};
use crate::inputs;
use crate::verdict::Verdict;

impl Gate {
    /// The amd64 gate, from which the arm64 one can be reached. That one judges its amd64 inputs by a copy of the first.
    pub(super) fn pair(amd64: Gate, arm64: Gate) -> Gate {
        let arm64 = Gate { other: Some(Box::new(amd64.clone())), ..arm64 };
        Gate { other: Some(Box::new(arm64)), ..amd64 }
    }

    pub fn platform(&self) -> Platform {
        self.platform
    }

    pub fn into_platform(self, platform: Platform) -> Gate {
        match self.other {
            Some(other) if other.platform == platform => *other,
            _ => self,
        }
    }

    /// This gate, then that of the other platform.
    pub fn platforms(&self) -> impl Iterator<Item = &Gate> {
        std::iter::once(self).chain(self.other.as_deref())
    }

    pub fn on(&self, platform: Platform) -> &Gate {
        self.platforms().find(|gate| gate.platform == platform).unwrap_or(self)
    }

    /// The verdict on an image whose platform is not known. An objection on any platform counts.
    pub fn verdict_anywhere(&self, name: &Name, image: Digest) -> std::rc::Rc<Verdict> {
        let knows = |gate: &&Gate| match &gate.judge {
            Ok(judge) if gate.recorded.get(name) != Some(&image) => {
                gate.versions(judge, name).iter().any(|one| one.image == image)
            }
            _ => gate.recorded.contains_key(name),
        };
        let verdicts = self.platforms().filter(knows).map(|gate| gate.verdict_on(name, image));
        verdicts
            .min_by_key(|verdict| (!verdict.status().is_rejected(), verdict.status()))
            .unwrap_or_else(|| self.verdict_on(name, image))
    }

    /// Makes a verdict no better than the amd64 images that the text of its definition names.
    pub(super) fn inherit_from_amd64(&self, verdict: &mut Verdict, definition: &str) {
        inherit_worst(verdict, &inputs::cross_packages(definition), |name, image| {
            self.on(Platform::Amd64).verdict_on(name, image)
        });
    }
}
