"""terminal.py CAIRN: a real terminal in which cairn builds and then opens a shell.

What the shell prints must stay on the screen, and nothing else may be drawn while it is open.
"""

import os
import pty
import select
import sys
import time


def read(terminal: int, until: bytes, seconds: float) -> bytes:
    """What comes until `until`, or in that many seconds."""
    seen, end = b"", time.monotonic() + seconds
    while until not in seen and (left := end - time.monotonic()) > 0:
        if not select.select([terminal], [], [], left)[0]:
            break
        try:
            seen += os.read(terminal, 65536)
        except OSError:  # the other side has ended
            break
    return seen


def main(cairn: str) -> None:
    process, terminal = pty.fork()
    if process == 0:
        os.environ["TERM"] = "xterm"
        os.execv(cairn, [cairn, "shell", "core/box"])
    built = read(terminal, b"# ", 60)
    if b"core/box" not in built:
        sys.exit(f"no progress is shown: {built!r}")
    # The view moves four times a second: three seconds are enough to see it.
    os.write(terminal, b"for i in 1 2 3; do echo line $i; sleep 1; done; echo en''d\n")
    shown = read(terminal, b"\nend", 120)
    os.write(terminal, b"exit 7\n")
    rest = read(terminal, b"never", 60)
    status = os.waitstatus_to_exitcode(os.waitpid(process, 0)[1])
    for line in (b"line 1\r\n", b"line 2\r\n", b"line 3\r\n"):
        if line not in shown:
            sys.exit(f"{line!r} is missing: {shown!r}")
    for code in (b"\x1b[1A", b"\x1b[2K", "▸".encode()):
        if code in shown + rest:
            sys.exit(f"the progress display goes on in the shell: {shown!r}")
    if status != 7:
        sys.exit(f"the shell ended with 7, cairn with {status}")


main(sys.argv[1])
