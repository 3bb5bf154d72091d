"""No pane overlaps another and no label is cut off in the steps of the built-in labs, at each viewport.

One test checks the first step with each combination of cluster shape, layout and level. On the same pages, axe-core checks
one step of each kind. Another test checks every step. `make check` opens one lab.
"""

from collections.abc import Callable, Iterable, Iterator

import pytest
import requests
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, ViewportSize, expect

from core.lib.kube.objects import is_true
from core.teaching.drills.steps import DRILL_STEPS
from core.teaching.exercise_format.loading.registry import builtin_folders
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps import KINDS
from tests.support.machine import ClusterClient, Machine, eventually
from tests.support.soak import sweep
from tests.support.teaching.labs.catalog import shared_lab
from tests.support.teaching.labs.column import go_on
from tests.support.web.dashboard.geometry import VIEWPORTS, cut_off_labels, overlapping_panes
from tests.support.web.dashboard.panes import visible_controls

LABS = {lab.name: lab for lab in map(shared_lab, builtin_folders())}
MATRICES = ("connections", "permissions")
# Checked in test_aloud.py, and `experiment` in tests/web/dashboard/pictures/test_aloud.py.
NOT_IN_BUILT_IN_LABS = {"write", "resilience", "experiment", *(kind.kind for kind in DRILL_STEPS)}
SMALL_LAPTOP: ViewportSize = {"width": 1366, "height": 650}
PICTURE = ":is(#drawing, #application > [data-scrolls], #matrix):visible"
WHILE_PAUSED = ("Resume the clock", "Step")  # they appear only because `start` pauses the cluster
REDRAWS_MAX = 100  # a busy server can take many frames to send what a step draws
REDRAWN = "() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))"


def combinations(lab: Lab) -> dict[object, int]:
    """Map each combination in a lab to its first step. The layout `editor` counts only once."""
    found = dict[object, int]()
    for index, step in enumerate(lab.steps):
        layout, level = step.presentation.layout, step.presentation.level
        found.setdefault(
            layout if layout == "editor" else (lab.beginning.members, lab.beginning.workers, layout, level), index
        )
    return found


def chosen_steps() -> dict[str, list[int]]:
    """Map lab names to the indexes of the steps to check. Starting a lab is slow, so prefer labs with many combinations."""
    seen, chosen = set[object](), dict[str, list[int]]()
    for lab in sorted(LABS.values(), key=lambda lab: -len(combinations(lab))):
        if indexes := [index for combination, index in combinations(lab).items() if combination not in seen]:
            chosen[lab.name] = indexes
        seen.update(combinations(lab))
    return chosen


def steps_for_axe(chosen: dict[str, list[int]]) -> dict[str, list[int]]:
    """Map lab names to the indexes of one step of each kind. Prefer the steps and labs that are opened anyway."""
    steps = [(name, index) for name, indexes in chosen.items() for index in indexes]
    steps += [(name, index) for name in (*chosen, *LABS) for index in range(len(LABS[name].steps))]
    missing = KINDS.keys() - NOT_IN_BUILT_IN_LABS
    found = dict[str, list[int]]()
    for name, index in steps:
        if (kind := LABS[name].steps[index].kind) in missing:
            missing.remove(kind)
            found.setdefault(name, []).append(index)
    assert not missing, f"no lab has a step of these kinds: {missing}"
    return found


CHOSEN = chosen_steps()
FOR_AXE = steps_for_axe(CHOSEN)


@pytest.fixture(scope="module")
def page(empty_machine: Machine, browser: Browser) -> Iterator[Page]:
    with browser.new_page(viewport=VIEWPORTS["laptop"], reduced_motion="reduce") as opened:
        yield opened


def ready_nodes(cluster: ClusterClient) -> int:
    return sum(is_true(node, "Ready") for node in cluster.get("/api/v1/nodes").get("items", []))


def start(machine: Machine, lab: Lab, skipped: int) -> str:
    """Start a run, skip its first steps, and pause its cluster when the Pods are ready. Return the URL of its page."""
    home = f"http://127.0.0.1:{machine.port}"
    with requests.Session() as session:
        session.headers["X-CSRFToken"] = session.get(f"{home}/labs/").cookies["csrftoken"]
        path = session.post(f"{home}/labs/{lab.name}/", allow_redirects=False).headers["Location"]
        cluster = machine.cluster(path.split("/")[2])
        machine.control("POST", f"/{cluster.name}/clock/speed", speed=10)
        replicas = sum(obj.get("spec", {}).get("replicas", 0) for obj in lab.beginning.objects)
        nodes = lab.beginning.workers + (lab.beginning.members if lab.beginning.layout == "kubeadm" else 0)
        if "apiserver/" in lab.steps[0].expected_failures:  # the first set-up leaves no API to ask
            session.get(home + path).raise_for_status()
        else:
            eventually(lambda: ready_nodes(cluster) == nodes, every=0.3)
            eventually(lambda: len(cluster.ready_pods()) >= replicas, every=0.3)
        if lab.steps[skipped].presentation.level == "traffic":  # the map is empty until requests have been counted
            eventually(
                lambda: session.get(f"{home}/clusters/{cluster.name}/snapshot.json").json()["traffic"], every=0.3
            )
        requests.post(f"{home}/api/clusters/{cluster.name}/clock/pause", json={}, timeout=30).raise_for_status()
        for _ in range(skipped):
            session.post(f"{home}{path}do/on", allow_redirects=False).raise_for_status()
    return home + path


def layout_problems(page: Page) -> list[str]:
    return overlapping_panes(page) + cut_off_labels(page)


def accessibility_problems(page: Page) -> list[str]:
    return [str(violation) for violation in Axe().run(page).response["violations"]]


def lasting_problems(page: Page, find: Callable[[Page], Iterable[str]] = layout_problems) -> list[str]:
    """The page takes a few frames to follow a new size or step. Return the problems that remain after that."""
    for _ in range(REDRAWS_MAX):
        page.evaluate(REDRAWN)
        if not (problems := list(find(page))):
            break
    return problems


def problems_at(page: Page, viewport: str) -> Iterator[str]:
    """Check the page as the step arranges it. A phone shows one pane at a time, so check the lesson and the diagram."""
    page.set_viewport_size(VIEWPORTS[viewport])
    for pane in ("diagram", "lesson") if viewport == "phone" else ("",):
        if pane:
            page.locator(f"#pane-bar [data-pane-open={pane}]").click()
        yield from (f"{viewport}: {problem}" for problem in lasting_problems(page))


def problems_in_a_low_window(page: Page) -> Iterator[str]:
    """Check that the picture and the terminal both have room, and that the editor does not hide the picture."""
    if page.locator("#editor").is_visible() and not page.locator("[data-code]").count():
        expect(page.locator("#diagram")).to_be_visible()
    if page.locator("#shell").is_visible() and page.locator("#diagram").is_visible():
        expect(page.locator("#shell .xterm-rows > div").nth(11)).to_be_in_viewport(ratio=0.9)
        if (height := page.locator(PICTURE).evaluate("(picture) => picture.clientHeight")) < 250:
            yield f"the picture is {height} pixels high"
    expect(page.locator("#manifest-editor textarea:visible")).to_have_count(0)  # until the editor has loaded
    controls = visible_controls(page, outside="#stage, .prose, .question")
    controls = [name for name in controls if name not in WHILE_PAUSED]
    if len(controls) > 12:
        yield f"too many controls besides the step's text and answers: {controls}"


def check_steps(page: Page, machine: Machine, lab: Lab, measured: list[int], for_axe: list[int]) -> None:
    """Check the layout and the accessibility of the steps with these indexes."""
    problems = []
    indexes = measured + for_axe
    first, last = min(indexes), max(indexes)
    page.goto(start(machine, lab, skipped=first))
    expect(page.locator("body")).to_have_attribute("data-link", "live")
    expect(page.locator("#stage svg [data-inspect], #matrix td, #application-notes:not(:empty)").first).to_be_attached()
    for index, step in enumerate(lab.steps[first : last + 1], first):
        if index > first:
            go_on(page)
        expect(page.locator("#lab h3").first).to_have_text(step.title)
        if index in for_axe:
            expect(page.locator("#program-editor .cm-content")).to_have_count(page.locator("[data-code]").count())
            problems += [f"{step.title}: {problem}" for problem in lasting_problems(page, accessibility_problems)]
        if index in measured:
            expect(page.locator("body")).to_have_attribute(
                "data-level", step.presentation.level.replace("objects", "application")
            )
            if step.presentation.level in MATRICES:
                expect(page.locator("#matrix td").first).to_be_attached()
            if step.presentation.level == "application" and page.locator("#application").is_visible():
                expect(page.locator(".app-card, #application-notes:not(:empty)").first).to_be_attached()
            page.set_viewport_size(SMALL_LAPTOP)
            problems += [f"{step.title}: {problem}" for problem in lasting_problems(page, problems_in_a_low_window)]
            problems += [
                f"{step.title}: {problem}" for viewport in VIEWPORTS for problem in problems_at(page, viewport)
            ]
            page.set_viewport_size(VIEWPORTS["laptop"])
    page.goto("about:blank")
    machine.delete_clusters()
    assert not problems, "\n".join(problems)


@pytest.mark.parametrize("name", sweep(CHOSEN | FOR_AXE, ["nobody-overwrites-me"]))
def test_steps_fit_each_viewport_and_are_accessible(page: Page, empty_machine: Machine, name: str) -> None:
    check_steps(page, empty_machine, LABS[name], CHOSEN.get(name, []), FOR_AXE.get(name, []))


@pytest.mark.soak
@pytest.mark.parametrize("name", LABS)
def test_every_step_fits_each_viewport(page: Page, empty_machine: Machine, name: str) -> None:
    lab = LABS[name]
    check_steps(page, empty_machine, lab, measured=list(range(len(lab.steps))), for_axe=[])


@pytest.mark.soak
def test_a_step_offers_its_manifest_only_while_the_editor_does_not_show_it(page: Page, empty_machine: Machine) -> None:
    lab = LABS["the-gatekeepers"]
    page.goto(start(empty_machine, lab, skipped=[step.id for step in lab.steps].index("Five lines")))
    link = page.get_by_role("link", name="Open in the editor")
    expect(page.locator("#manifest-editor .cm-content")).to_contain_text("small")
    expect(page.get_by_role("button", name="Close the editor")).to_be_hidden()
    page.locator("#menu > summary").press("Enter")
    page.get_by_role("button", name="Show all controls").press("Enter")
    for _ in range(2):
        expect(page.locator("#manifest-editor .cm-content")).to_contain_text("small")
        expect(link).to_be_hidden()
        page.get_by_role("button", name="Close the editor").click()
        link.click()
    page.set_viewport_size(VIEWPORTS["phone"])
    page.locator("#pane-bar [data-pane-open=lesson]").click()
    expect(link).to_be_visible()
    page.set_viewport_size(VIEWPORTS["laptop"])
    page.locator("#all-controls").dispatch_event("click")  # the shared page would remember the choice
    page.goto("about:blank")
    empty_machine.delete_clusters()


@pytest.mark.soak
def test_editor_diagram_and_dialog_fit_a_small_laptop_in_german(browser: Browser, empty_machine: Machine) -> None:
    lab = LABS["basics-probes"]
    with browser.new_page(viewport=SMALL_LAPTOP, locale="de", reduced_motion="reduce") as page:
        page.goto(start(empty_machine, lab, skipped=[step.id for step in lab.steps].index("readiness")))
        expect(page.locator("#manifest-editor .cm-content")).to_be_visible()
        expect(page.locator(".app-card").first).to_be_visible()
        expect(page.locator("#application svg").first).to_be_in_viewport(ratio=1)
        assert lasting_problems(page) == []
        page.locator("#lab-ask-supply").press("Enter")
        expect(page.locator("#supply-dialog")).to_be_in_viewport(ratio=1)
        expect(page.locator("#supply-dialog")).not_to_contain_text("The ")
        assert Axe().run(page).response["violations"] == []
        page.keyboard.press("Tab")
        expect(page.locator("#lab-supply")).to_be_focused()
        page.keyboard.press("Escape")
        expect(page.locator("#lab-ask-supply")).to_be_focused()
    empty_machine.delete_clusters()


@pytest.mark.soak
def test_another_level_or_all_controls_bring_back_what_a_lab_omits(page: Page, empty_machine: Machine) -> None:
    page.goto(start(empty_machine, LABS["basics-pods"], skipped=0))
    member = page.locator('#picture [data-inspect="member/etcd-0"]').first
    expect(page.locator('#picture [data-inspect="node/worker-1"]')).to_be_visible()
    expect(member).to_have_count(0)
    for count in (1, 0):
        page.locator("#all-controls").dispatch_event("click")
        expect(member).to_have_count(count)
    page.goto(f"{page.url.partition('?')[0]}?level=overview")
    expect(member).to_have_count(1)
    page.goto("about:blank")
    empty_machine.delete_clusters()
