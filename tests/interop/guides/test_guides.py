"""The sections of the manual that use Docker. tests/tool/docs follows the others."""

import re

import buildkit
from guide import GuideTest
from manual import dockerfiles, section
from world import HOST, TOP, World, signed


class Guides(GuideTest):
    may_use_docker = True

    def test_the_readme_leads_to_a_running_image_and_a_dockerfile(self) -> None:
        self.assertIn("out/bootstrap-stage0.tgz", self.follow("README.md", "cairn", {"make test": "make -n test"}))
        self.assertIn("pallet/python runs -c", self.follow("README.md", "Run an image"))
        self.assertIn("pallet/python runs -c", self.follow("docs/guides/running.md", "Running the images"))
        self.write("app/Dockerfile", dockerfiles(section("docs/guides/running.md", "In a Dockerfile"))[0])
        self.write("app/app.py", "")
        self.call("sh", "-c", "make out/curl.tgz && docker load <out/curl.tgz && tar -cC app . | docker build -t app -")
        self.assertIn("pallet/python runs app.py", buildkit.docker("run", "--rm", "--network=none", "app"))

    def test_a_package_is_found_built_and_run(self) -> None:
        self.assertIn("user/vim runs", self.follow("docs/guides/using.md", "Build and run an image"))

    def test_alpines_dockerfile_runs_on_our_own_builds(self) -> None:
        self.stand_in("pallet/base", "USER 1000:1000\n")
        self.stand_in("core/zstd", "COPY --chmod=755 zstd zstdcat /usr/bin/\n")
        self.write("packages/core/zstd/zstd", '#!/bin/sh\nmv "$3" "$3.zst"\n')
        self.write("packages/core/zstd/zstdcat", '#!/bin/sh\ncat "$1"\n')
        self.cairn("build", "--update")
        (self.root / "cairn").symlink_to(self.dir)
        self.leave_the_tree(dockerfiles(section("docs/guides/applications.md", "Without a publisher"))[0])
        output = self.follow("docs/guides/applications.md", "Without a publisher")
        self.assertRegex(output, r"(?s)\+FROM localhost/pallet/base.*\nHello from my image\n.*equal app/main")

    def test_a_dockerfile_is_pinned_run_reproduced_and_signed(self) -> None:
        fingerprint = re.search("sha256:[0-9a-f]{64}", World(signed()).cairn("ada", "policy", "show"))[0]
        self.dir = self.root / "hello"
        self.write(".dockerignore", ".git\ndigests\nsignatures\nsnapshots\ntrust\n")
        self.with_shell(f'COPY --from={TOP} /file /\nCMD ["cat", "/file"]')
        self.call("git", "init")
        for person in ["ada", "bob", "dan"] * 2:
            self.cairn("policy", "setup", person, "--organisation", person, "--gpg", f"{person}@example.org")
        commit = "git add . && git -c user.name=ada -c user.email=ada@example.org commit -m signed"
        changes = {
            "images.example.org": HOST,
            "sha256:FINGERPRINT": fingerprint,
            "reproduce": "reproduce --with none",
            "--snapshot": f"--snapshot\n{commit}\nexport CAIRN_HOME=$CAIRN_HOME-next",
        }
        output = self.follow("docs/guides/applications.md", "From a Dockerfile to a signed image", changes)
        self.assertRegex(output, rf"(?s){TOP} 1.*equal app/main.*trusted")

    def test_what_is_published_can_be_pulled(self) -> None:
        site = str(self.root / "site")
        self.follow("docs/guides/publishing.md", "Publishing images", {"/srv/cairn": site})
        self.environment["CAIRN_HOME"] = str(self.root / "another")
        changes = {"https://images.example.org": site, "cairn pull": "cairn pull --unvouched"}
        self.assertIn("localhost/pallet/python", self.follow("docs/guides/publishing.md", "Pulling", changes))
