"""Twenty states of the pages at four sizes, held against how each was when somebody last looked at it.

What is kept is small: enough to see that something moved, vanished or changed its colour, and too little for a browser's
next version to matter. `pytest tests/dashboard/pictures --rewrite` writes those that differ: look at each.
At one of the sizes, in turn, axe-core judges the page, too.
"""

import base64
from itertools import cycle
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.axe import violations
from tests.dashboard.pictures.states import STATES, Story, slug

pytestmark = pytest.mark.slow

KNOWN = Path(__file__).parent / "known"
SIZES = {
    # name → width, height, scheme
    "laptop": (1280, 800, "light"),
    "screen": (1920, 1080, "dark"),
    "projector": (3840, 2160, "light"),
    "phone": (390, 844, "dark"),
}
JUDGED = dict(zip(STATES, cycle(("laptop", "screen", "phone"))))
SMALL = 3  # pixels become one
REST = "() => new Promise((done) => setTimeout(done, 500))"  # a heavy picture is drawn anew four times a second
LOOKS = 4  # on a busy machine the first may still be of the size before
TOLERANCE = 0.03  # of a picture may be others: letters of another version, a line more of the story

COMPARE = (Path(__file__).parent / "compare.js").read_text()


@pytest.fixture(scope="module")
def stories() -> dict[str, Story]:
    return {name: state.story for name, state in STATES.items()}


@pytest.fixture(scope="module")
def judge(browser: Browser) -> Page:
    """An empty page in which pictures are compared."""
    return browser.new_page()


@pytest.mark.parametrize("name", STATES)
def test_looks_as_it_did(
    name: str, album: str, files: dict[Story, Path], browser: Browser, judge: Page, rewrite: bool, tmp_path: Path
) -> None:
    state = STATES[name]
    page = browser.new_page(reduced_motion="reduce")
    page.add_init_script("localStorage.setItem('cluster-viz.pointers', 'yes')")
    problems: list[str] = []
    page.on("pageerror", lambda error: problems.append(str(error)))
    page.goto(album + state.address.format(files[state.story].stem))
    expect(page.locator(state.sign).first).to_be_visible()
    page.wait_for_load_state("networkidle")
    changed, camera = {}, page.context.new_cdp_session(page)
    for size in SIZES:
        show(page, size)
        file = KNOWN / slug(name) / f"{size}.webp"
        known = url("webp", file.read_bytes()) if file.exists() else ""
        for _ in range(LOOKS):
            seen = camera.send("Page.captureScreenshot", {"format": "jpeg", "quality": 90})["data"]  # PNG takes seconds
            others, small = judge.evaluate(COMPARE, [f"data:image/jpeg;base64,{seen}", known, SMALL, TOLERANCE])
            if others <= TOLERANCE:
                break
            page.evaluate(REST)
        if others > TOLERANCE:
            file = file if rewrite else tmp_path / f"{size}.webp"
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(base64.b64decode(small.partition(",")[2]))
            changed[str(file)] = f"{others:.1%}"
    show(page, JUDGED[name])  # last: axe holds the page up, which then takes its server for silent
    problems += violations(page)
    page.close()
    assert not problems, "\n".join(problems)
    assert rewrite or not changed, f"other than it was; now {changed}"


def show(page: Page, size: str) -> None:
    """At one of SIZES, and at rest."""
    width, height, scheme = SIZES[size]
    page.emulate_media(color_scheme="dark" if scheme == "dark" else "light", reduced_motion="reduce")
    page.set_viewport_size({"width": width, "height": height})
    page.evaluate(REST)
    expect(page.get_by_text("server is silent").first).to_be_hidden()


def url(kind: str, picture: bytes) -> str:
    """A picture as an address that a page can open."""
    return f"data:image/{kind};base64,{base64.b64encode(picture).decode()}"


def test_no_picture_is_kept_of_what_nobody_looks_at() -> None:
    assert {path.name for path in KNOWN.iterdir()} == set(map(slug, STATES))
    assert {path.name for path in KNOWN.glob("*/*")} == {f"{size}.webp" for size in SIZES}
