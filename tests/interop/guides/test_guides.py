"""The sections of the manual that use Docker. tests/tool/docs follows the others."""

import re

import buildkit
from guide import GuideTest
from manual import section
from world import HOST, TOP, World, signed


class Guides(GuideTest):
    may_use_docker = True

    def test_the_readme_leads_to_a_running_image_and_a_dockerfile(self) -> None:
        self.assertIn("pallet/python runs -c", self.follow("README.md", "Quick start", {"make test": "make -n test"}))
        self.write("app/Dockerfile", re.search(r"(?s)```dockerfile\n(.*?)```", section("README.md", "Quick start"))[1])
        self.write("app/app.py", "")
        self.call("sh", "-c", "make out/curl.tgz && docker load <out/curl.tgz && tar -cC app . | docker build -t app -")
        self.assertIn("pallet/python runs app.py", buildkit.docker("run", "--rm", "--network=none", "app"))

    def test_a_package_is_found_built_and_run(self) -> None:
        self.assertIn("user/vim runs", self.follow("docs/guides/using.md", "Build and run an image"))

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
