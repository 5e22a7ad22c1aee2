#!/usr/bin/env python3
"""Runs a command as in a place where cairn is used.

place.py without CALL=ERROR… -- COMMAND…   system calls (by number) that a filter refuses
place.py container COMMAND…                root of a container that an ordinary user started
"""

import ctypes
import os
import struct
import sys

LIBC = ctypes.CDLL(None, use_errno=True)
NO_NEW_PRIVS, SECCOMP, FILTER = 38, 22, 2
NEW_NAMESPACES = 0x7E020000
CLONE = 56
NEW_USERS, NEW_MOUNTS = 0x10000000, 0x00020000


def instruction(code: int, yes: int, no: int, value: int) -> bytes:
    """One step of a filter program."""
    return struct.pack("=HBBI", code, yes, no, value)


def refuse(calls: dict[int, int]) -> None:
    """Let these calls fail for this process; `clone` only where it makes namespaces."""
    load, equal, any_bit, give = 0x20, 0x15, 0x45, 0x06
    program = b""
    for number, error in calls.items():
        answer = instruction(give, 0, 0, 0x50000 | error)
        program += instruction(load, 0, 0, 0)
        if number == CLONE:
            program += instruction(equal, 0, 3, number) + instruction(load, 0, 0, 16)
            program += instruction(any_bit, 0, 1, NEW_NAMESPACES) + answer
        else:
            program += instruction(equal, 0, 1, number) + answer
    program += instruction(give, 0, 0, 0x7FFF0000)
    steps = ctypes.create_string_buffer(program)
    described = struct.pack("HxxxxxxQ", len(program) // 8, ctypes.addressof(steps))
    LIBC.prctl(NO_NEW_PRIVS, 1, 0, 0, 0)
    if LIBC.prctl(SECCOMP, FILTER, ctypes.create_string_buffer(described), 0, 0):
        sys.exit(f"no filter: {os.strerror(ctypes.get_errno())}")


def container(command: list[str]) -> int:
    """Run a command as root of new namespaces whose numbers are 100000 and above outside."""
    ready, go = os.pipe(), os.pipe()
    child = os.fork()
    if child == 0:
        if LIBC.unshare(NEW_USERS | NEW_MOUNTS):
            os._exit(77)
        os.write(ready[1], b"r")
        os.read(go[0], 1)
        os.setgroups([])
        os.setresgid(0, 0, 0)
        os.setresuid(0, 0, 0)
        os.execvp(command[0], command)
    os.close(ready[1])
    if os.read(ready[0], 1):
        for numbers in ("uid_map", "gid_map"):
            with open(f"/proc/{child}/{numbers}", "w", encoding="ascii") as file:
                file.write("0 100000 65536\n")
        os.write(go[1], b"g")
    return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])


def main(arguments: list[str]) -> int:
    """Do what the first argument says."""
    if arguments[0] == "container":
        return container(arguments[1:])
    end = arguments.index("--")
    pairs = (pair.split("=") for pair in arguments[1:end])
    refuse({int(number): int(error) for number, error in pairs})
    os.execvp(arguments[end + 1], arguments[end + 1 :])


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
