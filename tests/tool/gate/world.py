"""A small tree, three people with real keys, and a web server for what they publish."""

import functools
import hashlib
import json
import os
import subprocess
from pathlib import Path

from programs import need
from simulation import CAIRN, CHECKOUT, Simulation, work_directory
from webserver import read_published, serve

WORK = work_directory("gate")
ENVIRONMENT = {"PATH": os.environ["PATH"], "HOME": str(WORK), "GNUPGHOME": str(WORK / "gnupg"), "CAIRN_YES": "1"}
BASE, TOP = "core/base", "core/top"
POLICY = """version = 1
repository = "images.example"
algorithms = { openpgp = ["ed25519"], ssh = ["ssh-ed25519"], hashes = ["sha512"], rsa-minimum-bits = 3072 }
maximum-age = { signature-days = 3650, snapshot-days = 30 }
snapshot = { threshold = 1 }
groups.default = { maintainers = 1, reviewers = 1, reproducers = 2 }
"""


def run(*command: object, **variables: str) -> subprocess.CompletedProcess[str]:
    words = [str(word) for word in command]
    return subprocess.run(words, env=ENVIRONMENT | variables, capture_output=True, text=True, check=False)


def published(path: str) -> bytes | None:
    return read_published(World.site, path)


HOST = serve(published)


class World(Simulation):
    """core/top contains core/base. Everybody works in one tree, with one keyring and a store each."""

    root = WORK / "world"
    tree, site, export = root / "tree", root / "site", root / "export"

    def __init__(self, start: Path | None = None) -> None:
        super().__init__(start)
        if not start:
            self.define(BASE, "1")
            self.define(TOP, "1")
            self.cairn("ada", "build", "--update")

    def home(self, _: str) -> Path:
        return WORK

    def directory(self, _: str) -> Path:
        return CHECKOUT

    def variables(self, who: str) -> dict[str, str]:
        return ENVIRONMENT | {"CAIRN_PERSON": who}

    def attempt(self, who: str, *words: object) -> subprocess.CompletedProcess[str]:
        """Runs cairn `self.day` days from now. Builds and votes are not shifted: skopeo's clock cannot be moved."""
        days = self.day if words[0] not in ("build", "sign") or "--snapshot" in words else 0
        command = [CAIRN, "--tree", self.tree, "--home", self.root / who, *words]
        with self.start(who, command, days, stderr=subprocess.PIPE) as process:
            streams = process.communicate()
        self.note(who, words, process.returncode, b"".join(streams))
        return subprocess.CompletedProcess(words, process.returncode, *map(bytes.decode, streams))

    def cairn(self, who: str, *words: object, status: int = 0) -> str:
        """Both output streams of a command that must end with `status`."""
        ended = self.attempt(who, *words)
        assert ended.returncode == status, f"the status is not {status}: {self.log[-1]}"
        return ended.stdout + ended.stderr

    def recipe(self, name: str) -> Path:
        return self.tree / "packages" / name / "Containerfile"

    def define(self, name: str, version: str, first_stage: str = "", lines: str = "") -> None:
        lines += f"COPY --from={BASE} . /below\n" if name == TOP else ""
        label = f"LABEL org.opencontainers.image.version={version}"
        self.recipe(name).parent.mkdir(parents=True, exist_ok=True)
        self.recipe(name).write_text(f"{first_stage}FROM scratch AS package\n{label}\nCOPY file /\n{lines}")
        self.recipe(name).with_name("file").write_text(f"{name} {version}")

    def recorded(self, name: str) -> str | None:
        lines = (line.split() for line in (self.tree / "digests/core.txt").read_text().splitlines())
        return next((f"sha256:{image}" for image, base, _ in lines if name == f"core/{base}"), None)

    def record(self, name: str, image: str | None) -> None:
        """Edits digests/ by hand. No image removes the package."""
        file, old = self.tree / "digests/core.txt", self.recorded(name)[7:]
        lines = [line for line in file.read_text().splitlines(keepends=True) if image or old not in line]
        file.write_text("".join(lines).replace(old, image[7:] if image else ""))

    def vouch(self, *names: str) -> None:
        self.cairn("bob", "build", "--cpus=2", *names)
        for who, opinion in ("ada", "--propose"), ("bob", "--review"):
            self.cairn(who, "sign", opinion, "--vote", *names)

    def snapshot(self) -> None:
        self.cairn("ada", "sign", "--snapshot")

    def release(self, name: str, version: str) -> None:
        self.define(name, version)
        self.cairn("ada", "build", "--update")
        self.vouch(BASE, TOP)
        self.snapshot()

    def dispute(self, name: str) -> None:
        """dan objects, because he sees a random digest in digests/."""
        image = self.recorded(name)
        self.cairn("dan", "build", name)
        self.record(name, f"sha256:{os.urandom(32).hex()}")
        # Against a random digest his settled disputes count as open, and cairn would not sign another.
        earlier = [file.rename(file.with_suffix(".aside")) for file in list(self.tree.glob("signatures/*/*/dan.*.dispute.sig"))]
        self.cairn("dan", "sign", name)
        for number, file in enumerate(earlier):
            file.rename(file.with_name(f"dan.{number}.dispute.sig"))
        self.record(name, image)

    def verify(self, *images: str) -> list[dict]:
        lines = map(json.loads, self.attempt("uma", "verify", "--json", *images).stdout.splitlines())
        return [line for line in lines if "verdict" in line]

    def verdict(self, image: str) -> str:
        return self.verify(image)[0]["verdict"]

    def pull(self, who: str, *words: str, status: int = 0) -> str:
        return self.cairn(who, "pull", *words, "--from", f"http://{HOST}", status=status)

    def publish(self, *words: str, who: str = "ada", status: int = 0) -> str:
        return self.cairn(who, "publish", self.site, *words, status=status)

    def export_policy(self) -> None:
        self.cairn("ada", "policy", "export", self.export, "--mirror", HOST)

    def tagged(self, name: str, tag: str) -> str | None:
        manifest = published(f"/v2/{name}/manifests/{tag}")
        return manifest and f"sha256:{hashlib.sha256(manifest).hexdigest()}"

    def skopeo_takes(self, reference: str) -> bool:
        policy = ["--policy", self.export / "policy-with-keys.json", "--registries.d", WORK / "none"]
        copy = ["copy", "--src-tls-verify=false", f"docker://{HOST}/{reference}", f"dir:{self.root}/copy"]
        return run(need("skopeo"), *policy, *copy).returncode == 0


@functools.cache
def signed() -> Path:
    """A saved world in which both packages are trusted and published."""
    need("gpg")
    world = World()
    (WORK / "gnupg").mkdir(mode=0o700)
    roles = [f"--role={role}" for role in ("maintainer", "reviewer", "reproducer", "root")]
    for who in "ada", "bob", "dan":
        world.gpg_key(who)
        world.cairn(who, "key", "add", who, *roles, "--gpg", f"{who}@example.org", "--not-after=2099-01-01")
    (world.tree / "trust/policy.toml").write_text(POLICY)
    world.cairn("ada", "policy", "propose", "--threshold=1", "--days=3650")
    world.cairn("ada", "policy", "sign")
    world.vouch(BASE, TOP)
    world.snapshot()
    world.publish()
    world.export_policy()
    return world.save("signed")
