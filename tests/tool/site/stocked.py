"""An unsigned tree whose images have SBOMs, patches and other systems' names."""

import hashlib
import json

from world import World

PYTHON = "pallet/python"
SOURCE = hashlib.sha256(b"source").hexdigest()
NAMES = """pallet/python\tcore/python
core/openssl core/tzdata\topenssl-dev\t~libssl-dev libssl3*
core/python\tpy3-pip\tpython3-pip
core/tzdata\t-\t-
"""


def component(name: str, licence: str, *cves: str) -> dict[str, object]:
    fixes = [{"referenceType": "fix", "referenceLocator": f"https://cve.example/{cve}"} for cve in cves]
    source = {"packageFileName": "source.tar", "checksums": [{"algorithm": "SHA256", "checksumValue": SOURCE}]}
    return {"SPDXID": f"SPDXRef-{name}", "name": name, "versionInfo": "8.2", "licenseDeclared": licence, "externalRefs": fixes, **source}


def add(world: World, name: str, version: str, about: str, lines: str = "", components: list[dict[str, object]] | None = None, first_stage: str = "") -> None:
    if components:
        lines += f"COPY sbom /var/lib/db/sbom/{name.replace('/', '-')}.spdx.json\n"
    world.define(name, version, f"# {name.split('/')[1]}: {about}\n{first_stage}", lines)
    world.recipe(name).with_name("sbom").write_text(json.dumps({"packages": components}))


def stocked() -> World:
    """pallet/python contains core/python, with two libraries, and core/openssl. core/tools is not published."""
    world = World()
    (world.root / "ada/sources/sha256" / SOURCE).write_text("source")
    fetch = f"FROM scratch AS fetch\nARG DEBIAN_MIRROR\nADD --checksum=sha256:{SOURCE} ${{DEBIAN_MIRROR}}/pool/main/p/python/source.tar /\n"
    linked = [component("python", "PSF-2.0", "CVE-2030-1001"), component("readline", "GPL-3.0-or-later"), component("<i>expat", "MIT", "CVE-2030-1002")]
    add(world, "core/tools", "1", "only for building.")
    add(world, "core/python", "3.13.15", "the interpreter.", "COPY --from=fetch / /\nCOPY --from=core/tools /file /tool\n", linked, fetch)
    add(world, "core/openssl", "3.5", "reads <b>TLS</b>.", "", [component("openssl", "Apache-2.0", "CVE-2030-1003")])
    add(world, "core/a-tz-tool", "1", "compiles tzdata.")
    add(world, "core/tzdata", "2030a", "time zones.")
    lines = 'LABEL org.opencontainers.image.licenses=MPL-2.0\nCOPY --from=core/python . /\nCOPY --from=core/openssl . /\nCMD ["python3"]\n'
    add(world, PYTHON, "3.13.15", "Python with pip.", lines)
    add(world, "pallet/python-2", "2.7", "an old Python.")
    for number in range(20):
        add(world, f"pallet/filler-{number}", "1", "makes the page long.")
    (world.tree / "package-names.tsv").write_text(NAMES)
    world.cairn("ada", "build", "--offline", "--update")
    names = [name for name in world.cairn("ada", "list", "--names").split() if name != "core/tools"]
    world.publish(*names, "--repository=images.example")
    return world


def digest(name: str) -> str:
    return json.loads((World.site / name / "image.json").read_text())["image"]
