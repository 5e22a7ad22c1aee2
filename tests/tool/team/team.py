"""People with real keys, a clone and a store each, a shifted clock, and nginx in front of what they publish.

ada signs with an OpenPGP key, bob with a signing subkey, eve with an SSH key. uma is a stranger without a clone.
The year lies in the past, because skopeo's clock cannot be shifted and it refuses signatures from the future.
"""

import atexit
import collections
import functools
import html
import json
import os
import re
import shutil
import socket
import subprocess
import time
from pathlib import Path

from programs import FAKETIME, need
from simulation import CAIRN, CHECKOUT, Simulation, work_directory
from webserver import read_published, serve

WORK = work_directory("team")
WORLD = WORK / "world"
SITE = WORLD / "site"
# Without libfaketime, only the first day can be played.
DAYS_AGO = 420 if FAKETIME else 0
PALLET = "pallet/app"
# Each package's lines after its own file. core/docs uses core/ssl in a stage that leaves no trace of it.
PACKAGES = {
    "core/ssl": "",
    "core/curl": "COPY --from=core/ssl . /",
    "core/docs": "COPY --from=build /built /",
    PALLET: "COPY --from=core/curl . /",
}


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


PORT = free_port()
HOST = f"127.0.0.1:{PORT}"


def start_server(port: int, *command: object) -> None:
    server = subprocess.Popen(list(map(str, command)), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    atexit.register(server.wait)
    atexit.register(server.terminate)
    while server.poll() is None:
        with socket.socket() as client:
            if client.connect_ex(("127.0.0.1", port)) == 0:
                return
        time.sleep(0.05)
    raise AssertionError(f"{command} did not start")


def start_web_server() -> None:
    """nginx with the lines that docs/guides/publishing.md shows, or else a server of our own."""
    if not shutil.which("nginx"):
        print("\nnot run: the manual's web server configuration: needs nginx", flush=True)
        serve(functools.partial(read_published, SITE), PORT)
        return
    lines = re.search(r"```nginx\n(.*?)```", (CHECKOUT / "docs/guides/publishing.md").read_text(), re.DOTALL)[1]
    (WORK / "registry.conf").write_text(lines.replace("/srv/cairn", str(SITE)))
    frame = (CHECKOUT / "tests/interop/publish/nginx.conf").read_text().replace("ROOT/published", str(SITE))
    (WORK / "nginx.conf").write_text(frame.replace("ROOT", str(WORK)).replace("PORT", str(PORT)))
    start_server(PORT, "nginx", "-e", "stderr", "-c", WORK / "nginx.conf", "-g", "daemon off; master_process off;")


def install_programs() -> None:
    """cairn, and a gpg and an ssh-keygen that count signatures."""
    (WORK / "bin").mkdir()
    (WORK / "bin/cairn").symlink_to(CAIRN)
    for name in "gpg", "ssh-keygen":
        count = 'case "$*" in *"--sign "* | *"-Y sign "*) echo >>"$HOME/touches" ;; esac'
        (WORK / "bin" / name).write_text(f'#!/bin/sh\n{count}\nexec {shutil.which(name)} "$@"\n')
        (WORK / "bin" / name).chmod(0o755)


class Team(Simulation):
    """By default it has just published its first images."""

    root = WORLD

    def __init__(self, *, founded: bool = True) -> None:
        super().__init__(first_day() if founded else None)
        self.people = ["ada", "bob", "eve"]
        self.typed: dict[str, list[str]] = collections.defaultdict(list)
        if founded:
            self.fingerprint = (WORLD / "fingerprint").read_text()
        for file in WORK.glob("*/touches"):
            file.unlink()

    def home(self, who: str) -> Path:
        """It is not saved with the world, because gpg's agent lives in it."""
        (WORK / who / ".gnupg").mkdir(mode=0o700, parents=True, exist_ok=True)
        return WORK / who

    def directory(self, who: str) -> Path:
        return WORLD / who

    def store(self, who: str) -> Path:
        return WORLD / f"{who}.store"

    def variables(self, who: str) -> dict[str, str]:
        return super().variables(who) | {"PATH": f"{WORK}/bin:{os.environ['PATH']}"}

    def run(self, who: str, line: str, status: int | None = 0, *, real_time: bool = False) -> str:
        """Both output streams of a shell line, typed in that person's directory."""
        return self.execute(who, line, status, 0 if real_time else self.day - DAYS_AGO).text

    def pull(self, who: str) -> None:
        self.run(who, "git pull --quiet --ff-only", real_time=True)

    def push(self, who: str) -> None:
        self.run(who, "git add -A && { git diff --cached --quiet || { git commit -qm work && git push -q; }; }")

    def turn(self, who: str, line: str) -> str:
        self.pull(who)
        said = self.run(who, line)
        self.push(who)
        return said

    def status(self, who: str = "ada") -> dict:
        return json.loads(self.run(who, f"cairn status --json --as {who}"))

    def obey(self, who: str, unless: str | None = None) -> bool:
        """Types what `cairn status` prints, except lines with `unless`. Gives whether there was anything."""
        self.pull(who)
        for rounds in range(8):
            lines = re.findall(r"^  ((?:cairn|git) .*)", self.run(who, f"cairn status --as {who}"), re.MULTILINE)
            lines = [line for line in lines if not unless or unless not in line]
            if not lines:
                return rounds > 0
            for line in lines:
                self.run(who, line)
                self.typed[who].append(line)
            self.push(who)
        raise AssertionError(f"status never ends: {self.typed[who][-6:]}")

    def work(self) -> None:
        """Takes turns until nobody has a command."""
        idle = 0
        for who in self.people * 12:
            idle = 1 if self.obey(who) else idle + 1
            if idle == len(self.people):
                return
        raise AssertionError(f"the work never ends: {self.typed}")

    def touches(self, who: str) -> int:
        """How often the key has signed since the last question."""
        return int(self.run(who, "touch ~/touches && wc -l <~/touches && rm ~/touches"))

    def gpg_key(self, who: str, usage: str = "sign", algorithm: str = "ed25519") -> None:
        super().gpg_key(who, usage, algorithm, self.day - DAYS_AGO)

    def clone(self, who: str) -> None:
        self.run(who, "git clone --quiet ../origin .")

    def define(self, name: str, content: str, who: str = "ada") -> None:
        directory = WORLD / who / "packages" / name
        directory.mkdir(parents=True, exist_ok=True)
        build = "FROM core/ssl AS build\nCOPY file /built\n" if name == "core/docs" else ""
        last = f"FROM scratch AS package\nLABEL org.opencontainers.image.version=1\nCOPY file /{name}\n"
        (directory / "Containerfile").write_text(f"# {name}: a file.\n{build}{last}{PACKAGES.get(name, '')}\n")
        (directory / "file").write_text(f"{content}\n")

    def image(self, name: str = PALLET) -> str:
        group, base = name.split("/")
        return "sha256:" + re.search(rf"(\w+) {base} ", (WORLD / f"ada/digests/{group}.txt").read_text())[1]

    def dispute(self, who: str, name: str) -> None:
        """A bad merge has left another digest in this person's clone when they sign."""
        spoil = f"sed -i s/{self.image(name)[7:]}/{'0' * 64}/ digests/*"
        self.turn(who, f"cairn build {name} && {spoil} && cairn sign --as {who} && git checkout digests")

    def publish(self) -> str:
        self.pull("ada")
        return self.run("ada", f"cairn publish {SITE}")

    def page_commands(self) -> list[str]:
        """What the pallet's page tells people to type: with Docker, with Podman, and to build it from source."""
        page = (SITE / PALLET / "index.html").read_text()
        return [html.unescape(block) for block in re.findall("<pre><code>((?:cairn|git).*?)</code>", page, re.DOTALL)]

    def verdict(self, image: str = PALLET, who: str = "uma") -> str:
        """What a stranger is told."""
        said = self.run(who, f"cairn verify --json {HOST}/{image} --root {self.fingerprint}", None)
        return match[1] if (match := re.search(r'"verdict":"(\w+)"', said)) else said

    def second_verifier(self, tree: Path = SITE) -> str:
        need("gpgv")
        said = json.loads(re.search("{.*", self.run("ada", f"cairn verify --json {PALLET}", None))[0])
        question = f"{PALLET} 1 {said['definition']} {said['image']} linux/amd64 $(date +%s)"
        return self.run("uma", f"python3 {CHECKOUT}/plain/verify.py {tree} {question}", None)

    def skopeo_takes(self, image: str = PALLET) -> bool:
        """By a policy that the stranger exports now."""
        need("skopeo")
        self.run("uma", f"cairn policy export policy --from {HOST} --root {self.fingerprint}")
        copy = f"--registries.d none copy --quiet --src-tls-verify=false docker://{HOST}/{image} dir:copy"
        said = self.run("uma", f"skopeo --policy policy/policy.json {copy}", None, real_time=True)
        assert not said or "Source image rejected" in said, said
        return not said


@functools.cache
def first_day() -> Path:
    install_programs()
    start_web_server()
    team = Team(founded=False)
    team.gpg_key("ada")
    team.gpg_key("bob", "cert")
    primary = re.search("[0-9A-F]{40}", team.run("bob", "gpg --list-keys"))[0]
    team.run("bob", f"gpg --batch --passphrase= --quick-add-key {primary} ed25519 sign never")
    team.ssh_key("eve")
    team.run("origin", "git init --quiet --bare --template=")
    team.clone("ada")
    for name in PACKAGES:
        team.define(name, "first")
    (WORLD / "ada/times.tsv").write_text("".join(f"1800\t{name}\n" for name in PACKAGES))
    assert team.status()["next"] == {"ada": ["cairn policy setup ada"]}
    # At a terminal, ada is asked for the size of the team, the published name and her organisation.
    team.run("ada", rf"printf '3\n{HOST}\nada\n' | script -qec 'cairn policy setup ada' /dev/null")
    team.push("ada")
    for who in "bob", "eve":
        team.clone(who)
        team.turn(who, f"{team.status(who)['next'][who][0]} --organisation {who}")
    team.work()
    team.publish()
    (WORLD / "fingerprint").write_text(re.search(r"sha256:\w+", team.run("ada", "cairn policy show"))[0])
    return team.save("first-day")
