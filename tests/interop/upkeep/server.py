"""server.py DIRECTORY PORT-FILE: serves files on the loopback interface.

The first part of a path selects a behaviour:

    /together/   answers only when four requests are waiting
    /single/     refuses a request while it serves another
    /busy/       refuses for a second after the first request, with Retry-After: 0
    /down/       always fails with 502, anywhere in the path
    /slow/       adds 100 ms to each request
"""

import functools
import http.server
import pathlib
import sys
import threading
import time

together = threading.Barrier(4, timeout=20)
single = threading.Lock()
first_request = functools.cache(time.monotonic)


class Handler(http.server.SimpleHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def is_refused(self, behaviour: str) -> bool:
        if behaviour == "together":
            together.wait()
        elif behaviour == "slow":
            time.sleep(0.1)
        elif behaviour == "single":
            if not single.acquire(blocking=False):
                return True
            time.sleep(0.05)
            single.release()
        return behaviour == "busy" and time.monotonic() < first_request() + 1

    def do_GET(self) -> None:
        behaviour = self.path.split("/")[1]
        # As on S3.
        self.path = self.path.replace("+", "%20")
        if "/down/" in self.path:
            self.send_error(502)
            return
        if behaviour in ("together", "single", "busy", "slow"):
            self.path = self.path.removeprefix(f"/{behaviour}")
        if not self.is_refused(behaviour):
            super().do_GET()
            return
        self.send_response(429)
        self.send_header("Retry-After", "0")
        self.send_header("Content-Length", "0")
        self.end_headers()


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 128


server = Server(("127.0.0.1", 0), functools.partial(Handler, directory=sys.argv[1]))
pathlib.Path(sys.argv[2]).write_text(str(server.server_port))
server.serve_forever()
