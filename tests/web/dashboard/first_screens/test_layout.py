"""What a browser shows on the first screens, without scrolling far."""

import pytest
from playwright.sync_api import Browser, expect

from tests.support.machine import Machine
from tests.support.web.dashboard.geometry import VIEWPORTS
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP

pytestmark = pytest.mark.system
ALL_FIT = "(cards) => cards.every((card) => card.scrollWidth <= card.clientWidth)"


def test_an_error_and_its_expert_setting_are_in_sight(machine: Machine, browser: Browser) -> None:
    with browser.new_page(viewport=SMALL_LAPTOP) as page:
        page.goto(f"http://127.0.0.1:{machine.port}/")
        page.get_by_text("Expert settings").click()
        field = page.locator("[name=pod_cidr]")
        field.fill("10.244.0/16")
        field.press("Enter")
        expect(page.get_by_role("alert")).to_be_in_viewport(ratio=1)
        expect(field).to_be_in_viewport(ratio=1)


def test_a_link_opens_a_group_of_drills(new_machine: Machine, browser: Browser) -> None:
    with browser.new_page(viewport=SMALL_LAPTOP) as page:
        page.goto(f"http://127.0.0.1:{new_machine.port}/drills/#group-rbac")
        group = page.locator(".drill-group[open]")
        expect(group.get_by_role("heading", name="Users and RBAC")).to_be_in_viewport(ratio=1)


def test_a_phone_shows_three_demos_at_once(machine: Machine, browser: Browser) -> None:
    with browser.new_page(viewport=VIEWPORTS["phone"]) as page:
        page.goto(f"http://127.0.0.1:{machine.port}/demos/#demo-topics")
        expect(page.locator(".demo-card").nth(2)).to_be_in_viewport(ratio=1)
        page.set_viewport_size({"width": 320, "height": 650})
        page.goto(f"http://127.0.0.1:{machine.port}/demos/?lang=de")
        assert page.locator(".demo-card").evaluate_all(ALL_FIT)
