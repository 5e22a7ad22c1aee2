"""Where boot/ spells out machine code, GNU as must make the same bytes from the instruction beside it."""

import re
import shutil
import subprocess
import unittest

import support

BOOT = support.REPOSITORY / "boot"
DATA_BEGINS = "# request: "


def assemble(lines: list[str], start: int) -> tuple[list[bytes], dict[str, int]]:
    """The bytes of each line, and the address of each label."""
    folder = support.scratch()
    marked = "".join(f"line_{i}:\n{line}\n" for i, line in enumerate([*lines, ""]))
    (folder / "a.s").write_text(".intel_syntax noprefix\n" + marked)
    (folder / "a.s").chmod(0o644)
    for command in ("as --32 -o a.o a.s", f"ld -m elf_i386 -Ttext={start:#x} -e 0 -o a a.o", "objcopy -O binary -j .text a a.bin"):
        support.run_unprivileged(command.split(), folder)
    symbols = subprocess.check_output(["nm", folder / "a"], text=True).splitlines()
    at = {name: int(address, 16) for address, _, name in map(str.split, symbols)}
    code = (folder / "a.bin").read_bytes()
    return [code[at[f"line_{i}"] - start:at[f"line_{i + 1}"] - start] for i in range(len(lines))], at


class Listings(unittest.TestCase):
    def check_listing(self, name: str, start: int) -> None:
        lines = (BOOT / name).read_text().splitlines()
        source, written, labels, in_data = [], [], {}, False
        for line in lines:
            digits, _, mnemonics = line.partition("#")[0].partition(";")
            written.append(bytes.fromhex(digits))
            in_data |= line.startswith(DATA_BEGINS)
            self.assertTrue(in_data or mnemonics or not written[-1], f"code without its mnemonic: {line}")
            if label := re.fullmatch(r"# (\w+): ([0-9a-f]{8})", line):
                labels[label[1]] = int(label[2], 16)
                source.append(label[1] + ":")
            else:
                source.append(mnemonics or ";".join(f".byte {byte}" for byte in written[-1]))
        assembled, addresses = assemble(source, start)
        for line, ours, theirs in zip(lines, written, assembled, strict=True):
            self.assertEqual(ours.hex(" "), theirs.hex(" "), line)
        self.assertEqual(labels, {label: addresses[label] for label in labels})

    def test_the_sector_is_its_mnemonics(self) -> None:
        self.check_listing("sector.hex0", 0x7C00)

    def test_the_monitor_is_its_mnemonics(self) -> None:
        self.check_listing("monitor.hex0", 0x7E00)

    def test_the_seed_makes_the_sector_from_its_listing(self) -> None:
        made = support.scratch() / "sector"
        for file in support.REPOSITORY / support.STAGE0 / "hex0", BOOT / "sector.hex0":
            shutil.copy(file, made.parent)
            made.with_name(file.name).chmod(0o755)
        support.run_unprivileged(["./hex0", "sector.hex0", "sector"], made.parent)
        self.assertEqual(made.read_bytes(), (BOOT / "sector").read_bytes())
        self.assertEqual(made.stat().st_size, 512)

    def test_the_kernels_spelled_instructions_are_their_comments(self) -> None:
        spelled = re.findall(r"(?m)^[^#\n]*\.byte ([^#\n]*)(?:# (.*))?$", (BOOT / "kernel/machine.asm").read_text())
        self.assertTrue(spelled)
        assembled, _ = assemble([instruction for _, instruction in spelled], 0)
        for (numbers, instruction), theirs in zip(spelled, assembled, strict=True):
            self.assertEqual(bytes(int(number, 16) for number in numbers.split(",")), theirs, instruction)
