"""Runs the tests of tests/images/services on stand-ins: a pallet's scripts and settings around Debian's server."""

import functools
import os
import re
import unittest
from pathlib import Path

import containers
import test_caches
import test_caddy
import test_mariadb
import test_nginx
import test_postgresql
import test_redis
import test_web_servers
from containers import run

HERE = Path(__file__).resolve().parent
PACKAGES = HERE.parents[2] / "packages"
SERVERS = (
    test_caches.Valkey,
    test_caddy.Caddy,
    test_mariadb.MariaDB,
    test_nginx.Nginx,
    test_postgresql.PostgreSQL,
    test_redis.Redis,
    test_web_servers.HAProxy,
    test_web_servers.Httpd,
)


@functools.cache
def debian(release: str) -> str:
    return run("sh", "-c", 'tar -c -C "$0" . | docker import -', Path(os.environ["TEST_TOOLS"], release))


def settings(pallet: str) -> list[str]:
    """The instructions that configure the pallet's image."""
    last_stage = (PACKAGES / "pallet" / pallet / "Containerfile").read_text().split(" AS package\n")[1]
    return re.findall(r"^(?:CMD|ENTRYPOINT|ENV|STOPSIGNAL|USER|VOLUME|WORKDIR) .*", last_stage.replace("\\\n", ""), re.MULTILINE)


@functools.cache
def stand_in(pallet: str) -> str:
    base = debian("bookworm" if pallet in ("postgresql", "redis") else "trixie")
    options = [f"--name={pallet}", "--network=none", f"--volume={PACKAGES}:/packages:ro", f"--volume={HERE}:/suite:ro"]
    run("docker", "run", *options, base, "busybox", "sh", "/suite/install", pallet)
    run("docker", "commit", pallet, f"files/{pallet}")
    run("docker", "rm", pallet)
    dockerfile = "\n".join([f"FROM files/{pallet}", *settings(pallet)])
    run("docker", "build", "--network=none", f"--tag=stand-in/{pallet}", "-", stdin=dockerfile)
    return f"stand-in/{pallet}"


def load_tests(loader: unittest.TestLoader, *_: object) -> unittest.TestSuite:
    containers.image = stand_in
    return unittest.TestSuite(
        server(name)
        for server in SERVERS
        for name in loader.getTestCaseNames(server)
        if getattr(server, name) not in containers.TESTS_OF_OUR_BUILD
    )
