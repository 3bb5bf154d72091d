"""Each activity gives the room to what it needs, in a low window."""

import re

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.axe import violations
from tests.support.machine import Machine
from tests.support.manual_pictures.teaching import post
from tests.support.teaching.labs.column import go_on
from tests.support.web.dashboard.panes import expect_panes, visible_controls
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP, started

pytestmark = pytest.mark.soak


def expect_controls(page: Page, most: int) -> None:
    controls = visible_controls(page)
    assert len(controls) <= most, ", ".join(controls)


def test_dashboard_has_at_most_20_controls_also_during_a_failure(browser: Browser, empty_machine: Machine) -> None:
    origin = f"http://127.0.0.1:{empty_machine.port}"
    with browser.new_page(base_url=origin, viewport=SMALL_LAPTOP, reduced_motion="reduce") as page:
        page.goto("/")
        expect(page.locator("#gallery button")).to_have_count(1)
        page.get_by_label("Start from an example").select_option("shop")
        page.locator("#gallery button").click()
        page.get_by_role("button", name="Done").click()
        page.locator("#levels [value=components]").click()
        expect(page.locator("#timebar")).to_contain_text("Requests to", timeout=90_000)
        expect(page.locator("#faults")).to_have_text("Healthy", timeout=90_000)
        expect_controls(page, 20)
        expect(page.locator(".top > [data-pane-toggle]")).to_have_text(["Browser", "Terminal"])
        expect(page.locator("#levels button")).to_have_text(["Cluster", "Application", "Access"])
        expect(page.locator(".outlook-text")).to_have_text("")
        expect(page.locator("#pointers, #timeline .bar")).to_have_count(0)

        page.locator('#picture [data-inspect="node/worker-2"]').first.press("x")
        expect(page.locator(".incident .reasons").first).to_be_visible()
        expect(page.locator("#incidents").get_by_role("button", name="Restart")).to_be_in_viewport(ratio=1)
        expect_controls(page, 20)
        page.get_by_role("button", name="Pause the clock").click()
        expect(page.locator("[data-clock=step]")).to_be_visible()
        expect_controls(page, 20)
        expect(page.locator("#reconciliation")).to_be_hidden()
        page.locator("#timeline-toggle").click()
        expect(page.locator("#plots")).to_be_visible()
        expect(page.locator("#timeline .marks")).not_to_contain_text(re.compile(r"term|\+\d"))
        page.locator("#menu > summary").click()
        assert violations(page, ".top, #timebar") == []
    empty_machine.delete_clusters()


def test_demo_has_at_most_5_controls_and_one_caption(browser: Browser, empty_machine: Machine) -> None:
    with started(browser, empty_machine, "demo") as page:
        expect_controls(page, 5)
        for script in ("packet", "prevote"):
            page.goto(post(page, f"/scripts/{script}/"))
            for number in (2, 3):
                page.locator("[data-turn=on]").click(timeout=90_000)
                expect(page.locator("#caption .turn")).to_contain_text(f"{number} /")
                expect(page.locator("[data-turn=on]")).to_be_visible(timeout=90_000)
                expect_controls(page, 5)
                expect(page.locator("#application-bar > [value]:visible")).to_have_count(0)
                expect(page.locator(":is(#guide, #levels, #speeds, #quorum):visible")).to_have_count(0)


def test_first_lab_has_at_most_12_controls_and_all_are_reachable(browser: Browser, empty_machine: Machine) -> None:
    with started(browser, empty_machine, "first-lab") as page:
        expect_controls(page, 12)
        expect(page.locator("#quorum")).to_be_hidden()
        expect(page.locator("#outlook")).to_be_hidden()
        assert violations(page) == []
        for is_shown in (True, False):
            page.locator("#menu > summary").press("Enter")
            page.get_by_role("button", name="Show all controls").press("Enter")
            for selector in ("#pace", "#faults", "#find-button", "#levels", "[data-new-tab]", "#lab .collapse"):
                expect(page.locator(selector)).to_be_visible(visible=is_shown)

        for place in range(1, 5):
            go_on(page)
            expect(page.locator("#lab article")).to_have_attribute("data-place", str(place))
            expect(page.locator("#step-number")).to_contain_text(f"{place + 1} of")
            expect_controls(page, 12)
        page.locator(".steps button").first.click()
        expect(page.locator("#step-number")).to_contain_text("1 of")
        page.locator('#picture [data-inspect="node/worker-2"]').first.press("x")
        expect(page.locator("#outlook")).to_be_visible()
        expect(page.locator("#faults")).to_be_visible(timeout=90_000)
        expect_controls(page, 12)
        page.locator('[data-clock="pause"]').dispatch_event("click")
        expect(page.get_by_role("button", name="Resume the clock")).to_be_visible()


@pytest.mark.parametrize("name", ["drill", "exam"])
def test_exercise_has_a_terminal_of_full_height(browser: Browser, empty_machine: Machine, name: str) -> None:
    with started(browser, empty_machine, name) as page:
        expect_panes(page, "lesson", "terminal")
        assert page.locator("#shell .xterm-rows > div").count() >= 24
        page.locator("#pane-bar [data-pane-open=diagram]").press("Enter")
        expect(page.locator('#picture [data-inspect^="node/"]').first).to_be_visible()
        page.locator("#diagram > .collapse").press("Enter")
        expect_panes(page, "lesson", "terminal")


def test_lab_has_room_for_an_open_part_and_the_terminal(browser: Browser, empty_machine: Machine) -> None:
    with started(browser, empty_machine, "lab-with-a-part") as page:
        assert page.locator("#shell .xterm-rows > div").count() >= 12
        expect(page.locator("#drawing:not([data-overflows])")).to_be_visible()


def test_tablet_shows_a_command_and_its_effect(browser: Browser, empty_machine: Machine) -> None:
    with started(browser, empty_machine, "lab-on-a-tablet") as page:
        expect_panes(page, "lesson", "diagram", "terminal")


def test_second_run_of_a_game_day_can_be_projected(browser: Browser, empty_machine: Machine) -> None:
    with started(browser, empty_machine, "game-day") as page:
        for text in ("Requests per second", "Ready Pods", "Run 1", "CPU requested on average", "10:00"):
            expect(page.locator("#chart").get_by_text(text)).to_be_in_viewport(ratio=0.99)
        expect(page.locator("#rewind")).to_be_in_viewport()
        assert violations(page, "#chart") == []
        page.locator("#pane-bar [data-pane-open=diagram]").click()
        expect_panes(page, "lesson", "diagram")
        expect(page.locator("#lab .budget-chart")).to_be_visible()
