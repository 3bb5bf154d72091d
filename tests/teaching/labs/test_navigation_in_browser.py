"""The lab page shows where you are, and has room for each question, on a small laptop and on a phone."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from django.template.loader import render_to_string
from django.utils import translation
from playwright.sync_api import Browser, Page, expect

from core.lib.language import speaking
from core.teaching.exercise_format.loading.registry import builtin_folders
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import Step
from core.teaching.parsing.text import html
from tests.support.axe import violations
from tests.support.machine import Machine
from tests.support.manual_pictures.teaching import post
from tests.support.teaching.labs.catalog import shared_lab
from tests.support.teaching.labs.column import go_on
from tests.support.web.dashboard.geometry import VIEWPORTS, cut_off_labels, overlapping_panes
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP

LONGEST = 12
NAVIGATION = (".crumb h1", "#lab-back", ".steps", "#step-number", "#lab-commands-button")
LOAD_STEP = "() => document.dispatchEvent(new Event('feed:snapshot'))"
COVERED = """() => [...document.querySelectorAll('.question :is(.ask, label, .button), #step-footer .acts .button')]
  .filter((each) => each.checkVisibility())
  .filter((each) => {
    const { left, right, top, bottom } = each.getBoundingClientRect();
    return [top + 2, bottom - 2].some((y) => !each.contains(document.elementFromPoint((left + right) / 2, y)));
  })
  .map((each) => each.textContent.trim())"""


@contextmanager
def lab_page(browser: Browser, machine: Machine, language: str = "en") -> Iterator[Page]:
    origin = f"http://127.0.0.1:{machine.port}"
    with browser.new_page(base_url=origin, viewport=SMALL_LAPTOP, locale=language, reduced_motion="reduce") as page:
        page.goto("/labs/")
        page.goto(post(page, "/labs/why-three/"))
        expect(page.locator("body")).to_have_attribute("data-link", "live", timeout=60_000)
        yield page
    machine.delete_clusters()


def longest_questions(language: str) -> list[tuple[Lab, Step]]:
    def length(pair: tuple[Lab, Step]) -> int:
        lab, step = pair
        texts = (step.text, step.question.ask, *step.question.answer.choices.values())
        return sum(len(lab.translations.say(text)) + 40 * (1 + text.count("\n\n")) for text in texts)

    steps = [
        (lab, step) for lab in map(shared_lab, builtin_folders()) for step in lab.steps if hasattr(step, "question")
    ]
    with speaking(language):
        return sorted((pair for pair in steps if pair[1].question.answer.word == "choices"), key=length)[-LONGEST:]


def show(page: Page, lab: Lab, step: Step, place: int, language: str) -> None:
    """Let the page load this step in place of its own. Starting each lab would take minutes."""
    with speaking(language), translation.override(language):
        context = {"cluster": {"name": "lab"}, "lab": lab, "step": step, "place": place, "question": step.question}
        context |= {"text": html(lab.translations.say(step.text)), "record": {"given": None}, "hints": []}
        body = render_to_string("labs/step.html", context | {"csrf_token": "token", "is_whole_page": True})
    page.route("**/lab/step*", lambda route: route.fulfill(body=body, content_type="text/html"))
    page.evaluate(LOAD_STEP)
    expect(page.locator("#lab article")).to_have_attribute("data-place", str(place))


@pytest.mark.soak
@pytest.mark.parametrize("language", ["en", "de"])
def test_the_longest_questions_fit_a_small_laptop(browser: Browser, empty_machine: Machine, language: str) -> None:
    covered = {}
    with lab_page(browser, empty_machine, language) as page:
        for place, (lab, step) in enumerate(longest_questions(language), 100):
            show(page, lab, step, place, language)
            assert overlapping_panes(page) == []
            if hidden := page.evaluate(COVERED):
                covered[f"{lab.name}: {step.id}"] = hidden
    assert covered == {}


def test_a_dragged_width_stays_and_read_on_covers_nothing(browser: Browser, empty_machine: Machine) -> None:
    with lab_page(browser, empty_machine) as page:
        page.get_by_role("separator", name="Lesson width").press("Home")
        width = page.locator("#lab").bounding_box()["width"]
        show(page, *longest_questions("en")[-1], 100, "en")
        assert page.locator("#lab").bounding_box()["width"] == width
        more, footer = (page.locator(selector).bounding_box() for selector in ("#lab-more", "#step-footer .acts"))
        assert more["y"] >= footer["y"]
        assert page.locator("#lab-on").bounding_box()["y"] >= more["y"] + more["height"]


@pytest.mark.soak
@pytest.mark.parametrize("language", ["en", "de"])
def test_title_steps_and_back_stay_in_sight(browser: Browser, empty_machine: Machine, language: str) -> None:
    with lab_page(browser, empty_machine, language) as page:
        expect(page.locator("#lab-back")).to_be_hidden()
        for place in ("1", "2"):
            go_on(page)
            expect(page.locator("#lab article")).to_have_attribute("data-place", place)
        for viewport in (VIEWPORTS["phone"], {"width": 1024, "height": 700}, SMALL_LAPTOP):
            page.set_viewport_size(viewport)
            page.locator("#lab").evaluate("lesson => lesson.scrollTo(0, lesson.scrollHeight)")
            for selector in NAVIGATION:
                expect(page.locator(selector)).to_be_in_viewport(ratio=1)
            assert cut_off_labels(page, ".top") == []
        page.locator("#all-controls").dispatch_event("click")
        expect(page.locator(".top > #view")).to_be_visible()
        expect(page.locator("#to-learn")).to_be_in_viewport(ratio=1)
        page.set_viewport_size({"width": 1200, "height": 650})
        expect(page.locator("#menu > summary")).to_be_in_viewport(ratio=1)
        page.locator("#lab-back").click()
        expect(page.locator("#step-number")).to_have_text({"en": "2 of 10", "de": "2 von 10"}[language])
        expect(page.locator("#lab h3")).to_be_focused()
        page.locator(".steps [aria-current]").press("ArrowRight")
        page.keyboard.press("Enter")
        expect(page.locator("#lab article")).to_have_attribute("data-place", "2")


def test_a_command_goes_into_the_terminal_without_running(browser: Browser, empty_machine: Machine) -> None:
    with lab_page(browser, empty_machine) as page:
        screen, commands = page.locator("#shell .xterm-rows"), page.locator("#lab-commands")
        page.get_by_role("button", name="Terminal").first.click()
        expect(screen).to_contain_text("$", timeout=60_000)
        page.keyboard.type("echo $((6 * 7))\n")
        expect(screen).to_contain_text("42")
        page.keyboard.type("unfinished ")
        expect(screen).to_contain_text("unfinished")
        go_on(page)
        expect(page.locator("#step-number")).to_contain_text("2 of")
        page.get_by_role("button", name="Your commands").click()
        entered = commands.get_by_role("button", name="echo $((6 * 7))")
        expect(entered).to_be_visible()
        assert violations(page, ".top") == []
        entered.click()
        expect(commands).to_be_hidden()
        page.keyboard.type("0\n")
        expect(screen).to_contain_text("420")
        expect(screen).not_to_contain_text("unfinished")


@pytest.mark.soak
def test_a_phone_shows_all_of_an_inserted_command(browser: Browser, empty_machine: Machine) -> None:
    origin = f"http://127.0.0.1:{empty_machine.port}"
    with browser.new_page(base_url=origin, viewport=VIEWPORTS["phone"]) as page:
        page.goto("/labs/")
        page.goto(post(page, "/labs/basics-pods/"))
        expect(page.locator("#shell > header")).to_contain_text("Simulated shell", timeout=60_000)
        button = page.locator("#lab [data-type]")
        button.evaluate("(it) => { it.dataset.insert = `echo ${'x'.repeat(60)} end`; delete it.dataset.type; }")
        page.locator("#lab [data-insert]").click()
        expect(page.locator("#shell .xterm-rows")).to_contain_text("x end")
        page.wait_for_timeout(500)  # for a resize that would cut it off
        expect(page.locator("#shell .xterm-rows")).to_contain_text("x end")
    empty_machine.delete_clusters()


@pytest.mark.soak
def test_inline_commands_keep_their_dashes_and_fit(browser: Browser, empty_machine: Machine) -> None:
    long = "kubectl exec web --container=nginx -- date --file=/a/path/that/is/longer/than/the/narrowest/lesson/pane"
    text = "\n\n".join(f"{'i ' * words}`kubectl exec web -- date` or `{long}`" for words in range(40))
    lines_of = """(lesson, words) => [...lesson.querySelectorAll('p code')].flatMap((code) => {
      const nodes = [code, ...code.children].flatMap((each) => [...each.childNodes]);
      const node = nodes.find(({ data }) => data?.includes(words));
      if (!node) return code.textContent.includes(words) ? [0] : [];
      const range = new Range();
      range.setStart(node, node.data.indexOf(words));
      range.setEnd(node, node.data.indexOf(words) + words.length);
      return [range.getClientRects().length];
    })"""
    with lab_page(browser, empty_machine) as page:
        page.get_by_role("separator", name="Lesson width").press("Home")
        page.route("**/lab/step*", lambda route: None)  # no response replaces the text
        prose = page.locator("#lab article > .prose").first
        prose.evaluate("(prose, markup) => { prose.innerHTML = markup; }", html(text))
        for words in ("-- date", "--container"):
            assert set(prose.evaluate(lines_of, words)) == {1}
        assert prose.evaluate("prose => prose.scrollWidth <= prose.clientWidth")
