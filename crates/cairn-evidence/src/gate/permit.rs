//! The only place where a verdict becomes a permission.

use super::Gate;
use crate::{Pin, index};
use cairn_format::{Digest, Failure, Kind, Name, Platform, Result};
use cairn_rules::{Status, Subject, Verdict};
use std::rc::Rc;

/// What a command accepts. None accepts an objection, an expired snapshot or a rollback.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Accept {
    Trusted,
    /// Also the images of a tree or publisher without signers.
    Unsigned,
    /// Also images that only lack signatures.
    Unvouched,
}

/// How an image was asked for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lookup {
    /// As the current image of a package.
    ByName,
    ByDigest,
}

impl Accept {
    fn admits(self, status: Status, lookup: Lookup) -> bool {
        match status {
            Status::Trusted => true,
            // A new release must not break the builds that pin the one before.
            Status::Replaced => lookup == Lookup::ByDigest,
            Status::Unsigned => self != Accept::Trusted,
            Status::Unvouched => self == Accept::Unvouched,
            Status::Refused | Status::Withdrawn | Status::Disputed => false,
        }
    }
}

/// Proof that an image passed the gate: the recorded image of a [`Subject`], or that of a [`Pin`]. No other
/// crate can make one, or point one at another image:
///
/// ```compile_fail,E0616
/// fn forge(permit: &mut cairn_evidence::gate::Permit<'_>, other: cairn_format::digest::Digest) {
///     permit.image = other;
/// }
/// ```
#[derive(Debug)]
pub struct Permit<'a, S = Subject> {
    subject: &'a S,
    image: Digest,
    verdict: Rc<Verdict>,
}

impl<S> Permit<'_, S> {
    pub fn subject(&self) -> &S {
        self.subject
    }

    pub fn image(&self) -> Digest {
        self.image
    }

    pub fn verdict(&self) -> &Verdict {
        &self.verdict
    }
}

impl Gate {
    /// Lets the recorded image of a package pass, or gives every reason why not.
    pub fn permit(&self, name: &Name, accept: Accept) -> Result<Permit<'_>> {
        let verdict = self.verdict(name);
        match self.subject(name).zip(self.recorded().get(name)) {
            Some((subject, &image))
                if self.has_followed_pins && accept.admits(verdict.status(), Lookup::ByName) =>
            {
                Ok(Permit { subject, image, verdict })
            }
            _ => {
                let failure = Failure::new(
                    if verdict.is_unchecked() { Kind::Failed } else { Kind::Untrusted },
                    format!("{name} is not trusted"),
                );
                Err(verdict.reasons.iter().chain(&verdict.ignored).fold(failure, Failure::cause))
            }
        }
    }

    /// Judges `name@digest` as an image of `package`. Nobody signs an index, so for a digest that is refused,
    /// `index` is asked for the document with that digest. Its image for this gate's platform is then judged.
    pub fn judge_pin(
        &self,
        package: &Name,
        name: &str,
        digest: Digest,
        index: impl FnOnce() -> Option<Vec<u8>>,
    ) -> Pin {
        if !self.has_followed_pins {
            return Pin::refused(name, digest, "the pins below it have not been followed");
        }
        let mut verdict = self.verdict_on(package, digest);
        if verdict.status() == Status::Refused
            // Without the hash, any index of trusted images would lend its verdict to this digest.
            && let Some(document) = index().filter(|document| Digest::of(document) == digest)
            && let Some(image) = index::read(&document).and_then(|mut images| images.remove(&self.platform))
        {
            verdict = self.verdict_on(package, image);
        }
        Pin::new(name, digest, verdict)
    }

    /// The same for a pin of a stage that may run on amd64. A digest that this platform refuses is judged there.
    pub fn judge_cross_pin(
        &self,
        package: &Name,
        name: &str,
        digest: Digest,
        index: impl FnOnce() -> Option<Vec<u8>>,
    ) -> Pin {
        let pin = self.judge_pin(package, name, digest, index);
        if pin.verdict().status() != Status::Refused || self.platform == Platform::Amd64 {
            return pin;
        }
        self.on(Platform::Amd64).judge_pin(package, name, digest, || None)
    }
}

impl Pin {
    /// Lets the pinned image pass, or says why not.
    pub fn permit(&self, accept: Accept) -> Result<Permit<'_, Pin>> {
        let status = self.verdict().status();
        if !accept.admits(status, Lookup::ByDigest) {
            let failure = Failure::new(Kind::Untrusted, format!("{self} is {}", status.name()));
            return Err(failure.cause(self.verdict().summary()));
        }
        Ok(Permit { subject: self, image: self.digest(), verdict: self.verdict().clone() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_option_lets_a_rejected_image_pass_by_name_or_as_a_pin() {
        let all = [Accept::Trusted, Accept::Unsigned, Accept::Unvouched];
        for (status, by_name, as_pin) in [
            (Status::Trusted, [true; 3], [true; 3]),
            (Status::Replaced, [false; 3], [true; 3]),
            (Status::Unsigned, [false, true, true], [false, true, true]),
            (Status::Unvouched, [false, false, true], [false, false, true]),
            (Status::Refused, [false; 3], [false; 3]),
            (Status::Withdrawn, [false; 3], [false; 3]),
            (Status::Disputed, [false; 3], [false; 3]),
        ] {
            assert_eq!(all.map(|accept| accept.admits(status, Lookup::ByName)), by_name, "{status:?}");
            assert_eq!(all.map(|accept| accept.admits(status, Lookup::ByDigest)), as_pin, "{status:?}");
        }
    }
}
