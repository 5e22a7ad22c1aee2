//! What is known of one image. The default is "not trusted".

use crate::quorum::Tally;
use cairn_core::digest::Digest;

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

/// A status with its evidence. Only this crate sets the status.
#[derive(Debug, Clone, Default)]
pub struct Verdict {
    status: Status,
    /// The lowest image that has this status, and why, if that is not this image.
    fault_below: Option<String>,
    is_unchecked: bool,
    /// Why it is not trusted.
    pub reasons: Vec<String>,
    /// Signature files that do not count, each with the reason.
    pub ignored: Vec<String>,
    /// Who signed what.
    pub tally: Tally,
    /// The newest OpenPGP vote of each person, as podman and skopeo read it.
    pub votes: Vec<Vec<u8>>,
    /// The fingerprints of the keys that made them.
    pub vote_keys: Vec<String>,
}

impl Verdict {
    pub(crate) fn new(status: Status, reasons: impl IntoIterator<Item = String>) -> Verdict {
        Verdict { status, reasons: reasons.into_iter().collect(), ..Verdict::default() }
    }

    /// For a pin whose publisher gave no answer that could show a dispute or a withdrawal.
    pub(crate) fn unchecked(why: &str) -> Verdict {
        Verdict {
            is_unchecked: true,
            ..Verdict::new(Status::Refused, [format!("it cannot be checked: {why}")])
        }
    }

    /// Whether it is refused only because an image below it could not be checked.
    pub fn is_unchecked(&self) -> bool {
        self.is_unchecked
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

    /// One line: who rebuilt it, or why it is not trusted.
    pub fn summary(&self) -> String {
        if !self.is_trusted() {
            return self.reasons.join("; ");
        }
        let people: Vec<&str> = self.tally.votes.iter().map(|vote| vote.person.as_str()).collect();
        format!("rebuilt by {}", people.join(", "))
    }

    /// Adds a reason. The status can only get worse.
    pub(crate) fn lower(&mut self, status: Status, reason: impl ToString) {
        self.is_unchecked &= status < Status::Refused;
        self.status = self.status.max(status);
        self.reasons.push(reason.to_string());
    }

    /// Takes on the status of an input that is not trusted, and names the lowest image at fault.
    pub(crate) fn inherit(&mut self, name: &dyn std::fmt::Display, image: Digest, input: &Verdict) {
        let fault = input.fault_below.clone().unwrap_or_else(|| {
            format!("it is built from {name} {image}, which is not trusted: {}", input.summary())
        });
        if input.status >= self.status {
            self.fault_below = Some(fault.clone());
        }
        let is_unchecked = input.is_unchecked && (self.is_unchecked || self.status < Status::Refused);
        self.lower(input.status, fault);
        self.is_unchecked |= is_unchecked;
    }
}
