"""Which root is in force for a client that remembers none."""

from vectors import BOB, vector
from world import POLICY, Tree, digest, gpg_key

FEW = "2 of 3 reproducers"
COPY = f"trust/root/1/files/{digest(POLICY)[7:]}"
WEAKER = POLICY.replace("reproducers = 3", "reproducers = 2")


def weaker(tree: Tree, *signers: str, **members: object) -> Tree:
    """Root 2 asks for two votes instead of three."""
    return tree.put(COPY, POLICY).put("trust/policy.toml", WEAKER).root(*signers, version=2, **members)


def only(who: str) -> dict:
    return {"threshold": 1, "people": [{"person": who, "keys": [gpg_key(who)]}]}


for name, expected, change in [
    ("a signed change counts", None, lambda t: weaker(t, "ada", "bob").drop(BOB)),
    ("a pending change stops nothing", None, lambda t: weaker(t, "ada")),
    ("a pending change does not count", FEW, lambda t: weaker(t, "ada").drop(BOB)),
    ("a root of one does not count", FEW, lambda t: weaker(t, "ada", **only("ada")).drop(BOB)),
    ("a root of strangers does not count", FEW, lambda t: weaker(t, "mallory", **only("mallory")).drop(BOB)),
    ("a root waits for its new people", FEW, lambda t: weaker(t, "ada", "bob", **only("eve")).drop(BOB)),
    ("a forged copy is not used", "1 of 2 signers of the previous root", lambda t: weaker(t, "ada").put(COPY, WEAKER)),
    (
        "old files do not bring back the old root",
        "is not what the root document says",
        lambda t: weaker(t, "ada", "bob").put("trust/policy.toml", POLICY),
    ),
    (
        "removing a founder's key does not restart the chain",
        "1 of 2 signers of the previous root",
        lambda t: (
            t.drop("trust/keys/bob/")
            .edit("trust/keys/eve/person.toml", '"root"', '"root", "reviewer"')
            .root("ada", version=2, **only("ada"))
        ),
    ),
    ("the first root is gone", "root/1/root.json", lambda t: weaker(t, "ada", "bob").drop("trust/root/1/")),
    ("an abandoned draft is skipped", None, lambda t: weaker(t.root("ada", threshold=3), "ada", "bob")),
    ("a merge conflict is named", "merge conflict", lambda t: t.put("trust/root/2/root.json", "<<<<<<< HEAD\n")),
]:
    vector(f"chain: {name}", expected, change)
