"""Sets, pending snapshots, withdrawals, retired keys and renewed roots."""

from vectors import BOB, KIM, vector
from world import (
    DAY,
    DEFINITION,
    FOLDER,
    IMAGE,
    NOW,
    OTHER,
    PEOPLE,
    PLATFORM,
    Tree,
    digest,
    dump,
    entry,
    openpgp,
    person,
    says,
    sign,
    snapshot,
    snapshot_seen,
    vote,
)

FEW, DISAGREE = "2 of 3 reproducers", "not everybody got this image"


def in_set(name: str, expected: str | None, *entries: dict, who: str = "bob", instead_of: str = BOB) -> None:
    said = {"cairn": {"type": "set", "statements": entries}}
    vector(f"set: {name}", expected, lambda t: t.drop(instead_of).put("signatures/sets/a.sig", sign(who, said)))


in_set("a vote counts", None, vote(name="core/a"), vote())
in_set("a review counts", None, says("review"), instead_of=FOLDER + "bob.review")
in_set("a proposal counts", None, says("maintainer"), who="ada", instead_of=FOLDER + "ada.maintainer")
in_set("a person who votes in both forms counts once", FEW, vote(timestamp=NOW), instead_of=KIM)
in_set("a stranger's does not count", FEW, vote(), who="mallory")
in_set("another image is an objection", DISAGREE, vote(image=OTHER), who="dan", instead_of="nothing")
in_set("a name twice", FEW, vote(), vote())
in_set("names out of order", FEW, vote(), vote(name="core/a"))
in_set("a dispute inside", FEW, says("dispute", name="core/a"), vote())
in_set("a set inside", FEW, {"cairn": {"type": "set", "statements": [vote()]}})
BOUND = {"name": "core/a", "version": "0", "definition": OTHER, "platform": "linux/arm64", "reference": "a/b/c:1"}
for member, other in (BOUND | {"role": "machine", "timestamp": NOW + 2 * DAY}).items():
    in_set(f"an entry with another {member}", FEW, vote(**{member: other}))


def pending(name: str, expected: str | None, who: str = "ada", seen: str = "-", **members: object) -> None:
    said = snapshot(number=2, **members)
    vector(f"pending: {name}", expected, lambda t: t.put("snapshots/2/a.sig", sign(who, said)).ask(seen=seen))


WITHDRAWAL = {"definition": DEFINITION, "platform": PLATFORM, "person": "withdrawn: why", "statement": IMAGE}
pending("a newer image leaves the old one in force", None, entries=[entry(image=OTHER)])
pending("an earlier release's removal withdraws at once", "withdrawn in snapshot 2", entries=[])
pending("a removal waits for its signatures", None, entries=[], objections=[WITHDRAWAL | {"person": "removed package"}])
pending("a withdrawal counts at once", "withdrawn: why", objections=[WITHDRAWAL])
pending("an objection counts at once", DISAGREE, objections=[WITHDRAWAL | {"person": "dan"}])
pending("only a maintainer withdraws", None, who="bob", entries=[], objections=[WITHDRAWAL])
pending("removing a signature does not bring the old one back", "1 of 2", seen=snapshot_seen(snapshot(number=2)))
vector(
    "pending: an expired complete snapshot does not bring the old one back",
    "it expired",
    lambda t: t.set("ada", "eve", number=2, **snapshot(number=2, expires=NOW)),
)
vector("pending: a renewal leaves the root in force", None, lambda t: t.root("ada", version=2))
vector(
    "pending: a renewal does not extend the root",
    "it expired",
    lambda t: t.root("ada", "bob", expires=NOW).root("ada", version=2),
)


def retired(name: str, expected: str | None, kept: str) -> None:
    def change(tree: Tree) -> None:
        tree.put("trust/keys/dan/person.toml", person(*PEOPLE["dan"][:2], openpgp("dan") + 'revoked = "2099-01-01"\n'))
        tree.put("trust/keys/dan/dan.asc.1.kept", f"{kept}\n").root("ada", "bob")
        tree.drop(BOB).says("dan", "dan.sig", vote())

    vector(f"retired: {name}", expected, change)


retired("a listed vote counts", None, digest(dump(vote())))
retired("no other does, whatever its date", FEW, OTHER)
retired("a list that is not one", "one digest on each line", "all")
