//! The verdict on every image that a ledger or a tree knows of. An image is trusted only if every image that it was
//! built from is.
//!
//! [`Verdicts::of`] fills the table once, and [`Verdicts::judge`] is the one path for current and older images.

use crate::judge::Judge;
use crate::prelude::*;
use crate::{Entry, Input, Packages, Snapshot, Statement, Status, Subject, Verdict, inputs};
use cairn_format::platform::TWINS;

/// What every verdict says in a tree without signers.
pub const NO_SIGNERS: &str = "nobody has signed anything in this tree";

const NEVER_LISTED: &str = "no snapshot has listed this image";

/// An image of a package.
pub type Key = (Platform, Name, Digest);

/// The definitions and versions under which an image is known. Each has the number of the last release that lists it,
/// if there is one. Otherwise only a vote names it.
pub type Versions = BTreeMap<(String, Digest), Option<i64>>;

/// All that the verdicts depend on.
#[derive(Debug, Clone)]
pub struct Case {
    /// `None` in a tree without signers.
    pub judge: Option<Rc<Judge>>,
    /// For amd64 and arm64.
    pub packages: [Packages; 2],
    /// By released definition: what other publishers say about its pins.
    pub pins: BTreeMap<Digest, Vec<Input>>,
}

#[derive(Debug)]
pub struct Verdicts {
    pub case: Rc<Case>,
    /// Every image that a release lists or a vote names.
    pub versions: BTreeMap<Key, Versions>,
    current: BTreeMap<(Platform, Name), Rc<Verdict>>,
    images: BTreeMap<Key, Rc<Verdict>>,
}

impl Verdicts {
    pub fn of(case: Case) -> Verdicts {
        let versions = case.judge.as_deref().map(versions).unwrap_or_default();
        // A tree's subjects are in build order. With them first, a long chain of packages needs no deep recursion.
        let subjects = case.packages.iter().flat_map(Packages::subjects);
        let mut keys =
            Vec::from_iter(subjects.filter_map(|one| Some((one.platform, one.name.clone(), one.image?))));
        keys.extend(versions.keys().cloned());
        for (platform, packages) in Platform::ALL.into_iter().zip(&case.packages) {
            keys.extend(packages.recorded.iter().map(|(name, image)| (platform, name.clone(), *image)));
        }
        let mut all =
            Verdicts { case: Rc::new(case), versions, current: BTreeMap::new(), images: BTreeMap::new() };
        for key in keys {
            all.add_current(key.0, &key.1);
            all.add_image(key);
        }
        all
    }

    /// The verdict on the current image of a package.
    pub fn current(&self, platform: Platform, name: &Name) -> Rc<Verdict> {
        let known = self.current.get(&(platform, name.clone())).cloned();
        known.unwrap_or_else(|| self.case.no_current_image(platform, name).into())
    }

    /// The verdict on any image under a package's name.
    pub fn image(&self, key: &Key) -> Rc<Verdict> {
        self.images.get(key).cloned().unwrap_or_else(|| self.case.unknown_image(key).into())
    }

    /// Until an image is judged, its verdict is the default. So images that name each other are refused.
    fn add_current(&mut self, platform: Platform, name: &Name) -> Rc<Verdict> {
        let key = (platform, name.clone());
        if !self.current.contains_key(&key) {
            self.current.insert(key.clone(), Rc::default());
            let verdict = self.by_name(platform, name);
            self.current.insert(key, verdict.into());
        }
        self.current(platform, name)
    }

    fn add_image(&mut self, key: Key) -> Rc<Verdict> {
        if !self.images.contains_key(&key) {
            self.images.insert(key.clone(), Rc::default());
            let verdict = self.by_digest(&key);
            self.images.insert(key.clone(), verdict);
        }
        self.image(&key)
    }

    fn by_name(&mut self, platform: Platform, name: &Name) -> Verdict {
        let case = self.case.clone();
        if let Some(recorded) = case.on(platform).subject(name).and_then(Subject::recorded) {
            return self.judge(platform, &recorded, true);
        }
        // Snapshots leave out what is withdrawn or disputed, and users should be told which.
        let releases =
            case.judge.iter().filter(|_| case.on(platform).is_published).flat_map(|judge| judge.releases());
        let last = releases.rev().find_map(|snapshot| snapshot.listed(name, platform.as_str()));
        let verdict = last.map(|entry| self.older(&(platform, name.clone(), entry.image)));
        verdict
            .filter(|one| one.status().is_rejected())
            .unwrap_or_else(|| case.no_current_image(platform, name))
    }

    fn by_digest(&mut self, key @ (platform, name, image): &Key) -> Rc<Verdict> {
        if self.case.on(*platform).recorded.get(name) != Some(image) {
            return self.older(key).into();
        }
        let current = self.add_current(*platform, name);
        // An unreleased definition can give the released image again. An objection to one of its new inputs says
        // nothing against that image, which was also built without them.
        let is_spared = current.is_inherited() && self.case.is_redefined(key);
        if current.is_trusted() || current.status().is_rejected() && !is_spared {
            return current;
        }
        // An earlier definition decides if it vouches for the image, objects to it, or might do so.
        let older = self.older(key);
        if older.status().keeps_votes() || older.status().is_rejected() || older.has_gap {
            return older.into();
        }
        current
    }

    /// Several definitions can give one image. An objection to any of them counts, and so does a gap that could hide
    /// one. Otherwise the best verdict does.
    fn older(&mut self, key @ (platform, name, image): &Key) -> Verdict {
        let mut all = Vec::new();
        for (version, definition) in self.versions.get(key).cloned().unwrap_or_default().into_keys() {
            let question = Entry {
                name: name.clone(),
                version,
                definition,
                platform: platform.to_string(),
                image: *image,
            };
            all.push(self.judge(*platform, &question, false));
        }
        // Without a vote, nobody has claimed that the definition gives this image.
        let is_objection = |one: &Verdict| one.status() == Status::Disputed && !one.tally.votes.is_empty();
        let decisive = all.into_iter().min_by_key(|one| (!is_objection(one), !one.has_gap, one.status()));
        decisive.unwrap_or_else(|| self.case.unknown_image(key))
    }

    /// Rules 1 to 8 for an image under one definition. It is either offered as the current one, or was once released.
    fn judge(&mut self, platform: Platform, question: &Entry, is_current: bool) -> Verdict {
        let (case, Entry { name, definition, .. }) = (self.case.clone(), question);
        let versions = self.versions.get(&(platform, name.clone(), question.image));
        let released = versions.and_then(|all| *all.get(&(question.version.clone(), *definition))?);
        let mut verdict = match &case.judge {
            None => Verdict::unsigned(NO_SIGNERS),
            Some(judge) if is_current => current(judge, question, versions),
            Some(judge) if case.needs_fresh_votes(judge, platform, question) => judge.judge(question),
            Some(judge) => judge.judge_older(question),
        };
        // Votes alone are not a release: people also vote for drafts that are never finished.
        if !is_current && released.is_none() {
            verdict.lower(Status::Refused, NEVER_LISTED);
            return verdict;
        }
        self.discount_votes(platform, &mut verdict);
        match case.text(platform, question) {
            Some(text) => self.add_inputs(platform, question, text, is_current, &mut verdict),
            // The text is not signed, so a site could leave it out to hide a withdrawn input.
            None => {
                let path = inputs::path(definition);
                verdict.lower(
                    Status::Refused,
                    format!("its inputs are not known: its team must restore {path}"),
                );
                verdict.has_gap = true;
            }
        }
        let Some(judge) = &case.judge else { return verdict };
        if verdict.status() == Status::Unsigned {
            // A tree with signers must not publish what rests on an unsigned base.
            verdict.lower(Status::Unvouched, "an image is trusted only if every image below it is");
        }
        if case.on(platform).is_published
            && judge.ledger.dropped.contains(definition)
            && !verdict.status().is_rejected()
        {
            verdict.lower(
                Status::Withdrawn,
                "withdrawn: its publisher reports that it pins a withdrawn or disputed image",
            );
        }
        // An older image may have known faults, so it never passes for the current one.
        if let Some(number) = released.filter(|_| !is_current && verdict.is_trusted()) {
            let since = match judge.snapshot().ok().and_then(|newest| newest.listed(name, &question.platform))
            {
                Some(successor) if successor.image != question.image => {
                    format!("the current image is {}", successor.image)
                }
                _ if !case.on(platform).recorded.contains_key(name) => {
                    "the package has no current image".to_owned()
                }
                _ => "the tree has moved on".to_owned(),
            };
            verdict.lower(
                Status::Replaced,
                format!("replaced: it was trusted in snapshot {number}, and {since}"),
            );
        }
        verdict
    }

    /// Rule 8, for all that the text of a definition names: pins, images of amd64, and those of its own platform.
    fn add_inputs(
        &mut self,
        platform: Platform,
        question: &Entry,
        text: &str,
        is_current: bool,
        verdict: &mut Verdict,
    ) {
        let case = self.case.clone();
        let packages = case.on(platform);
        // Whether another team's image has all its votes was for the signers to check when they voted.
        let released_pins = case.pins.get(&question.definition).into_iter().flatten().cloned();
        let (mut all, vouched): (Vec<_>, _) =
            released_pins.partition(|pin| pin.verdict.status() > Status::Unvouched);
        verdict.inputs = vouched;
        let own_pins = packages.pins.get(&question.name).into_iter().flatten();
        all.extend(own_pins.filter(|pin| is_current || text.contains(&pin.image.to_string())).cloned());
        for (name, image) in inputs::cross_packages(text) {
            all.push(Input {
                name: name.to_string(),
                image,
                verdict: self.add_image((Platform::Amd64, name, image)),
            });
        }
        for (name, image) in inputs::packages(text) {
            // A tree's definitions name the recorded images by construction. A publisher's need not.
            if is_current && packages.recorded.get(&name).is_some_and(|current| *current != image) {
                verdict.lower(
                    Status::Refused,
                    format!("it is built from {name} {image}, which the snapshot does not list"),
                );
            }
            let input = if is_current {
                self.add_current(platform, &name)
            } else {
                self.add_image((platform, name.clone(), image))
            };
            // In a tree without signers, every verdict says so itself.
            if input.status() != Status::Unsigned {
                all.push(Input { name: name.to_string(), image, verdict: input });
            }
        }
        verdict.rest_on(all);
    }

    /// Twins are an input of one vote, not of the definition. Votes without them still count, so one person cannot
    /// stop an image by naming bad twins.
    fn discount_votes(&mut self, platform: Platform, verdict: &mut Verdict) {
        let mut is_void =
            |image| !twins(platform, image).is_some_and(|key| self.add_image(key).status().keeps_votes());
        let void: Vec<_> =
            verdict.tally.votes.extract_if(.., |vote| vote.said.twins.is_some_and(&mut is_void)).collect();
        if let (Some(judge), Some(about)) = (&self.case.judge, &verdict.about)
            && !void.is_empty()
            && !verdict.tally.too_few(judge.ledger.policy.of(&about.name)).is_empty()
        {
            let people = Vec::from_iter(void.iter().map(|vote| vote.person.as_str())).join(", ");
            verdict.lower(
                Status::Unvouched,
                format!("{people} built it with an image of {TWINS} that is not trusted"),
            );
        }
    }
}

/// The image whose verdict decides whether a build with these twins counts. amd64 is never built with twins.
pub fn twins(platform: Platform, image: Digest) -> Option<Key> {
    platform.unless_default().and(Some((Platform::Amd64, TWINS.parse().ok()?, image)))
}

/// Rules 1 to 7. `--unvouched` accepts an image that only lacks signatures, so a rollback must not look like that.
fn current(judge: &Judge, question: &Entry, versions: Option<&Versions>) -> Verdict {
    let mut verdict = judge.judge(question);
    if verdict.status() != Status::Unvouched {
        return verdict;
    }
    if let Err(unreadable) = &judge.history {
        verdict.lower(Status::Refused, unreadable);
    }
    let last = versions.and_then(|all| *all.values().max()?);
    let is_newer = |one: &&Snapshot| {
        last.is_some_and(|last| one.number > last) && one.listed(&question.name, &question.platform).is_some()
    };
    if let Some(newer) = judge.releases().find(is_newer) {
        verdict.lower(
            Status::Refused,
            format!("a rollback: snapshot {} lists a newer image than digests/", newer.number),
        );
    }
    verdict
}

fn versions(judge: &Judge) -> BTreeMap<Key, Versions> {
    let voted =
        judge.ledger.statements().filter_map(|((definition, name), signed)| match &signed.statement {
            Statement::Reproduction(vote) if vote.entry.definition == *definition => {
                Some((name, &vote.entry, None))
            }
            _ => None,
        });
    let released = judge.releases().flat_map(|snapshot| {
        snapshot.entries.iter().map(|entry| (&entry.name, entry, Some(snapshot.number)))
    });
    let mut all = BTreeMap::<Key, Versions>::new();
    for (name, entry, number) in voted.chain(released) {
        if let Some(platform) = Platform::ALL.into_iter().find(|one| one.as_str() == entry.platform) {
            all.entry((platform, name.clone(), entry.image))
                .or_default()
                .insert((entry.version.clone(), entry.definition), number);
        }
    }
    all
}

impl Case {
    pub fn on(&self, platform: Platform) -> &Packages {
        &self.packages[platform as usize]
    }

    fn text(&self, platform: Platform, question: &Entry) -> Option<&str> {
        let own =
            self.on(platform).subject(&question.name).filter(|one| one.definition == question.definition);
        let stored = || self.judge.as_ref()?.ledger.texts.get(&question.definition);
        own.map(|subject| &subject.text).or_else(stored).map(|text| &**text)
    }

    /// Asking by digest must not get round the age of the votes for what is defined now, unless the snapshot in force
    /// has superseded it.
    fn needs_fresh_votes(&self, judge: &Judge, platform: Platform, question: &Entry) -> bool {
        let subject = self.on(platform).subject(&question.name);
        let newest =
            judge.snapshot().ok().and_then(|newest| newest.listed(&question.name, &question.platform));
        subject.is_some_and(|one| (one.definition, one.image) == (question.definition, Some(question.image)))
            && newest.is_none_or(|newest| newest == question)
    }

    /// Whether the last release has this image under another definition than the tree's.
    fn is_redefined(&self, (platform, name, image): &Key) -> bool {
        let released = self.judge.as_ref().and_then(|judge| judge.released(name, *platform));
        let both = released.zip(self.on(*platform).subject(name));
        both.is_some_and(|(released, subject)| {
            released.image == *image && released.definition != subject.definition
        })
    }

    fn no_current_image(&self, platform: Platform, name: &Name) -> Verdict {
        let packages = self.on(platform);
        let snapshot = self.judge.as_ref().filter(|_| packages.is_published).map(|judge| judge.snapshot());
        Verdict::refused(
            match (snapshot, packages.recorded.contains_key(name), packages.unrecorded_input.get(name)) {
                (Some(Err(stale)), ..) => stale.to_string(),
                (Some(Ok(_)), true, _) => "the text of its definition is missing or wrong".to_owned(),
                (Some(Ok(snapshot)), false, _) => {
                    format!("snapshot {} does not list this package", snapshot.number)
                }
                (None, false, _) => format!("{}/ records no image for it", platform.digests()),
                (None, true, Some(input)) => {
                    format!("it is built from {input}, for which digests/ records no image")
                }
                (None, true, None) => "its definition cannot be read".to_owned(),
            },
        )
    }

    fn unknown_image(&self, (platform, name, image): &Key) -> Verdict {
        let packages = self.on(*platform);
        let Some(judge) = &self.judge else {
            let mut verdict = Verdict::unsigned(NO_SIGNERS);
            if !packages.recorded.contains_key(name) {
                verdict.lower(Status::Refused, "the tree does not record this package");
            }
            return verdict;
        };
        let mut verdict = Verdict::refused(NEVER_LISTED);
        if let Some(subject) = packages.subject(name) {
            verdict.reasons.extend(judge.judge_older(&subject.entry(*image)).reasons);
        }
        verdict
    }
}
