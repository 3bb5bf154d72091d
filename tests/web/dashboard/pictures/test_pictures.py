"""Twenty states of the pages. Each is checked in the DOM, against a stored screenshot, and by axe-core.

Screenshots are stored at a third of their size, so the antialiasing of another browser version does not matter.
`pytest tests/web/dashboard/pictures/test_pictures.py -m "" --rewrite` stores those that differ.
Look at each before you commit it.
"""

import base64
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import combinations
from pathlib import Path

import pytest
from playwright.sync_api import Browser, BrowserContext, Page, expect

from tests.support.axe import violations
from tests.support.soak import sweep
from tests.support.web.dashboard.pictures.states import SIZES, STATES, Story, slug

KNOWN = Path(__file__).parent / "known"
SCALE = 3
TOLERANCE = 0.002  # the share of pixels that may differ: a few words
ATTEMPTS = 8  # the diagram is redrawn up to four times a second until it has settled
COMPARE = (Path(__file__).parent / "compare.js").read_text()


@pytest.fixture(scope="module")
def stories(request: pytest.FixtureRequest) -> dict[str, Story]:
    """Only those of the selected states. Each has the name of its first state, because the page shows that name."""
    cases = [item.callspec.params for item in request.session.items if item.originalname == "test_state_is_shown"]
    needed = {STATES[case["name"]].story for case in cases}
    return {name: state.story for name, state in STATES.items() if state.story in needed}


@pytest.fixture(scope="module")
def canvas(browser: Browser) -> Page:
    """An empty page that compares images."""
    return browser.new_page()


@pytest.fixture(scope="module")
def context(browser: Browser) -> Iterator[BrowserContext]:
    """Its pages share the scripts and styles that one of them has loaded."""
    with browser.new_context(reduced_motion="reduce") as created:
        yield created


@contextmanager
def new_page(context: BrowserContext, size: str, origin: str) -> Iterator[Page]:
    """Open a page that remembers no choice of an earlier one."""
    width, height, scheme = SIZES[size]
    with context.new_page() as page:
        storage = {"origin": origin.rstrip("/"), "storageTypes": "cookies,local_storage"}
        context.new_cdp_session(page).send("Storage.clearDataForOrigin", storage)
        page.set_viewport_size({"width": width, "height": height})
        page.emulate_media(color_scheme=scheme)
        yield page


def stored(name: str) -> str:
    """Return the stored screenshot of a state as a data URL, or an empty string if there is none."""
    file = KNOWN / f"{slug(name)}.webp"
    return f"data:image/webp;base64,{base64.b64encode(file.read_bytes()).decode()}" if file.exists() else ""


def screenshot(page: Page) -> str:
    options = {"format": "png", "optimizeForSpeed": True}
    return "data:image/png;base64," + page.context.new_cdp_session(page).send("Page.captureScreenshot", options)["data"]


@pytest.mark.parametrize("name", sweep(STATES, ["a node"]))
def test_state_is_shown(
    name: str,
    album: str,
    files: dict[Story, Path],
    context: BrowserContext,
    canvas: Page,
    rewrite: bool,
    tmp_path: Path,
) -> None:
    state = STATES[name]
    with new_page(context, state.size, album) as page:
        problems: list[str] = []
        page.on("pageerror", lambda error: problems.append(str(error)))
        page.goto(album + state.address.format(files[state.story].stem))
        expect(page.locator("#incidents[data-pending]")).to_have_count(0)
        for selector, expected in state.shows.items():
            if isinstance(expected, int):
                expect(page.locator(selector)).to_have_count(expected)
            else:
                expect(page.locator(selector).first).to_contain_text(expected)
        for _ in range(ATTEMPTS):
            images = {"seen": screenshot(page), "known": stored(name), "scale": SCALE}
            difference, _ = canvas.evaluate(COMPARE, images)
            if difference <= TOLERANCE:
                break
            page.wait_for_timeout(300)
        else:
            file = (KNOWN if rewrite else tmp_path) / f"{slug(name)}.webp"
            file.parent.mkdir(exist_ok=True)
            file.write_bytes(base64.b64decode(canvas.evaluate(COMPARE, images | {"keep": True})[1].partition(",")[2]))
            assert rewrite, f"{difference:.2%} of the pixels differ from the stored screenshot: see {file}"
        problems += violations(page)
    assert not problems, "\n".join(problems)


@pytest.mark.soak
def test_no_state_can_pass_for_another(canvas: Page) -> None:
    """Twice the tolerance, because a page that lies between two screenshots would otherwise match both."""
    distances = {
        (one, other): canvas.evaluate(COMPARE, {"seen": stored(one), "known": stored(other), "scale": 1})[0]
        for one, other in combinations(STATES, 2)
        if STATES[one].size == STATES[other].size
    }
    assert distances["at rest", "a node lost"] < 1
    assert {pair: distance for pair, distance in distances.items() if distance <= 2 * TOLERANCE} == {}


@pytest.mark.soak
@pytest.mark.parametrize("size", SIZES)
def test_blank_page_passes_for_no_state(size: str, album: str, context: BrowserContext, canvas: Page) -> None:
    with new_page(context, size, album) as page:
        page.goto(f"{album}labs/")
        page.evaluate("document.body.replaceChildren()")
        blank = screenshot(page)
    for name in (name for name, state in STATES.items() if state.size == size):
        assert 2 * TOLERANCE < canvas.evaluate(COMPARE, {"seen": blank, "known": stored(name), "scale": SCALE})[0] < 1


def test_every_stored_screenshot_belongs_to_a_state() -> None:
    assert {path.name for path in KNOWN.iterdir()} == {f"{slug(name)}.webp" for name in STATES}
