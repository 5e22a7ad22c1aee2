//! The rules' judge, together with the files that its ledger was read from.

use crate::memory::Memory;
use crate::{DirectoryError, Evidence, KnownRoot, Trust, upgrade};
use cairn_rules::{SeenSnapshot, judge};
use std::ops::Deref;
use std::rc::Rc;

#[derive(Debug)]
pub struct Judge {
    /// Who is believed.
    pub trust: Trust,
    /// Other crates can read it, but not change it.
    pub(crate) rules: Rc<judge::Judge>,
    pub(crate) memory: Option<Memory>,
}

impl Judge {
    /// Reads all the evidence. `root` and `seen` are what this client has accepted before.
    pub fn open(
        evidence: &Evidence,
        root: Option<KnownRoot>,
        seen: Option<SeenSnapshot>,
        now: i64,
    ) -> Result<Judge, DirectoryError> {
        let trust = Trust::load(evidence, root, now)?.with_signatures()?;
        let mut rules = judge::Judge::new(trust.ledger.clone(), seen, now);
        for (image, why) in upgrade::withdrawn_by_omission(&rules, evidence) {
            rules.withdrawn.entry(image).or_insert(why);
        }
        Ok(Judge { trust, rules: Rc::new(rules), memory: None })
    }

    /// A judge that also sees what has been signed since this one was opened.
    pub fn reopen(&self) -> Result<Judge, DirectoryError> {
        let judge = Judge::open(&self.trust.evidence, Some(self.trust.known), self.seen, self.now)?;
        Ok(Judge { memory: self.memory.clone(), ..judge })
    }
}

impl Deref for Judge {
    type Target = judge::Judge;

    fn deref(&self) -> &judge::Judge {
        &self.rules
    }
}
