"""Dividing packages among machines, so that the longest chain of builds never waits."""

import heapq
import math
from dataclasses import dataclass, field

from tree import Package

# GitHub runs 20 jobs at once for free. The rest are for sources, news and tests.
MACHINES = {"amd64": 12, "arm64": 4}
# Less work than this is not worth setting up another machine for.
LEAST_SECONDS = 15 * 60
# What people want most. These need no compiler but gcc, so they are ready soon after the bootstrap.
FIRST = ["pallet/python", "pallet/base", "pallet/static", "pallet/nginx"]


@dataclass(eq=False)
class Share:
    architecture: str
    packages: list[Package] = field(default_factory=list)


def weigh(packages: list[Package]) -> dict[Package, float]:
    """For each package, the seconds of the longest chain that begins with it."""
    above = dict.fromkeys(packages, 0.0)
    for package in reversed(packages):
        above[package] += package.seconds + 1 + (3 * 3600 if package.name in FIRST else 0)
        for need in package.needs:
            if need in above:
                above[need] = max(above[need], above[package])
    return above


def divide(packages: list[Package]) -> tuple[list[Share], dict[Package, float]]:
    """Plays the builds through: a free machine takes the heaviest package that is ready. Also returns when each ends."""
    weights, shares = weigh(packages), []
    for architecture, most in MACHINES.items():
        seconds = sum(package.seconds + 1 for package in packages if package.architecture == architecture)
        shares += [Share(architecture) for _ in range(min(most, math.ceil(seconds / LEAST_SECONDS)))]
    # Proposed digests are on one branch for each platform, so one machine writes it.
    proposers = {share.architecture: share for share in reversed(shares)}
    left, free = sorted(packages, key=weights.__getitem__, reverse=True), shares[:]
    ends: dict[Package, float] = {}
    running: list[tuple[float, int]] = []
    now = 0.0

    def may_take(share: Share, package: Package) -> bool:
        is_recorded = package.image and package.definition
        is_ready = all(need not in weights or ends.get(need, math.inf) <= now for need in package.needs)
        return package.architecture == share.architecture and bool(is_recorded or proposers[share.architecture] is share) and is_ready

    while left:
        for share in free[:]:
            if package := next((package for package in left if may_take(share, package)), None):
                left.remove(package)
                free.remove(share)
                share.packages.append(package)
                ends[package] = now + package.seconds + 1
                heapq.heappush(running, (ends[package], shares.index(share)))
        now, number = heapq.heappop(running)
        # It chooses first, because it has the image that the next link of the chain needs.
        free.insert(0, shares[number])
    return [share for share in shares if share.packages], ends
