#!/usr/bin/env python3
"""Runs stage 1 on our kernel one step at a time, because all of it takes hours under emulation. Not part of the suite.

    steps.py snapshots DIR    builds stage 1 on Linux, as root, and after each proof saves all files as DIR/PROOF.tar
    steps.py boot DIR PROOF   starts qemu from that snapshot, proves it again, and goes on to the next proof or the digest

A proof covers what its step installed, and not the rest of a snapshot. So this tests the kernel, but unlike an unbroken
run it trusts the Linux that made the snapshot.

Only the step after binutils1 has passed in this way. A snapshot forgets which files were hard links (see
boot/walker/links.c), so the last step may give another digest than an unbroken run.
"""

import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile

import support

STAGE1 = support.REPOSITORY / "packages/bootstrap/stage1"
LINES = (STAGE1 / "Containerfile").read_text().splitlines()
PROOF = re.compile(r"RUN sh files/prove\.sh (\w+) ")
# A step that has several proofs ends with the last of them.
PROOFS = {found[1]: i for i, line in enumerate(LINES) if (found := PROOF.match(line)) and not PROOF.match(LINES[i + 1])}
# gcc 10's sources are not used after its proof, and would make the disk larger than the kernel accepts.
SAVE = "tar -C / -cf /{}.tar --exclude='build/gcc10/[a-z]*' bin build lib opt tmp usr"
SMALLEST_IMAGE = ["FROM scratch AS package", "COPY Containerfile /"]


def tree_with(lines: list[str]) -> support.Tree:
    tree = support.Tree()
    tree.add_package("bootstrap/stage1", STAGE1)
    (tree.top / "packages/bootstrap/stage1/Containerfile").write_text("\n".join(lines) + "\n")
    return tree


def snapshots(folder: pathlib.Path) -> int:
    lines = LINES.copy()
    for name, i in PROOFS.items():
        lines[i] += f"\nUSER 0:0\nRUN {SAVE.format(name)}\nUSER 1000:1000"
    tree = tree_with(lines)
    tree.write_disk()
    folder.mkdir()
    tree.prepare_for_linux(folder)
    for name in PROOFS:
        # Stage 0 has used the first two roots.
        (folder / f"{name}.tar").symlink_to(f"roots/3/{name}.tar")
    return subprocess.run(["chroot", folder, "/walker"], check=False).returncode


def boot(folder: pathlib.Path, proof: str) -> int:
    first = PROOFS[proof]
    last = min((i for i in PROOFS.values() if i > first), default=None)
    stage = [line for line in LINES[:first] if line.startswith("FROM ")][-1].split()[-1]
    tree = tree_with([
        f"FROM scratch AS {stage}", "COPY busybox snapshot.tar /", 'RUN ["/busybox", "tar", "xf", "/snapshot.tar"]',
        *(line for line in LINES[:first] if line.startswith(("USER ", "ENV ", "WORKDIR "))),
        *(LINES[first:last + 1] + SMALLEST_IMAGE if last else LINES[first:]),
    ])
    package = tree.top / "packages/bootstrap/stage1"
    shutil.copy(folder / f"{proof}.tar", package / "snapshot.tar")
    with tarfile.open(package / "snapshot.tar") as snapshot:
        (package / "busybox").write_bytes(snapshot.extractfile("bin/busybox").read())
    (package / "busybox").chmod(0o755)
    tree.replace_stage0("\n".join(SMALLEST_IMAGE) + "\n")
    tree.write_disk()

    wanted = "halted: exit status 0" if last else f"built: bootstrap/stage1 {support.recorded_digest('stage1')}"
    passed = False
    # boot/run's own verdict does not apply, since the other images here are stand-ins.
    with subprocess.Popen(["boot/run", tree.disk], cwd=tree.top, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as machine:
        for line in machine.stdout:
            os.write(1, line)
            passed |= line == wanted.encode() + b"\n"
    print(f"the step after {proof}", "passed" if passed else "failed")
    return 0 if passed else 1


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["snapshots", directory]:
            sys.exit(snapshots(pathlib.Path(directory).resolve()))
        case ["boot", directory, name] if name in PROOFS:
            sys.exit(boot(pathlib.Path(directory), name))
    sys.exit(f"{__doc__}\nThe proofs: {', '.join(PROOFS)}")
