"""The fortify headers stop what glibc's stop, and leave correct programs alone."""

import platform
import re
import shutil
import unittest

from support import HERE, MUSL, WORK, output, run

HEADERS = sorted(str(p.relative_to(MUSL / "fortify")) for p in (MUSL / "fortify").rglob("*.h") if p.name != "checks.h")
INCLUDES = "".join(f"#include <{name}>\n" for name in HEADERS)
FLAGS = ["-O2", "-nostdinc", "-isystem", "include"]
LEVEL_2 = [*FLAGS, "-D_FORTIFY_SOURCE=2"]
COMPILERS = ["gcc", "clang"]
KEYWORDS = {"if", "else", "while", "return", "static"}


def setUpModule() -> None:
    """Installs the headers as core/musl does."""
    shutil.copytree(f"/usr/include/{platform.machine()}-linux-musl", WORK / "include")
    shutil.copytree(MUSL / "fortify", WORK / "include/fortify")
    for name in HEADERS:
        with (WORK / "include" / name).open("a") as header:
            header.write(f"#ifdef _FORTIFY_SOURCE\n#include <fortify/{name}>\n#endif\n")


def build(compiler: str, source: str, *flags: str) -> str:
    output(compiler, *FLAGS, "-xc", *flags, "-c", "-", "-o", "try.o", data=source.encode())
    output("musl-gcc", "-O2", "try.o", "-o", "try")
    return "./try"


class Fortify(unittest.TestCase):
    def test_overflows_are_stopped_as_with_glibc(self) -> None:
        for level, place in (1, 1), (2, 0), (2, 1), (3, 2):
            flags = ["-w", f"-D_FORTIFY_SOURCE={level}", f"-DPLACE={place}"]
            output("gcc", "-O2", *flags, HERE / "calls.c", "-o", "glibc")
            expected = set(output("./glibc").splitlines())
            self.assertIn("recv(-1, b, n, 0) with 17: stopped", expected)
            for compiler in COMPILERS:
                with self.subTest(compiler=compiler, level=level, place=place):
                    ours = output(build(compiler, (HERE / "calls.c").read_text(), *flags))
                    self.assertEqual(set(ours.splitlines()), expected)

    def test_calls_that_only_some_versions_of_glibc_check_are_stopped(self) -> None:
        calls = ['strlcpy(b, "", n)', 'strlcat(b, "", n)', 'inet_ntop(AF_INET, "abcd", b, n)']
        calls += ['inet_pton(n > 8 ? AF_INET6 : AF_INET, "", b)', "gets(b)"]
        for call in calls:
            source = INCLUDES + f"char b[8]; int main(int n, char **v) {{ n += 7; {call}; return 0; }}"
            program = build("gcc", source, "-std=gnu99", "-D_FORTIFY_SOURCE=2")
            output(program, data=b"1234567\n")
            self.assertLess(run(program, "more", data=b"12345678\n").returncode, 0, call)

    def test_every_dialect_compiles_without_warnings(self) -> None:
        source = INCLUDES + "int f(char *s, fd_set *p) { FD_SET(1, p); return sprintf(s, \"%d\", open(s, 0)); }\n"
        for compiler in COMPILERS:
            for standard in "c89", "gnu99", "c2x", "c++98", "c++20":
                for feature in "-U_GNU_SOURCE", "-D_GNU_SOURCE", "-D_XOPEN_SOURCE=500":
                    flags = ["-xc++" if "+" in standard else "-xc", f"-std={standard}", feature]
                    flags += ["-Wall", "-Wextra", "-Wformat=2", "-Wredundant-decls", "-pedantic", "-Werror"]
                    output(compiler, *LEVEL_2, *flags, "-S", "-o-", "-", data=source.encode())

    def test_a_programs_macros_do_no_harm(self) -> None:
        def names(*command: str) -> set[str]:
            text = output(*command, "-D_GNU_SOURCE", "-E", "-P", "-", data=INCLUDES.encode())
            return set(re.findall(r"\b[A-Za-z]\w*", re.sub(r'".*?"|\'.*?\'|#pragma.*', "", text)))

        for compiler in COMPILERS:
            self.assertLessEqual(names(compiler, *LEVEL_2) - names(compiler, *FLAGS), KEYWORDS)

    def test_a_program_can_replace_redeclare_and_point_to_functions(self) -> None:
        source = "#define getcwd rpl_getcwd\n" + INCLUDES + """
            char *rpl_getcwd(char *b, size_t n) { return b + 1; }
            size_t strlcpy(char *b, const char *s, size_t n) { return 42; }
            extern ssize_t read(int, void *, size_t);
            typedef int printer(char *, size_t, const char *, va_list);
            __attribute__((noinline)) static int print(printer *f, char *b, ...) {
                va_list args;
                __builtin_va_start(args, b);
                return f(b, 8, "%d", args);
            }
            __attribute__((noinline)) static long get(ssize_t (*f)(int, void *, size_t), char *b) { return f(0, b, 1); }
            static int call(int (*f)(const char *, int, ...)) { return f("", 0) + f("", O_CREAT, 0); }
            void *(*volatile copy)(void *, const void *, size_t) = memcpy;
            int main(void) {
                char b[8] = "";
                return getcwd(b, 8) != b + 1 || strlcpy(b, "", 8) != 42 || print(vsnprintf, b, 42) != 2
                    || get(read, b) || read(0, b, 1) || call(open) != -2 || copy(b, "", 1) != b;
            }"""
        for compiler, flag in ("gcc", "-Os"), ("gcc", "-flto"), ("clang", "-O3"):
            for language in ["-xc"], ["-xc++", "-fno-exceptions", "-fvisibility-inlines-hidden", "-fPIC"]:
                with self.subTest(compiler=compiler, flag=flag, language=language):
                    output(build(compiler, source, "-D_FORTIFY_SOURCE=2", flag, *language))

    def test_strncat_needs_no_terminator_in_its_source(self) -> None:
        source = INCLUDES + """#include <sys/mman.h>
            int main(int n, char **v) {
                long page = sysconf(_SC_PAGESIZE);
                char b[8] = "", *p = mmap(0, 2 * page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
                mprotect((char *)memset(p, 'x', page) + page, page, PROT_NONE);
                return strcmp(strncat(b, p + page - 1, n), "x");
            }"""
        output(build("gcc", source, "-D_FORTIFY_SOURCE=2"))

    def test_gcc_reports_a_certain_overflow(self) -> None:
        calls = ['strcpy(b, "too long")', 'strcat(b, "too long")', "memcpy(b, s, 9)", "memset(b, 0, 9)"]
        calls += ["strncpy(b, s, 9)", 'sprintf(b, "%d", 123456)', 'snprintf(b, 9, "%s", s)', "read(0, b, 9)"]
        for call in [*calls, "open(s, O_CREAT)"]:
            source = INCLUDES + f"char b[4]; void f(char *s) {{ {call}; }}"
            result = run("gcc", *LEVEL_2, "-Wall", "-xc", "-S", "-o-", "-", data=source.encode())
            with self.subTest(call):
                self.assertRegex(result.stderr.decode(), "overflow|past the end|array-bounds|needs its mode")

    def test_the_headers_compile_for_arm64(self) -> None:
        self.assertIn("brk", output("clang", "--target=aarch64-linux-musl", *LEVEL_2, "-xc", "-S", "-o-", "-",
                                    data=(INCLUDES + 'char b[4]; void f(void) { strcpy(b, "too long"); }').encode()))
