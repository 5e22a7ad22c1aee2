"""`--allow-network`, on a host that is a network namespace with no way out."""

import os
import sys
import time

from application import ApplicationTest

PUBLIC, LINK_LOCAL = "198.51.100.1", "169.254.7.7"
HOST = f"""ip link add eth0 type veth peer name eth1
for name in lo eth0 eth1; do ip link set $name up; done
ip address add {PUBLIC}/24 dev eth0
ip address add {LINK_LOCAL}/16 dev eth0
mount --bind "$1/resolv.conf" /etc/resolv.conf && exec "$0" "$1/servers.py" "$1"
"""
SERVERS = f"""import http.server, os, socket, sys, threading
os.chdir(sys.argv[1])
web = http.server.ThreadingHTTPServer(("", 8080), http.server.SimpleHTTPRequestHandler)
threading.Thread(target=web.serve_forever).start()
abstract, names = socket.socket(socket.AF_UNIX), socket.socket(type=socket.SOCK_DGRAM)
abstract.bind("\\0secret")
names.bind(("127.0.0.53", 53))
open("ready", "w").close()
while True:
    query, client = names.recvfrom(512)
    answer = bytes.fromhex("c00c00010001000000090004") + socket.inet_aton("{PUBLIC}")
    names.sendto(query[:2] + bytes.fromhex("81800001000100000000") + query[12:] + answer, client)
"""


class Network(ApplicationTest):
    def setUp(self) -> None:
        super().setUp()
        self.require(os.geteuid() == 0 and os.path.exists("/dev/net/tun"), "root and /dev/net/tun")
        self.write("resolv.conf", "nameserver 127.0.0.53\n")
        self.write("servers.py", SERVERS)
        self.write("data", "0123456789" * 500_000)
        host = self.start("unshare", "--net", "--mount", "sh", "-ec", HOST, sys.executable, self.dir)
        while not (self.dir / "ready").exists():
            self.assertIsNone(host.poll())
            time.sleep(0.05)
        self.prefix = ["nsenter", "--net", "--mount", f"--target={host.pid}", "--wd"]

    def test_only_a_build_with_the_option_downloads(self) -> None:
        self.with_shell(f"RUN wget -q http://{PUBLIC}:8080/data && nslookup -type=a files.example | grep {PUBLIC}")
        out = self.files("--allow-network")
        self.assertEqual((out / "data").read_text(), self.read("data"))
        self.assertFalse((out / "etc").exists())
        self.assertIn("equal", self.cairn("reproduce", "--allow-network", "--with=none", "."))
        self.assertIn("--allow-network", self.cairn("build", ".", status=1))
        self.assertIn(
            "passt", self.cairn("build", "--allow-network", "--no-cache", ".", status=1, PATH=self.without_passt())
        )

    def test_a_fast_download_does_not_stall_on_lost_packets(self) -> None:
        # Each step has counters of its own.
        self.with_shell(f"RUN wget -qO data {PUBLIC}:8080/data && grep ^TcpExt /proc/net/netstat >>/counters\n" * 10)
        rows = [line.split() for line in (self.files("--allow-network") / "counters").read_text().splitlines()]
        out_of_order = [int(row[rows[0].index("TCPOFOQueue")]) for row in rows[1::2]]
        # Now and then the kernel rejects a packet that is beyond its receive window, and gets it again at once.
        self.assertGreaterEqual(out_of_order.count(0), 8, out_of_order)

    def without_passt(self) -> str:
        self.write("bin/passt", "#!/bin/sh\nexit 127\n").chmod(0o755)
        return f"{self.dir}/bin:{os.environ['PATH']}"

    def test_the_host_and_its_link_stay_out_of_reach(self) -> None:
        for address in "127.0.0.1", LINK_LOCAL:
            self.call("busybox", "nc", "-w", "1", address, "8080", "-e", "true")
        addresses = f"{PUBLIC} {LINK_LOCAL} 127.0.0.1 0.0.0.0 192.0.0.1 192.0.0.2 192.0.0.3"
        probe = f"for a in {addresses}; do if nc -w 2 $a 8080 -e /bin/true; then echo $a; fi; done"
        self.with_shell(f"RUN {probe} >/with; cat /proc/net/unix >/sockets\nRUN --network=none {probe} >/without")
        out = self.files("--allow-network")
        self.assertEqual([(out / name).read_text().split() for name in ("with", "without")], [[PUBLIC], []])
        self.assertNotIn("secret", (out / "sockets").read_text())
