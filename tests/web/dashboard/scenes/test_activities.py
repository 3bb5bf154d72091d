"""Each activity gives the room to what it needs, in a low window."""

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.axe import violations
from tests.support.machine import Machine
from tests.support.web.dashboard.panes import expect_panes
from tests.support.web.dashboard.scenes.activities import started

pytestmark = pytest.mark.slow

CONTROLS = "a[href], button, summary, input, select, textarea, [role=button], [role=slider], [role=separator]"


def controls(page: Page) -> list[str]:
    """Include disabled buttons, glossary terms and the parts of the diagram."""
    visible = "(all) => all.filter((each) => each.checkVisibility()).map((each) => each.ariaLabel ?? each.textContent)"
    return page.locator(CONTROLS).evaluate_all(visible)


def test_first_lab_opens_with_few_controls_and_all_are_reachable(browser: Browser, empty_machine: Machine) -> None:
    with started(browser, empty_machine, "first-lab") as page:
        assert len(controls(page)) <= 20, "\n".join(controls(page))
        expect(page.locator("#outlook")).to_be_hidden()
        assert violations(page) == []
        for is_shown in (True, False):
            page.locator("#menu > summary").press("Enter")
            page.get_by_role("button", name="Show all controls").press("Enter")
            for selector in ("#pace", "#faults", "#find-button", "#levels", "[data-new-tab]", "#lab .collapse"):
                expect(page.locator(selector)).to_be_visible(visible=is_shown)

        for place in range(1, 5):
            page.locator("#lab-on").click()
            expect(page.locator("#lab article")).to_have_attribute("data-place", str(place))
            expect(page.locator("[data-new-tab]")).to_be_visible(visible=place == 4)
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
