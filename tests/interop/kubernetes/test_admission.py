"""A cluster with the exported policy runs what cairn accepts as a pin, and nothing else of that publisher."""

import unittest

from cluster import Cluster
from world import BASE, HOST, TOP, WORK, World, signed

NAME, ARM = f"images.example/{TOP}", "--platform=linux/arm64"


def containers(image: str, name: str = "main") -> list[dict[str, str]]:
    return [{"name": name, "image": image}]


class Admission(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        """A pod runs version 1. Two releases follow, version 1 is withdrawn, and the policy is applied again."""
        world, cls.cluster = World(signed()), Cluster(WORK / "cluster")
        for metadata in {"name": "mixed"}, {"name": "strict", "labels": {"cairn-images": "only"}}:
            assert not cls.cluster.request("POST", "/api/v1/namespaces", {"metadata": metadata})
        cls.cluster.apply(world.export / "kubernetes.json")
        cls.cluster.wait_until(lambda: not cls.admits(NAME))
        cls.withdrawn = world.recorded(TOP)
        pod = {"metadata": {"name": "old"}, "spec": {"containers": containers(f"{NAME}@{cls.withdrawn}")}}
        assert cls.passes("POST", "mixed/pods", pod)
        world.release(TOP, "2")
        cls.replaced = world.recorded(TOP)
        world.release(TOP, "3")
        cls.arm = world.cairn("ada", "build", ARM, "--update", TOP).split()[0]
        world.vouch(ARM, BASE, TOP)
        world.snapshot()
        world.cairn("ada", "withdraw", f"{TOP}@{cls.withdrawn}", "--reason=broken")
        world.publish()
        world.publish(ARM)
        cls.current, cls.base, cls.index = world.recorded(TOP), world.recorded(BASE), world.tagged(TOP, "3")
        world.export_policy()
        cls.cluster.apply(world.export / "kubernetes.json")
        cls.cluster.wait_until(lambda: cls.admits(f"{NAME}@{cls.current}"))

    @classmethod
    def passes(cls, method: str, path: str, body: object) -> bool:
        media_type = "strategic-merge-patch+json" if method == "PATCH" else "json"
        refusal = cls.cluster.request(method, f"/api/v1/namespaces/{path}", body, media_type)
        assert not refusal or "cairn does not admit" in refusal, refusal
        return not refusal

    @classmethod
    def admits(cls, image: str, namespace: str = "mixed", **more: object) -> bool:
        pod = {"metadata": {"name": "new"}, "spec": {"containers": containers(image), **more}}
        return cls.passes("POST", f"{namespace}/pods?dryRun=All", pod)

    def test_only_listed_digests_run_under_the_publishers_names(self) -> None:
        for image, in_mixed, in_strict in [
            (f"{NAME}@{self.current}", True, True),
            (f"{NAME}:3@{self.index}", True, True),
            (f"{NAME}@{self.arm}", True, True),
            (f"{NAME}@{self.replaced}", True, True),
            (f"{HOST}/core-top@{self.current}", True, True),
            (f"{NAME}@{self.withdrawn}", False, False),
            (f"{HOST}/{TOP}@{self.withdrawn}", False, False),
            (f"IMAGES.example/{TOP}@{self.withdrawn}", False, False),
            (f"{NAME}@{self.current}@{self.withdrawn}", False, False),
            (f"{NAME}@{self.base}", False, False),
            (f"{NAME}:3", False, False),
            ("images.example/new/package", False, False),
            (f"images.example:443/{TOP}@{self.withdrawn}", True, False),
            ("other.example/app:1", True, False),
        ]:
            with self.subTest(image):
                self.assertEqual([self.admits(image), self.admits(image, "strict")], [in_mixed, in_strict])

    def test_every_way_to_add_an_image_to_a_pod_is_checked(self) -> None:
        good = f"{NAME}@{self.current}"
        for image, expected in (good, True), (f"{NAME}:3", False):
            debug, update = {"ephemeralContainers": containers(image, "debug")}, {"containers": containers(image)}
            answers = [
                self.admits(good, initContainers=containers(image, "init")),
                self.admits(good, volumes=[{"name": "empty"}, {"name": "files", "image": {"reference": image}}]),
                self.passes("PATCH", "mixed/pods/old?dryRun=All", {"spec": update}),
                self.passes("PATCH", "mixed/pods/old/ephemeralcontainers?dryRun=All", {"spec": debug}),
            ]
            self.assertEqual(answers, [expected] * 4, image)

    def test_a_pod_whose_image_was_withdrawn_can_still_be_managed(self) -> None:
        self.assertTrue(self.passes("PATCH", "mixed/pods/old", {"metadata": {"labels": {"state": "leaving"}}}))
