"""A web server on the loopback interface, for published directories."""

import http.server
import threading
from collections.abc import Callable
from pathlib import Path


def serve(answer: Callable[[str], bytes | None], port: int = 0) -> str:
    """Starts a server that sends the headers of a registry. Returns HOST:PORT."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def log_message(self, *_: object) -> None:
            pass

        def handle(self) -> None:
            try:
                # Clients try TLS first.
                if self.rfile.peek(1)[:1] in (b"G", b"H"):
                    super().handle()
                else:
                    self.wfile.write(b"HTTP/1.0 400 Bad Request\r\n\r\n")
            except ConnectionError:
                pass

        def do_GET(self) -> None:
            body = answer(self.path)
            self.send_response(404 if body is None else 200)
            self.send_header("Content-Type", "application/vnd.oci.image.manifest.v1+json")
            self.send_header("X-Registry-Supports-Signatures", "1")
            self.send_header("Content-Length", str(len(body or b"")))
            self.end_headers()
            if self.command == "GET":
                self.wfile.write(body or b"")

        do_HEAD = do_GET

    server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"127.0.0.1:{server.server_port}"


def read_published(site: Path, path: str) -> bytes | None:
    file = site / ("v2/index.json" if path == "/v2/" else path[1:])
    return file.read_bytes() if file.is_file() else None
