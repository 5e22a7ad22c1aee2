"""Pinned images that cairn did not build."""

import gzip
import hashlib
import http.server
import io
import json
import os
import re
import tarfile
import threading
from collections.abc import Callable

from application import ApplicationTest, free_port, wait_for
from world import CHECKOUT

OCI = "application/vnd.oci.image"


def layer(*entries: str, attribute: str = "user.note") -> bytes:
    """Each entry is NAME=TEXT, NAME>TARGET for a symbolic link, or NAME<TARGET for a hard one."""
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w") as archive:
        for name, kind, text in (re.split("([=<>])", entry) for entry in entries):
            info = tarfile.TarInfo(name)
            info.mtime, info.pax_headers = (
                1_700_000_000,
                {f"SCHILY.xattr.{attribute}": "x"},
            )
            info.type = {
                "=": tarfile.REGTYPE,
                ">": tarfile.SYMTYPE,
                "<": tarfile.LNKTYPE,
            }[kind]
            info.size, info.linkname = (len(text), "") if kind == "=" else (0, text)
            archive.addfile(info, io.BytesIO(text.encode()))
    return out.getvalue()


def sha256(data: bytes) -> str:
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


class Images(ApplicationTest):
    def blob(self, kind: str, content: bytes | dict) -> dict:
        if isinstance(content, dict):
            content = json.dumps(
                content | {"schemaVersion": 2, "mediaType": f"{OCI}.{kind}"}
            ).encode()
        self.write(f"layout/blobs/sha256/{sha256(content)[7:]}", "").write_bytes(
            content
        )
        return {
            "mediaType": f"{OCI}.{kind}",
            "digest": sha256(content),
            "size": len(content),
        }

    def image(
        self, *layers: bytes, architecture: str = "amd64", **settings: object
    ) -> dict:
        platform = {"os": "linux", "architecture": architecture}
        config = platform | {
            "rootfs": {"type": "layers", "diff_ids": [sha256(one) for one in layers]}
        }
        config["config"] = {
            "Hostname": "",
            "OnBuild": None,
            "Env": ["APP=/srv", "SOURCE=note"],
        } | settings
        compressed = [
            self.blob("layer.v1.tar+gzip", gzip.compress(one, mtime=0))
            for one in layers
        ]
        manifest = {"config": self.blob("config.v1+json", config), "layers": compressed}
        return self.blob("manifest.v1+json", manifest) | {"platform": platform}

    def test_a_registrys_image_is_usable_offline_afterwards_and_named_as_opaque(
        self,
    ) -> None:
        ours = self.image(
            layer("./a/old=1", "b/gone=1", "z=1", "c<z"),
            layer("a/.wh..wh..opq=", "a/new=2", "b/.wh.gone="),
        )
        index = self.blob(
            "index.v1+json",
            {"manifests": [self.image(layer("x=1"), architecture="s390x"), ours]},
        )
        self.write(
            "layout/index.json", json.dumps({"schemaVersion": 2, "manifests": [index]})
        )
        self.write("layout/oci-layout", '{"imageLayoutVersion": "1.0.0"}')
        port = free_port()
        settings = f"version: 0.1\nstorage: {{inmemory: {{}}}}\nhttp: {{addr: '127.0.0.1:{port}'}}\n"
        registry = self.start(
            "docker-registry", "serve", self.write("registry.yml", settings)
        )
        wait_for(port)
        self.write("note", "3")
        for number, option in enumerate(
            ["--format=v2s2", "--dest-compress-format=zstd", "--preserve-digests"]
        ):
            name = f"127.0.0.1:{port}/some/thing{number}:1"
            self.call(
                "skopeo",
                "--insecure-policy",
                "copy",
                "-a",
                option,
                "--dest-tls-verify=0",
                "oci:layout",
                f"docker://{name}",
            )
            self.write("Dockerfile", f"FROM {name}\nWORKDIR $APP\nCOPY $SOURCE .\n")
            self.cairn("pin", status=1)
            self.cairn("pin", "--unvouched")
            out = self.files()
            found = {
                str(path.relative_to(out)): path.read_text()
                for path in out.rglob("*")
                if path.is_file()
            }
            self.assertEqual(found, {"a/new": "2", "c": "1", "z": "1", "srv/note": "3"})
        registry.kill()
        self.assertIn("equal", self.cairn("reproduce", "--with=none", "."))
        self.assertRegex(self.cairn("seeds", "."), "some/thing.*opaque")

    def registry(self, status: Callable[[str], int]) -> str:
        """Serves the layout's blobs with the status that `status` gives for each digest. Returns a repository."""
        blobs = self.dir / "layout/blobs/sha256"

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                digest = self.path.rpartition("/")[2]
                code = (
                    status(digest)
                    if "/team/base/" in self.path
                    else 200
                    if self.path == "/v2/"
                    else 404
                )
                body = (
                    (blobs / digest[7:]).read_bytes()
                    if digest and code == 200
                    else b"{}"
                )
                self.send_response(code)
                if "/manifests/" in self.path:
                    self.send_header(
                        "Content-Type", json.loads(body).get("mediaType", "text/plain")
                    )
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_: object) -> None:
                pass

        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"127.0.0.1:{server.server_port}/team/base"

    def in_dockers_format(self, image: dict) -> dict:
        text = self.read(f"layout/blobs/sha256/{image['digest'][7:]}")
        for ours, theirs in (
            ("manifest.v1", "distribution.manifest.v2"),
            ("config.v1", "container.image.v1"),
            ("layer.v1.tar+gzip", "image.rootfs.diff.tar.gzip"),
        ):
            text = text.replace(f"{OCI}.{ours}", f"application/vnd.docker.{theirs}")
        return self.blob("", text.encode())

    def test_a_layer_is_requested_again_after_an_outage_but_not_for_another_image(
        self,
    ) -> None:
        shared, asked = sha256(gzip.compress(layer("base=1"), mtime=0)), []

        def status(digest: str) -> int:
            asked.append(digest)
            return 503 if digest == shared and asked.count(shared) == 1 else 200

        name = self.registry(status)
        images = [
            self.image(layer("base=1"), layer(f"top={number}")) for number in range(3)
        ]
        for number, image in enumerate(
            [*images[:2], self.in_dockers_format(images[2])]
        ):
            self.write("Dockerfile", f"FROM {name}@{image['digest']}\n")
            self.assertEqual((self.files() / "top").read_text(), str(number))
        self.assertEqual(asked.count(shared), 2)

    def test_a_registry_that_wants_a_login_gets_the_command_for_it(self) -> None:
        self.write("Dockerfile", f"FROM {self.registry(lambda _: 401)}@{sha256(b'')}\n")
        self.assertIn("skopeo login 127.0.0.1:", self.cairn("build", ".", status=1))

    def test_an_image_from_aufs_keeps_its_files_and_loses_that_drivers_records(self) -> None:
        image = self.image(layer(".wh..wh.aufs=", ".wh..wh.plnk/1.2=text", "a<.wh..wh.plnk/1.2", "b=1"))
        self.write("Dockerfile", f"FROM localhost/a/b@{image['digest']}\n")
        self.environment["CAIRN_IMAGES"] = "layout"
        out = self.files()
        self.assertEqual((sorted(os.listdir(out)), (out / "a").read_text()), (["a", "b"], "text"))

    def test_a_program_loses_its_capabilities_only_with_consent(self) -> None:
        image = self.image(layer("ping=1", attribute="security.capability"), layer("plain=2"))
        self.environment["CAIRN_IMAGES"] = "layout"
        base = f"FROM localhost/a/b@{image['digest']} AS base\n"
        self.write("Dockerfile", f"{base}FROM scratch\nCOPY --from=base /plain /\n")
        self.digest()
        self.cairn("gc")
        self.write("Dockerfile", f"{base}FROM scratch\nCOPY --from=base /ping /renamed\n")
        self.assertIn("/renamed has them", self.cairn("build", "--offline", ".", status=1))
        self.write("Dockerfile", base)
        self.assertIn("drop-capabilities = true", self.cairn("build", "--update", ".", status=1))

        self.write("cairn.toml", "drop-capabilities = true\n")
        recorded = self.digest("--update")
        self.write("cairn.toml", self.read("cairn.toml").replace("drop-capabilities = true\n", ""))
        self.assertEqual(self.digest(), recorded)

    def test_a_layout_with_other_builders_oddities_can_be_a_build_context(self) -> None:
        lower = layer("a/x=1", "a/y=2", "usr/lib/z=3")
        upper = layer(
            ".wh..wh..opq=", "a/.wh.x=", "a/.wh.y<a/.wh.x", "lib>usr/lib", "lib/new=4"
        )
        image = self.image(
            lower, upper, Healthcheck={"Retries": 1}, OnBuild=["RUN true"]
        )
        self.write(
            "layout/index.json", json.dumps({"schemaVersion": 2, "manifests": [image]})
        )
        self.write("Dockerfile", "FROM scratch\nCOPY --from=common / /\n")
        context = "--build-context=common=oci-layout://./layout"
        out = self.files(context)
        self.assertEqual(
            (os.listdir(out / "a"), sorted(os.listdir(out / "usr/lib"))),
            ([], ["new", "z"]),
        )
        self.assertIn(
            "no image with the tag v2",
            self.cairn("build", f"{context}:v2", ".", status=1),
        )
        self.write("Dockerfile", "FROM common\n")
        self.assertIn(
            "ONBUILD",
            self.cairn("build", f"{context}@{image['digest']}", ".", status=1),
        )

    def refused(self, image: dict) -> str:
        self.write("Dockerfile", f"FROM localhost/a/b@{image['digest']}\n")
        return self.cairn("build", "-o", "out", ".", status=1, CAIRN_IMAGES="layout")

    def test_a_layer_cannot_write_outside_or_fill_the_disk(self) -> None:
        outside = self.root / "outside"
        outside.mkdir()
        for entries in (
            ["../outside/a=1"],
            [f"l>{outside}", "l/a=1"],
            [f"a<{self.write('secret', '1')}"],
        ):
            self.assertIn("cannot fetch", self.refused(self.image(layer(*entries))))
        self.assertEqual(os.listdir(outside), [])
        huge = tarfile.TarInfo("huge")
        huge.size = 5 << 30
        self.assertIn("4 GiB", self.refused(self.image(huge.tobuf() + bytes(1024))))
        self.cairn("fsck")

    def test_a_swapped_layer_is_refused(self) -> None:
        image, [right, wrong] = (
            self.image(layer("a=1")),
            [gzip.compress(layer(f"a={n}"), mtime=0) for n in "12"],
        )
        (self.dir / "layout/blobs/sha256" / sha256(right)[7:]).write_bytes(wrong)
        self.assertIn(sha256(right), self.refused(image))

    def test_a_pinned_image_can_replace_a_packages_starting_compiler(self) -> None:
        self.write(
            "packages/bootstrap/start/Containerfile", "FROM scratch\nCOPY result /\n"
        )
        self.write("packages/bootstrap/start/result", "1").chmod(0o644)
        self.write(
            "packages/core/top/Containerfile",
            "FROM scratch\nCOPY --from=bootstrap/start /result /\n",
        )
        self.cairn("build", "--update")
        for result, status in ("1", 0), ("2", 3):
            image = self.image(layer("other=1", f"result={result}"))
            option = f"--build-context=bootstrap/start=localhost/a/b@{image['digest']}"
            self.cairn(
                "build", option, "core/top", status=status, CAIRN_IMAGES="layout"
            )

    def test_a_package_or_an_image_can_replace_a_starting_compiler(self) -> None:
        for name in "rust", "rust-debian":
            self.write(f"packages/bootstrap/{name}/Containerfile", "FROM scratch\nCOPY result /\n")
            self.write(f"packages/bootstrap/{name}/result", "1").chmod(0o644)
        self.write("packages/core/top/Containerfile", "FROM scratch\nCOPY --from=bootstrap/rust /result /\n")
        self.cairn("build", "--update")
        self.cairn("build", "--build-context=bootstrap/rust=bootstrap/rust-debian", "core/top")
        for result, status in ("1", 0), ("2", 3):
            image = self.image(layer(f"result={result}"))
            option = f"--build-context=bootstrap/rust=localhost/a/b@{image['digest']}"
            self.cairn("build", option, "core/top", status=status, CAIRN_IMAGES="layout")

    def test_lint_accepts_two_images_with_the_same_library_under_a_link_and_as_a_file(
        self,
    ) -> None:
        for content, status in ("same", 0), ("else", 1):
            images = (
                self.image(layer("a.so.1.2=same", "a.so.1>a.so.1.2")),
                self.image(layer(f"a.so.1={content}")),
            )
            copies = "".join(
                f"COPY --from=localhost/a/b@{image['digest']} . /\n" for image in images
            )
            self.write("Dockerfile", f"FROM scratch\n{copies}")
            self.cairn("build", ".", CAIRN_IMAGES="layout")
            self.assertEqual(
                "overwrites" in self.cairn("lint", ".", status=status), bool(status)
            )

    def test_this_repositorys_definitions_use_no_foreign_image(self) -> None:
        files = [
            file
            for name in ("Containerfile", "*test")
            for file in CHECKOUT.glob(f"packages/*/*/{name}")
        ]
        self.assertGreater(len(files), 100)
        self.assertEqual(
            [
                file
                for file in files
                if file.is_file()
                and re.search(r"@(sha256:|\$\{?[A-Z])", file.read_text())
            ],
            [],
        )
