"""calls/ makes every system call, on Linux and on our kernel, and must print the same on both."""

import pathlib
import re
import unittest

import support

CALLS = pathlib.Path(__file__).with_name("calls")
IN_ASSEMBLY = {119, 190}  # sigreturn and vfork
SENDFILE = 239  # Ours always fails, as Linux's does for some files.


def results(output: str) -> list[str]:
    return [line for line in output.splitlines() if line.startswith(("= ", "built: "))]


class Calls(unittest.TestCase):
    maxDiff = None

    def test_each_call_behaves_as_on_linux(self) -> None:
        tree = support.Tree()
        tree.add_package("tests/calls", CALLS)
        tree.add_package("tests/image", CALLS.with_name("image"))
        tree.write_disk()
        linux = tree.walk_on_linux().stdout
        self.assertIn("= all: done", linux)
        ours = tree.boot().stdout
        self.assertEqual(results(linux), results(ours), ours[-500:])

    def test_no_call_is_left_out(self) -> None:
        program = "".join(path.read_text() for path in CALLS.glob("*.c"))
        numbers, number = {}, 0
        [names] = re.findall(r"enum \{\s*(EXIT =[^}]*)", program)
        for name, value in re.findall(r"(\w+)(?: = (\d+))?", names):
            numbers[name] = number = int(value) if value else number + 1
        made = {numbers[name] for name in re.findall(r"\b(?:SYS|TRY)\(([A-Z]\w*)", program)}
        known = set(map(int, re.findall(r"\bn == (\d+)", (support.REPOSITORY / "boot/kernel/calls.c").read_text())))
        self.assertEqual(known, made | IN_ASSEMBLY | {SENDFILE})
