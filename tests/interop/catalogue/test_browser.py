"""What a visitor sees, types and clicks."""

import unittest

from programs import need
from selenium import webdriver
from selenium.webdriver import ActionChains, Keys
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.by import By
from selenium.webdriver.remote.webelement import WebElement
from stocked import PYTHON, digest, stocked
from world import BASE, TOP, World, signed

PHONE, DESKTOP = (320, 568), (1280, 800)


class Visitor(unittest.TestCase):
    browser: webdriver.Chrome

    @classmethod
    def setUpClass(cls) -> None:
        options = webdriver.ChromeOptions()
        options.binary_location = need("chromium")
        for option in "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost":
            options.add_argument(option)
        cls.browser = webdriver.Chrome(service=Service(need("chromedriver")), options=options)
        cls.addClassCleanup(cls.browser.quit)

    def visit(self, page: str = ".", window: tuple[int, int] = DESKTOP) -> None:
        metrics = {"width": window[0], "height": window[1], "deviceScaleFactor": 1, "mobile": False}
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", metrics)
        self.browser.get((World.site / page / "index.html").as_uri())

    def element(self, selector: str) -> WebElement:
        return self.browser.find_element(By.CSS_SELECTOR, selector)

    def search(self, text: str) -> list[str]:
        self.element("#find").send_keys(Keys.CONTROL, "a", Keys.NULL, text)
        return self.cards()

    def cards(self) -> list[str]:
        return self.browser.execute_script(
            "return [...document.querySelectorAll('.cards a')].filter(a => a.checkVisibility()).map(a => a.getAttribute('href').slice(0, -1))"
        )

    def is_in_sight(self, element: WebElement) -> bool:
        """Whether its top is in the window, and below the search bar."""
        top, bar, height = self.browser.execute_script(
            "return [arguments[0].getBoundingClientRect().top, arguments[1].getBoundingClientRect().bottom, innerHeight]", element, self.element(".find")
        )
        return bar <= top < height

    def assert_fits_a_phone(self, *pages: str) -> None:
        for page in pages:
            self.visit(page, PHONE)
            self.assertLessEqual(self.browser.execute_script("return document.documentElement.scrollWidth"), PHONE[0], page)


class Search(Visitor):
    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        stocked()

    def test_the_best_image_comes_first(self) -> None:
        self.visit()
        for text, first in {
            "openssl-dev": "core/openssl",
            "libssl-dev": "core/openssl",
            "libssl3t64": "core/openssl",
            "py3-pip": PYTHON,
            "Python": PYTHON,
            "core/python": "core/python",
            "python:3.13": PYTHON,
            "docker.io/library/python:2.7-slim": "pallet/python-2",
            "tzdata": "core/tzdata",
            "time zones": "core/tzdata",
            digest("core/openssl"): "core/openssl",
            digest("core/openssl")[7:19]: "core/openssl",
            f"images.example/{PYTHON}:3.13.15@{digest(PYTHON)}": PYTHON,
        }.items():
            self.assertEqual(self.search(text)[:1], [first], text)

    def test_the_count_is_that_of_the_results(self) -> None:
        self.visit()
        for text, status in ("tzdata", "2 images match."), ("openssl-dev", "1 image matches."), ("([<", "No image matches."):
            self.search(text)
            self.assertEqual(self.element("[role=status]").text, status)
        self.assertEqual(len(self.search(Keys.BACKSPACE)), 22)

    def test_enter_opens_the_image_and_the_query_outlasts_going_back_and_reloading(self) -> None:
        self.visit()
        found = self.search("tzdata")
        self.element("#find").send_keys(Keys.ENTER)
        self.assertTrue(self.browser.current_url.endswith("/core/tzdata/"), self.browser.current_url)
        for step in self.browser.back, self.browser.refresh:
            step()
            self.assertEqual((self.element("#find").get_attribute("value"), self.cards()), ("tzdata", found))

    def test_on_a_phone_results_start_at_the_top(self) -> None:
        self.visit(".", PHONE)
        self.browser.execute_script("scrollTo(0, 2000)")
        self.search("filler")
        self.assertTrue(self.is_in_sight(self.element("#found a")))

    def test_the_search_bar_never_covers_the_focus(self) -> None:
        for window in PHONE, DESKTOP:
            self.visit(".", window)
            self.browser.execute_script("arguments[0].focus()", self.element("#group-pallet li:last-child a"))
            for _ in range(22):
                ActionChains(self.browser).key_down(Keys.SHIFT).send_keys(Keys.TAB).key_up(Keys.SHIFT).perform()
                self.assertTrue(self.is_in_sight(self.browser.switch_to.active_element), window)

    def test_a_button_copies_the_bare_reference(self) -> None:
        self.visit(PYTHON)
        self.browser.find_element(By.XPATH, "//h3[.='Its reference']/following::button").click()
        self.visit()
        self.element("#find").send_keys(Keys.CONTROL, "v")
        self.assertEqual(self.element("#find").get_attribute("value"), f"images.example/{PYTHON}@{digest(PYTHON)}")

    def test_nothing_scrolls_sideways(self) -> None:
        self.assert_fits_a_phone(".", PYTHON, "core/python")


class Verdicts(Visitor):
    def setUp(self) -> None:
        self.world = World(signed())

    def assert_is_rejected(self, word: str, sentence: str) -> None:
        self.world.attempt("ada", "publish", World.site)
        self.assert_fits_a_phone(".", BASE, TOP)
        self.assertIn(sentence, self.element(".intro .verdict.bad").text)
        self.assertLess(self.element(".intro .verdict.bad").location["y"], PHONE[1])
        self.assertEqual(self.browser.find_elements(By.CSS_SELECTOR, ".intro .command"), [])
        self.visit()
        self.assertEqual([one.text for one in self.browser.find_elements(By.CSS_SELECTOR, ".cards .people.bad")], [word, word])
        self.assertEqual(self.browser.find_elements(By.CSS_SELECTOR, ".intro .command"), [])

    def test_a_trusted_image_names_who_rebuilt_it(self) -> None:
        self.assert_fits_a_phone(".", TOP)
        self.assertIn("Enough people", self.element(".intro .verdict.good").text)
        self.assertRegex(self.element("table").text, "(?s)ada.*bob")

    def test_an_image_on_a_withdrawn_one_is_not_offered(self) -> None:
        self.world.cairn("ada", "withdraw", BASE, "--reason=a <b>back door")
        self.assert_is_rejected("withdrawn", "was withdrawn")
        self.visit(BASE)
        self.assertIn("a <b>back door", self.element(".objection").text)

    def test_an_image_on_a_disputed_one_is_not_offered(self) -> None:
        self.world.dispute(BASE)
        self.assert_is_rejected("disputed", "People disagree")

    def test_the_digest_of_an_earlier_image_finds_its_history(self) -> None:
        old = self.world.recorded(TOP)
        self.world.release(TOP, "2")
        self.world.publish()
        self.visit()
        self.assertEqual(self.search(str(old)), [TOP])
        self.visit(TOP)
        self.assertIn("replaced", self.element(f"[id='{str(old)[7:]}']").text)
