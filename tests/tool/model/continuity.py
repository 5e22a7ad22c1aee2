"""Users keep what they had. Like users.py, this rule knows nothing of signatures."""

import shutil

from world import LIB, PLATFORMS, ROOT, SITE_FILES, TOOL, WEB, World, marks_in

REJECTED = "withdrawn", "disputed"


class Continuity:
    """An image that the site offered as trusted stays so, or has a trusted successor, until somebody objects to it."""

    def __init__(self, world: World, fingerprint: str) -> None:
        self.world, self.fingerprint = world, fingerprint
        # By platform: the last verdict on each `NAME@DIGEST` that was ever trusted, and the names that were last time.
        self.verdicts: dict[str, dict[str, str]] = {platform: {} for platform in PLATFORMS}
        self.served: dict[str, dict[str, str]] = {platform: {} for platform in PLATFORMS}
        self.state: tuple[int, bytes] = 0, b""
        self.is_revoking = False
        self.may_lack_tool = False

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
        seen = {platform: self.ask(platform) for platform in PLATFORMS}
        has_news = False
        for platform, (_, answers) in seen.items():
            for image, before in self.verdicts[platform].items():
                verdict = self.verdicts[platform][image] = answers.get(image, {}).get("verdict", "refused")
                if verdict in REJECTED:
                    assert self.is_objected_to(image), f"{image} is {verdict}, and nobody has objected to it"
                    has_news |= before not in REJECTED
        # Bad news and revocations are published even while other images lack signatures.
        is_excused = is_excused or has_news or self.is_revoking
        for platform, (current, answers) in seen.items():
            for name, image in self.served[platform].items():
                answer = answers.get(f"{name}@{image}", {})
                has_expired = is_later and "expired" in str(answer)
                # Nobody votes for a removed package, so it does not meet a stricter policy.
                was_removed = name == TOOL and self.may_lack_tool and answer.get("verdict") in ("replaced", "unvouched")
                assert name in current or is_excused or has_expired or was_removed, f"users lost {name} on {platform}"
            self.served[platform] = current
            self.verdicts[platform] |= {f"{name}@{image}": "trusted" for name, image in current.items()}

    def is_objected_to(self, image: str) -> bool:
        return not self.world.objected.isdisjoint(marks_in(image.partition("@")[2]))
