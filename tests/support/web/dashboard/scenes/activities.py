"""A scene for the layout of each activity. The terminal and the exercises need a real instance."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from playwright.sync_api import Browser, Page, ViewportSize, expect

from tests.support.machine import Machine
from tests.support.manual_pictures.teaching import drill, post, run_command
from tests.support.teaching.labs.column import go_on
from tests.support.web.dashboard.menus import revealed
from tests.support.web.dashboard.scenes.sheet import REDRAWN

SMALL_LAPTOP: ViewportSize = {"width": 1366, "height": 650}
PROJECTOR: ViewportSize = {"width": 1280, "height": 720}
TABLET: ViewportSize = {"width": 820, "height": 1100}
MEASURING = 240_000  # milliseconds for a game day's run on a busy machine


def exploring(page: Page) -> None:
    page.goto(post(page, "/labs/when-a-node-dies/").removesuffix("lab/"))
    expect(page.locator("#picture [data-inspect^='pod/default/'] [data-pod-state=ready]")).to_have_count(6)
    page.locator('#picture [data-inspect="node/worker-2"]').first.press("x")
    expect(page.locator("#outlook[data-problem]")).to_be_visible()


def first_lab(page: Page) -> None:
    page.goto(post(page, "/labs/basics-pods/"))
    expect(page.locator('#picture [data-inspect="node/worker-2"]')).to_be_visible()
    run_command(page, "kubectl get nodes", "worker-2")


def lab_on_a_tablet(page: Page) -> None:
    page.set_viewport_size(TABLET)
    first_lab(page)


def lab_with_inspector(page: Page) -> None:
    url = post(page, "/labs/operations-cascading-failures/")
    for _ in range(2):
        post(page, f"{url}do/on")
    page.goto(url)
    page.locator('#application [data-inspect="service/default/storefront"]').first.press("Enter", timeout=MEASURING)
    expect(page.locator("#inspector h2")).to_contain_text("storefront")


def lab_with_a_part(page: Page) -> None:
    page.goto(post(page, "/labs/why-three/"))
    expect(page.locator("#picture .lane")).to_have_count(3)
    if page.locator("#shell").is_hidden():
        page.keyboard.press("`")
    run_command(page, "kubectl get namespaces", "kube-system")


def lab_with_a_puzzle(page: Page) -> None:
    """The step shows an overload, and hides that the autoscaler is at its maximum."""
    url = post(page, "/labs/operations-resources/")
    page.goto(url)
    revealed(page.locator('[data-clock][data-speed="10"]')).click()
    title = page.locator("#lab article h3")
    while (before := title.inner_text()) != "Challenge: survive a sale":
        if before == "Create an autoscaler":
            run_command(page, "kubectl autoscale deployment catalog --cpu-percent=50 --max=4", "autoscaled")
            expect(page.locator("#part")).to_contain_text("3 ready")
        go_on(page)
        expect(title).not_to_have_text(before)
    expect(page.locator(".measurement")).to_contain_text("of 700 requests/s")


def exam(page: Page) -> None:
    """In German, with the dark theme."""
    page.emulate_media(color_scheme="dark")
    page.set_extra_http_headers({"Accept-Language": "de"})
    url = post(page, "/exams/cka-short/", seed="1")
    page.goto(post(page, f"{url}tasks/1"))
    expect(page.locator("#shell .xterm-rows")).to_contain_text("$")


def game_day(page: Page) -> None:
    """The result of a second run, with an autoscaler."""
    page.set_viewport_size(PROJECTOR)
    url = post(page, "/labs/traffic-spike/")
    post(page, f"{url}do/on")
    page.goto(f"{url}?big=yes")
    run_experiment(page)
    page.locator("#rewind").click()
    expect(page.locator("#start-experiment")).to_be_visible()
    run_command(page, "kubectl autoscale deployment api --min=2 --max=8 --cpu-percent=50", "autoscaled")
    run_experiment(page)


def run_experiment(page: Page) -> None:
    page.locator("#start-experiment").click()
    page.locator("#skip-experiment").click()
    expect(page.locator("#experiment h4 [role=status]")).to_be_visible(timeout=MEASURING)


def demo(page: Page) -> None:
    page.set_viewport_size(PROJECTOR)
    page.goto(post(page, "/scripts/election/"))
    expect(page.locator("#picture .member.leader")).to_be_visible()


ACTIVITIES: dict[str, Callable[[Page], None]] = {
    "exploring": exploring,
    "first-lab": first_lab,
    "lab-on-a-tablet": lab_on_a_tablet,
    "lab-with-inspector": lab_with_inspector,
    "lab-with-a-part": lab_with_a_part,
    "lab-with-a-puzzle": lab_with_a_puzzle,
    "drill": drill,
    "exam": exam,
    "game-day": game_day,
    "demo": demo,
}


@contextmanager
def started(browser: Browser, machine: Machine, name: str) -> Iterator[Page]:
    origin = f"http://127.0.0.1:{machine.port}"
    problems: list[Exception] = []
    try:
        with browser.new_page(base_url=origin, viewport=SMALL_LAPTOP, reduced_motion="reduce") as page:
            page.on("pageerror", lambda error: problems.append(error))
            page.goto("/labs/")
            ACTIVITIES[name](page)
            page.evaluate(REDRAWN)
            yield page
    finally:
        machine.delete_clusters()
    assert not problems
