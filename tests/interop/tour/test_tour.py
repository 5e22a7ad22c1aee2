"""Types the tour's commands into a shell at a terminal, and compares what they print with the page."""

import contextlib
import os
import re
import tempfile
import unittest
from pathlib import Path

from terminal import Shell

CHECKOUT = Path(__file__).resolve().parents[3]


def steps(page: str) -> list[tuple[str, list[str]]]:
    """Each command of the page's listings, with the lines that are shown below it."""
    listings = "".join(re.findall(r"(?s)```console\n(.*?)```", (CHECKOUT / page).read_text()))
    parts = [part.splitlines() for part in re.split(r"(?m)^\$ ", listings)[1:]]
    return [(command, [line for line in lines if line not in ("", "…")]) for command, *lines in parts]


class Tour(unittest.TestCase):
    def test_a_newcomer_sees_what_the_tour_shows(self) -> None:
        clone = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("examples", "mirrors.tsv", "packages"):
            (clone / name).symlink_to(CHECKOUT / name)
        (clone / "target/release").mkdir(parents=True)
        (clone / "target/release/cairn").symlink_to(Path(os.environ["CAIRN"]).resolve())
        tour = steps("docs/guides/tour.md")
        self.assertGreater(len(tour), 20)
        # A failure never reaches the tour's own clean-up.
        scratch = self.enterContext(tempfile.TemporaryDirectory(dir="/var/tmp"))
        shell = self.enterContext(contextlib.closing(Shell(clone)))

        for command, shown in tour:
            answers = re.findall(r"(?m)\[y/N\] (.*)", "\n".join(shown))
            printed, status = shell.type(command.replace("/var/tmp", scratch))
            while status is None:
                self.assertTrue(answers, f"the tour does not show this question:\n{printed}")
                more, status = shell.type(answers.pop(0))
                printed += more
            fails = any(line.startswith("Error:") for line in shown)
            self.assertEqual(status != 0, fails, f"{command}\n{printed}")
            lines = (re.escape(line).replace("…", ".*") for line in shown)
            self.assertRegex(printed, "(?m)" + "(?s:.*)".join(f"^{line}$" for line in lines), command)

    def test_the_readme_shows_only_output_from_the_tour(self) -> None:
        quoted = steps("README.md")
        self.assertTrue(quoted)
        for step in quoted:
            self.assertIn(step, steps("docs/guides/tour.md"))
