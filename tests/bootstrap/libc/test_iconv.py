"""iconv gives the output and exit status of glibc's, and never loses a file."""

import random
import unittest

from support import WORK, output, program, run

SAMPLE = "abcXYZ 019*?\n\0äöüßéñçøŁčőЖяїαΩกש日本語中文かなカナ한글“”…😀"
# For these, glibc composes accents or has a different set of rare characters. They get a smaller sample.
DIFFERENT = {"CP1255", "CP1258", "WINDOWS-1255", "WINDOWS-1258", "BIG5", "CP950", "EUC-JP", "UJIS"}


class Iconv(unittest.TestCase):
    def compare(self, data: bytes, *arguments: str) -> bytes:
        ours, theirs = (run(command, *arguments, data=data) for command in (program("iconv"), "iconv"))
        with self.subTest(arguments=arguments, data=data[:40]):
            self.assertEqual((ours.returncode, ours.stdout), (theirs.returncode, theirs.stdout))
        return theirs.stdout

    def test_every_listed_encoding_converts_both_ways(self) -> None:
        generator = random.Random(1)
        for name in output(program("iconv"), "-l").replace("/", "").split():
            if name in ("MACROMAN", "CHAR"):  # glibc lacks these aliases
                continue
            text = "".join(generator.choices("abc 日本語中文“”" if name in DIFFERENT else SAMPLE, k=300))
            self.compare(("a" + text).encode(), "-t", name)
            self.compare(self.compare(text.encode(), "-c", "-t", name), "-f", name)

    def test_damaged_input_is_refused_or_omitted(self) -> None:
        generator = random.Random(2)
        for name in "UTF-8", "UTF-16", "UTF-16BE", "UTF-32LE", "ASCII", "CP1252":
            for _ in range(15):
                data = bytearray("".join(generator.choices(SAMPLE, k=12)).encode(name, "replace") + b"\0" * 8)
                data[generator.randrange(4, len(data) - 8)] = generator.choice(b"\x81\xc3\xd8\xdc\xff")
                for options in ["-tUTF-16LE"], ["-c", "-tUTF-16LE"], ["-tUTF-16LE//IGNORE"]:
                    self.compare(bytes(data), "-f", name, *options)
        self.compare(b"a\xc3", "-c", "-tlatin1")
        self.compare(b"a\x81\x0e", "-fsjis")

    def test_byte_order_marks(self) -> None:
        for data in b"\xfe\xff\0a", b"\xff\xfea\0", b"a\0", b"":
            self.compare(data, "-fUTF-16", "-tUTF-32")

    def test_characters_survive_the_end_of_a_buffer(self) -> None:
        for name in "UTF-16", "GB18030", "ISO-2022-JP":
            self.compare(self.compare("日本語ab".encode() * 30000, "-t", name), "-f", name)

    def test_transliteration(self) -> None:
        text = "".join(map(chr, range(0xA0, 0x180))) + "“„‘’–—…€™ﬁ→ệșＡ日e\u0301"
        text = text.replace("±", "")  # versions of glibc disagree
        for name in "ASCII//TRANSLIT", "latin1//translit//IGNORE":
            self.compare(text.encode(), "-t", name)

    def test_a_file_converted_onto_itself_is_not_lost(self) -> None:
        file = WORK / "text"
        file.write_bytes(b"K\xf6ln" * 50000)
        (WORK / "link").symlink_to("text")
        output(program("iconv"), "-flatin1", "-olink", "text")
        for arguments in ["-tascii", "text"], ["-tunknown", "text"], ["missing"]:
            self.assertEqual(run(program("iconv"), "-otext", *arguments).returncode, 1)
            self.assertEqual(file.read_bytes(), "Köln".encode() * 50000)

    def test_failures_to_read_and_write_are_reported(self) -> None:
        self.compare(b"a", "missing", "-")
        self.assertEqual(run(program("iconv"), "-o/dev/full", data=b"a").returncode, 1)
