"""Starts Debian's Firefox and WebKitGTK. Playwright can drive only its own builds of them, so this uses Selenium."""

import shutil

from selenium import webdriver
from selenium.webdriver.remote.webdriver import WebDriver


def firefox() -> WebDriver:
    options = webdriver.FirefoxOptions()
    options.binary_location = shutil.which("firefox-esr")
    options.set_preference("network.dns.disabled", True)  # keeps its own services offline
    return webdriver.Firefox(options, webdriver.FirefoxService(shutil.which("geckodriver")))


def webkit() -> WebDriver:
    return webdriver.WebKitGTK(
        webdriver.WebKitGTKOptions(), webdriver.WebKitGTKService(shutil.which("WebKitWebDriver"))
    )


BROWSERS = {"firefox": firefox, "webkit": webkit}
