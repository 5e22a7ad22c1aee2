//! The verdict on what a user has named, as `cairn verify` and `cairn-verify` print it.

use crate::Gate;
use crate::index::{self, Images};
use crate::witness::{self, Required};
use cairn_format::json::Value;
use cairn_format::name::tag;
use cairn_format::text::{redact, visible_line};
use cairn_format::{Digest, Failure, Kind, Name, Reference, Report, Result, date};
use cairn_rules::{Reproduction, Status, Verdict};
use serde_json::json;
use std::collections::BTreeSet;
use std::rc::Rc;

pub struct Answer {
    pub name: Name,
    /// The digest that was asked about, or else that of the current image.
    pub image: Option<Digest>,
    /// What is in it, if it is an index.
    pub images: Images,
    pub verdict: Rc<Verdict>,
    /// Whether its bytes are in the store, and right.
    pub is_here: bool,
}

impl Answer {
    /// About the current image of a package.
    pub fn current(gate: &Gate, name: Name) -> Answer {
        let (image, verdict) = (gate.recorded().get(&name).copied(), gate.verdict(&name));
        Answer { name, image, images: Images::new(), verdict, is_here: false }
    }

    /// About a digest, which is that of an index if it has `images`.
    pub fn by_digest(gate: &Gate, name: Name, digest: Digest, images: Option<Images>) -> Answer {
        let verdict = match &images {
            Some(images) => gate.verdict_on_index(&name, images),
            None => gate.verdict_on(&name, digest),
        };
        Answer { name, image: Some(digest), images: images.unwrap_or_default(), verdict, is_here: false }
    }

    /// Holds the answer to what a container engine would get for `image`. Nobody signs a tag: whoever controls the site
    /// can move it. `may_skip` is for users who are offline or have named a mirror, and so may not reach the host.
    pub fn check_tag(
        &mut self,
        gate: &Gate,
        image: &Reference,
        served: impl FnOnce(&str) -> std::result::Result<Vec<u8>, String>,
        may_skip: bool,
        report: &dyn Report,
    ) -> Result<()> {
        // `localhost` without a port is the name of images that are in no registry.
        if matches!(image.host(), None | Some("localhost")) || !self.verdict.is_trusted() {
            return Ok(());
        }
        let (tag, other) = (image.tag.as_deref().unwrap_or("latest"), gate.platform().other());
        match served(tag) {
            Ok(document) => {
                let image = index::read(&document).and_then(|mut images| images.remove(&other));
                let status = image.map(|image| gate.on(other).verdict_on(&self.name, image).status());
                if let Some(status) = status.filter(|status| *status != Status::Trusted) {
                    report.warn(&format!("for {other}, this tag serves an image that is {}", status.name()));
                }
                self.verdict = gate.verdict_on_tag(&self.name, &document);
            }
            Err(why) => {
                let what = format!("cannot check what {}:{tag} serves", redact(&image.repository));
                let failure = Failure::failed(what).cause(visible_line(why));
                if image.tag.is_some() && !may_skip {
                    return Err(failure.hint("name the image by its digest"));
                }
                report.warn(&format!("{}; pull by digest", failure.line()));
            }
        }
        Ok(())
    }

    /// Applies `--require`.
    pub fn require(&mut self, gate: &Gate, people: &[Required]) {
        if self.verdict.status().keeps_votes() {
            for why in Vec::from_iter(people.iter().filter_map(|person| person.fault(gate, &self.verdict))) {
                self.lower(Status::Unvouched, why);
            }
        }
    }

    pub fn lower(&mut self, status: Status, why: String) {
        Rc::make_mut(&mut self.verdict).lower(status, why);
    }

    pub fn headline(&self) -> String {
        let image = self.image.map_or("no image".to_owned(), |digest| digest.to_string());
        format!("{} {} {image}", if self.verdict.is_trusted() { "trusted" } else { "NOT TRUSTED" }, self.name)
    }

    /// For people, without a final line feed.
    pub fn text(&self, gate: &Gate) -> String {
        let mut lines =
            Vec::from_iter(self.images.iter().map(|(platform, image)| format!("{platform}: {image}")));
        let (tally, list) =
            (&self.verdict.tally, |set: &BTreeSet<String>| Vec::from_iter(set.clone()).join(", "));
        if self.verdict.is_trusted() {
            for vote in &tally.votes {
                lines.push(format!(
                    "reproduced by {} ({}) {}",
                    vote.person,
                    vote.organisation,
                    how(&vote.said)
                ));
            }
            lines.push(format!(
                "proposed by {}, read by {}",
                list(&tally.maintainers),
                list(&tally.reviewers)
            ));
            if !tally.machines.is_empty() {
                lines.push(format!("machines that agree: {}", tally.machines.join(", ")));
            }
            for one in witness::of(gate, &self.verdict) {
                lines.push(format!(
                    "witnessed by {} (not counted; key {}) {}",
                    one.name,
                    one.fingerprint,
                    how(&one.said)
                ));
            }
            lines.extend(tally.ignored.iter().map(|(file, why)| format!("not counted: {file}: {why}")));
            lines.push(
                if self.is_here {
                    "every byte in the store is right"
                } else {
                    "its bytes are not in the store"
                }
                .to_owned(),
            );
        } else {
            lines.extend(self.reasons().cloned());
        }
        lines.iter().fold(self.headline(), |text, line| text + "\n  " + &visible_line(line))
    }

    /// For scripts.
    pub fn json(&self, gate: &Gate) -> Value {
        let mut facts = json!({
            "package": self.name,
            "image": self.image,
            "definition": gate.subject(&self.name).map(|subject| subject.definition),
            "trusted": self.verdict.is_trusted(),
            "verdict": self.verdict.status().name(),
        });
        for (platform, image) in &self.images {
            facts["platforms"][platform.as_str()] = json!(image);
        }
        if self.verdict.is_trusted() {
            let witnesses = witness::of(gate, &self.verdict).into_iter();
            facts["reproducers"] = self.verdict.tally.votes.iter().map(|vote| vote.person.as_str()).collect();
            facts["witnesses"] =
                witnesses.map(|one| json!({"name": one.name, "key": one.fingerprint})).collect();
            facts["here"] = json!(self.is_here);
        } else {
            facts["reasons"] = self.reasons().map(String::as_str).collect();
        }
        Value::of(&facts)
    }

    fn reasons(&self) -> impl Iterator<Item = &String> {
        self.verdict.reasons.iter().chain(&self.verdict.ignored)
    }
}

fn how(said: &Reproduction) -> String {
    let mut facts = vec![said.host.engine.as_str(), &said.host.cpu, &said.host.distribution];
    facts.extend(said.twins.map(|_| "--twins"));
    facts.extend(said.network.then_some("--allow-network"));
    format!("on {} with {}", date::show(said.timestamp), facts.join(", "))
}

/// The packages that a gate has heard of.
pub fn known_packages(gate: &Gate) -> BTreeSet<Name> {
    let signed = gate.judge().into_iter().flat_map(|judge| judge.trust.definitions.keys());
    signed.map(|(_, name)| name).chain(gate.recorded().keys()).cloned().collect()
}

/// The package that a name with a host ends in. `a/b-c` can be read in two ways, and a known package wins.
pub fn after_host(image: &Reference, known: &BTreeSet<Name>) -> Option<Name> {
    image.readings().into_iter().map(|(_, name)| name).min_by_key(|name| !known.contains(name))
}

/// A verdict by name is on the current image, and must not be taken for one on whatever an older tag serves. Beside a
/// digest, a tag is only a comment.
pub fn check_version(gate: &Gate, name: &Name, image: &Reference) -> Result<()> {
    match (gate.subject(name), image.tag.as_deref(), image.digest) {
        (Some(subject), Some(given), None) if given != "latest" && given != tag(&subject.version) => {
            Err(Failure::new(Kind::Untrusted, format!("{given} is not the current version of {name}"))
                .hint("name an older image by its digest"))
        }
        _ => Ok(()),
    }
}

/// How a command ends that has refused these images. `names` lists them, and `advice` is for a real refusal.
pub fn refusal(refused: &[Answer], names: &str, advice: impl FnOnce(Failure) -> Failure) -> Failure {
    if refused.iter().all(|answer| answer.verdict.is_unchecked()) {
        return Failure::failed(format!("cannot check the pins of {names}"))
            .hint("try again when their publishers answer, or name a mirror of them in CAIRN_IMAGES");
    }
    advice(Failure::new(Kind::Untrusted, format!("not trusted: {names}")))
}

/// What somebody without a clone can do about a refusal.
pub const ADVICE: &str =
    "verify the name alone to find the current image; if that fails too, tell the publisher";
