"""ci/remind and the registry's client, against small servers on loopback. cairn is a script that prints a file."""

import http.server
import json
import os
import subprocess
import tempfile
import threading
import unittest
from collections.abc import Callable
from pathlib import Path
from unittest import mock

import registry
from commands import Failed

CI = Path(registry.__file__).resolve().parent
Answer = tuple[int, dict[str, str], bytes]


class Servers(unittest.TestCase):
    def serve(self, answer: Callable[[http.server.BaseHTTPRequestHandler], Answer]) -> str:
        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                status, headers, body = answer(self)
                self.send_response_only(status)
                for header in headers.items():
                    self.send_header(*header)
                self.end_headers()
                self.wfile.write(body)

            do_HEAD = do_POST = do_PATCH = do_GET

        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}"

    def test_one_issue_is_opened_updated_and_closed(self) -> None:
        issues: list[dict] = []

        def github(request: http.server.BaseHTTPRequestHandler) -> Answer:
            body = json.loads(request.rfile.read(int(request.headers.get("Content-Length", 0))) or "{}")
            if request.command == "POST":
                issues.append({"number": len(issues), "state": "open"} | body)
            if request.command == "PATCH":
                issues[int(request.path.rsplit("/", 1)[1])] |= body
            return 200, {}, json.dumps([issue for issue in issues if issue["state"] == "open"]).encode()

        tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (tree / "trust/root").mkdir(parents=True)
        (tree / "cairn").write_text('#!/bin/sh\nexec cat "$4"\n')
        (tree / "cairn").chmod(0o755)
        env = os.environ | {"GITHUB_API_URL": self.serve(github), "GITHUB_REPOSITORY": "ada/images", "GH_TOKEN": "token", "no_proxy": "127.0.0.1"}

        def remind(is_due: bool, fixes: str | None) -> list[tuple[str, str]]:
            (tree / "status").write_text(json.dumps({"expires": [{"kind": "snapshot", "name": "7", "date": "2027-02-01", "due": is_due}]}))
            (tree / "update").write_text(fixes or "")
            if fixes is None:
                (tree / "update").unlink()
            subprocess.run([CI / "job", "remind"], cwd=tree, env=env | {"CAIRN": str(tree / "cairn")}, check=True, capture_output=True)
            return [(issue["state"], issue["body"].splitlines()[0].strip()) for issue in issues]

        self.assertEqual(remind(False, ""), [])
        self.assertEqual(remind(True, ""), [("open", "snapshot 7 expires on 2027-02-01")])
        self.assertEqual(remind(False, "core/zlib"), [("open", "Fixes that Debian published and this tree lacks:")])
        self.assertEqual(remind(False, None), [("open", "Security fixes could not be checked:")])
        self.assertEqual([state for state, _ in remind(False, "")], ["closed"])

    def test_a_private_image_is_found_with_the_login_and_fails_the_job(self) -> None:
        manifest = json.dumps({"config": {"digest": "sha256:0"}, "layers": []}).encode()
        image, outage = registry.digest_of(manifest), [503, 429]

        def tokens_and_images(request: http.server.BaseHTTPRequestHandler) -> Answer:
            given = request.headers.get("Authorization")
            if outage:
                return outage.pop(), {}, b""
            if request.path.startswith("/token"):
                is_allowed = given == "Basic bG9naW4=" or "public" in request.path
                return (200, {}, b'{"token": "granted"}') if is_allowed else (403, {}, b"")
            if given != "Bearer granted":
                return 401, {"WWW-Authenticate": f'Bearer realm="{address}/token",scope="{request.path}"'}, b""
            return (200, {}, manifest) if "/manifests/" in request.path else (307, {"Location": "/nowhere"}, b"")

        address = self.serve(tokens_and_images)
        logins = Path(self.enterContext(tempfile.TemporaryDirectory()), "auth.json")
        logins.write_text(json.dumps({"auths": {address.removeprefix("http://"): {"auth": "bG9naW4="}}}))
        self.enterContext(mock.patch.dict(os.environ, CAIRN_REGISTRY=f"{address}/ada", REGISTRY_AUTH_FILE=str(logins), no_proxy="127.0.0.1"))
        self.enterContext(mock.patch("time.sleep"))
        self.assertTrue(registry.Registry().has_image("hidden", image))
        with self.assertRaisesRegex(Failed, "without a login: hidden\n"):
            registry.require_public([("public", image), ("hidden", image)])
