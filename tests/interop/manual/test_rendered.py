"""tools/manual writes pages whose links and search work."""

import re
import subprocess
import tempfile
import unittest
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[3]
SOURCE = "https://git.example.org/cairn"


def render(directory: Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run([CHECKOUT / "tools/manual", directory, "--source", SOURCE], capture_output=True, text=True, check=False)


class Rendered(unittest.TestCase):
    def setUp(self) -> None:
        self.scratch = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.manual = self.scratch / "manual"
        ended = render(self.manual)
        self.assertEqual(ended.returncode, 0, ended.stderr)

    def test_every_link_leads_to_a_heading_a_picture_or_a_file_of_the_repository(self) -> None:
        for page in self.manual.glob("**/*.html"):
            for path, anchor in re.findall(r'(?:href|src)="([^"#]*)#?([^"]*)"', page.read_text()):
                file = CHECKOUT / path.removeprefix(f"{SOURCE}/") if path.startswith(SOURCE) else page.parent / (path or page.name)
                if path.startswith(SOURCE) or "://" not in path:
                    self.assertTrue(file.exists(), f"{page}: {path}")
                    self.assertTrue(not anchor or f'id="{anchor}"' in file.read_text(), f"{page}: {path}#{anchor}")

    def test_a_packages_address_leads_to_its_page(self) -> None:
        self.assertIn("../docs/images/python.html", (self.manual / "pallet/python-dev.html").read_text())
        self.assertIn("../docs/guides/running.html", (self.manual / "core/zlib.html").read_text())

    def test_the_search_finds_the_section(self) -> None:
        options = ["--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking", "--disable-component-update", "--no-first-run"]
        address = f"{self.manual.as_uri()}/index.html?search=lost%20key"
        command = ["chromium", *options, f"--user-data-dir={self.scratch}/profile", "--virtual-time-budget=20000", "--dump-dom", address]
        page = subprocess.run(command, capture_output=True, text=True, check=True).stdout
        self.assertRegex(page, r'id="mdbook-searchresults">\s*<li><a href="docs/guides/team.html[^"]*#lost-keys"')

    def test_an_earlier_manual_is_replaced_but_other_files_are_not(self) -> None:
        self.assertEqual(render(self.manual).returncode, 0)
        self.assertIn("has other files", render(self.scratch).stderr)
        self.assertTrue((self.manual / "index.html").exists())
