//! What is known of one image. The default is "not trusted".

use crate::prelude::*;
use crate::{Entry, Tally};

/// Where an image stands, from best to worst.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// It and every image below it pass the rule.
    Trusted,
    /// An older version that was trusted, and is neither disputed nor withdrawn.
    Replaced,
    /// The tree has no signers.
    Unsigned,
    /// Signatures are missing, and nothing else is wrong.
    Unvouched,
    /// An expired snapshot, a rollback, unreadable files, or an image that nobody recorded.
    #[default]
    Refused,
    /// A maintainer withdrew it.
    Withdrawn,
    /// Somebody got another image, and the roots have not settled that.
    Disputed,
}

impl Status {
    /// As scripts read it.
    pub fn name(self) -> &'static str {
        match self {
            Status::Trusted => "trusted",
            Status::Replaced => "replaced",
            Status::Unsigned => "unsigned",
            Status::Unvouched => "unvouched",
            Status::Refused => "refused",
            Status::Withdrawn => "withdrawn",
            Status::Disputed => "disputed",
        }
    }

    /// Whether other clients may go on accepting the image.
    pub fn keeps_votes(self) -> bool {
        self <= Status::Replaced
    }

    /// Whether people have acted against the image.
    pub fn is_rejected(self) -> bool {
        self >= Status::Withdrawn
    }
}

/// A status with its evidence. Other crates can only make it worse.
#[derive(Debug, Clone, Default)]
pub struct Verdict {
    status: Status,
    /// The lowest image that has this status, and why, if that is not this image.
    fault_below: Option<String>,
    is_unchecked: bool,
    /// Something is missing here or below that could have shown a dispute or a withdrawal.
    pub(crate) has_gap: bool,
    /// Why it is not trusted.
    pub reasons: Vec<String>,
    /// Signature files that do not count, each with the reason.
    pub ignored: Vec<String>,
    /// The image and definition whose signatures were counted.
    pub about: Option<Entry>,
    /// Who signed what.
    pub tally: Tally,
    /// The verdicts on what it is built from.
    pub inputs: Vec<Input>,
    /// The newest OpenPGP vote of each person, as podman and skopeo read it.
    pub votes: Vec<Vec<u8>>,
    /// The fingerprints of the keys that made them.
    pub vote_keys: Vec<String>,
}

/// An image that another one is built from.
#[derive(Debug, Clone)]
pub struct Input {
    /// As the definition has it.
    pub name: String,
    pub image: Digest,
    pub verdict: Rc<Verdict>,
}

impl Verdict {
    pub(crate) fn trusted() -> Verdict {
        Verdict { status: Status::Trusted, ..Verdict::default() }
    }

    pub fn unsigned(why: &str) -> Verdict {
        Verdict { status: Status::Unsigned, ..Verdict::refused(why) }
    }

    pub fn refused(why: impl ToString) -> Verdict {
        Verdict { reasons: vec![why.to_string()], ..Verdict::default() }
    }

    /// For a pin whose publisher gave no answer that could show a dispute or a withdrawal.
    pub fn unchecked(why: &str) -> Verdict {
        Verdict {
            is_unchecked: true,
            has_gap: true,
            ..Verdict::refused(format!("it cannot be checked: {why}"))
        }
    }

    pub fn status(&self) -> Status {
        self.status
    }

    pub fn is_trusted(&self) -> bool {
        self.status == Status::Trusted
    }

    /// Whether the status comes from an image below.
    pub fn is_inherited(&self) -> bool {
        self.fault_below.is_some()
    }

    /// Whether it is refused only because an image below it could not be checked.
    pub fn is_unchecked(&self) -> bool {
        self.is_unchecked
    }

    /// One line: who rebuilt it, or why it is not trusted.
    pub fn summary(&self) -> String {
        if !self.is_trusted() {
            return self.reasons.join("; ");
        }
        let people: Vec<&str> = self.tally.votes.iter().map(|vote| vote.person.as_str()).collect();
        format!("rebuilt by {}", people.join(", "))
    }

    /// This verdict, and that on every image below it, each once.
    pub fn with_all_below(&self) -> Vec<&Verdict> {
        let (mut all, mut seen, mut next) = (vec![self], BTreeSet::new(), 0);
        while let Some(&verdict) = all.get(next) {
            let new = verdict.inputs.iter().filter(|input| seen.insert(Rc::as_ptr(&input.verdict)));
            all.extend(new.map(|input| &*input.verdict));
            next += 1;
        }
        all
    }

    /// Adds a reason. The status can only get worse.
    pub fn lower(&mut self, status: Status, reason: impl ToString) {
        let reason = reason.to_string();
        self.is_unchecked &= status < Status::Refused;
        self.status = self.status.max(status);
        if !self.reasons.contains(&reason) {
            self.reasons.push(reason);
        }
    }

    /// Rule 8: takes on the status of the worst input, unless that is trusted or replaced, and names the lowest image
    /// at fault.
    pub(crate) fn rest_on(&mut self, inputs: Vec<Input>) {
        let worst = inputs.iter().max_by_key(|input| (input.verdict.status, !input.verdict.is_unchecked));
        if let Some(Input { name, image, verdict }) =
            worst.filter(|input| !input.verdict.status.keeps_votes())
        {
            let fault = verdict.fault_below.clone().unwrap_or_else(|| {
                format!("it is built from {name} {image}, which is not trusted: {}", verdict.summary())
            });
            if verdict.status >= self.status {
                self.fault_below = Some(fault.clone());
            }
            let is_unchecked = verdict.is_unchecked && self.status < Status::Refused;
            self.lower(verdict.status, fault);
            self.is_unchecked = is_unchecked;
        }
        self.has_gap |= inputs.iter().any(|input| input.verdict.has_gap);
        self.inputs.extend(inputs);
    }
}
