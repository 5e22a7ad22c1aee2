"""A Python index with one file. Like PyPI, it answers pip in JSON and other clients in HTML."""

import base64
import hashlib
import http.server
import json
import threading


def serve_index(file: str, content: bytes, login: str = "") -> str:
    checksum, url = hashlib.sha256(content).hexdigest(), f"../../files/{file}"
    json_type = "application/vnd.pypi.simple.v1+json"

    class Handler(http.server.BaseHTTPRequestHandler):
        def log_message(self, *_: object) -> None:
            pass

        def do_GET(self) -> None:
            if login and self.headers["Authorization"] != f"Basic {base64.b64encode(login.encode()).decode()}":
                return self.send_error(401)
            kind, body = "text/html", f'<a href="{url}#sha256={checksum}">{file}</a>'.encode()
            if self.path == f"/files/{file}":
                kind, body = "application/zip", content
            elif json_type in self.headers.get("Accept", ""):
                files = [{"filename": file, "url": url, "hashes": {"sha256": checksum}}]
                kind, body = json_type, json.dumps({"files": files}).encode()
            self.send_response(200)
            self.send_header("Content-Type", kind)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://{login and login + '@'}127.0.0.1:{server.server_port}/simple"
