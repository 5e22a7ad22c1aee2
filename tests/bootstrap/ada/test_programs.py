"""Each program in programs/ prints, when translated, what it prints when GNAT compiles it."""

from support import PROGRAMS, InDirectory, ac, compile_and_run

# Optimization could break these: they read variables after longjmp, or one object through several types.
ALSO_OPTIMIZED = ("exceptions_", "leaving_", "overlays_", "unchecked_", "unsuppress_", "discriminants_")


class Programs(InDirectory):
    def check(self, name: str) -> None:
        self.assert_succeeded(ac(PROGRAMS, self.output, "--main", name))
        for level in ["-O0", "-O1"] if name.startswith(ALSO_OPTIMIZED) else ["-O0"]:
            result = compile_and_run(self.output, level)
            self.assert_succeeded(result)
            self.assertEqual(result.stdout, (PROGRAMS / f"{name}.out").read_text(encoding="latin-1"), level)


for expected in sorted(PROGRAMS.glob("*.out")):
    setattr(Programs, f"test_{expected.stem}", lambda self, name=expected.stem: self.check(name))
