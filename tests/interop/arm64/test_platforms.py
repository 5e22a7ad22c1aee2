"""Two platforms in one tree. The packages only copy files, so nothing is emulated."""

import hashlib
import json
import os
import re
import shutil
import time
import urllib.request

import buildkit
from application import ApplicationTest, free_port, wait_for
from world import BASE, CHECKOUT, HOST, TOP, WORK, World, signed

ARM, CROSS = "--platform=linux/arm64", "core/cross"
PALLET, ON_BUILDER = "pallet/cross-aarch64", "FROM --platform=$BUILDPLATFORM"


class Platforms(ApplicationTest):
    def setUp(self) -> None:
        """On arm64, core/base is made from the amd64 image of core/cross, as stage 3 is."""
        super().setUp()
        world = self.world = World(signed())
        world.define(CROSS, "1")
        world.define(
            f"{BASE}-arm64", "1", f"FROM --platform=linux/amd64 {CROSS} AS cross\n", "COPY --from=cross . /c\n"
        )
        (world.tree / "ported-arm64.txt").write_text(f"# Ported.\r\n{TOP}\r\n")
        world.cairn("ada", "build", "--update")
        world.vouch(CROSS)
        self.arm = world.cairn("ada", "build", ARM, "--update", TOP).split()[0]
        self.amd = world.recorded(TOP)

    def release(self) -> None:
        self.world.vouch(ARM, BASE, TOP)
        self.world.snapshot()
        self.world.publish(ARM)

    def verdicts(self, *options: str) -> list[str]:
        return [self.world.verify(TOP, *platform, *options)[0]["verdict"] for platform in ([], [ARM])]

    def site(self) -> list[str]:
        return [
            "--from",
            HOST,
            "--root",
            re.search("sha256:[0-9a-f]{64}", self.world.cairn("ada", "policy", "show"))[0],
        ]

    def test_each_platform_has_its_digests_and_says_what_is_not_ported(self) -> None:
        world = self.world
        self.assertNotEqual(self.arm, self.amd)
        self.assertIn(self.arm[7:], (world.tree / "digests/arm64/core.txt").read_text())
        self.assertNotIn("arm64", world.cairn("ada", "list"))
        self.assertIn("not ported", world.cairn("ada", "build", ARM, "cross", status=2))
        world.cairn("ada", "gc")
        self.assertIn("nothing to build", world.cairn("ada", "build", ARM, "--dry-run"))
        self.assertIn(f"equal {TOP} {self.arm}", world.cairn("dan", "reproduce", ARM, "--with=none"))
        (world.tree / "ported-arm64.txt").write_text("")
        self.assertIn("no package is ported", world.cairn("ada", "build", ARM, status=1))

    def test_recording_a_reproduction_keeps_that_of_the_other_platform(self) -> None:
        for platform in [], [ARM]:
            self.world.cairn("ada", "reproduce", *platform, "--record", "--with=none", TOP)
        _, amd, arm = (line.split("\t") for line in (self.world.tree / "reproduced.tsv").read_text().splitlines())
        self.assertEqual(amd[:2], [TOP, self.amd])
        self.assertEqual(arm, [f"{TOP}-arm64", self.arm, "embedded", "qemu"])

    def test_lint_reads_the_opaque_list_of_the_arm64_definition(self) -> None:
        for name in BASE, f"{BASE}-arm64":
            self.world.recipe(name).with_name("opaque").write_text("gone  for tests\n")
        findings = self.world.cairn("ada", "lint", ARM, BASE, status=1)
        self.assertIn(f"{BASE}-arm64/opaque:1", findings)
        self.assertNotIn(f"{BASE}/opaque", findings)

    def test_estimates_allow_for_the_emulator(self) -> None:
        (self.world.tree / "times.tsv").write_text(f"10\t{BASE}\n10\t{TOP}\n")

        def milliseconds(*options: str) -> dict[str, int]:
            lines = self.cairn("--tree", self.world.tree, "--json", "build", "--dry-run", *options, TOP).splitlines()
            return {event["package"]: event["about_ms"] for event in map(json.loads, lines)}

        native, twins, emulated = milliseconds(), milliseconds(ARM, "--twins"), milliseconds(ARM)
        self.assertTrue(20_000 == native[TOP] < twins[TOP] < emulated[TOP], (native, twins, emulated))
        self.assertIsNone(emulated[BASE])

    def test_votes_count_only_for_their_platform_and_say_that_it_was_emulated(self) -> None:
        self.world.snapshot()
        self.assertEqual(self.verdicts(), ["trusted", "unvouched"])
        self.world.cairn("uma", "verify", ARM, f"{TOP}@{self.amd}", status=4)
        self.world.publish(ARM, TOP, status=4)
        self.release()
        self.assertEqual(self.verdicts(), ["trusted", "trusted"])
        self.assertIn("embedded, qemu", self.world.cairn("uma", "verify", ARM, TOP))
        self.assertIn(self.arm, self.cairn("pull", ARM, TOP, *self.site()))

    def test_an_objection_to_an_amd64_input_reaches_the_arm64_image(self) -> None:
        self.release()
        asked = [self.world.tree, TOP, "1", self.world.verify(ARM, TOP)[0]["definition"], self.arm, "linux/arm64"]
        plain = ["python3", "-B", CHECKOUT / "plain/verify.py", *asked, int(time.time()) + 60]
        self.call(*plain)
        self.world.dispute(CROSS)
        self.world.publish()
        self.assertEqual(self.verdicts(), ["trusted", "disputed"])
        self.assertEqual(self.verdicts(*self.site()), ["trusted", "disputed"])
        self.assertIn(CROSS, self.call(*plain, status=4))
        self.world.export_policy()
        self.assertFalse(self.world.skopeo_takes(f"{TOP}@{self.arm}"))
        self.assertTrue(self.world.skopeo_takes(f"{TOP}@{self.amd}"))

    def test_a_broken_arm64_definition_is_never_signed_as_a_withdrawal(self) -> None:
        self.release()
        self.world.recipe(f"{BASE}-arm64").write_text("FORM")
        self.assertEqual(self.world.verdict(TOP), "trusted")
        self.world.cairn("ada", "sign", "--snapshot", status=1)

    def nginx(self) -> str:
        """Serves the published directory with the lines in the docs."""
        port, page = free_port(), (CHECKOUT / "docs/guides/publishing.md").read_text()
        lines = re.search(r"(?s)```nginx\n(.*?)```", page)[1].replace("/srv/cairn", str(self.world.site))
        paths = "".join(
            f"{name}_temp_path {self.root};" for name in ("client_body", "fastcgi", "proxy", "scgi", "uwsgi")
        )
        server = f"http {{ access_log off; {paths} server {{ listen 127.0.0.1:{port}; root {self.world.site}; {lines} }} }}"
        (self.root / "nginx.conf").write_text(
            f"daemon off; master_process off; pid {self.root}/pid; events {{}} {server}"
        )
        self.start("/usr/sbin/nginx", "-e", "stderr", "-c", self.root / "nginx.conf")
        wait_for(port)
        return f"127.0.0.1:{port}"

    def test_podman_pulls_either_platform_from_one_tag_and_needs_its_votes(self) -> None:
        self.require(os.geteuid() == 0, "root")
        self.release()
        (self.world.site / "index.json").unlink()
        self.world.publish()
        host = self.nginx()
        self.world.cairn("ada", "policy", "export", self.world.export, "--mirror", host)
        podman = ["podman", "--root", self.root / "images", "--runroot", WORK / "run", "--storage-driver=vfs"]
        pull = [*podman, "pull", "-q", "--tls-verify=false", "--signature-policy", self.world.export / "policy.json"]
        for platform, image in ("--platform=linux/amd64", self.amd), (ARM, self.arm):
            self.call(*pull, platform, f"{host}/{TOP}:1")
            self.assertIn(image, self.call(*podman, "inspect", "--format={{.RepoDigests}}", f"{host}/{TOP}:1"))
            self.assertRegex((self.world.site / TOP / "index.html").read_text(), f"{platform[11:]}.*{image}")
        votes = self.world.site / "extensions/v2" / TOP / "signatures"
        shutil.copy(votes / self.amd, votes / self.arm)
        self.assertIn("rejected", self.call(*pull, ARM, f"{host}/{TOP}:1", status=125))

    def test_push_keeps_both_platforms_under_one_tag(self) -> None:
        self.release()
        port = free_port()
        settings = f"version: 0.1\nstorage: {{inmemory: {{}}}}\nhttp: {{addr: '127.0.0.1:{port}'}}\n"
        self.start("docker-registry", "serve", self.write("registry.yml", settings))
        wait_for(port)
        for platform in [], [ARM]:
            self.world.cairn("ada", "push", *platform, f"http://127.0.0.1:{port}", TOP)
        index = self.call("skopeo", "inspect", "--raw", "--tls-verify=0", f"docker://127.0.0.1:{port}/{TOP}:1")
        self.assertEqual([entry["digest"] for entry in json.loads(index)["manifests"]], [self.amd, self.arm])
        self.assertEqual(index, (self.world.site / "v2" / TOP / "manifests/1").read_text())
        image = f"127.0.0.1:{port}/{TOP}"
        self.cairn("verify", f"{image}:1", f"{image}@{self.index()}", *self.site()[2:])
        move = ["skopeo", "--insecure-policy", "copy", "--src-tls-verify=0", "--dest-tls-verify=0"]
        self.call(*move, f"docker://{image}@{self.arm}", f"docker://{image}:1")
        self.assertIn("the tag serves", self.cairn("verify", f"{image}:1", status=4))

    def index(self) -> str:
        return self.world.tagged(TOP, "latest")

    def serve_index(self, old: str, new: str) -> str:
        """Edits the published index wherever the site has or names it. Returns its new digest."""
        site, before = self.world.site, self.index()
        text = (site / "blobs/sha256" / before[7:]).read_text().replace(old, new)
        after = hashlib.sha256(text.encode()).hexdigest()
        for path in f"blobs/sha256/{after}", f"v2/{TOP}/manifests/latest":
            (site / path).write_text(text)
        (site / "index.json").write_text((site / "index.json").read_text().replace(before[7:], after))
        return f"sha256:{after}"

    def test_a_site_cannot_choose_bytes_through_an_index(self) -> None:
        self.release()
        honest, unsigned, root = self.index(), f"sha256:{'1' * 64}", self.site()[2:]
        for old, new in (self.arm, unsigned), (unsigned, f'{self.arm}","Digest":"{unsigned}'):
            for reference in f"@{self.serve_index(old, new)}", ":latest":
                self.cairn("verify", f"{HOST}/{TOP}{reference}", *root, status=4)
            dockerfile = self.write("Dockerfile", f"FROM {HOST}/{TOP}\n")
            self.cairn("pin", "--from", HOST, *root)
            self.assertIn(honest, dockerfile.read_text())

    def test_an_index_is_accepted_everywhere_until_one_of_its_images_is_withdrawn(self) -> None:
        self.release()
        world, host, root = self.world, self.nginx(), self.site()[2:]
        image = f"{host}/{TOP}@{self.index()}"
        self.assertIn(f"{TOP}@{self.index()}", (world.site / TOP / "index.html").read_text())
        self.assertIn(self.index(), (world.site / "policy.json").read_text())
        self.assertIn(self.arm, self.cairn("pull", ARM, image, *root))
        world.cairn("ada", "verify", f"{TOP}@{self.index()}")
        skopeo = ["skopeo", "--policy", world.export / "policy.json", "copy", "--all", "--src-tls-verify=0"]
        for verify_status, skopeo_status in (0, 0), (4, 1):
            self.assertIn(f"linux/arm64: {self.arm}", self.cairn("verify", image, status=verify_status))
            self.cairn("policy", "export", world.export, "--from", host)
            self.call(*skopeo, f"docker://{image}", f"dir:{self.root}/copy", status=skopeo_status)
            if verify_status == 0:
                world.cairn("ada", "withdraw", f"{TOP}@{self.arm}", "--reason=broken")
                world.publish()
        self.cairn("verify", f"{host}/{TOP}:1")

    def test_nginx_serves_both_platforms_and_says_which_kind_of_document_a_tag_has(self) -> None:
        self.release()
        self.world.publish()
        host, copy = self.nginx(), ["skopeo", "--insecure-policy", "copy", "--src-tls-verify=0"]
        for architecture, image, expected in [
            ("amd64", f"{CROSS}:1", self.world.recorded(CROSS)),
            ("amd64", f"{TOP}:1", self.amd),
            ("arm64", f"{TOP}:1", self.arm),
            ("arm64", f"{TOP}@{self.index()}", self.arm),
        ]:
            self.call(*copy, "--override-arch", architecture, f"docker://{host}/{image}", "dir:copy")
            self.assertEqual(hashlib.sha256((self.dir / "copy/manifest.json").read_bytes()).hexdigest(), expected[7:])
        for image, kind in (CROSS, "manifest"), (TOP, "index"):
            with urllib.request.urlopen(f"http://{host}/v2/{image}/manifests/1") as response:
                self.assertEqual(response.headers["Content-Type"], f"application/vnd.oci.image.{kind}.v1+json")

    def test_one_pin_serves_an_application_on_both_platforms(self) -> None:
        self.release()
        host = self.nginx()
        self.write("Dockerfile", f"FROM {host}/{TOP}\nCOPY Dockerfile /\n")
        self.cairn("pin", "--from", host, *self.site()[2:])
        self.assertEqual([(self.files(*options) / "below/c").exists() for options in ([], [ARM])], [False, True])
        digest = self.digest(ARM)
        self.world.cairn("ada", "withdraw", f"{TOP}@{self.arm}", "--reason=broken")
        self.world.publish()
        self.cairn("build", ARM, ".", status=4)
        self.cairn("build", ".")
        self.require(buildkit.start(), "root and Debian's BuildKit")
        self.assertEqual(buildkit.digest(self.dir, ARM), digest)

    def publish_compilers(self) -> None:
        """The table says that the cross pallet has Go and Rust, and leaves out gcc."""
        names = ["core/go", "core/rust", "pallet/gcc-dev", "pallet/go-dev", "pallet/rust-dev", PALLET]
        for name in names:
            self.world.define(name, "16.2" if name == PALLET else "1.90")
        (self.world.tree / "package-names.tsv").write_text(f"{PALLET}\tcore/go core/rust\n")
        self.world.cairn("ada", "build", "--update", *names)
        self.world.vouch(*names)
        self.release()
        self.world.publish()

    def test_a_stage_that_cross_compiles_moves_to_the_pallet_with_both_compilers(self) -> None:
        self.publish_compilers()
        rust = "RUN echo aarch64-unknown-linux-musl >/t\nRUN rustup target add $(cat /t) && cargo build"
        for stage, pallet in [
            (f"{ON_BUILDER} golang:1.89\nRUN CGO_ENABLED=1 go build", PALLET),
            (f"{ON_BUILDER} rust:1.89 AS a\nFROM a\n{rust}", PALLET),
            (f"{ON_BUILDER} golang:1.89\nRUN CGO_ENABLED=0 go build", "pallet/go-dev"),
            ("FROM golang:1.89\nRUN CGO_ENABLED=1 go build", "pallet/go-dev"),
            (f"{ON_BUILDER} gcc:1.89\nRUN aarch64-linux-gnu-gcc a.c", "pallet/gcc-dev"),
        ]:
            with self.subTest(stage):
                self.write("Dockerfile", f"{stage}\n")
                # For gcc, both versions are of one series.
                is_asked = "has version 1.90, not 1.89" in self.cairn("pin", *self.site())
                self.assertEqual(is_asked, pallet != "pallet/gcc-dev")
                self.assertIn(f"/{pallet}:", self.read("Dockerfile"))
                self.assertNotIn("rustup", self.read("Dockerfile"))

    def test_a_package_in_a_cross_stage_runs_on_the_builder_and_stays_so(self) -> None:
        self.publish_compilers()
        lines = f"RUN apk add top\nCOPY --from={TOP} . /sysroot\nRUN CGO_ENABLED=1 go build\n"
        self.write("Dockerfile", f"{ON_BUILDER} golang\n{lines}{ON_BUILDER} {TOP}\nCOPY --from={TOP} . /\n")
        self.cairn("pin", *self.site())
        _, *others = re.findall("sha256:[0-9a-f]{64}", self.read("Dockerfile"))
        self.assertEqual(others, [self.amd, *[self.index()] * 3])
        self.cairn("pin", "--check", *self.site())

    def test_only_a_stage_for_the_builder_may_use_an_amd64_image_and_only_while_it_is_trusted(self) -> None:
        self.release()
        self.world.publish()
        busybox = 'COPY busybox /\nARG BUILDARCH TARGETARCH\nRUN ["/busybox", "sh", "-c", "echo $BUILDARCH $TARGETARCH >/a"]'
        shutil.copy(shutil.which("busybox"), self.dir)
        self.write("Dockerfile", f"{ON_BUILDER} {CROSS}\n{busybox}\nFROM scratch\nCOPY --from=0 /a /\n")
        self.cairn("pin", *self.site())
        self.assertEqual((self.files(ARM) / "a").read_text(), "amd64 arm64\n")
        self.assertIn("equal", self.cairn("reproduce", ARM, "--with=none", "."))
        self.assertIn("is for amd64", self.cairn("build", ARM, "--target=0", ".", status=1))
        text = self.read("Dockerfile")
        self.write("Dockerfile", f"{text}COPY --from={text.split()[2]} . /\n")
        self.cairn("build", ARM, ".", status=4)
        self.write("Dockerfile", text)
        self.world.cairn("ada", "withdraw", f"{CROSS}@{self.world.recorded(CROSS)}", "--reason=broken")
        self.world.publish()
        self.cairn("build", ARM, ".", status=4)

    def test_a_base_image_for_another_platform_is_refused(self) -> None:
        self.write("Dockerfile", f"FROM {HOST}/{TOP}@{self.amd}\n")
        self.assertIn("is for amd64", self.cairn("build", ARM, ".", status=1))

    def test_podman_builds_the_same_digest_with_and_without_cairn(self) -> None:
        self.require(os.geteuid() == 0, "root")
        self.assertIn(self.arm, self.world.cairn("dan", "build", ARM, "--engine=podman", TOP))
        shutil.copytree(CHECKOUT / "plain", self.world.tree / "plain")
        make = ["make", "-C", self.world.tree, "-f", CHECKOUT / "Makefile", "PLAIN=1", "ENGINE=podman"]
        self.assertIn(self.arm, self.call(*make, "PLATFORM=linux/arm64", "out/top.tgz"))
