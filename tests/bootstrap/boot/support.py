"""A scratch copy of the tree, which a test can change and then boot."""

import atexit
import functools
import os
import pathlib
import re
import shutil
import subprocess
import tempfile

REPOSITORY = pathlib.Path(__file__).resolve().parents[3]
STAGE0 = "packages/bootstrap/stage0"
COPIED = ["Makefile", "mirrors.tsv", "boot", "digests", "plain", STAGE0]
# Only a guard against a machine that hangs: the longest run takes a few minutes.
TIMEOUT = 1500
NOBODY = 65534
# Stage 0 compiles its last programs as root, so that root owns them. On Linux the user does, and a copy changes the owner.
INSTALL = 'RUN ["/home/user/bin/run", "install.run"]\n'
INSTALL_AS_ROOT = "USER 0:0\n" + INSTALL
INSTALL_AS_USER = INSTALL + "FROM scratch AS install\nCOPY --from=install --chown=0:0 /home/user/rootfs /home/user/rootfs\n"


def scratch() -> pathlib.Path:
    folder = pathlib.Path(tempfile.mkdtemp(prefix="boot-"))
    atexit.register(shutil.rmtree, folder, True)
    return folder


def run_unprivileged(command: list[str], folder: pathlib.Path) -> None:
    """For compilers, which must not be root outside a sandbox. The command runs in the folder, and may write there."""
    os.chown(folder, NOBODY, NOBODY)
    try:
        subprocess.run(command, cwd=folder, user=NOBODY, group=NOBODY, extra_groups=[], check=True)
    finally:
        os.chown(folder, 0, 0)


@functools.cache
def sources() -> pathlib.Path:
    """Stage 0's archives, downloaded once."""
    out = scratch()
    subprocess.run(["boot/disk", out, "bootstrap/stage0"], cwd=REPOSITORY, check=True)
    return out / "sources"


def recorded_digest(name: str = "stage0") -> str:
    found = re.search(rf"^(\w+) {name} ", (REPOSITORY / "digests/bootstrap.txt").read_text(), re.MULTILINE)
    assert found, f"{name} has no recorded digest"
    return f"sha256:{found[1]}"


class Tree:
    def __init__(self) -> None:
        self.top = scratch()
        self.disk = self.top / "out/boot/disk"
        self.packages = ["bootstrap/stage0"]
        for name in COPIED:
            (shutil.copytree if (REPOSITORY / name).is_dir() else shutil.copy)(REPOSITORY / name, self.top / name)
        shutil.copytree(sources(), self.top / "out/boot/sources")

    def call(self, *words: object) -> subprocess.CompletedProcess[str]:
        environment = os.environ | {"BOOT_MEMORY": "512", "BOOT_TIMEOUT": str(TIMEOUT)}
        return subprocess.run([str(word) for word in words], cwd=self.top, env=environment, text=True, errors="replace",
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)

    def add_package(self, name: str, folder: pathlib.Path) -> None:
        shutil.copytree(folder, self.top / "packages" / name)
        self.packages.append(name)

    def replace_stage0(self, instructions: str) -> None:
        """Keeps stage 0 up to the Small C compiler, which takes a second, and goes on with these instructions."""
        recipe = self.top / STAGE0 / "Containerfile"
        start = recipe.read_text().partition('RUN ["/home/user/bin/scc"')[0]
        recipe.write_text(start + instructions)

    def write_disk(self) -> None:
        done = self.call("boot/disk", "out/boot", *self.packages)
        assert done.returncode == 0, done.stdout

    def change_byte(self, old: bytes, new: bytes) -> None:
        """Changes one byte of the disk, at the only place that has the old bytes."""
        disk = self.disk.read_bytes()
        assert disk.count(old) == 1 and sum(a != b for a, b in zip(old, new, strict=True)) == 1
        self.disk.write_bytes(disk.replace(old, new))

    def boot(self) -> subprocess.CompletedProcess[str]:
        return self.call("boot/run", self.disk)

    def prepare_for_linux(self, root: pathlib.Path) -> None:
        """Does in `root` what the monitor would do, up to starting the kernel."""
        shutil.copytree(self.top / "packages", root / "packages")
        shutil.copytree(self.top / "out/boot/sources", root / "sources")
        shutil.copytree(self.top / "boot", root / "boot")
        recipe = root / STAGE0 / "Containerfile"
        recipe.write_text(recipe.read_text().replace(INSTALL_AS_ROOT, INSTALL_AS_USER))
        assert "USER 0" not in recipe.read_text(), "a chroot is no sandbox, so stage 0's compilers must not be root there"
        # The disk has only these two modes, whatever the umask of the clone.
        for path in root.rglob("*"):
            path.chmod(0o755 if path.stat().st_mode & 0o100 else 0o644)
        commands = re.sub(r"#.*", "", (root / "boot/commands").read_text()).replace("\n ", " ")
        for program, *arguments in [line.split() for line in commands.splitlines() if line][:-1]:
            run_unprivileged([f"./{program}", *arguments], root)

    def walk_on_linux(self) -> subprocess.CompletedProcess[str]:
        root = scratch()
        self.prepare_for_linux(root)
        return self.call("timeout", TIMEOUT, "chroot", root, "/walker")
