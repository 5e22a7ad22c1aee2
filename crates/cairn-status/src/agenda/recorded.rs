//! Whether a line in `digests/` needs a new build or people's signatures. Signing a line that is merely out of date
//! would dispute an honest image.

/// What is known of a definition and its recorded image.
#[derive(Debug, Clone, Copy, Default)]
pub struct Recorded {
    /// Whether this machine's build gave that image, if there was a build.
    pub built_equal: Option<bool>,
    /// A snapshot lists the two together, or somebody has voted for them.
    pub is_claimed: bool,
    /// A snapshot, withdrawal or dispute has the image or the definition with another partner.
    pub is_mismatched: bool,
    /// As many people as the policy needs got this machine's image, and fewer got the recorded one.
    pub is_outvoted: bool,
}

impl Recorded {
    pub fn is_outdated(self) -> bool {
        match self.built_equal {
            Some(true) => false,
            Some(false) => !self.is_claimed || self.is_outvoted,
            None => !self.is_claimed && self.is_mismatched,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stale_digest_is_rebuilt_and_a_colleague_s_result_is_disputed_not_overwritten() {
        for (case, built_equal, is_claimed, is_mismatched, is_outvoted, is_outdated) in [
            ("an edit, or a reverted digest", None, false, true, false, true),
            ("a colleague's update", None, false, false, false, false),
            ("a colleague's new comment", None, true, true, false, false),
            ("my new comment", Some(true), false, true, false, false),
            ("a bad merge", Some(false), false, false, false, true),
            ("a colleague got another image", Some(false), true, false, false, false),
            ("only that colleague did", Some(false), true, false, true, true),
        ] {
            let recorded = Recorded { built_equal, is_claimed, is_mismatched, is_outvoted };
            assert_eq!(recorded.is_outdated(), is_outdated, "{case}");
        }
    }
}
