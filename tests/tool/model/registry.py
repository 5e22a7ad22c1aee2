"""As much of a registry as skopeo needs, in memory and on the loopback interface."""

import contextlib
import hashlib
import http.server
import threading
import urllib.parse
import uuid

# By path: the media type and the bytes.
STORED: dict[str, tuple[str, bytes]] = {}


def digest(content: bytes) -> str:
    return f"sha256:{hashlib.sha256(content).hexdigest()}"


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass

    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):
            # Clients try TLS first.
            if self.rfile.peek(1)[:1].isalpha():
                super().handle()
            else:
                self.wfile.write(b"HTTP/1.0 400 Bad Request\r\n\r\n")

    def answer(self, status: int, kind: str = "application/json", body: bytes = b"", location: str = "") -> None:
        self.send_response(status)
        for name, value in ("Content-Type", kind), ("Content-Length", str(len(body))), ("Location", location):
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def body(self) -> bytes:
        content = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        while self.headers.get("Transfer-Encoding") == "chunked":
            size = int(self.rfile.readline(), 16)
            content += self.rfile.read(size + 2)[:size]
            if size == 0:
                break
        return content

    def do_GET(self) -> None:
        if self.path == "/v2/":
            self.answer(200)
        elif self.path in STORED:
            self.answer(200, *STORED[self.path])
        else:
            self.answer(404, body=b'{"errors":[{"code":"MANIFEST_UNKNOWN","message":"manifest unknown"}]}')

    do_HEAD = do_GET

    def do_POST(self) -> None:
        self.answer(202, location=self.path.split("?")[0] + uuid.uuid4().hex)

    def do_PATCH(self) -> None:
        STORED[self.path] = "application/octet-stream", self.body()
        self.answer(202, location=self.path)

    def do_PUT(self) -> None:
        path = urllib.parse.urlsplit(self.path).path
        if "/uploads/" in path:
            directory, (kind, content) = path.split("/uploads/")[0], STORED.pop(path)
        else:
            directory, kind, content = path.rsplit("/", 1)[0], self.headers["Content-Type"], self.body()
            STORED[path] = kind, content
        STORED[f"{directory}/{digest(content)}"] = kind, content
        self.answer(201)


def start() -> str:
    """Returns HOST:PORT."""
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"127.0.0.1:{server.server_port}"
