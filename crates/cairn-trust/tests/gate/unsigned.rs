//! A site chooses its unsigned files freely, so no change to one of them may improve a verdict.
//!
//! `CAIRN_HISTORIES=200` tries more histories than the usual two.

use crate::team::*;
use cairn_core::digest::Digest;
use cairn_core::failure::Result;
use cairn_trust::bundle::Bundle;
use cairn_trust::collect;
use cairn_trust::gate::{Bases, Opened};
use cairn_trust::subject::Subject;
use cairn_trust::verdict::Status;

const APP: &str = "app/main";

/// A number below `limit` that follows from the seed and the question.
fn choose(seed: usize, question: &str, limit: usize) -> usize {
    usize::from(image(&format!("{seed} {question}")).as_bytes()[0]) % limit
}

/// The publisher of the base, as a client finds it.
struct Site(Result<Opened>);

impl Bases for Site {
    fn open(&self, _: &str, _: Digest) -> Result<Opened> {
        self.0.clone()
    }

    fn index(&self, _: &str, _: Digest) -> Option<Vec<u8>> {
        None
    }
}

/// A base and an application on it, and all that each has released. An image often stays the same under a new
/// definition, and the application sometimes pins nothing.
fn history(seed: usize) -> [(Team, Vec<Subject>); 2] {
    let (mut base, mut app) = (Team::new(), Team::new());
    let (mut below, mut above) = (Vec::new(), Vec::new());
    app.publisher = Some(format!("publisher base.example {}", base.root()));
    for number in 1..=3 {
        let word = |package: &str| {
            format!("{package} {}", number - choose(seed, &format!("{package} {number}"), 2) as i64)
        };
        base.add(BASE, &format!("{SCRATCH}\nLABEL version={number}"), &format!("base {number}"));
        base.add(TOP, FROM_BASE, &word("top"));
        base.release(number);
        below.extend(base.subjects());
        let pinned = format!("FROM base.example/{TOP}@{} AS package", image(&word("top")));
        let text = if number == 3 && seed.is_multiple_of(3) { SCRATCH } else { &pinned };
        app.add(APP, &format!("{text}\nLABEL version={number}"), &word("app"));
        app.release(number);
        above.extend(app.subjects());
    }
    [(base, below), (app, above)]
}

/// What a new client can do with each image, from best to worst. Nobody can use one that is refused or rejected.
fn ranks(teams: &[(Team, Vec<Subject>); 2], sites: &[Result<Opened>; 2]) -> Vec<Status> {
    let mut all = Vec::new();
    for ((_, released), site) in teams.iter().zip(sites) {
        let gate = site.clone().map(|opened| opened.follow_pins(&Site(sites[0].clone())));
        for one in released {
            let verdicts = gate
                .iter()
                .flat_map(|gate| [gate.verdict(&one.name), gate.verdict_on(&one.name, entry(one).image)]);
            let statuses = verdicts.map(|verdict| verdict.status().min(Status::Refused));
            all.extend(statuses.chain([Status::Refused; 2]).take(2));
        }
    }
    all
}

fn publish(teams: &[(Team, Vec<Subject>); 2], has_noticed: bool) -> [Bundle; 2] {
    let [(base, _), (app, _)] = teams;
    let site = base.bundle();
    let informed = app.opened().expect("a gate").follow_pins(&Site(base.download(&site)));
    [site.clone(), if has_noticed { collect::bundle(&informed).expect("a bundle") } else { app.bundle() }]
}

fn download(teams: &[(Team, Vec<Subject>); 2], sites: &[Bundle; 2]) -> [Result<Opened>; 2] {
    [0, 1].map(|which| teams[which].0.download(&sites[which]))
}

#[test]
fn no_verdict_improves_when_an_unsigned_file_is_deleted_truncated_or_swapped() {
    let histories = std::env::var("CAIRN_HISTORIES").map_or(2, |number| number.parse().expect("a number"));
    for seed in 0..histories {
        let teams = history(seed);
        let honest = ranks(&teams, &download(&teams, &publish(&teams, false)));
        assert!(
            honest.iter().all(|status| status.keeps_votes()),
            "history {seed} locks users out: {honest:?}"
        );

        let (base, released) = &teams[0];
        let victim = &released[choose(seed, "victim", 4)];
        let _ = if seed.is_multiple_of(2) { base.withdraw("eve", victim) } else { base.dispute(victim) };
        let sites = publish(&teams, seed % 4 == 3);
        let opened = download(&teams, &sites);
        let before = ranks(&teams, &opened);
        assert_ne!(before, honest, "history {seed} has no bad news to hide");

        for (which, site) in sites.iter().enumerate() {
            let unsigned = Vec::from_iter(site.files.iter().filter(|(path, _)| !path.ends_with(".sig")));
            for (path, bytes) in &unsigned {
                let (other, others) = unsigned[choose(seed, path, unsigned.len())];
                for change in ["delete", "truncate", "swap"] {
                    let (mut changed, mut found) = (site.clone(), opened.clone());
                    let files = &mut changed.files;
                    files.remove(*path);
                    match change {
                        "truncate" => files.extend([((*path).clone(), bytes[..bytes.len() / 2].to_vec())]),
                        "swap" => files
                            .extend([((*path).clone(), others.clone()), (other.clone(), (*bytes).clone())]),
                        _ => {}
                    }
                    found[which] = teams[which].0.download(&changed);
                    let after = ranks(&teams, &found);
                    let is_no_better = after.iter().zip(&before).all(|(after, before)| after >= before);
                    assert!(
                        is_no_better,
                        "history {seed}, site {which}: {change} {path}\n{before:?}\n{after:?}"
                    );
                }
            }
        }
    }
}

#[test]
fn a_second_definition_of_an_image_does_not_stand_in_for_one_whose_text_is_missing() {
    let mut team = Team::released();
    let [base, top] = [BASE, TOP].map(|package| team.subject(package));
    team.add(BASE, &format!("{SCRATCH}\nLABEL version=2"), "base 2");
    team.release(2);
    team.add(TOP, &format!("{FROM_BASE}\nLABEL version=2"), "top 2");
    team.release(3);
    team.dispute(&base);
    let mut site = team.bundle();
    assert_eq!(team.client_of(&site).verdict_on(&top.name, image("top 1")).status(), Status::Disputed);
    site.files.remove(&cairn_trust::inputs::path(&top.definition));
    assert_eq!(team.client_of(&site).verdict_on(&top.name, image("top 1")).status(), Status::Refused);
}
