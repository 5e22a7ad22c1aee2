"""Each example, from a copy, with an empty store and images from a published directory."""

import os
import re
import shutil
import subprocess

import buildkit
from application import ApplicationTest
from world import CAIRN, CHECKOUT, HOST, World


class Examples(ApplicationTest):
    def check(self, language: str) -> None:
        is_wanted = language == "python" or os.environ.get("EXAMPLES") == "all"
        self.require(is_wanted, "EXAMPLES=all and 20 GB of disk space")
        shutil.copytree(CHECKOUT / "examples" / language, self.dir, dirs_exist_ok=True)
        pallets = re.findall(r"(?:FROM |--from=)localhost/(\S+)", self.read("Dockerfile"))
        plan = subprocess.run(
            [CAIRN, "build", "-q", "--dry-run", *pallets], cwd=CHECKOUT, capture_output=True, check=False
        )
        self.require(plan.returncode == 0 and not plan.stdout, f"images: cairn build {' '.join(pallets)}")
        self.require(buildkit.start(), "root and Debian's BuildKit")
        World()
        subprocess.run([CAIRN, "publish", "-q", World.site, *pallets], cwd=CHECKOUT, check=True, capture_output=True)
        # The registries' clients need their usual settings.
        self.environment = os.environ | {"CAIRN_HOME": self.environment["CAIRN_HOME"]}
        self.cairn("pin", "--from", HOST, "--unvouched")
        digest = self.digest("-t", "hello", "-o", str(buildkit.SHARED / "hello.tar"))
        self.cairn("lint", ".")
        self.assertIn("equal", self.cairn("reproduce", "--with=none", "."))
        contexts = re.findall("--build-context=.*", self.cairn("fetch", "--locks", buildkit.SHARED / "locks", "."))
        self.assertEqual(buildkit.digest(self.dir, *contexts), digest)
        buildkit.docker("load", "-i", buildkit.SHARED / "hello.tar")
        self.assertIn(f"Hello from {language.title()}", buildkit.docker("run", "--rm", "--network=none", "hello"))

    def test_go(self) -> None:
        self.check("go")

    def test_java(self) -> None:
        self.check("java")

    def test_node(self) -> None:
        self.check("node")

    def test_python(self) -> None:
        self.check("python")

    def test_rust(self) -> None:
        self.check("rust")
