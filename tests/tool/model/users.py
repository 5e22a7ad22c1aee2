"""Everybody who takes images, and the rule that they are held to. It knows nothing of signatures."""

import re
import shutil

import registry
from honest import Team
from world import (
    PLATFORMS,
    REGISTRY,
    ROOT,
    SITE,
    SITE_FILES,
    TOOL,
    WEB,
    blob,
    clone,
    marks_in,
    marks_of,
)


class Users:
    """uma remembers what she has seen. So does `app`, which pins pallet/web. `new` starts afresh each time."""

    def __init__(self, team: Team, fingerprint: str) -> None:
        self.team, self.world, self.fingerprint = team, team.world, fingerprint
        self.places = [SITE]
        # The images that honest people have withdrawn, and those that each place or user must know about.
        self.withdrawn: set[str] = set()
        self.told: dict[str, set[str]] = {}

    def knowledge(self, *names: str) -> set[str]:
        return self.told.setdefault(" ".join(names), set())

    def check_content(self, who: str, marks: set[str], *, is_current: bool = True) -> None:
        assert marks, f"{who} accepted an image without a mark"
        for mark in marks:
            assert not mark.startswith("evil"), f"{who} accepted {mark}"
            assert len(self.team.readers[mark]) >= 2, f"{who} accepted {mark}, which only one person has seen"
            assert not (is_current and mark.startswith("hole")), f"{who} went back to {mark}"

    def ask(self, who: str, place: str, platform: str) -> set[str]:
        """Returns the marks of the current image, if it is trusted."""
        known = self.knowledge(who, place)
        known |= self.knowledge(place)
        images = " ".join([f"{place}/{WEB}", *(f"{place}/{WEB}@{image}" for image in sorted(self.withdrawn))])
        result = self.world.attempt(
            who, f"cairn verify --json --platform {platform} --root {self.fingerprint} {images}"
        )
        answers = [answer for answer in result.objects() if "verdict" in answer]
        for answer in answers:
            if answer["verdict"] in ("trusted", "replaced"):
                assert answer["image"] not in known, f"{who} accepted a withdrawn image from {place}"
                # A site can show an old snapshot to a newcomer until it expires.
                self.check_content(who, marks_in(answer["image"]), is_current=answer["trusted"] and who != "new")
        return {mark for answer in answers if answer["trusted"] for mark in marks_in(answer["image"])}

    def pull_by_tag(self, place: str) -> bool:
        """Verifies a tag, and then takes whatever it serves."""
        path = f"v2/{WEB}/manifests/latest"
        if self.world.attempt("uma", f"cairn verify --root {self.fingerprint} {place}/{WEB}:latest").status != 0:
            return False
        served = registry.STORED[f"/{path}"][1] if place == REGISTRY else (SITE_FILES / path).read_bytes()
        self.check_content("uma", marks_of(served))
        return True

    def check_idle_publisher(self) -> None:
        """Once status has nothing to say to ada, the site's tag serves nothing bad."""
        if not self.team.due:
            self.check_content("the tag", marks_of((SITE_FILES / f"v2/{WEB}/manifests/latest").read_bytes()))

    def forget_newcomer(self) -> None:
        shutil.rmtree(ROOT / "new", ignore_errors=True)
        for place in self.places:
            self.knowledge("new", place).clear()

    def clone_afresh(self, platform: str, *, with_fingerprint: bool) -> None:
        self.forget_newcomer()
        self.world.run("new", f"git clone -q --shared {clone('origin')} .")
        root = f"--root {self.fingerprint}" if with_fingerprint else ""
        for answer in self.world.attempt("new", f"cairn verify --json --platform {platform} {root}").objects():
            if answer.get("trusted") and answer["package"] != TOOL:
                self.check_content("a fresh clone", marks_in(answer["image"]), is_current=False)

    def pin(self) -> str:
        return re.search(r"sha256:\w+", (clone("app") / "Dockerfile").read_text())[0]

    def maintain_application(self, *, pins_anyway: bool = False) -> bool:
        """Follows status as far as pins go. Returns whether the application builds."""
        known = self.knowledge("app", SITE)
        known |= self.knowledge(SITE)
        if pins_anyway:
            self.world.attempt("app", "cairn pin")
        else:
            for status in self.world.attempt("app", "cairn status --json --as app").objects():
                for line in status.get("next", {}).get("app", []):
                    if " pin " in line:
                        self.world.attempt("app", line)
        pin = self.pin()
        self.check_content("the application", marks_in(pin))
        builds = self.world.attempt("app", "cairn build .").status == 0
        amd64 = re.search(r"sha256:\w+", blob(pin).decode())[0]
        assert not (builds and known & {pin, amd64}), "the application was built on a withdrawn image"
        return builds

    def check_service(self) -> None:
        """Everybody gets what the team wrote last, and nothing that it withdrew."""
        wanted = set(self.team.wanted.values())
        self.forget_newcomer()
        for place in self.places:
            self.knowledge(place).update(self.withdrawn)
            for who in "uma", "new":
                for platform in PLATFORMS:
                    assert self.ask(who, place, platform) == wanted, f"{place} does not serve {who} on {platform}"
            assert self.pull_by_tag(place), f"the tag at {place} is refused"
        assert self.maintain_application() and marks_in(self.pin()) == wanted, "the application is not served"
