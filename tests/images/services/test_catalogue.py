"""The first line of each pallet's page starts that pallet."""

import html
import os
import re
import shlex

from containers import Container, ServiceTest, image, run

HAPROXY = "frontend main\n  mode http\n  bind :8080\n  http-request return status 200\n"


class Catalogue(ServiceTest):
    pallet = "base"

    def first_line(self, pallet: str) -> str:
        local, site = image(pallet), self.directory()
        run(os.environ["CAIRN"], "publish", site, f"pallet/{pallet}")
        line = re.search("<pre><code>(.*?)</code>", (site / f"pallet/{pallet}/index.html").read_text())[1]
        return re.sub(r"\S+@sha256:\w+", local, html.unescape(line))

    def check(self, line: str) -> None:
        """A server must listen on the published port. Any other pallet must end without an error."""
        line = line.replace("$PWD", str(self.directory({"haproxy.cfg": HAPROXY})))
        said = run(*shlex.split(line.replace(" -it ", " -i ").replace(" run ", " run --network=none ", 1)))
        if port := re.search(r" -p \S+:(\d+)", line):
            server = Container(said)
            self.addCleanup(server.docker, "rm", "--force")
            server.until(f"netstat -ltn | grep ':{port[1]} '")

    def test_each_line_starts_its_pallet(self) -> None:
        # pallet/static has no command, and R refuses to start without a terminal.
        for pallet in sorted(set(os.listdir("packages/pallet")) - {"static", "r"}):
            with self.subTest(pallet):
                self.check(self.first_line(pallet))
                self.doCleanups()
