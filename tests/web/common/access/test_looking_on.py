"""docs/security.md, followed: logins on a machine that others can reach, and a link that is opened on a phone."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.conf import settings
from playwright.sync_api import Browser, Page, expect

from tests.support.machine import Machine

GUIDE = Path(settings.BASE_DIR) / "docs" / "security.md"
OFFERED = """() => [...document.querySelectorAll('[hx-post]')]
  .filter((one) => one.checkVisibility() && !one.closest('[inert]')).length"""
TOO_WIDE = "() => document.documentElement.scrollWidth - innerWidth"


@pytest.fixture(scope="module")
def passwords() -> dict[str, str]:
    """Who has a login → the password."""
    return {}


@pytest.fixture(scope="module")
def machine(passwords: dict[str, str]) -> Iterator[Machine]:
    """With a name by which others reach it. It starts when there is an account."""
    machine = Machine("--no-demo", environment={"CLUSTER_VIZ_HOSTS": "class.example"})
    logins = GUIDE.read_text().partition("## Logins and permissions")[2].partition("\n## ")[0]
    for command, name in re.findall(r"^\./manage\.py (instructor|member) (\w+)", logins, re.MULTILINE):
        passwords[name] = machine.manage(command, name).split()[-1]
    with machine:
        yield machine


def logged_in(machine: Machine, browser: Browser, name: str, password: str) -> Page:
    """Somebody who came to the home page."""
    page = browser.new_page(viewport={"width": 1280, "height": 800})
    page.goto(f"http://127.0.0.1:{machine.port}/")
    page.get_by_label("Name").fill(name)
    page.get_by_label("Password").fill(password)
    page.get_by_role("button", name="Log in").click()
    return page


def test_link_shows_a_phone_what_its_owner_does(machine: Machine, browser: Browser, passwords: dict[str, str]) -> None:
    ada = logged_in(machine, browser, "ada", passwords["ada"])
    ada.locator("input[name=name]").fill("hers")
    ada.get_by_role("button", name="Create").click()
    expect(ada.locator("body")).to_have_attribute("data-link", "live")
    ada.evaluate("location.hash = 'sharing/'")
    ada.get_by_role("button", name="Create link").click()
    address = ada.get_by_role("textbox", name="Link").input_value()

    phone = browser.new_page(viewport={"width": 390, "height": 844}, has_touch=True)
    phone.goto(address)
    expect(phone.locator("body")).to_have_attribute("data-link", "live")
    assert "key" not in phone.url
    assert phone.evaluate(OFFERED) == 0
    assert phone.evaluate(TOO_WIDE) <= 0

    ada.locator('#picture [data-inspect="member/etcd-1"]').first.click()
    ada.locator("#inspector").get_by_role("button", name="Kill", exact=True).click()
    phone.locator("#log-details").dispatch_event("click")
    expect(phone.locator("#story-list")).to_contain_text("etcd-1 was killed by ada")
    phone.locator('#picture [data-inspect="member/etcd-1"]').first.click()
    expect(phone.locator("#inspector .why")).to_contain_text("Why is it not responding?")
    assert phone.evaluate(OFFERED) == 0

    ada.evaluate("location.hash = 'sharing/'")
    ada.get_by_role("button", name="Revoke link").click()
    expect(phone.locator(".shut-veil")).to_be_visible()
