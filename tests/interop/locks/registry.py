"""Registries on the loopback interface, and an application that can reach no other host."""

import base64
import http.server
import io
import os
import tarfile
import threading
from pathlib import Path
from urllib.parse import unquote, urlsplit

from application import ApplicationTest

TOOLS = Path(os.environ["TEST_TOOLS"])
SECRET = "made-up-secret"
BASIC = f"Basic {base64.b64encode(f'ann:{SECRET}'.encode()).decode()}"


class Registry(http.server.ThreadingHTTPServer):
    """Serves `files` to clients that send `login`. A string in the place of a file is a redirect."""

    request_queue_size = 128

    def __init__(self, login: str | None = None) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.login = login
        self.files: dict[str, bytes | str] = {}
        self.requests: list[tuple[str, str | None]] = []
        self.host = f"127.0.0.1:{self.server_port}"
        self.url = f"http://{self.host}"
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Registry

    def log_message(self, *_: object) -> None:
        pass

    def do_GET(self) -> None:
        path, login = unquote(urlsplit(self.path).path), self.headers["Authorization"]
        self.server.requests.append((path, login))
        body = self.server.files.get(path)
        if self.server.login not in (None, login):
            self.answer(401, b"", "WWW-Authenticate", 'Basic realm="test"')
        elif isinstance(body, str):
            self.answer(302, b"", "Location", body)
        else:
            kind = {b"<": "text/html", b"{": "application/json"}.get((body or b"")[:1], "application/octet-stream")
            self.answer(404 if body is None else 200, body or b"", "Content-Type", kind)

    do_HEAD = do_GET

    def answer(self, status: int, body: bytes, *header: str) -> None:
        self.send_response(status)
        self.send_header(*header)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command == "GET":
            self.wfile.write(body)


def tarball(top: str, files: dict[str, str]) -> bytes:
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w:gz") as archive:
        for name, text in files.items():
            entry = tarfile.TarInfo(f"{top}/{name}")
            entry.size, entry.mode = len(text.encode()), 0o755 if text.startswith("#!") else 0o644
            archive.addfile(entry, io.BytesIO(text.encode()))
    return out.getvalue()


class LockTest(ApplicationTest):
    mount = ""

    def setUp(self) -> None:
        super().setUp()
        self.public, nowhere = Registry(), Registry().url
        self.environment |= {"http_proxy": nowhere, "https_proxy": nowhere, "no_proxy": "127.0.0.1"}
        self.environment["HOME"] = str(self.write("../home/.netrc", "").parent.resolve())
        self.write("Dockerfile", f"FROM scratch\nCOPY --from={self.mount} / /\n")

    def provided(self) -> Path:
        """The files of the mount. No login may be in cairn's output or store, or have reached the public registry."""
        self.public.requests.clear()
        self.said = self.cairn("build", ".")
        self.assertNotIn(SECRET, self.said)
        self.call("grep", "-r", SECRET, self.environment["CAIRN_HOME"], status=1)
        self.assertEqual([path for path, login in self.public.requests if login], [])
        return self.files("--offline")

    def assert_refused(self, pattern: str) -> None:
        said = self.cairn("build", ".", status=1)
        self.assertRegex(said, pattern)
        self.assertNotIn(SECRET, said)

    def assert_kept_private(self, name: str) -> None:
        self.assertEqual([path for path, _ in self.public.requests if name in path], [])
