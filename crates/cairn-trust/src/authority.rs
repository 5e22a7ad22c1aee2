//! Whose signatures count: those in a package tree, or those at a publisher's address.

/// Why signatures are needed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Purpose {
    /// To download images. `--from` may then name a mere mirror of the tree's images.
    Pull,
    /// To give verdicts. `--from` can then only mean "by the signatures there".
    #[default]
    Check,
}

/// Everything that the choice depends on. Nothing here comes from a server.
#[derive(Clone, Copy, Debug, Default)]
pub struct Situation {
    pub purpose: Purpose,
    /// The user named a tree or an application, or is in one. The tree that cairn was installed with does not count.
    pub chose_tree: bool,
    /// `--root` was given.
    pub gave_fingerprint: bool,
    /// `--from` was given.
    pub gave_site: bool,
    /// The image's name begins with a host.
    pub image_has_host: bool,
    /// There is a site to ask: from `--from`, the image's name or `$CAIRN_IMAGES`.
    pub has_site: bool,
    /// This client has accepted a root from one of those sites before.
    pub knows_publisher: bool,
}

/// Where the root and the signatures come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Authority {
    /// The tree's own `trust/`, `signatures/` and `snapshots/`.
    Tree,
    /// The site's signatures, under the root that was given or is remembered.
    Publisher,
    /// The site's signatures, under the tree's root.
    PublisherUnderTreeRoot,
    /// The same if the site has signatures, and otherwise the tree's.
    PublisherOrTree,
}

/// The first case that applies decides.
pub fn choose(situation: Situation) -> Authority {
    let asks_for_site = situation.gave_site && situation.purpose == Purpose::Check;
    match situation {
        Situation { chose_tree: true, has_site: false, .. } => Authority::Tree,
        Situation { gave_fingerprint: true, .. } => Authority::Publisher,
        // In a clone, a plain name means the clone's package, whichever mirror serves it.
        Situation { chose_tree: true, image_has_host: false, .. } if !asks_for_site => Authority::Tree,
        Situation { knows_publisher: true, .. } => Authority::Publisher,
        // To a clone, an unknown host is just another mirror.
        Situation { chose_tree: true, .. } if !asks_for_site => Authority::Tree,
        Situation { has_site: false, .. } => Authority::Tree,
        // The user asked about this site, so nothing else may answer for it.
        _ if asks_for_site || situation.image_has_host => Authority::PublisherUnderTreeRoot,
        // An installed tree never changes, so the site's signatures are newer.
        _ => Authority::PublisherOrTree,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_site_decides_only_when_the_user_asked_for_it_or_has_no_clone() {
        use Authority::{Publisher, PublisherOrTree, PublisherUnderTreeRoot, Tree};
        for (facts, to_pull, to_check) in [
            ("", Tree, Tree),
            ("clone", Tree, Tree),
            ("clone environment known", Tree, Tree),
            ("clone --from", Tree, PublisherUnderTreeRoot),
            ("clone --from known", Tree, Publisher),
            ("clone --from --root", Publisher, Publisher),
            ("clone --root", Tree, Tree),
            ("clone host", Tree, Tree),
            ("clone host --from", Tree, PublisherUnderTreeRoot),
            ("clone host known", Publisher, Publisher),
            ("environment", PublisherOrTree, PublisherOrTree),
            ("environment known", Publisher, Publisher),
            ("--from", PublisherOrTree, PublisherUnderTreeRoot),
            ("host", PublisherUnderTreeRoot, PublisherUnderTreeRoot),
            ("--root", Publisher, Publisher),
        ] {
            let has = |fact| facts.contains(fact);
            let situation = |purpose| Situation {
                purpose,
                chose_tree: has("clone"),
                gave_fingerprint: has("--root"),
                gave_site: has("--from"),
                image_has_host: has("host"),
                has_site: has("--from") || has("host") || has("environment"),
                knows_publisher: has("known"),
            };
            assert_eq!(
                [Purpose::Pull, Purpose::Check].map(situation).map(choose),
                [to_pull, to_check],
                "{facts}"
            );
        }
    }
}
