"""etcd and a Kubernetes API server on the loopback interface."""

import atexit
import http.client
import json
import secrets
import socket
import ssl
import subprocess
import time
from collections.abc import Callable
from pathlib import Path


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


class Cluster:
    def __init__(self, directory: Path) -> None:
        directory.mkdir()
        self.directory, self.port, self.token = directory, free_port(), secrets.token_hex()
        self.servers: list[subprocess.Popen[bytes]] = []
        (directory / "tokens").write_text(f"{self.token},admin,1,system:masters\n")
        certificate = "openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out certificate -subj /CN=test"
        certificate += " -addext subjectAltName=IP:127.0.0.1"
        subprocess.run(certificate.split(), cwd=directory, check=True, capture_output=True)
        etcd, peer = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
        self.start(f"""etcd --unsafe-no-fsync --listen-client-urls={etcd} --advertise-client-urls={etcd}
            --listen-peer-urls={peer} --initial-advertise-peer-urls={peer} --initial-cluster=default={peer}""")
        self.start(f"""kube-apiserver --etcd-servers={etcd} --bind-address=127.0.0.1 --secure-port={self.port}
            --advertise-address=127.0.0.1 --endpoint-reconciler-type=none --service-cluster-ip-range=10.0.0.0/24
            --tls-cert-file=certificate --tls-private-key-file=key --token-auth-file=tokens --anonymous-auth=false
            --service-account-issuer=test --service-account-key-file=key --service-account-signing-key-file=key
            --disable-admission-plugins=ServiceAccount --feature-gates=ImageVolume=true""")
        self.wait_until(self.is_ready)

    def start(self, command: str) -> None:
        with (self.directory / "log").open("a") as log:
            server = subprocess.Popen(command.split(), cwd=self.directory, stdout=log, stderr=log)
        self.servers.append(server)
        atexit.register(server.wait)
        atexit.register(server.kill)

    def is_ready(self) -> bool:
        try:
            return self.request("GET", "/readyz") == ""
        except OSError:
            return False

    def wait_until(self, condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + 180
        while not condition():
            is_running = all(server.poll() is None for server in self.servers)
            assert is_running and time.monotonic() < deadline, (self.directory / "log").read_text()[-3000:]
            time.sleep(1)

    def request(self, method: str, path: str, body: object = None, media_type: str = "json") -> str:
        """The server's refusal, or nothing."""
        context = ssl.create_default_context(cafile=self.directory / "certificate")
        connection = http.client.HTTPSConnection("127.0.0.1", self.port, context=context, timeout=60)
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": f"application/{media_type}"}
        try:
            connection.request(method, path, json.dumps(body) if body else None, headers)
            response = connection.getresponse()
            text = response.read().decode()
        finally:
            connection.close()
        return "" if response.status < 300 else f"{response.status} {text}"

    def apply(self, file: Path) -> None:
        """What `kubectl apply --server-side` does."""
        for item in json.loads(file.read_text())["items"]:
            plural = f"{item['kind']}s".lower().replace("policys", "policies")
            path = f"/apis/{item['apiVersion']}/{plural}/{item['metadata']['name']}?fieldManager=test"
            refusal = self.request("PATCH", path, item, "apply-patch+yaml")
            assert not refusal, refusal
