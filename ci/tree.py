"""The packages of both platforms as one graph, from `cairn graph`, and which of them a job has to build."""

import os
from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from enum import Enum, auto
from pathlib import Path

from commands import Failed, events


class State(Enum):
    ABSENT = auto()
    CHANGED = auto()  # the registry has the image, but it came from another definition
    UNTAGGED = auto()  # only its tags are missing
    FINISHED = auto()


@dataclass(eq=False)
class Package:
    architecture: str
    name: str
    image: str | None = None  # the recorded digest
    definition: str | None = None  # unknown while an input has no recorded digest
    seconds: float = 0
    disk: int | None = None
    is_reproduced: bool = False  # in this store
    needs: list["Package"] = field(default_factory=list, repr=False)
    state: State = State.ABSENT

    @property
    def key(self) -> str:
        return f"{self.architecture}/{self.name}"

    @property
    def is_available(self) -> bool:
        return self.state in (State.UNTAGGED, State.FINISHED)


def architectures() -> list[str]:
    return ["amd64", "arm64"] if Path("ported-arm64.txt").exists() else ["amd64"]


def read() -> list[Package]:
    """Each package comes after its inputs."""
    lines = Path("times.tsv").read_text("utf-8-sig").splitlines() if Path("times.tsv").exists() else []
    times = {words[1]: float(words[0]) for words in map(str.split, lines) if len(words) == 2 and words[0].isdigit()}
    packages: dict[tuple[str, str], Package] = {}
    for architecture in architectures():
        listed = {event["package"]: event for event in events(architecture, "list")}
        for node in events(architecture, "graph") if listed else []:
            name = node["package"]
            image, sizes = listed[name]["image"], listed[name]["sizes"]
            inputs = [(architecture, need) for need in node["needs"]] + [("amd64", need) for need in node["cross"]]
            packages[architecture, name] = Package(
                architecture,
                name,
                image,
                node["definition"],
                seconds=times.get(name, 60),
                disk=sizes and sizes["steps"] + sizes["image"] + sizes["sources"],
                is_reproduced=listed[name]["reproduced" if image else "built"],
                needs=[packages[need] for need in inputs if need in packages],
            )
    return list(packages.values())


def unreadable(packages: list[Package], architecture: str) -> list[str]:
    """The recorded packages that cairn left out, because their definitions or those below them are broken."""
    files = Path("digests" if architecture == "amd64" else f"digests/{architecture}").glob("*.txt")
    lines = [(file.stem, line.split()) for file in files for line in file.read_text().splitlines()]
    recorded = [f"{group}/{words[1]}" for group, words in lines if len(words) > 1]
    known = {package.name for package in packages if package.architecture == architecture}
    return [name for name in recorded if name not in known and Path("packages", name).is_dir()]


def targets(packages: list[Package]) -> list[Package]:
    """CAIRN_PACKAGES, or else all packages."""
    named = os.environ.get("CAIRN_PACKAGES", "").split()
    for name in named:
        if "/" not in name or not Path("packages", name).is_dir():
            raise Failed(f"CAIRN_PACKAGES names {name}, which is not a package. Write GROUP/NAME, as in pallet/python.")
    return [package for package in packages if not named or package.name in named]


def with_inputs(packages: list[Package], chosen: Iterable[Package]) -> list[Package]:
    """These packages and all below them."""
    reached = set(chosen)
    for package in reversed(packages):
        if package in reached:
            reached.update(package.needs)
    return [package for package in packages if package in reached]


def with_users(packages: list[Package], chosen: Iterable[Package]) -> set[Package]:
    """These packages, and all that cannot be built without them."""
    reached = set(chosen)
    for package in packages:
        if not package.is_available and reached.intersection(package.needs):
            reached.add(package)
    return reached


def missing(packages: list[Package], wanted: Collection[Package], elsewhere: Collection[Package] = ()) -> list[Package]:
    """What must be built so that the wanted packages are available. Other jobs build those that are `elsewhere`."""
    needed = set(wanted)
    for package in reversed(packages):
        if package in needed and not (package.is_available or package.is_reproduced or package in elsewhere):
            needed.update(package.needs)
    return [package for package in packages if package in needed and not package.is_available and package not in elsewhere]


def due(packages: list[Package]) -> list[Package]:
    """What the targets lack. A changed definition below a target is built too, since its digest may be out of date."""
    wanted = targets(packages)
    return missing(packages, wanted + [package for package in with_inputs(packages, wanted) if package.state is State.CHANGED])
