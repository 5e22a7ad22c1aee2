"""The same disk in another emulator, with another BIOS and another kind of drive.

It takes many times as long as qemu, so it runs only when it is named:

    apt install bochs bochs-term bochsbios vgabios
    tests/bootstrap/boot/run in_bochs
"""

import os
import pty
import select
import subprocess
import time
import unittest

import support

TIMEOUT = 2 * 3600
SETTINGS = """
megs: 512
romimage: file=/usr/share/bochs/BIOS-bochs-latest, options=fastboot
vgaromimage: file=/usr/share/bochs/VGABIOS-lgpl-latest
ata0-master: type=disk, path=out/boot/disk, cylinders={cylinders}, heads=2, spt=32
boot: disk
com1: enabled=1, mode=file, dev=serial
display_library: term
vga: update_freq=1, realtime=0
speaker: enabled=0
sound: driver=dummy
log: log
panic: action=fatal
"""


class Bochs(unittest.TestCase):
    def test_it_prints_the_recorded_digest(self) -> None:
        tree = support.Tree()
        tree.write_disk()
        (tree.top / "settings").write_text(SETTINGS.format(cylinders=tree.disk.stat().st_size // 32768))
        # Debian's Bochs starts in its debugger, and its only display without a window or a socket needs a terminal.
        (tree.top / "debugger").write_text("continue\n")
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        self.addCleanup(os.close, theirs)
        serial, screen = tree.top / "serial", b""
        serial.touch()
        deadline = time.monotonic() + TIMEOUT
        with subprocess.Popen(["bochs", "-q", "-f", "settings", "-rc", "debugger"], cwd=tree.top,
                              env=os.environ | {"TERM": "vt100"}, stdin=theirs, stdout=theirs, stderr=theirs) as bochs:
            try:
                while bochs.poll() is None and time.monotonic() < deadline and b"halted: " not in serial.read_bytes():
                    if select.select([ours], [], [], 1)[0]:
                        screen += os.read(ours, 65536)
            finally:
                bochs.kill()
        self.assertIn(f"\nbuilt: bootstrap/stage0 {support.recorded_digest()}\n", serial.read_text(), screen[-2000:])
