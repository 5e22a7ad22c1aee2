"""getent, getconf and ldconfig: glibc's answers, in Alpine's format where the two differ."""

import unittest

from support import MUSL, WORK, output, program, run


class Getent(unittest.TestCase):
    def test_users_and_groups_are_found_by_name_and_number(self) -> None:
        for database in "passwd", "group":
            lines = run("getent", "-sfiles", database).stdout.decode().splitlines()
            keys = [line.split(":")[field] for line in lines for field in (0, 2)]
            for arguments in [], keys, ["no-such-name", "root"]:
                ours = run(program("getent"), database, *arguments)
                theirs = run("getent", "-sfiles", database, *arguments)
                self.assertEqual((ours.returncode, ours.stdout), (theirs.returncode, theirs.stdout))

    def test_services_and_protocols(self) -> None:
        for database, keys in ("services", ["ssh", "443", "53/udp"]), ("protocols", ["tcp", "17", "sctp"]):
            self.assertEqual(output(program("getent"), database).split(), output("getent", database).split())
            for key in keys:
                self.assertEqual(*(output(name, database, key).split()[:2] for name in (program("getent"), "getent")))

    def test_a_host_is_one_line(self) -> None:
        self.assertRegex(output(program("getent"), "hosts", "localhost"), r"\A(::1 {15}|127.0.0.1 {9})localhost.*\n\Z")

    def test_exit_status(self) -> None:
        for status, *arguments in (0, "shells", "/bin/sh"), (1, "unknown"), (2, "passwd", str(2**32)), (3, "ethers"):
            self.assertEqual(run(program("getent"), *arguments).returncode, status, arguments)


class Getconf(unittest.TestCase):
    def test_values_that_do_not_depend_on_the_c_library(self) -> None:
        names = "PATH PAGESIZE LONG_BIT CLK_TCK _PHYS_PAGES OPEN_MAX INT_MIN UINT_MAX ULONG_MAX POSIX2_VERSION"
        for arguments in [*([name] for name in names.split()), ["PATH_MAX", "/"]]:
            self.assertEqual(output(program("getconf"), *arguments), output("getconf", *arguments), arguments)

    def test_every_listed_name_can_be_asked_for(self) -> None:
        for name, value in map(str.split, output(program("getconf"), "-a").splitlines()):
            if name != "_AVPHYS_PAGES":
                self.assertEqual(output(program("getconf"), name).strip(), value)

    def test_install_scripts_do_not_detect_glibc(self) -> None:
        self.assertEqual(run(program("getconf"), "GNU_LIBC_VERSION").returncode, 1)


class Ldconfig(unittest.TestCase):
    def test_the_newest_library_is_linked_to_its_soname(self) -> None:
        directory = WORK / "my libs"
        directory.mkdir()
        (directory / "libscript.so").write_text("INPUT(-lc)")
        for name, soname in ("liba.so.1.9", "liba.so.1"), ("liba.so.1.10", "liba.so.1"), ("libb.so.2", "libb.so.2"):
            output("gcc", "-shared", f"-Wl,-soname,{soname}", "-xc", "-", "-o", directory / name)
        for arguments in [], ["-p"], ["missing"], ["-n", directory]:
            output(MUSL / "programs/ldconfig", *arguments)
        links = {path.name: str(path.readlink()) for path in directory.iterdir() if path.is_symlink()}
        self.assertEqual(links, {"liba.so.1": "liba.so.1.10"})
