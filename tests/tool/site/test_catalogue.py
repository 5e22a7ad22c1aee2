"""A page of the catalogue, and `cairn show --sbom`, describe the whole image. tests/interop/catalogue has a browser."""

import json
import re
import unittest

from stocked import PYTHON, SOURCE, digest, stocked
from world import BASE, World


def page(name: str) -> str:
    return (World.site / name / "index.html").read_text()


def part(name: str, pattern: str) -> str:
    return re.findall(pattern, page(name), re.DOTALL)[0]


class Pages(unittest.TestCase):
    world: World

    @classmethod
    def setUpClass(cls) -> None:
        cls.world = stocked()

    def test_the_licences_are_those_of_every_component(self) -> None:
        self.assertEqual(part(PYTHON, 'id="licences">(.*?)<'), "Apache-2.0 AND GPL-3.0-or-later AND MIT AND MPL-2.0 AND PSF-2.0")

    def test_the_fixes_are_those_in_vex_json_and_only_their_images_link_to_it(self) -> None:
        statements = json.loads((World.site / "vex.json").read_text())["statements"]
        stated = [one["vulnerability"]["name"] for one in statements if digest(PYTHON)[7:] in json.dumps(one)]
        self.assertEqual(sorted(re.findall(r"CVE-[\d-]+", part(PYTHON, 'id="fixes".*?</section>'))), stated)
        self.assertEqual(len(stated), 3)
        self.assertNotIn("vex.json", page("core/tzdata"))

    def test_each_component_has_its_version_and_source(self) -> None:
        self.assertRegex(page(PYTHON), f'<td>readline</td><td>8.2</td><td>GPL-3.0-or-later</td><td><a href="../../sources/{SOURCE}"')
        self.assertNotIn("${", page("core/python"))

    def test_the_page_and_the_command_give_the_same_sbom(self) -> None:
        printed = json.loads(self.world.attempt("ada", "show", "--sbom", PYTHON).stdout)
        self.assertEqual([one["name"] for one in printed["packages"]], [PYTHON, "<i>expat", "openssl", "python", "readline"])
        self.assertEqual(json.loads((World.site / PYTHON / part(PYTHON, 'href="([^"]*)" download="python.spdx')).read_text()), printed)
        self.assertIn("has no SBOM", self.world.cairn("ada", "show", "--sbom", BASE, status=1))
        self.assertIn(f"cairn build {PYTHON}", self.world.cairn("bob", "show", "--sbom", PYTHON, status=1))

    def test_every_pallet_has_a_from_line(self) -> None:
        for name, tag in (PYTHON, "3.13.15"), ("pallet/python-2", "2.7"):
            self.assertIn(f"<code>FROM images.example/{name}:{tag}@{digest(name)}</code>", page(name))
        self.assertIn("<code>docker run", page(PYTHON))

    def test_a_page_says_what_the_site_lacks(self) -> None:
        self.assertIn("core/tools (not published here)", page("core/python"))
        self.assertIn("The team gave no address", page(PYTHON))
        self.assertEqual(page(PYTHON).lower().count("nobody has signed"), 1)

    def test_every_link_leads_to_a_file_and_no_text_becomes_a_tag(self) -> None:
        for file in World.site.rglob("*.html"):
            text = file.read_text()
            self.assertNotRegex(text, "<i>|<b>TLS")
            for link in re.findall(r'(?:href|src)="(?!data:|https://tracker\.)([^"#]+)', text):
                self.assertTrue((file.parent / (link + "index.html" if link.endswith("/") else link)).is_file(), f"{file}: {link}")

    def test_pages_link_to_a_manual_beside_them_and_only_changes_are_written(self) -> None:
        self.assertNotIn("Manual", page(PYTHON))
        (World.site / "manual").mkdir()
        self.addCleanup(self.world.publish, PYTHON)
        self.addCleanup((World.site / "manual").rmdir)
        self.world.publish(PYTHON)
        self.assertIn(f'href="../../manual/{PYTHON}.html"', page(PYTHON))
        times = {file: file.stat().st_mtime_ns for file in World.site.rglob("*") if file.is_file()}
        self.world.publish(PYTHON)
        self.assertEqual([file for file, time in times.items() if file.stat().st_mtime_ns != time], [])

    def test_export_takes_o_and_why_tries_both_orders(self) -> None:
        files = [World.root / name for name in ("a.tar", "b.tar")]
        self.world.cairn("ada", "export", PYTHON, "-o", files[0])
        self.world.cairn("ada", "export", PYTHON, files[1])
        self.assertEqual(files[0].read_bytes(), files[1].read_bytes())
        self.assertIn("--output <FILE>", self.world.cairn("ada", "export", PYTHON, status=2))
        chain = f"{PYTHON} needs core/python needs core/tools"
        self.assertIn(chain, self.world.cairn("ada", "why", "core/tools", PYTHON))
        self.assertIn(f"but {chain}", self.world.cairn("ada", "why", PYTHON, "core/tools", status=1))
