"""An application whose images come from the user's own package tree, and the names of those packages."""

import hashlib
import json

from application import ApplicationTest


class OwnTree(ApplicationTest):
    def setUp(self) -> None:
        super().setUp()
        self.define("core/zlib", "COPY Containerfile /zlib")
        self.define("pallet/go", "COPY --from=core/zlib . /")
        self.environment["CAIRN_TREE"] = str(self.root / "tree")
        self.record()
        self.write("Dockerfile", "FROM pallet/go\nCOPY Dockerfile /\n")

    def define(self, name: str, line: str) -> None:
        head = "# A test.\nFROM scratch AS package\nLABEL org.opencontainers.image.version=1.2.3\n"
        self.write(f"../tree/packages/{name}/Containerfile", f"{head}{line}\n")

    def record(self) -> None:
        """Another machine records the digests, so this one's store stays empty."""
        self.cairn("--home", self.root / "other", "build", "--update", "core/zlib", "pallet/go")

    def planned(self, **variables: str) -> list[str]:
        said = self.cairn("--json", "build", "--dry-run", ".", **variables)
        return [json.loads(line)["package"] for line in said.splitlines() if "would-build" in line]

    def test_a_first_application_takes_two_commands(self) -> None:
        self.cairn("pin", "--unvouched")
        self.assertEqual(self.planned(), ["core/zlib", "pallet/go", "app/main"])
        self.assertTrue((self.files() / "zlib").exists())
        self.assertEqual(self.planned(), [])

    def test_status_says_why_a_signed_application_on_an_unsigned_base_is_not_trusted(self) -> None:
        self.cairn("pin", "--unvouched")
        team = ["--people=2", "--organisation=a", "--repository=apps.example", "--yes"]
        for who in "ada", "bob":
            self.call("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.root / who)
        for who in "ada", "bob", "ada":
            self.cairn("policy", "setup", who, *team, "--ssh", self.root / f"{who}.pub")
        self.cairn("build", "--update", ".")
        for who, opinion in ("ada", "--propose"), ("bob", "--review"):
            self.cairn("review", "--as", who)
            self.cairn("sign", "--as", who, "--ssh-key", self.root / who, opinion, "--vote", "--snapshot")
        self.cairn("verify", status=4)
        self.assertRegex(self.cairn("status"), r"app/main cannot be trusted until .* unsigned \S*pallet/go")

    def test_pin_leaves_the_name_of_a_context_alone(self) -> None:
        self.write("Dockerfile", "FROM pallet/go\nCOPY --from=extra . /\n")
        self.cairn("pin", "--unvouched", "--build-context=extra=../extra")
        self.assertRegex(self.read("Dockerfile"), "pallet/go:1.2.3@.*\nCOPY --from=extra . /")

    def test_compose_builds_what_it_reads(self) -> None:
        self.cairn("compose", "--unvouched", "-o", "Dockerfile.new", "golang", "localhost/core/zlib:1.2.3")
        self.assertIn("localhost/pallet/go:1.2.3@", self.read("Dockerfile.new"))

    def test_an_image_that_a_mirror_has_is_not_built(self) -> None:
        self.cairn("pin", "--unvouched")
        site = str(self.root / "site")
        self.cairn("--home", self.root / "other", "--tree", self.root / "tree", "publish", site)
        self.assertEqual(self.planned(CAIRN_IMAGES=site), ["app/main"])
        self.assertNotIn("core/zlib", self.cairn("build", ".", CAIRN_IMAGES=site))

    def test_a_tree_that_has_moved_on_is_not_built_in_vain(self) -> None:
        self.cairn("pin", "--unvouched")
        self.define("core/zlib", "COPY Containerfile /new")
        self.record()
        self.assertIn("must fetch localhost/pallet/go", self.cairn("build", "--dry-run", "."))
        said = self.cairn("build", ".", status=1)
        self.assertIn("run cairn pin again", said)
        self.assertNotIn("building", said)

    def test_a_base_image_that_differs_from_its_record_stops_the_build(self) -> None:
        self.cairn("pin", "--unvouched")
        self.define("pallet/go", "COPY Containerfile /changed")
        self.cairn("build", ".", status=3)

    def test_a_fetch_or_a_directory_of_sources_prepares_a_build_without_a_network(self) -> None:
        sources = str(self.write("../sources/a.txt", "a").parent.resolve())
        add = f"ADD --checksum=sha256:{hashlib.sha256(b'a').hexdigest()} https://upstream.example/a.txt /a"
        self.define("core/zlib", add)
        self.cairn("--home", self.root / "other", "build", "--offline", "core/zlib", status=1)
        other = ["--home", self.root / "other", "build", "--offline", "--update", "core/zlib", "pallet/go"]
        self.cairn(*other, CAIRN_SOURCES=sources)
        self.cairn("pin", "--unvouched")
        self.cairn("fetch", ".", CAIRN_SOURCES=sources)
        self.assertEqual((self.files("--offline") / "a").read_text(), "a")

    def test_printed_and_official_names_work_wherever_a_package_is_named(self) -> None:
        digest = self.cairn("--quiet", "build", "pallet/go").split()[0]
        printed = ["localhost/pallet/go:1.2.3", f"images.example/pallet/go:1.2.3@{digest}"]
        for name in *printed, "golang", "golang:1.2", "go:latest":
            for command in "show", "build", "graph":
                self.assertIn("pallet/go", self.cairn(command, name), f"{command} {name}")
            self.assertIn("pallet/go has no logs", self.cairn("log", name, status=1))
        for name in "go:1.3", "images.example/pallet/go", f"go@sha256:{'0' * 64}":
            self.assertRegex(self.cairn("build", "--dry-run", name, status=2), "Hint: .*pallet/go")
        self.assertIn("pallet/go:package", self.cairn("build", "golang:package"))
        self.assertRegex(self.cairn("list", "golang"), "^pallet/go .*\n1 package")
        self.assertRegex(self.cairn("list"), "^pallet/go")

    def test_a_newcomers_mistake_gets_the_next_step(self) -> None:
        self.dir = self.root / "tree"
        self.assertIn("--from ADDRESS", self.cairn("verify", "golang", status=4))
        self.assertIn("nobody can sign", self.cairn("sign", "golang", status=4))
        self.assertIn("cairn new user/hello hello", self.cairn("new", "hello", "hello", status=2))
        self.assertIn("no file ./a.tar.gz", self.cairn("new", "user/a", "./a.tar.gz", status=1))
