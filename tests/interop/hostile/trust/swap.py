"""A root document that is swapped while it is read: an unsigned one first, then the signed one.

Whoever reads it twice uses the first and checks the second.
"""
import subprocess
import sys
from collections.abc import Callable

import world

WATCH = """
import ctypes, os, sys
libc = ctypes.CDLL(None)
watch = libc.inotify_init()
libc.inotify_add_watch(watch, sys.argv[1].encode(), 0x20)  # it is opened
print("ready", flush=True)
os.read(watch, 4096)
os.rename(sys.argv[2], sys.argv[3])
"""
TRIES = 5


def weaker(tree: world.Tree) -> bytes:
    """One vote is enough, by a root document that nobody signed; returns the signed one."""
    signed = tree.files["trust/root/1/root.json"]
    for count in "reproducers = 3", "organisations = 2", "cpu-vendors = 2":
        tree.edit("trust/policy.toml", count, count[:-1] + "1")
    signatures = {path: data for path, data in tree.files.items() if path.startswith("trust/root/")}
    tree.root()
    tree.files |= {path: data for path, data in signatures.items() if path.endswith(".sig")}
    tree.drop(world.FOLDER + "bob.reproduction", world.FOLDER + "kim.reproduction")
    return signed


def refused(lay_out: Callable[..., list[str]], verifiers: dict[str, Callable[[list[str]], bool]]) -> int:
    """How many of the verifiers were fooled; says it for each."""
    failed = 0
    for name, accepts in verifiers.items():
        fooled = 0
        for number in range(TRIES):
            kept: list[bytes] = []
            question = lay_out(f"swap-{name}-{number}", lambda tree, kept=kept: kept.append(weaker(tree)))
            good, key = f"{question[0]}/good", f"{question[0]}/trust/keys/ada/ada.asc"
            with open(good, "wb") as file:
                file.write(kept[0])
            command = [sys.executable, "-c", WATCH, key, good, f"{question[0]}/trust/root/1/root.json"]
            with subprocess.Popen(command, stdout=subprocess.PIPE) as watcher:
                assert watcher.stdout is not None
                watcher.stdout.readline()
                fooled += accepts(question)
                with open(key, "rb") as file:
                    file.read()  # so that the watcher ends, whatever was read
        failed += fooled > 0
        print(f"{'FAILED  ' if fooled else 'ok      '}a root document swapped while {name} reads it")
    return failed
