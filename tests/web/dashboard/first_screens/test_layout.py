"""What a browser shows on the first screens, without scrolling far."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from django.test import Client
from playwright.sync_api import Page, ViewportSize, expect

from tests.support.chromium import chromium
from tests.support.machine import Machine
from tests.support.web.dashboard.geometry import VIEWPORTS
from tests.support.web.dashboard.recorded_site import recorded_site
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP
from tests.support.web.dashboard.scenes.sheet import REDRAWN

pytestmark = [pytest.mark.system, pytest.mark.django_db]
ALL_FIT = "(cards) => cards.every((card) => card.scrollWidth <= card.clientWidth)"


@contextmanager
def first_visit(address: str, viewport: ViewportSize, language: str = "en") -> Iterator[Page]:
    """Show a page as a new learner gets it. The shared instance has the progress and the exams of other tests."""
    path = address.partition("#")[0]
    response = Client(headers={"Host": "localhost", "Accept-Language": language}).get(path)
    assert response.status_code == 200
    with recorded_site({path: response.content}) as origin, chromium() as browser:
        page = browser.new_page(viewport=viewport)
        page.goto(origin + address)
        page.evaluate(REDRAWN)  # the fallback font has other widths
        yield page


@pytest.mark.soak
def test_an_error_and_its_expert_setting_are_in_sight(new_machine: Machine) -> None:
    with chromium() as browser, browser.new_page(viewport=SMALL_LAPTOP) as page:
        page.goto(f"http://127.0.0.1:{new_machine.port}/")
        page.get_by_text("Expert settings").click()
        field = page.locator("[name=pod_cidr]")
        field.fill("10.244.0/16")
        field.press("Enter")
        expect(page.get_by_role("alert")).to_be_in_viewport(ratio=1)
        expect(field).to_be_in_viewport(ratio=1)


@pytest.mark.soak
def test_a_link_opens_a_group_of_drills() -> None:
    with first_visit("/drills/#group-rbac", SMALL_LAPTOP) as page:
        group = page.locator(".drill-group[open]")
        expect(group.get_by_role("heading", name="Users and RBAC")).to_be_in_viewport(ratio=1)


@pytest.mark.soak
def test_a_phone_shows_three_demos_at_once() -> None:
    with first_visit("/demos/#demo-topics", VIEWPORTS["phone"]) as page:
        expect(page.locator(".demo-card").nth(2)).to_be_in_viewport(ratio=1)
    with first_visit("/demos/", {"width": 320, "height": 650}, "de") as page:
        expect(page.locator("html")).to_have_attribute("lang", "de")
        assert page.locator(".demo-card").evaluate_all(ALL_FIT)
