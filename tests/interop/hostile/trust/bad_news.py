"""Withdrawals and disputes follow the image's digest, and end only when a quorum names them."""

from vectors import vector
from world import (
    DAY,
    IMAGE,
    NOW,
    OTHER,
    PLATFORM,
    Tree,
    digest,
    dump,
    entry,
    objection,
    says,
    sign,
    snapshot,
    snapshot_seen,
    vote,
)

File = tuple[str, str, dict]
WITHDRAWALS = "signatures/withdrawals"


def case(name: str, expected: str | None, *files: File, past: str = "") -> None:
    def change(tree: Tree) -> None:
        if past:
            tree.put("trust/past.txt", f"{past}\n").root("ada", "bob")
        for number, (directory, who, said) in enumerate(files):
            tree.put(f"{directory}/{number}.sig", sign(who, said))

    vector(f"bad news: {name}", expected, change)


def withdrawal(who: str = "ada", **members: object) -> File:
    said = {"type": "withdrawal", "entries": [entry()], "reason": "why", "timestamp": NOW}
    return WITHDRAWALS, who, {"cairn": said | members}


def undo(*people: str, **members: object) -> list[File]:
    said = {"type": "reinstatement", "ends": [digest(dump(withdrawal()[2]))], "images": [IMAGE], "timestamp": NOW}
    return [(WITHDRAWALS, who, {"cairn": said | members}) for who in people]


def release(number: int, **members: object) -> list[File]:
    return [(f"snapshots/{number}", who, snapshot(number=number, **members)) for who in ("ada", "eve")]


WHY = "withdrawn: why"
case("one maintainer withdraws", WHY, withdrawal())
case("a withdrawal outlives snapshots that omit it", WHY, withdrawal(), *release(2))
case("a withdrawal under another name", WHY, withdrawal(entries=[entry(name="core/x", definition=OTHER)]))
case("a withdrawal from a fast clock", WHY, withdrawal(timestamp=NOW + 9 * DAY))
case("a withdrawal of another image", None, withdrawal(entries=[entry(image=OTHER)]))
case("a withdrawal by a reviewer", None, withdrawal("bob"))
case("a withdrawal by a stranger", None, withdrawal("mallory"))
case("a withdrawal from before the key counted", None, withdrawal(timestamp=1))
case("two maintainers reinstate", None, withdrawal(), *undo("ada", "eve"))
case("one maintainer's two keys do not reinstate", WHY, withdrawal(), *undo("ada", "ada2"))
case("a reviewer does not reinstate", WHY, withdrawal(), *undo("ada", "bob"))
case("a reinstatement of another image", WHY, withdrawal(), *undo("ada", "eve", images=[OTHER]))
case("a reinstatement of another withdrawal", WHY, withdrawal(timestamp=NOW - 1), *undo("ada", "eve"))
case("a pending snapshot that skips ahead is ignored", None, release(999, entries=[])[0])

OLD = digest("an earlier definition")
ELSEWHERE = "under another definition"
for package in "core/zlib", "core/renamed":
    place = f"signatures/{package.replace('/', '-')}/{OLD[7:]}"
    voted = place, "ada", vote(name=package, definition=OLD)
    differs = place, "dan", vote(name=package, definition=OLD, image=OTHER)
    dispute = place, "dan", says("dispute", name=package, definition=OLD)
    settlement = says("settlement", definition=OLD, settles=[objection("dan", dispute[2])])
    settled = [(place, who, settlement) for who in ("ada", "bob")]
    listed = release(2, entries=[entry(name=package, definition=OLD)]) + release(3)
    case(f"an earlier {package} is disputed", ELSEWHERE, voted, dispute)
    case(f"one root settled an earlier {package}", ELSEWHERE, voted, dispute, settled[0])
    case(f"two roots settled an earlier {package}", None, voted, dispute, *settled)
    case(f"the votes for a disputed {package} are gone", ELSEWHERE, dispute, *listed)
    case(f"an earlier {package} has a differing vote", ELSEWHERE, voted, differs, *listed)
    case(f"{package} was disputed with an outdated digest", None, dispute)
    case(f"{package} was released with an outdated digest", None, differs, *listed)

ENDED = digest(dump(withdrawal()[2]))
case("the root records a reinstatement", None, withdrawal(), past=f"reinstated {IMAGE} {ENDED}")
case("the root records another image's reinstatement", WHY, withdrawal(), past=f"reinstated {OTHER} {ENDED}")
for image, expected in (IMAGE, None), (OTHER, ELSEWHERE):
    line = f"settled {OLD} {image} {objection('dan', dispute[2])}"
    case(f"the root records a settlement for {image[7:15]}", expected, voted, dispute, past=line)
SECOND = f"released {snapshot_seen(snapshot(number=2)).replace(':', ' ', 1)}"
case("a recorded release supersedes the one before", "1 of 2 maintainers", release(2)[0], past=SECOND)
case("deleting a recorded release brings no earlier one back", "0 of 2 maintainers", past=SECOND)
case("a complete snapshot follows a recorded release", None, release(2)[0], *release(3), past=SECOND)

GONE = {"definition": OLD, "platform": PLATFORM, "person": "dan", "statement": OTHER}
case(
    "only a snapshot ties an objection to the image",
    ELSEWHERE,
    (f"signatures/core-zlib/{OLD[7:]}", "ada", vote(definition=OLD)),
    *release(2, objections=[GONE, GONE | {"person": "disputed image", "statement": IMAGE}]),
)
