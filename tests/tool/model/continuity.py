"""Users keep what they had. Like users.py, this rule knows nothing of signatures."""

import shutil

from world import LIB, PLATFORMS, ROOT, SITE_FILES, TOOL, WEB, World, marks_in

PULLED, REJECTED = ("trusted", "replaced"), ("withdrawn", "disputed")


class Continuity:
    """An image that was trusted can still be pulled, or has a trusted successor, until somebody objects to it."""

    def __init__(self, world: World, fingerprint: str) -> None:
        self.world, self.fingerprint = world, fingerprint
        # By platform: the last verdict on each `NAME@DIGEST` that was ever trusted.
        self.verdicts: dict[str, dict[str, str]] = {platform: {} for platform in PLATFORMS}
        self.state: tuple[int, bytes] = 0, b""
        self.ended_keys = 0
        # What the team has done on purpose.
        self.has_revoked = self.needs_more_votes = self.has_removed_tool = False

    def ask(self, platform: str) -> tuple[dict[str, str], dict[str, dict]]:
        """As a newcomer. Returns the trusted current images, and the answers about the earlier ones."""
        shutil.rmtree(ROOT / "watcher", ignore_errors=True)
        names = " ".join([LIB, TOOL, WEB, *self.verdicts[platform]])
        line = f"cairn verify --json --platform {platform} --from {SITE_FILES} --root {self.fingerprint} {names}"
        answers = [one for one in self.world.attempt("watcher", line).objects() if "verdict" in one]
        current = {one["package"]: one["image"] for one in answers if one["trusted"]}
        return current, {f"{one['package']}@{one['image']}": one for one in answers}

    def check(self, *, is_excused: bool = False) -> None:
        """`is_excused` follows a step that no advice of cairn's has led to, such as a lie by the site."""
        state = self.world.day, (SITE_FILES / "evidence.gz").read_bytes()
        if state == self.state:
            return
        is_later, self.state = state[0] > self.state[0], state
        ended_keys = sum(file.read_text().count("revoked") for file in SITE_FILES.glob("trust/keys/*/person.toml"))
        # A revocation objects to all that the key has signed. That excuses only the step that publishes it.
        is_excused |= self.has_revoked and ended_keys > self.ended_keys
        self.ended_keys = ended_keys
        for platform, verdicts in self.verdicts.items():
            current, answers = self.ask(platform)
            for image, before in verdicts.items():
                name, answer = image.partition("@")[0], answers.get(image, {})
                verdict = verdicts[image] = answer.get("verdict", "refused")
                if verdict in REJECTED:
                    assert self.is_objected_to(image), f"{image} is {verdict}, and nobody has objected to it"
                elif before in PULLED and name not in current and not is_excused:
                    has_expired = is_later and "expired" in str(answer)
                    assert has_expired or self.may_end_as(verdict, name, before), f"users lost {image} on {platform}"
            verdicts |= {f"{name}@{image}": "trusted" for name, image in current.items()}

    def may_end_as(self, verdict: str, name: str, before: str) -> bool:
        """For an image without a trusted successor. Only one that the team has moved on from stops being current."""
        if before == "trusted" and not (name == TOOL and self.has_removed_tool):
            return False
        # Nobody votes for such an image again, so it cannot make up for a vote that a new root takes or demands.
        return verdict == "replaced" or verdict == "unvouched" and (self.needs_more_votes or self.has_revoked)

    def is_objected_to(self, image: str) -> bool:
        return not self.world.objected.isdisjoint(marks_in(image.partition("@")[2]))
