"""arm64 steps on x86, with Debian's busybox for arm64."""

import functools
import os
import shutil
import subprocess
import time
from pathlib import Path

from application import SHELL, ApplicationTest
from world import BASE, CAIRN, CHECKOUT, WORK, World, signed

ARM = "--platform=linux/arm64"
TWIN = """#include <stdio.h>
#include <sys/utsname.h>
int main(void) { struct utsname names; uname(&names); fprintf(fopen("/twin", "w"), "%s", names.machine); }
"""


@functools.cache
def downloads() -> Path | None:
    """A directory with busybox, and with a store that has the emulator."""
    (WORK / "empty/packages").mkdir(parents=True)
    unpack = [Path(__file__).with_name("unpack-debian"), WORK / "debian", "busybox-static"]
    fetch = [CAIRN, ARM, "--tree", WORK / "empty", "--home", WORK / "debian/store", "fetch"]
    failed = any(subprocess.run(command, check=False).returncode for command in (unpack, fetch))
    return None if failed else WORK / "debian"


class Emulation(ApplicationTest):
    def setUp(self) -> None:
        super().setUp()
        kernel = tuple(map(int, os.uname().release.split(".")[:2]))
        self.require(kernel >= (6, 7) and downloads(), "Linux 6.7, and Debian's qemu and busybox")
        self.environment["CAIRN_HOME"] = str(downloads() / "store")
        self.busybox = Path(shutil.copy(downloads() / "usr/bin/busybox", self.dir))

    def test_a_step_sees_an_arm_machine_and_no_trace_reaches_the_image_or_the_host(self) -> None:
        self.write(
            "Dockerfile",
            f"{SHELL}ARG TARGETARCH BUILDARCH\nENV A=1 B=2\n"
            "RUN { echo $TARGETARCH $BUILDARCH $(uname -m); grep -m1 part /proc/cpuinfo; } >/seen\n"
            "RUN ! env | grep QEMU && ! chmod 0 /dev/.emulator/bin/qemu && ! chmod 666 /dev/full && ! mount -t binfmt_misc none /sys\n"
            "RUN echo '#!/bin/sh' >/a && echo '#!/a' >/b && chmod +x /a /b && /b\n",
        )
        host = ["unshare", "--mount", "sh", "-c", "mount -t binfmt_misc -o ro none /mnt && ls /mnt"]
        before = subprocess.run(host, capture_output=True, check=False).stdout
        out = self.files(ARM)
        self.assertEqual((out / "seen").read_text().split(), ["arm64", "arm64", "aarch64", "CPU", "part", ":", "0xd03"])
        self.assertEqual(os.listdir(out / "dev"), [])
        self.assertEqual(subprocess.run(host, capture_output=True, check=False).stdout, before)
        self.assertIn("aarch64", self.cairn(ARM, "shell", ".", "--", "uname", "-m"))
        self.assertIn("qemu", self.cairn(ARM, "seeds", "."))
        self.assertIn("seen: ", self.cairn(ARM, "reproduce", "--with=none", ".", status=3))

    def test_root_and_an_ordinary_user_get_the_same_owners_and_modes(self) -> None:
        self.write(
            "Dockerfile",
            f"{SHELL}RUN mkdir /d && echo >/d/a && ln -s a /d/b && chown -hR 5:6 /d && chmod 4755 /d/a\n"
            "RUN cd /d && echo >>a && cp a c && cp a e && chown 1 e && cp a f && chmod 755 f && stat -c %a ? >/modes\n"
            "USER 5:6\nRUN ! touch /no && stat -c '%n %u %a' /d/* >/d/list\n",
        )
        self.assertEqual((self.files(ARM) / "modes").read_text().split(), ["4755", "777", "4755", "755", "755"])
        self.assertIn("equal", self.cairn(ARM, "reproduce", "--with=none", "."))

    def test_a_twin_runs_in_place_of_its_program_only_when_asked_for(self) -> None:
        definition = "FROM scratch\nCOPY busybox* /usr/libexec/twins/\n"
        twins = self.write("packages/bootstrap/twins/Containerfile", definition).parent
        self.call("cc", "-static", self.write("twin.c", TWIN), "-o", twins / "busybox")
        (twins / "busybox.start").write_bytes(self.busybox.read_bytes()[:256])
        recipe = self.write("packages/core/a/Containerfile", 'FROM scratch\nCOPY busybox /\nRUN ["/busybox", "true"]\n')
        shutil.copy(self.busybox, recipe.parent)
        self.assertIn("twin: only in the first", self.cairn(ARM, "reproduce", "--twins", "--with=none", "a", status=3))
        self.assertIn("aarch64", self.cairn(ARM, "shell", "a", "--", "/busybox", "cat", "/twin"))

    def test_votes_rest_only_on_trusted_twins(self) -> None:
        world, twins = World(signed()), "bootstrap/twins"
        world.define(twins, "1", lines="COPY busybox* /usr/libexec/twins/\n")
        self.call("cc", "-static", self.write("twin.c", TWIN), "-o", world.recipe(twins).with_name("busybox"))
        world.recipe(twins).with_name("busybox.start").write_bytes(self.busybox.read_bytes()[:256])
        world.define(f"{BASE}-arm64", "1", lines='COPY busybox /\nRUN ["/busybox", "true"]\n')
        shutil.copy(self.busybox, world.recipe(f"{BASE}-arm64").parent)
        world.cairn("ada", "build", "--update", twins)
        world.vouch(twins)
        world.snapshot()
        # One store serves both, because unpacking the emulator takes seconds.
        cairn = functools.partial(world.cairn, str(downloads() / "store"), ARM)
        cairn("build", "--update", "--twins", BASE)
        for opinion in ["--as=ada", "--propose"], ["--as=bob", "--review"]:
            cairn("sign", *opinion, "--vote", BASE)
        world.snapshot()
        self.assertIn("--twins", world.cairn("uma", "verify", ARM, BASE))
        (said,), used = world.verify(ARM, BASE), world.verify(twins)[0]["image"]
        asked = [world.tree, BASE, "1", said["definition"], said["image"], "linux/arm64", int(time.time()) + 3600]
        plain = ["python3", "-B", CHECKOUT / "plain/verify.py", *asked]
        self.call(*plain)
        # Twins that were only replaced still count.
        world.define(twins, "2", lines="COPY busybox* /usr/libexec/twins/\n")
        world.cairn("ada", "build", "--update", twins)
        world.vouch(twins)
        world.snapshot()
        world.cairn("uma", "verify", ARM, BASE)
        self.call(*plain)
        world.cairn("ada", "withdraw", f"{twins}@{used}", "--reason=broken")
        self.assertIn("twins that are not trusted", self.call(*plain, status=4))
        self.assertRegex(world.cairn("bob", "status"), "arm64 sign --as bob --vote")
        self.assertIn(f"{twins} that is not trusted", world.cairn("uma", "verify", ARM, BASE, status=4))
        self.assertRegex(cairn("sign", "--as=bob"), f"(?s){BASE} dispute bob.*twins that are not trusted")

    def test_an_emulated_cairn_says_so(self) -> None:
        (package,) = (downloads() / "store/sources/sha256").iterdir()
        self.call("sh", "-c", f"dpkg-deb --fsys-tarfile {package} | tar x ./usr/bin/qemu-x86_64")
        self.with_shell("")
        self.assertIn("runs under an emulator", self.call("usr/bin/qemu-x86_64", CAIRN, "build", ".", status=1))
