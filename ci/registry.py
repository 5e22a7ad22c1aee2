"""The registry in CAIRN_REGISTRY, which is all that lasts from one job to the next.

    unsigned/GROUP/NAME    what jobs have built. The tag definition-HEX says which definition gave an image
    unsigned/jobs          the last catalogue, and a tag for each package that has failed in a run
    sources                every source, by its hash
    GROUP/NAME             a team's releases

Questions go over HTTP, because skopeo cannot ask whether a layer is there without downloading it.
"""

import hashlib
import http.client
import json
import os
import re
import subprocess
import tempfile
import urllib.error
import urllib.parse
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from commands import DEADLINE, Failed, Outage, cairn, online, patiently
from tree import Package, State

ACCEPT = "application/vnd.oci.image.manifest.v1+json, application/vnd.oci.image.index.v1+json"
JOBS = "unsigned/jobs"
# The limits of cairn's own client.
SILENCE, MAX_DOCUMENT = 30, 4 << 20


class NoRedirect(urllib.request.HTTPRedirectHandler):
    """A redirect says that a layer is there, and must not get the login."""

    def redirect_request(self, *_: Any) -> None:
        return None


def request(method: str, url: str, authorization: str | None) -> tuple[int, Any, bytes]:
    headers = {"Accept": ACCEPT} | ({"Authorization": authorization} if authorization else {})
    try:
        with urllib.request.build_opener(NoRedirect).open(urllib.request.Request(url, None, headers, method=method), timeout=SILENCE) as answer:
            return answer.status, answer.headers, answer.read(MAX_DOCUMENT)
    except urllib.error.HTTPError as error:
        if error.code in (408, 429) or error.code >= 500:
            raise Outage(f"{url}: {error}") from None
        return error.code, error.headers, b""
    except (OSError, http.client.HTTPException) as error:
        raise Outage(f"{url}: {error}") from None


def find_login(host: str) -> str | None:
    """What `skopeo login` or `docker login` has saved."""
    runtime = os.environ.get("XDG_RUNTIME_DIR")
    usual = f"{runtime}/containers/auth.json" if runtime else f"/run/containers/{os.getuid()}/auth.json"
    for file in os.environ.get("REGISTRY_AUTH_FILE") or usual, os.path.expanduser("~/.docker/config.json"):
        if os.access(file, os.R_OK) and (login := json.loads(Path(file).read_text()).get("auths", {}).get(host, {}).get("auth")):
            return f"Basic {login}"
    return None


def digest_of(document: bytes) -> str:
    return f"sha256:{hashlib.sha256(document).hexdigest()}"


class Registry:
    def __init__(self, is_anonymous: bool = False) -> None:
        self.address = os.environ.get("CAIRN_REGISTRY", "").rstrip("/").lower().removesuffix("/unsigned")
        if not self.address:
            raise Failed("CAIRN_REGISTRY is not set. See docs/guides/ci.md.")
        scheme, _, self.place = self.address.rpartition("://")
        self.scheme = "http" if scheme == "http" else "https"
        self.host, _, self.path = self.place.partition("/")
        self.login = None if is_anonymous else find_login(self.host)
        self.tokens: dict[str, str | None] = {}

    def ask(self, method: str, repository: str, path: str) -> bytes | None:
        """None if the registry lacks it. An outage is never taken for that, since it would cost hours of building."""
        url = f"{self.scheme}://{self.host}/v2/{f'{self.path}/{repository}'.lstrip('/')}/{path}"

        def attempt() -> bytes | None:
            status, headers, body = request(method, url, self.tokens.get(repository))
            if status == 401:
                self.tokens[repository] = self.authorize(headers.get("WWW-Authenticate", ""))
                status, _, body = request(method, url, self.tokens[repository])
            # Some registries deny every question about a repository until it exists.
            return body if status < 400 else None

        return patiently(attempt)

    def authorize(self, challenge: str) -> str | None:
        if not challenge.lower().startswith("bearer"):
            status, token = request("GET", f"{self.scheme}://{self.host}/v2/", self.login)[0], self.login
        else:
            fields = dict(re.findall(r'(\w+)="([^"]*)"', challenge))
            status, _, body = request("GET", f"{fields.pop('realm')}?{urllib.parse.urlencode(fields)}", self.login)
            answer = json.loads(body or "{}")
            token = f"Bearer {answer.get('token') or answer.get('access_token')}"
        if status == 401 and self.login:
            raise Failed(f"{self.host} refuses the login. Run skopeo login {self.host}")
        return token

    def manifest(self, repository: str, reference: str) -> bytes | None:
        return self.ask("GET", repository, f"manifests/{reference}")

    def has_image(self, repository: str, image: str) -> bool:
        """Whether it is there with all its layers."""
        manifest = self.manifest(repository, image)
        if manifest is None or digest_of(manifest) != image:
            return False
        parts = [json.loads(manifest)["config"], *json.loads(manifest)["layers"]]
        return all(self.ask("HEAD", repository, f"blobs/{part['digest']}") is not None for part in parts)

    def serves(self, repository: str, image: str) -> bool:
        """Whether `latest` leads to it. That tag is pushed last."""
        latest = self.manifest(repository, "latest") or b"{}"
        return image in [digest_of(latest), *(entry.get("digest") for entry in json.loads(latest).get("manifests", []))]

    def state(self, package: Package) -> State:
        repository = f"unsigned/{package.name}"
        if not package.image or not self.has_image(repository, package.image):
            return State.ABSENT
        built = package.definition and self.manifest(repository, package.definition.replace("sha256:", "definition-"))
        if not built or digest_of(built) != package.image:
            return State.CHANGED
        return State.FINISHED if self.serves(repository, package.image) else State.UNTAGGED

    def look_up(self, packages: list[Package]) -> None:
        with ThreadPoolExecutor(8) as pool:
            for package, state in zip(packages, pool.map(self.state, packages), strict=True):
                package.state = state

    def pull(self, package: Package, *options: str, repository: str = "/unsigned") -> None:
        command = cairn(package.architecture, "--quiet", *options, "pull", "--unvouched", "--from", self.address + repository, package.name)
        online(*command, until=DEADLINE)

    def offer_to_cairn(self) -> None:
        """Lets cairn look here for sources, and an ARM machine for its cross-built inputs."""
        os.environ["CAIRN_IMAGES"] = f"{os.environ.get('CAIRN_IMAGES', '')} {self.address}/unsigned".strip()
        os.environ["CAIRN_SOURCES"] = f"registry+{self.scheme}://{self.place}:{os.environ.get('CAIRN_SOURCES', '')}"

    def push_sources(self, packages: list[Package]) -> None:
        """Those of these packages and of all below them. A failure for one platform does not stop the other."""
        failures = []
        for architecture in dict.fromkeys(package.architecture for package in packages):
            names = [package.name for package in packages if package.architecture == architecture]
            try:
                online(*cairn(architecture, "--quiet", "push", "--sources", self.address, *names))
            except Failed as failure:
                failures.append(str(failure))
        if failures:
            raise Failed("\n".join(failures))

    def repair_tags(self, packages: list[Package]) -> None:
        """A job was killed between an image and its tags, or two jobs moved one tag at the same time."""
        untagged = [package for package in packages if package.state is State.UNTAGGED]
        if untagged:
            with tempfile.TemporaryDirectory() as store:
                online(*cairn("amd64", "--home", store, "push", "--unvouched", self.address))
            self.look_up(untagged)

    def copy(self, source: str, destination: str, *options: str, minutes: int = 2) -> None:
        verify = [f"--{side}-tls-verify={self.scheme == 'https'}" for side in ("src", "dest")]
        online("skopeo", "--insecure-policy", "copy", "--quiet", *verify, *options, source, destination, timeout=60 * minutes)

    def save(self, tag: str, directory: str) -> None:
        """Keeps a directory for later jobs. The same files give the same image."""
        with tempfile.NamedTemporaryFile() as archive:
            subprocess.run(["tar", "--sort=name", "--mtime=@0", "-C", directory, "-czf", archive.name, "."], check=True)
            os.utime(archive.name, (0, 0))
            self.copy(f"tarball:{archive.name}", f"docker://{self.place}/{JOBS}:{tag}")

    def restore(self, tag: str, directory: str) -> None:
        if manifest := self.manifest(JOBS, tag):
            with tempfile.TemporaryDirectory() as copy:
                self.copy(f"docker://{self.place}/{JOBS}@{digest_of(manifest)}", f"dir:{copy}")
                layer = json.loads(manifest)["layers"][0]["digest"].removeprefix("sha256:")
                os.makedirs(directory, exist_ok=True)
                subprocess.run(["tar", "--no-same-owner", "-C", directory, "-xf", f"{copy}/{layer}"], check=True)

    def announce_failure(self, package: Package) -> None:
        """Tells the other jobs of this run not to wait for a package, nor to try it again."""
        if os.environ.get("CAIRN_RUN"):
            with tempfile.TemporaryDirectory() as empty:
                self.save(failure_tag(package), empty)

    def has_failed(self, package: Package) -> bool:
        return bool(os.environ.get("CAIRN_RUN")) and self.manifest(JOBS, failure_tag(package)) is not None


def failure_tag(package: Package) -> str:
    return f"failed-{os.environ['CAIRN_RUN']}-{package.key.replace('/', '-')}"


def require_public(images: list[tuple[str, str]]) -> None:
    """Fails unless a user without a login gets each image from its repository."""
    if os.environ.get("CAIRN_PRIVATE") == "true":
        return
    anybody = Registry(is_anonymous=True)
    with ThreadPoolExecutor(8) as pool:
        answers = pool.map(lambda pair: anybody.has_image(*pair), images)
    if hidden := sorted({repository for (repository, _), is_public in zip(images, answers, strict=True) if not is_public}):
        raise Failed(
            f"nobody can pull these from {anybody.place} without a login: {' '.join(hidden)}\n"
            "Make them public in the registry's settings. If they are meant to be private, set CAIRN_PRIVATE=true."
        )
