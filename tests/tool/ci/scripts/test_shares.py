"""Shares cover every package once, cannot wait for each other in a circle, and never delay the longest chain."""

import random
import unittest

from shares import divide
from tree import Package


def package(name: str, seconds: float, *needs: Package, architecture: str = "amd64") -> Package:
    return Package(architecture, name, "image", "definition", seconds, needs=list(needs))


class Shares(unittest.TestCase):
    def test_every_package_is_built_once_on_its_platform_and_after_its_inputs(self) -> None:
        for seed in range(50):
            dice, packages = random.Random(seed), []
            for number in range(40):
                needs = dice.sample(packages, min(len(packages), dice.randrange(3)))
                packages.append(package(f"core/{number}", dice.choice([0, 5, 3000]), *needs, architecture=dice.choice(["amd64", "arm64"])))
            shares, ends = divide(packages)
            self.assertCountEqual([one for share in shares for one in share.packages], packages)
            for share in shares:
                self.assertEqual({one.architecture for one in share.packages}, {share.architecture})
                self.assertEqual(share.packages, sorted(share.packages, key=ends.__getitem__))
            self.assertTrue(all(ends[need] < ends[one] for one in packages for need in one.needs), seed)

    def test_the_longest_chain_stays_on_one_machine_and_starts_first(self) -> None:
        llvm = package("core/llvm", 5000)
        chain = [llvm, package("core/clang", 5000, llvm)]
        shares, _ = divide([package(f"core/{number}", 100) for number in range(200)] + chain)
        self.assertEqual(shares[0].packages, chain)

    def test_one_machine_proposes_all_digests(self) -> None:
        new = [Package("amd64", f"core/{number}", seconds=3000) for number in range(3)]
        self.assertEqual([share.packages for share in divide(new)[0]], [new])
