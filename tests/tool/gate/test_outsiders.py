"""People outside the team: witnesses, users who require one, and users who have only cairn-verify."""

import hashlib
import http.server
import json
import subprocess
import sys
import threading
import time
import unittest
from pathlib import Path

from programs import need
from world import BASE, CAIRN, CHECKOUT, HOST, TOP, World, run, signed


def fingerprint(world: World) -> str:
    return "sha256:" + hashlib.sha256((world.tree / "trust/root/1/root.json").read_bytes()).hexdigest()


def small(world: World, *words: object) -> subprocess.CompletedProcess[str]:
    return run(f"{CAIRN}-verify", "--home", world.root / "small", *words)


def witness(world: World, *names: str) -> Path:
    """oz rebuilds the packages and signs. Returns the public key."""
    key = world.root / "oz-key"
    if not key.exists():
        run(need("ssh-keygen"), "-q", "-t", "ed25519", "-N", "", "-f", key)
    world.cairn("oz", "build", TOP)
    world.cairn("oz", "sign", "--witness", "--ssh-key", key, *names)
    return key.with_suffix(".pub")


class Witnesses(unittest.TestCase):
    def test_a_witness_is_shown_and_can_be_required_without_a_new_root(self) -> None:
        world = World(signed())
        self.assertIn("--witness", world.cairn("oz", "sign", TOP, status=2))
        key = witness(world, TOP)
        self.assertIn(f"has not reproduced {BASE}", world.cairn("uma", "verify", TOP, "--require", key, status=4))
        world.pull("uma", TOP, "--require", str(key), status=4)
        witness(world)
        world.publish()
        self.assertIn("by oz, who is not in the team", (world.site / TOP / "index.html").read_text())
        site = ["--from", world.site, "--root", fingerprint(world)]
        self.assertIn("witnessed by oz", world.cairn("uma", "verify", TOP, *site, "--require", key, "--require", "ada"))
        self.assertIn("dan has not reproduced", world.cairn("uma", "verify", TOP, *site, "--require", "dan", status=4))
        world.pull("uma", TOP, "--require", str(key))
        self.assertEqual([path.name for path in (world.tree / "trust/root").iterdir()], ["1"])

    def test_a_witness_signs_with_gpg_but_never_as_a_member_or_for_another_image(self) -> None:
        world = World(signed())
        run("gpg", "--batch", "--passphrase=", "--quick-generate-key", "oz@example.org", "ed25519", "sign", "never")
        world.cairn("oz", "build", TOP)
        self.assertIn("member of the team", world.cairn("oz", "sign", "--witness", "--as", "ada", status=2))
        world.cairn("oz", "sign", "--witness", "--gpg", "oz@example.org", BASE)
        self.assertEqual([one["name"] for one in world.verify(BASE)[0]["witnesses"]], ["oz"])
        world.record(TOP, "sha256:" + "1" * 64)
        self.assertIn("cannot dispute", world.cairn("oz", "sign", "--witness", "--gpg", "oz@example.org", TOP, status=3))


class SecondVerifier(unittest.TestCase):
    def test_it_needs_only_a_copy_of_the_site_and_the_fingerprint(self) -> None:
        world = World(signed())
        page = json.loads((world.site / TOP / "image.json").read_text())
        question = [world.site, TOP, page["version"], page["definition"], page["image"], "linux/amd64", int(time.time())]
        for root, status in (fingerprint(world), 0), ("sha256:" + "0" * 64, 4):
            answer = run(sys.executable, CHECKOUT / "plain/verify.py", *question, f"1:{root}")
            self.assertEqual(answer.returncode, status, answer.stdout + answer.stderr)


class SmallVerifier(unittest.TestCase):
    def assert_agree(self, world: World, status: int, *words: object) -> None:
        words += ("--root", fingerprint(world))
        for form in [], ["--json"]:
            ours, theirs = small(world, *words, *form), world.attempt("uma", "verify", *words, *form)
            self.assertEqual((ours.returncode, ours.stdout), (status, theirs.stdout), ours.stderr)
            self.assertEqual(theirs.returncode, status)

    def test_it_prints_what_cairn_verify_prints(self) -> None:
        world = World(signed())
        old = f"{HOST}/{TOP}@{world.recorded(TOP)}"
        world.release(TOP, "2")
        key = witness(world)
        world.publish()
        self.assert_agree(world, 0, f"{HOST}/{TOP}:2", "--require", key)
        self.assert_agree(world, 0, BASE, "--from", world.site)
        self.assert_agree(world, 4, old)
        self.assert_agree(world, 4, f"{HOST}/{TOP}:1")
        self.assert_agree(world, 4, f"{HOST}/{TOP}", "--require", "dan")
        world.cairn("ada", "withdraw", BASE)
        world.publish()
        self.assert_agree(world, 4, f"{HOST}/{TOP}")

    def test_it_needs_the_fingerprint_once_and_then_remembers_what_it_saw(self) -> None:
        world, name = World(signed()), f"{HOST}/{TOP}"
        self.assertIn("--root", small(world, name).stderr)
        first = {file: file.read_bytes() for file in world.site.glob("evidence.*")}
        world.release(TOP, "2")
        world.publish()
        self.assertEqual(small(world, name, "--root", fingerprint(world)).returncode, 0)
        for file, content in first.items():
            file.write_bytes(content)
        self.assertIn("was seen here before", small(world, name).stdout)
        self.assertEqual(small(world, name, "--offline").returncode, 0)

    def test_what_cannot_be_checked_says_why_and_never_ends_with_0(self) -> None:
        world = World(signed())
        for words, status, advice in [
            ([TOP], 2, "--from"),
            ([TOP, "--from", world.site, "--root", "12"], 2, "64 hex digits"),
            ([f"{TOP}@sha256:12", "--from", world.site], 2, "not a digest"),
            ([TOP, "--from", world.tree], 1, "evidence.gz"),
            ([TOP, "--from", world.site, "--offline"], 4, "not been downloaded"),
        ]:
            ended = small(world, *words)
            self.assertEqual(ended.returncode, status, ended.stderr)
            self.assertIn(advice, ended.stderr)

    def test_it_reads_a_registry_that_asks_for_a_token(self) -> None:
        world = World(signed())
        layer = (world.site / "evidence.gz").read_bytes()
        digest = "sha256:" + hashlib.sha256(layer).hexdigest()
        files = {
            "/v2/team/cairn-evidence/manifests/latest": json.dumps({"layers": [{"digest": digest}]}).encode(),
            f"/v2/team/cairn-evidence/blobs/{digest}": layer,
        }

        class Registry(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                if self.path.startswith("/token?service=test&scope="):
                    status, body = 200, b'{"token":"open"}'
                elif self.headers["Authorization"] != "Bearer open":
                    status, body = 401, b""
                else:
                    status, body = (200, files[self.path]) if self.path in files else (404, b"")
                self.send_response(status)
                if status == 401:
                    self.send_header("WWW-Authenticate", f'Bearer realm="http://{address}/token",service="test",scope="a:b"')
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_: object) -> None:
                pass

        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Registry) as server:
            address = f"127.0.0.1:{server.server_port}"
            threading.Thread(target=server.serve_forever, daemon=True).start()
            ended = small(world, f"{address}/team/{TOP}@{world.recorded(TOP)}", "--root", fingerprint(world))
            server.shutdown()
        self.assertEqual(ended.returncode, 0, ended.stderr)
