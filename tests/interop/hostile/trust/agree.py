"""Signature files with one thing changed: both verifiers take the same ones.

Each file lies in a folder with 200 others, so that one question is an answer about all of them.
What plain/verify.py takes, gpgv or ssh-keygen has found good.
"""
import base64
import random
from collections.abc import Callable, Iterator

import world
from world import verify

FOLDERFUL = 200
SAMPLE = 600  # of each envelope; `run --all` takes every one


def flips(data: bytes) -> Iterator[bytes]:
    """Every single bit, a byte more and a byte less everywhere."""
    for at in range(len(data)):
        for bit in range(8):
            yield data[:at] + bytes([data[at] ^ 1 << bit]) + data[at + 1:]
        yield data[:at] + data[at + 1:]
        yield data[:at] + data[at:at + 1] + data[at:]


def openpgp(who: str, line: bytes) -> list[bytes]:
    # gpg writes the statement in parts; here it is in one.
    message = b"".join(verify.packet(tag, body) for tag, body in verify.packets(world.gpg_sign(who, line)))
    start = message.index(line)
    head, tail = message[:start], message[start + len(line):]
    return [other + line + tail for other in flips(head)] + [head + line + other for other in flips(tail)]


def ssh(who: str, line: bytes, **options: str) -> list[bytes]:
    armor = world.ssh_sign(who, line + b"\n", **options)
    blob = base64.b64decode(b"".join(armor.split(b"\n")[1:-2]))
    inside = [line + b"\n" + verify.armored(other) for other in flips(blob)]
    return inside + [line + b"\n" + other for other in flips(armor)]


def differences(lay_out: Callable[..., list[str]], ask: Callable[[list[str]], str], everything: bool) -> int:
    """How many files one verifier takes and the other does not; says it for each."""
    line = world.dump(world.vote(cpu="AuthenticAMD"))
    kinds = {"OpenPGP": openpgp("bob", line), "SSH": ssh("kim", line)}
    failed = 0
    for name, files in kinds.items():
        if not everything:
            files = random.Random(1).sample(files, SAMPLE)
        differ = taken = 0
        for first in range(0, len(files), FOLDERFUL):
            some = {f"changed-{first + n:05}.sig": data for n, data in enumerate(files[first:first + FOLDERFUL])}

            def change(tree: world.Tree, some: dict[str, bytes] = some) -> None:
                tree.drop(world.FOLDER)
                for file, data in some.items():
                    tree.put(world.FOLDER + file, data)

            question = lay_out(f"agree-{name}-{first}", change)
            # Without a maintainer the image is refused, and each file that is no signature is named.
            answer = ask(question).split("\t")
            bad = {reason.split(": ")[0] for reason in answer if reason.startswith("changed-") and "newer statement" not in reason}
            trust = verify.Trust(question[0], world.NOW, None)
            _, refused = trust.open_all(world.FOLDER.rstrip("/"))
            other = {reason.split(": ")[0] for reason in refused}
            taken += len(some) - len(other)
            for file in sorted(bad ^ other):
                differ += 1
                print(f"        only {'plain/verify.py' if file in bad else 'cairn'} takes {some[file][-400:]!r}")
        failed += differ > 0
        print(f"{'FAILED  ' if differ else 'ok      '}{len(files)} changed {name} signatures, of which both take {taken}")
    return failed
