//! Outsiders' signatures, and `--require`.

use crate::team::*;
use cairn_trust::directory::signature_directory;
use cairn_trust::gate::Gate;
use cairn_trust::statement::{Reproducer, Reproduction, Statement};
use cairn_trust::subject::Subject;
use cairn_trust::verdict::Status::*;
use cairn_trust::witness::{self, MOST, Required};

fn testimony(team: &Team, subject: &Subject) -> Statement {
    Statement::Reproduction(Reproduction { role: Reproducer::Witness, ..team.reproduction(subject) })
}

/// Signs with the key of `person`, under any name. Returns the path of the public key.
fn testify(team: &Team, person: &str, name: &str, subject: &Subject) -> String {
    let [public, path] = witness::paths(name, &fingerprint(person), &subject.definition);
    team.write(&public, key(person).public_key().to_openssh().expect("a key"));
    let signed = team.sign(person, path.rsplit_once('/').expect("a directory").0, &testimony(team, subject));
    std::fs::rename(team.path(&signed.path), team.path(&path)).expect("a move");
    team.path(&public).display().to_string()
}

fn names(gate: &Gate, package: &str) -> Vec<String> {
    witness::of(gate, &gate.verdict(&name(package))).into_iter().map(|one| one.name).collect()
}

fn fault(gate: &Gate, who: &str, package: &str) -> Option<String> {
    Required::named(gate, who).expect("a person").fault(gate, &gate.verdict(&name(package)))
}

#[test]
fn a_witness_is_shown_but_neither_counts_nor_blocks() {
    let team = Team::released();
    let (base, top) = (team.subject(BASE), team.subject(TOP));
    testify(&team, "oz", "oz", &base);
    testify(&team, "oz", "oz", &Subject { image: Some(image("other")), ..top.clone() });
    testify(&team, "mal", "ada", &base);
    for gate in [team.gate(), team.client()] {
        assert_eq!(statuses(&gate), [Trusted; 2]);
        assert_eq!([names(&gate, BASE), names(&gate, TOP)], [vec!["oz"], vec![]]);
    }
    // Even a member's key makes no vote or objection of what was signed as a witness.
    team.remove(&team.vote("bob", &top).path);
    team.sign("bob", &signature_directory(&top.name, &top.definition), &testimony(&team, &top));
    team.sign_about(
        "kim",
        &base,
        &testimony(&team, &Subject { image: Some(image("other")), ..base.clone() }),
    );
    assert_eq!(statuses(&team.gate()), [Trusted, Unvouched]);
}

#[test]
fn a_flood_of_witnesses_is_neither_read_nor_published_and_hides_no_required_one() {
    let team = Team::released();
    let base = team.subject(BASE);
    let (size, oz) = (team.bundle().files.len(), testify(&team, "oz", "oz", &base));
    for number in 0..300 {
        testify(&team, "mal", &format!("a{number}"), &base);
    }
    // A file like this refuses an image if it lies among the votes.
    team.write(&format!("{}/{}/z.sig/file", witness::DIRECTORY, base.definition.hex()), "");
    let gate = team.gate();
    assert_eq!((statuses(&gate), names(&gate, BASE).len()), ([Trusted; 2], MOST));
    assert_eq!(team.bundle().files.len(), size + 2 * MOST);
    assert_eq!(fault(&gate, &oz, BASE), None);
}

#[test]
fn a_required_person_must_have_reproduced_everything_below_too() {
    let team = Team::released();
    let (base, top) = (team.subject(BASE), team.subject(TOP));
    team.vote("kim", &top);
    let oz = testify(&team, "oz", "oz", &top);
    // The name on a file proves nothing.
    testify(&team, "mal", "oz", &base);
    let ada = team.path("trust/keys/ada/key.pub").display().to_string();
    for gate in [team.gate(), team.client()] {
        assert_eq!([fault(&gate, "ada", TOP), fault(&gate, &ada, TOP)], [None, None]);
        for who in ["kim", "eve", &oz] {
            assert_eq!(
                fault(&gate, who, TOP),
                Some(format!("{who} has not reproduced {BASE} {}", image("base 1")))
            );
        }
        assert!(Required::named(&gate, "oz").is_err());
    }
    team.vote("kim", &base);
    testify(&team, "oz", "oz", &base);
    assert_eq!([fault(&team.client(), "kim", TOP), fault(&team.client(), &oz, TOP)], [None, None]);
}

#[test]
fn a_required_person_must_have_reproduced_another_teams_base_too() {
    let (base, mut app) = (Team::released(), Team::new());
    app.publisher = Some(format!("publisher base.example {}", base.root()));
    app.add("app/main", &format!("FROM base.example/{BASE}@{} AS package", image("base 1")), "app");
    app.release(1);
    let oz = testify(&app, "oz", "oz", &app.subject("app/main"));
    let ask = || {
        let sites = Sites { teams: [("base.example", &base)].into(), ..Sites::default() };
        fault(&app.download(&app.bundle()).expect("a gate").follow_pins(&sites), &oz, "app/main")
    };
    assert!(ask().is_some_and(|why| why.contains(BASE)));
    testify(&base, "oz", "oz", &base.subject(BASE));
    assert_eq!(ask(), None);
}
