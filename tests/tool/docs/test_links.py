"""Every reference to a page of the manual leads somewhere."""

import re
import unittest
from pathlib import Path

from manual import PAGES
from world import CHECKOUT

INDEX = CHECKOUT / "docs/README.md"


def links(page: Path) -> list[tuple[Path, str]]:
    """The file and the anchor of each relative link."""
    found = re.findall(r"\]\(([\w./-]*)#?([\w-]*)\)", re.sub(r"`[^`\n]*`", "", page.read_text()))
    return [((page.parent / path if path else page).resolve(), anchor) for path, anchor in found]


def anchors(page: Path) -> list[str]:
    headings = re.findall(r"(?m)^#+ (.*)", page.read_text())
    return [re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-") for heading in headings]


class Links(unittest.TestCase):
    def test_every_link_leads_to_its_file_and_heading(self) -> None:
        for page in PAGES:
            for target, anchor in links(page):
                with self.subTest(page=page.name, target=target.name):
                    self.assertTrue(target.exists())
                    if anchor:
                        self.assertIn(anchor, anchors(target))

    def test_the_index_lists_every_page(self) -> None:
        pages = {page.resolve() for page in PAGES if page.parent.name in ("bootstrap", "guides", "images", "reference")}
        self.assertEqual(pages - {target for target, _ in links(INDEX)}, set())

    def test_a_page_that_a_package_names_exists(self) -> None:
        files = [file for file in CHECKOUT.glob("packages/**/*") if file.is_file() and file.suffix != ".patch"]
        named = {path.decode() for file in files for path in re.findall(rb"docs/[a-z0-9/-]+\.md", file.read_bytes())}
        self.assertTrue(named)
        for path in named:
            self.assertTrue((CHECKOUT / path).exists(), path)

    def test_a_page_and_heading_that_a_message_names_exist(self) -> None:
        lines = [line for file in CHECKOUT.glob("crates/**/*.rs") for line in file.read_text().splitlines()]
        code = "\n".join(line for line in lines if not line.lstrip().startswith("//"))
        named = re.findall(r'(docs/[\w/.-]+\.md)(?:, \\"(.*?)\\")?', code)
        self.assertTrue(any(heading for _, heading in named))
        for path, heading in named:
            with self.subTest(page=path, heading=heading):
                self.assertIn(f"# {heading}\n" if heading else "# ", (CHECKOUT / path).read_text())

    def test_every_test_behind_a_guarantee_exists(self) -> None:
        rows = [line.split("\t") for line in (CHECKOUT / "tests/guarantees.tsv").read_text().splitlines() if line and line[0] != "#"]
        self.assertGreater(len(rows), 10)
        for path, name in rows:
            with self.subTest(path=path, name=name):
                files = [file for file in (CHECKOUT / path, *(CHECKOUT / path).glob("**/*")) if file.is_file() and file.suffix != ".pyc"]
                self.assertTrue(any(name.encode() in file.read_bytes() for file in files))
