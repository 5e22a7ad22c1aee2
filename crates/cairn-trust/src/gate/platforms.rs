//! One gate for each platform. Votes for one never count for the other.

use cairn_core::digest::Digest;
use cairn_core::platform::{Platform, TWINS};
use cairn_core::tree::Name;

use super::{Gate, inherit_worst};
use crate::inputs;
use crate::verdict::{Status, Verdict};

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

    /// Makes a verdict no better than the amd64 images that the text of its definition, or its votes, name.
    pub(super) fn inherit_from_amd64(&self, verdict: &mut Verdict, definition: &str) {
        inherit_worst(verdict, &inputs::cross_packages(definition), |name, image| {
            self.on(Platform::Amd64).verdict_on(name, image)
        });
        self.discount_votes(verdict);
    }

    /// Whether a build with these twins, or with none, can be voted for.
    pub fn accepts_twins(&self, twins: Option<Digest>) -> bool {
        let Some(image) = twins else { return true };
        // amd64 images, the twins among them, are never built with twins.
        self.platform != Platform::Amd64
            && TWINS
                .parse()
                .is_ok_and(|name| self.on(Platform::Amd64).verdict_on(&name, image).status().keeps_votes())
    }

    /// Twins are an input of one vote, not of the definition. Votes without them still count, so one person cannot
    /// stop an image by naming bad twins.
    fn discount_votes(&self, verdict: &mut Verdict) {
        let void: Vec<_> =
            verdict.tally.votes.extract_if(.., |vote| !self.accepts_twins(vote.said.twins)).collect();
        let (Ok(judge), Some(first)) = (&self.judge, void.first()) else { return };
        let group = first.said.name.split('/').next().unwrap_or_default();
        if !verdict.tally.too_few(&judge.trust.policy, group).is_empty() {
            let people = Vec::from_iter(void.iter().map(|vote| vote.person.as_str())).join(", ");
            verdict.lower(
                Status::Unvouched,
                format!("{people} built it with an image of {TWINS} that is not trusted"),
            );
        }
    }
}
