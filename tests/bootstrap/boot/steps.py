#!/usr/bin/env python3
"""Runs stage 1 on our kernel one step at a time, because all of it takes hours under emulation. Not part of the suite.

    steps.py snapshots DIR         builds stage 1 on Linux, and after each proof saves all files as DIR/PROOF.tar
    steps.py boot DIR PROOF        starts qemu from that snapshot, proves it again, and runs to the next proof or the digest
    steps.py boot DIR PROOF LINUX  does the same on an i386 vmlinuz, to compare the times
    steps.py finish DIR PROOF      starts as `boot` does, and runs through all later proofs to the digest

Each RUN is followed by the CPU time that qemu took for it. On Linux only the walker is root, which chroot needs.

A proof covers what its step installed, and not the rest of a snapshot. So this tests the kernel, but unlike an unbroken
run it trusts the Linux that made the snapshot.
"""

import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
from collections.abc import Sequence

import support

STAGE1 = support.REPOSITORY / "packages/bootstrap/stage1"
LINES = (STAGE1 / "Containerfile").read_text().splitlines()
PROOF = re.compile(r"RUN sh files/prove\.sh (\w+) ")
# A step that has several proofs ends with the last of them.
PROOFS = {found[1]: i for i, line in enumerate(LINES) if (found := PROOF.match(line)) and not PROOF.match(LINES[i + 1])}
FOLDERS = ["bin", "build", "lib", "opt", "tmp", "usr"]
# busybox's tar does not restore the owner of a symbolic link. A later RUN that did would separate the hard links.
UNPACK = f"umask 0 && /busybox tar xf snapshot.tar && rm snapshot.tar && /busybox chown -hR 1000:1000 {' '.join(FOLDERS)}"
SMALLEST_IMAGE = ["FROM scratch AS package", "COPY Containerfile /"]
BUILT = "built: bootstrap/stage1 "
DIGEST = BUILT + support.recorded_digest("stage1")
# Without boot/run, whose verdict does not apply here because the other images are stand-ins.
QEMU = support.REPOSITORY / "boot/qemu"


def stage_at(proof: str) -> str:
    return [line for line in LINES[:PROOFS[proof]] if line.startswith("FROM ")][-1].split()[-1]


def settings_at(proof: str) -> list[str]:
    return [line for line in LINES[:PROOFS[proof]] if line.startswith(("USER ", "ENV ", "WORKDIR "))]


def tree_with(lines: list[str]) -> support.Tree:
    tree = support.Tree()
    tree.add_package("bootstrap/stage1", STAGE1)
    (tree.top / "packages/bootstrap/stage1/Containerfile").write_text("\n".join(lines) + "\n")
    return tree


def watch(command: Sequence[str | pathlib.Path]) -> str:
    """Prints what the walker says. Returns its line with stage 1's digest, or "" if it does not get that far."""
    started = None
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, errors="replace") as child:
        assert child.stdout
        try:
            for line in child.stdout:
                if command[0] == QEMU and line.startswith("walker: "):
                    if started is not None:
                        print(f"took {cpu_seconds(child.pid) - started:.1f} CPU-seconds")
                    started = cpu_seconds(child.pid) if line.startswith("walker: RUN ") else None
                print(line, end="", flush=True)
                if line.startswith((BUILT, "halted: ")):
                    return line.strip() if line.startswith(BUILT) else ""
            return ""
        finally:
            child.terminate()


def cpu_seconds(process: int) -> float:
    user, system = pathlib.Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def saving(proof: str) -> list[str]:
    """A RUN sees hard links only straight after a COPY (see boot/walker/links.c), so the build moves to a new root."""
    return [
        # gcc 10's sources are not used after its proof, and would make the disk larger than the kernel accepts.
        "RUN rm -rf /build/gcc10/[a-z]*",
        f"FROM scratch AS {stage_at(proof)}",
        *(f"COPY --from={stage_at(proof)} --chown=1000:1000 /{name} /{name}" for name in FOLDERS),
        "USER 1000:1000",
        "WORKDIR /saved",
        f"RUN tar -C / -cf snapshot.tar {' '.join(FOLDERS)}",
        *settings_at(proof),
    ]


def snapshots(folder: pathlib.Path) -> bool:
    """Stops at the last proof, because the step after it runs as root."""
    lines = LINES[:max(PROOFS.values()) + 1] + SMALLEST_IMAGE
    for proof, i in PROOFS.items():
        lines[i] = "\n".join([lines[i], *saving(proof)])
    tree = tree_with(lines)
    tree.write_disk()
    folder.mkdir()
    tree.prepare_for_linux(folder)
    # Stage 0 has used three roots, and the first steps of stage 1 a fourth.
    for root, proof in enumerate(PROOFS, 5):
        (folder / f"{proof}.tar").symlink_to(f"roots/{root}/saved/snapshot.tar")
    return bool(watch(["chroot", folder, "/walker"]))


def cpio_entry(name: str, mode: int, contents: bytes) -> bytes:
    """In the format "newc", which Linux unpacks when it starts."""
    fields = [0, mode, 0, 0, 1, 0, len(contents), 0, 0, 0, 0, len(name) + 1, 0]
    head = ("070701" + "".join(f"{field:08x}" for field in fields) + name + "\0").encode()
    return head + bytes(-len(head) % 4) + contents + bytes(-len(contents) % 4)


def on_linux(tree: support.Tree, linux: str) -> list[str]:
    """The walker is Linux's first process too, and its files are in memory."""
    root, archive = support.scratch(), tree.top / "initrd"
    tree.prepare_for_linux(root)
    with archive.open("wb") as out:
        for path in sorted(root.rglob("*")):
            out.write(cpio_entry(str(path.relative_to(root)), path.stat().st_mode, b"" if path.is_dir() else path.read_bytes()))
    return ["-kernel", linux, "-initrd", str(archive), "-append", "console=ttyS0 quiet panic=-1 rdinit=/walker"]


def tree_from(folder: pathlib.Path, proof: str, last: int | None) -> support.Tree:
    """Its disk unpacks the snapshot, and obeys the Containerfile from that proof to the line `last`, or to the end."""
    first = PROOFS[proof]
    tree = tree_with([
        f"FROM scratch AS {stage_at(proof)}", "COPY busybox snapshot.tar /", f'RUN ["/busybox", "sh", "-c", "{UNPACK}"]',
        *settings_at(proof),
        *(LINES[first:last + 1] + SMALLEST_IMAGE if last else LINES[first:]),
    ])
    package = tree.top / "packages/bootstrap/stage1"
    shutil.copy(folder / f"{proof}.tar", package / "snapshot.tar")
    with tarfile.open(package / "snapshot.tar") as snapshot:
        busybox = snapshot.extractfile("bin/busybox")
        assert busybox
        (package / "busybox").write_bytes(busybox.read())
    (package / "busybox").chmod(0o755)
    tree.replace_stage0("\n".join(SMALLEST_IMAGE) + "\n")
    tree.write_disk()
    return tree


def proof_after(proof: str) -> int | None:
    return min((i for i in PROOFS.values() if i > PROOFS[proof]), default=None)


def boot(folder: pathlib.Path, proof: str, last: int | None, linux: str | None = None) -> bool:
    """A run that stops at the line `last` builds a stand-in, so only one that goes to the end must give the digest."""
    tree = tree_from(folder, proof, last)
    built = watch([QEMU, tree.disk, *(on_linux(tree, linux) if linux else [])])
    return bool(built) if last else built == DIGEST


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["snapshots", directory]:
            passed = snapshots(pathlib.Path(directory).resolve())
        case ["boot", directory, name, *kernel] if name in PROOFS and len(kernel) <= 1:
            passed = boot(pathlib.Path(directory), name, proof_after(name), *kernel)
        case ["finish", directory, name] if name in PROOFS:
            passed = boot(pathlib.Path(directory), name, None)
        case _:
            sys.exit(f"{__doc__}\nThe proofs: {', '.join(PROOFS)}")
    print("passed" if passed else "failed")
    sys.exit(not passed)
