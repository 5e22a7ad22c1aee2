//! Verdicts on what nobody signs: an index, and whatever a tag serves.

use super::Gate;
use crate::index::{self, Images};
use cairn_format::{Digest, Name, Platform};
use cairn_rules::{Snapshot, Status, Verdict};
use std::collections::BTreeSet;
use std::rc::Rc;

impl Gate {
    /// The current image of a package on each platform that has one.
    pub fn current_images(&self, name: &Name) -> Images {
        self.platforms().filter_map(|gate| Some((gate.platform, *gate.recorded().get(name)?))).collect()
    }

    /// Each set of images that a complete snapshot lists for a package.
    pub fn releases(&self, name: &Name) -> BTreeSet<Images> {
        let images = |snapshot: &Snapshot| -> Images {
            let image =
                |platform: Platform| Some((platform, snapshot.listed(name, platform.as_str())?.image));
            Platform::ALL.into_iter().filter_map(image).collect()
        };
        self.opened.judge.iter().flat_map(|judge| judge.releases()).map(images).collect()
    }

    /// An index is as good as its worst image. If all are trusted, the verdict names this platform's signers.
    pub fn verdict_on_index(&self, name: &Name, images: &Images) -> Rc<Verdict> {
        let judged =
            images.iter().map(|(platform, image)| (*platform, self.on(*platform).verdict_on(name, *image)));
        let worst = judged.max_by_key(|(platform, verdict)| (verdict.status(), *platform == self.platform));
        let Some((platform, mut verdict)) = worst else { return Rc::default() };
        if !verdict.is_trusted() {
            let reason = format!("it is an index whose image for {platform} is {}", verdict.status().name());
            Rc::make_mut(&mut verdict).reasons.insert(0, reason);
        }
        verdict
    }

    /// The verdict on a package's current image, for somebody who pulls it by a tag that serves `document`.
    pub fn verdict_on_tag(&self, name: &Name, document: &[u8]) -> Rc<Verdict> {
        let mut verdict = self.verdict(name);
        // Anything but the canonical index is taken for an image, and so is refused unless it is the current one.
        let served = index::read(document).unwrap_or_else(|| [(self.platform, Digest::of(document))].into());
        let was_released =
            |platform, image| self.releases(name).iter().any(|images| images.get(&platform) == Some(&image));
        if let Some(fault) = tag_fault(&served, self.platform, &self.current_images(name), was_released) {
            Rc::make_mut(&mut verdict).lower(Status::Refused, fault);
        }
        verdict
    }
}

/// Platforms are published one after the other, so the other platform may have any image that was released.
fn tag_fault(
    served: &Images,
    ours: Platform,
    current: &Images,
    was_released: impl Fn(Platform, Digest) -> bool,
) -> Option<String> {
    let Some(image) = served.get(&ours) else { return Some(format!("the tag serves no image for {ours}")) };
    if current.get(&ours) != Some(image) {
        return Some(format!("the tag serves {image} instead; pull by digest, and tell the publisher"));
    }
    let other = ours.other();
    let unknown = served.get(&other).filter(|image| !was_released(other, **image))?;
    Some(format!("for {other}, the tag serves {unknown}, which no snapshot has listed"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use Platform::{Amd64, Arm64};

    #[test]
    fn a_tag_passes_only_with_our_current_image_beside_a_released_one() {
        let [new, old, unsigned] = ["new", "old", "unsigned"].map(|text| Digest::of(text.as_bytes()));
        for (served, passes) in [
            (vec![(Amd64, new)], true),
            (vec![(Amd64, new), (Arm64, old)], true),
            (vec![(Amd64, new), (Arm64, unsigned)], false),
            (vec![(Amd64, old)], false),
            (vec![(Amd64, unsigned), (Arm64, new)], false),
            (vec![(Arm64, new)], false),
        ] {
            let served = Images::from_iter(served);
            let fault = tag_fault(&served, Amd64, &[(Amd64, new)].into(), |_, image| image != unsigned);
            assert_eq!(fault.is_none(), passes, "{served:?}");
        }
    }
}
