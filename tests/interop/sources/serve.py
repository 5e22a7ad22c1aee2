"""serve.py FOLDER PORT-FILE [CERTIFICATE-AND-KEY]: files by HTTP or HTTPS on the loopback interface."""

import functools
import http.server
import pathlib
import ssl
import sys


class Files(http.server.SimpleHTTPRequestHandler):
    """Below /silent/ an answer begins and never ends."""

    def do_GET(self) -> None:
        if not self.path.startswith("/silent/"):
            return super().do_GET()
        self.send_response(200)
        self.send_header("Content-Length", "1000")
        self.end_headers()
        self.wfile.write(b"a")
        self.wfile.flush()
        self.rfile.read()


folder, port_file, *certificate = sys.argv[1:]
server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Files, directory=folder))
if certificate:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate[0])
    server.socket = context.wrap_socket(server.socket, server_side=True)
pathlib.Path(port_file).write_text(str(server.server_port))
server.serve_forever()
