"""A browser window that waits for elements, and checks each view for script errors and broken layout."""

from collections.abc import Callable
from pathlib import Path

from selenium.common.exceptions import TimeoutException, WebDriverException
from selenium.webdriver import ActionChains
from selenium.webdriver.common.by import By
from selenium.webdriver.remote.webdriver import WebDriver
from selenium.webdriver.remote.webelement import WebElement
from selenium.webdriver.support.wait import WebDriverWait

from tests.support.machine import ROOT

GEOMETRY = (ROOT / "tests/support/web/dashboard/geometry.js").read_text()
PROBLEMS = f"{GEOMETRY}\nreturn [...(window.errors ?? []), ...overlappingPanes(), ...cutOffLabels('body')];"
COLLECT_ERRORS = """
  window.errors = [];
  addEventListener('error', (event) => window.errors.push(event.message));
  addEventListener('unhandledrejection', (event) => window.errors.push(String(event.reason)));
"""
# WebKit's screenshot waits for the next frame, which a page at rest never paints.
REPAINT = "window.repaint = document.body.animate({opacity: [1, 0.999]}, {duration: 500, iterations: Infinity})"


class Visit:
    def __init__(self, driver: WebDriver, origin: str, screenshots: Path) -> None:
        self.driver, self.origin, self.screenshots = driver, origin, screenshots
        self.problems: list[str] = []

    def open(self, path: str) -> None:
        self.driver.get(self.origin + path)
        self.collect_errors()

    def collect_errors(self) -> None:
        self.driver.execute_script(COLLECT_ERRORS)

    def resize(self, width: int, height: int) -> None:
        """Set the size of the page, without the browser's own bars."""
        outer = self.driver.get_window_size()
        inner_width, inner_height = self.driver.execute_script("return [innerWidth, innerHeight]")
        self.driver.set_window_size(width + outer["width"] - inner_width, height + outer["height"] - inner_height)

    def wait(self, condition: Callable[[], object], message: str, seconds: float = 60) -> None:
        """Raises TimeoutException. The page replaces elements all the time, so other errors are retried."""
        WebDriverWait(self.driver, seconds, ignored_exceptions=[WebDriverException]).until(
            lambda _: condition(), message
        )

    def find(self, selector: str) -> WebElement:
        return self.driver.find_element(By.CSS_SELECTOR, selector)

    def expect(self, selector: str, text: str = "") -> None:
        self.wait(lambda: text in self.find(selector).get_property("textContent"), f"no {selector} with {text!r}")

    def click(self, selector: str) -> None:
        self.wait(lambda: self.find(selector).click() or True, f"cannot click {selector}")

    def type(self, *keys: str) -> None:
        ActionChains(self.driver).send_keys(*keys).perform()

    def check(self, name: str) -> None:
        """Note the problems that remain after the page has settled, and save a screenshot."""
        try:
            self.wait(lambda: not self.driver.execute_script(PROBLEMS), name, seconds=5)
        except TimeoutException:
            self.problems += (f"{name}: {problem}" for problem in self.driver.execute_script(PROBLEMS))
        self.driver.execute_script(REPAINT)
        self.driver.save_screenshot(self.screenshots / f"{name}.png")
        self.driver.execute_script("window.repaint.cancel()")
