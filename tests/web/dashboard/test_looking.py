"""A person who looks at the stage: closer, from afar, on a projector, on a phone."""

import re

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.machine import Machine, eventually
from tests.support.web.dashboard.menus import revealed

BACK_ROW = 0.022  # of a projector's height
SMALLEST = """() => Math.min(...[...document.querySelectorAll('#picture text, #timeline text')]
  .filter((one) => one.textContent.trim())
  .map((one) => parseFloat(getComputedStyle(one).fontSize) * one.getScreenCTM().a))"""
TOO_WIDE = "() => document.documentElement.scrollWidth - innerWidth"


@pytest.fixture(scope="module")
def machine(machine: Machine) -> Machine:
    eventually(lambda: len(machine.cluster("demo").ready_pods()) == 4, 60)
    return machine


def look(machine: Machine, browser: Browser, path: str = "", width: int = 1280, height: int = 800) -> Page:
    """The demo's stage in a window of this size, where nobody needs first steps any more."""
    page = browser.new_page(viewport={"width": width, "height": height})
    page.goto(f"http://127.0.0.1:{machine.port}/clusters/demo/{path}")
    expect(page.locator("#picture .pod").first).to_be_attached()
    return page


def reload(page: Page) -> None:
    """Again from the server, until there is something to come closer to."""
    page.reload()
    expect(page.locator('#picture [data-inspect^="node/"]').first).to_be_attached()


@pytest.mark.soak
def test_wheel_leads_closer_and_the_link_leads_there_again(machine: Machine, browser: Browser) -> None:
    page = look(machine, browser)
    whole = page.locator('[data-move="all"]')
    page.mouse.move(700, 300)
    page.mouse.wheel(0, -600)
    expect(page).to_have_url(re.compile(r"zoom=\d"))
    seen = whole.inner_text()
    assert seen != "100 %"
    reload(page)
    expect(whole).to_have_text(seen)
    page.keyboard.press("0")
    expect(whole).to_have_text("100 %")
    expect(page).not_to_have_url(re.compile("zoom"))
    page.close()


@pytest.mark.soak
def test_layers_can_be_switched_off(machine: Machine, browser: Browser) -> None:
    page = look(machine, browser)
    revealed(page.locator("#layers")).get_by_role("button", name="components").click()
    expect(page.locator("#picture .member")).to_have_count(0)
    expect(page.locator("#picture .pod")).not_to_have_count(0)
    page.keyboard.press("1")  # something is always shown: what was off comes back
    expect(page.locator("#picture .pod")).to_have_count(0)
    expect(page.locator("#picture .member")).to_have_count(3)
    page.close()


@pytest.mark.soak
def test_projector_is_read_from_the_back_row_and_driven_by_a_remote(machine: Machine, browser: Browser) -> None:
    page = look(machine, browser)
    page.keyboard.press("b")
    expect(page).to_have_url(re.compile("big"))
    page.wait_for_function(f"() => ({SMALLEST})() >= {BACK_ROW * 800 - 0.1}")
    reload(page)
    expect(page.locator("body")).to_have_attribute("data-big", "true")
    page.keyboard.press("PageDown")
    expect(page).to_have_url(re.compile("zoom"))
    page.keyboard.press("PageUp")
    expect(page).not_to_have_url(re.compile("zoom"))
    page.keyboard.press("b")
    expect(page.locator('[data-clock="resume"]')).to_be_visible()
    page.keyboard.press("Space")
    expect(page.locator('[data-clock="pause"]')).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator("body")).to_have_attribute("data-big", "false")
    page.close()


@pytest.mark.soak
def test_service_lights_up_with_its_pods(machine: Machine, browser: Browser) -> None:
    page = look(machine, browser)
    service = page.locator('#picture [data-inspect="service/default/web"]')
    expect(page.locator("#picture .pod.ok")).to_have_count(6)  # a Service without ready Pods has nothing to highlight
    service.hover()
    expect(page.locator("#spotlight")).to_have_attribute("data-on", "true")
    expect(page.locator("#spots .lit")).to_have_count(5)
    expect(page.locator("#tip")).to_contain_text("Service default/web")
    page.locator("#clock").hover()
    expect(page.locator("#spotlight")).to_have_attribute("data-on", "false")
    page.close()


@pytest.mark.soak
def test_phone_scrolls_one_way_and_a_panel_can_be_closed(machine: Machine, browser: Browser) -> None:
    page = look(machine, browser, width=390, height=844)
    assert page.evaluate(TOO_WIDE) <= 0
    page.locator("#picture .member").first.click()
    expect(page.locator("#inspector h2")).to_contain_text("etcd-0")
    page.locator("#inspector .close").click()
    expect(page.locator("#inspector h2")).to_have_count(0)
    page.goto(f"http://127.0.0.1:{machine.port}/clusters/demo/text/")
    assert page.evaluate(TOO_WIDE) <= 0
    page.close()
