"""A pass in a teacher's lab: act, watch, read. The tests share one run, and each takes a step of its own."""

import re
from collections.abc import Iterator

import pytest
import requests
from playwright.sync_api import Browser, Locator, Page, expect

from tests.support.axe import violations
from tests.support.builders import make_pod
from tests.support.machine import Machine
from tests.support.teaching.labs.column import go_on
from tests.support.teaching.labs.small_lessons import task, write_steps
from tests.support.teaching.labs.ticks import GIVES_UP_AFTER, WAIT_MAX, Tick, TickObserver

LAPTOP, PHONE = {"width": 1366, "height": 650}, {"width": 390, "height": 844}
STEPS = 21
SENTENCE = "This Pod is new."
LATE_TIMER = 1500  # milliseconds, on a busy machine
TRACK_SOCKETS = """window.WebSocket = class extends WebSocket {
  constructor(url) { super(url); if (url.includes('since=')) window.feedSocket = this; }
};"""
WHILE_WATCHING = """(action) => new MutationObserver((_, observer) => {
  if (document.body.dataset.sequence !== 'watching') return;
  observer.disconnect();
  setTimeout(action);
}).observe(document.body, { attributes: true })"""
INTERRUPTIONS = {
    "hidden tab": """Object.defineProperty(document, 'hidden', { value: true, configurable: true });
        document.dispatchEvent(new Event('visibilitychange'))""",
    "lost connection": "feedSocket.close()",
    "collapsed diagram": "document.querySelector('#diagram > .collapse').click()",
    "the past": "history.pushState(null, '', '?at=1'); dispatchEvent(new Event('popstate'))",
}
PRESS_AND_RELEASE_THE_RESPONSE = f"""const hint = document.getElementById('lab-hint');
    hint.dispatchEvent(new PointerEvent('pointerdown', {{ bubbles: true }}));
    {INTERRUPTIONS["hidden tab"]};
    setTimeout(() => {{
      document.body.dataset.keptButton = hint.isConnected;
      hint.dispatchEvent(new PointerEvent('pointercancel', {{ bubbles: true }}));
    }})"""


class Learner:
    """Each step asks for one more Pod."""

    def __init__(self, machine: Machine, page: Page, ticks: TickObserver) -> None:
        self.page, self.ticks, self.url = page, ticks, page.url.partition("?")[0]
        self.cluster = machine.cluster(page.url.split("/clusters/")[1].split("/")[0])
        self.clock = f"http://127.0.0.1:{machine.port}/api/clusters/{self.cluster.name}/clock"
        self.pods = f"{self.cluster.url}/api/v1/namespaces/default/pods"
        self.article = page.locator("#lab article")

    def open(self, level: str) -> None:
        self.page.goto(f"{self.url}?level={level}")
        drawn = "#application-graph .app-card" if level == "application" else '#picture [data-inspect^="pod/"]'
        expect(self.page.locator(drawn).first).to_be_attached()

    def stall_the_diagram(self) -> None:
        self.open("application")
        self.page.route("**/application.json*", lambda route: None)

    def while_watching(self, script: str) -> None:
        self.page.evaluate(f"({WHILE_WATCHING})(() => {{ {script} }})")

    def create_pod(self, name: str = "") -> str:
        name = name or f"web-{self.article.get_attribute('data-place')}"
        self.cluster.session.post(self.pods, json=make_pod(name).image("nginx:1.27").obj()).raise_for_status()
        return name

    def set_clock(self, verb: str, **values: float) -> None:
        requests.post(f"{self.clock}/{verb}", json=values, timeout=30).raise_for_status()

    def tick(self) -> Tick:
        expect(self.article).to_have_attribute("data-standing", "passed")
        return self.ticks.all()[-1]

    def continues(self) -> None:
        place = int(self.article.get_attribute("data-place"))
        self.page.locator("#lab-on").click()
        expect(self.article).to_have_attribute("data-place", str(place + 1))


@pytest.fixture(scope="module")
def lab_run(empty_machine: Machine, browser: Browser) -> Iterator[Learner]:
    (folder := empty_machine.data / "labs" / "upload" / "sequence").mkdir(parents=True, exist_ok=True)
    fields = {"highlight": ["pod/default/web-*"], "hints": ["Use kubectl run."], "result": f"{SENTENCE}\n\nIt runs."}
    goals = (f"objects.pods.exists(p, p.metadata.name == 'web-{place}')" for place in range(STEPS))
    write_steps(folder, *(task(goal, **fields) for goal in goals), level="components", layout="diagram", workers=2)
    with browser.new_page(viewport=LAPTOP) as page:
        ticks = TickObserver(page)
        page.add_init_script(TRACK_SOCKETS)
        page.goto(f"http://127.0.0.1:{empty_machine.port}/labs/")
        page.locator('form[action$="/sequence/"] button').first.click()
        expect(page.locator("body")).to_have_attribute("data-link", "live")
        learner = Learner(empty_machine, page, ticks)
        for name in ("web-a", "web-z"):
            learner.create_pod(name)
        yield learner


@pytest.fixture
def learner(lab_run: Learner) -> Iterator[Learner]:
    page, errors = lab_run.page, []
    page.on("pageerror", lambda error: errors.append(str(error)))
    page.goto(lab_run.url)
    place = int(lab_run.article.get_attribute("data-place"))
    if any(pod["metadata"]["name"] == f"web-{place}" for pod in lab_run.cluster.pods("default")):
        go_on(page)
        expect(lab_run.article).to_have_attribute("data-place", str(place + 1))
    yield lab_run
    page.unroute_all(behavior="ignoreErrors")
    page.set_viewport_size(LAPTOP)
    page.emulate_media(reduced_motion="no-preference")
    page.evaluate("localStorage.clear(); sessionStorage.clear()")
    assert errors == []


def overlap(first: Locator, second: Locator) -> bool:
    a, b = first.bounding_box(), second.bounding_box()
    sides = ("x", "width"), ("y", "height")
    return all(a[start] < b[start] + b[size] and b[start] < a[start] + a[size] for start, size in sides)


@pytest.mark.soak
def test_one_explanation_points_at_the_new_pod_and_replays_the_change(learner: Learner) -> None:
    page, callout = learner.page, learner.page.locator("#explanation aside")
    learner.open("components")
    pod = page.locator(f'#picture [data-inspect="pod/default/{learner.create_pod()}"]').first
    assert learner.tick().lags == []
    expect(callout).to_contain_text(SENTENCE)
    expect(page.locator("#step-explanation")).to_be_hidden()
    expect(page.locator("#step-result")).to_contain_text("It runs.", use_inner_text=True)
    expect(page.locator("#lab-news")).to_contain_text(SENTENCE)
    expect(pod).to_have_attribute("aria-label", re.compile("Running"))
    assert overlap(page.locator("#explanation rect"), pod)
    assert not overlap(callout, pod)
    assert violations(page) == []

    before = page.locator("#stage").bounding_box(), callout.bounding_box()
    callout.get_by_role("button", name="Replay").click()
    expect(pod).to_have_count(0)
    assert page.locator("#explanation rect").is_hidden()
    assert (page.locator("#stage").bounding_box(), callout.bounding_box()) == before
    expect(page.locator("body")).to_have_attribute("data-was", "false")
    expect(pod).to_be_visible()

    callout.get_by_role("button", name="Close").press("Escape")
    expect(callout).to_be_hidden()
    expect(page.locator("#step-explanation")).to_be_visible()
    expect(page.locator("#lab-on")).to_be_focused()
    page.locator("#lab").get_by_role("button", name="Replay").click()
    expect(page.locator("body")).to_have_attribute("data-was", "true")
    learner.continues()
    expect(page.locator("body")).to_have_attribute("data-was", "false")


@pytest.mark.soak
def test_the_explanation_covers_no_card(learner: Learner) -> None:
    page, callout = learner.page, learner.page.locator("#explanation aside")
    learner.open("application")
    learner.create_pod()
    learner.tick()
    expect(callout).to_be_visible()
    cards = page.locator("#application-graph .app-card").all()
    assert cards
    assert not any(overlap(callout, card) for card in cards)


@pytest.mark.soak
def test_banners_and_toasts_are_silent_but_a_refusal_is_not(learner: Learner) -> None:
    page, toast = learner.page, learner.page.locator("#said")

    def send_fault(verb: str) -> None:
        page.locator("#send-fault").evaluate(
            "(button, verb) => Object.assign(button.dataset, { verb, target: 'scheduler' }) && button.click()", verb
        )

    learner.open("components")
    page.evaluate("location.hash = 'scheduler/'")
    page.locator('#inspector [data-verb="kill"]').first.click()
    expect(toast).to_contain_text("scheduler")
    expect(toast).to_have_css("clip-path", "inset(50%)")
    page.locator("#inspector [data-close]").click()
    learner.create_pod()
    expect(page.locator("#explanation aside")).to_be_visible()
    expect(page.locator("#outlook")).to_be_hidden()
    send_fault("kill")
    expect(toast).to_contain_text("already stopped")
    expect(toast).to_have_css("clip-path", "none")
    page.locator("#explanation-close").click()
    expect(page.locator("#outlook[data-problem]")).to_be_visible()
    send_fault("restart")
    expect(page.locator("#outlook[data-problem]")).to_have_count(0)


@pytest.mark.soak
@pytest.mark.parametrize("situation", ["slow motion", "paused clock", "reduced motion"])
def test_the_diagram_catches_up_before_the_tick(learner: Learner, situation: str) -> None:
    learner.page.emulate_media(reduced_motion="reduce" if situation == "reduced motion" else "no-preference")
    learner.open("internals")
    learner.set_clock("speed", speed=0.1)
    learner.create_pod()
    if situation == "paused clock":
        learner.set_clock("pause")
    tick = learner.tick()
    learner.set_clock("resume")
    learner.set_clock("speed", speed=1)
    assert tick.lags == []
    assert tick.waited < WAIT_MAX + LATE_TIMER


@pytest.mark.soak
def test_a_tick_waits_five_seconds_for_a_diagram_that_never_comes(learner: Learner) -> None:
    learner.stall_the_diagram()
    learner.create_pod()
    assert GIVES_UP_AFTER < learner.tick().waited < WAIT_MAX + LATE_TIMER


@pytest.mark.soak
@pytest.mark.parametrize("interruption", INTERRUPTIONS)
def test_a_tick_does_not_wait_for_a_diagram_that_cannot_be_watched(learner: Learner, interruption: str) -> None:
    learner.stall_the_diagram()
    learner.while_watching(INTERRUPTIONS[interruption])
    learner.create_pod()
    assert learner.tick().waited < GIVES_UP_AFTER
    expect(learner.page.locator("#step-explanation")).to_be_visible()
    learner.continues()


@pytest.mark.soak
def test_a_phone_has_the_result_in_the_lesson(learner: Learner) -> None:
    learner.stall_the_diagram()
    learner.page.set_viewport_size(PHONE)
    learner.page.locator('#pane-bar [data-pane-open="lesson"]').click()
    learner.create_pod()
    assert learner.tick().waited < GIVES_UP_AFTER
    expect(learner.page.locator("#step-explanation")).to_be_visible()


@pytest.mark.parametrize("script", ["location.reload()", "location.href = document.body.dataset.text"])
def test_the_grade_does_not_wait(learner: Learner, script: str) -> None:
    learner.stall_the_diagram()
    learner.while_watching(script)
    with learner.page.expect_navigation():
        learner.create_pod()
    assert 'data-standing="passed"' in learner.page.request.get(learner.url).text()
    learner.page.goto(learner.url)
    expect(learner.page.locator("#step-explanation")).to_be_visible()
    learner.continues()


@pytest.mark.soak
def test_a_held_response_swallows_no_hint_and_does_not_undo_a_skip(learner: Learner) -> None:
    learner.open("internals")
    learner.while_watching("document.getElementById('lab-hint').click()")
    learner.create_pod()
    expect(learner.page.locator(".hints")).to_contain_text("Use kubectl run.")
    assert learner.tick().lags == []

    learner.continues()
    learner.stall_the_diagram()
    following = str(int(learner.article.get_attribute("data-place")) + 1)
    learner.while_watching("document.getElementById('lab-on').click()")
    learner.create_pod()
    expect(learner.article).to_have_attribute("data-place", following)
    learner.page.wait_for_timeout(WAIT_MAX)
    assert learner.article.get_attribute("data-place") == following
    assert learner.page.locator("body").get_attribute("data-sequence") is None


def test_a_tick_waits_while_a_button_is_pressed(learner: Learner) -> None:
    learner.stall_the_diagram()
    learner.while_watching(PRESS_AND_RELEASE_THE_RESPONSE)
    learner.create_pod()
    expect(learner.page.locator("body")).to_have_attribute("data-kept-button", "true")
    learner.tick()
