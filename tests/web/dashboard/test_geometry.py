"""The checks of geometry.py find each fault that is planted, and nothing else."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from tests.support.web.dashboard.geometry import crossed_labels, cut_off_labels, out_of_sight, overlapping_panes

LONG = "a label that is much too long for the box that it is in"
NARROW = "width: 80px; white-space: nowrap"
CARD = '<rect x="10" y="10" width="120" height="30" fill="white" />'


def svg(content: str) -> str:
    return f'<svg width="600" height="100">{content}</svg>'


LABELS = {
    # case → markup, and what the one message says
    "ellipsis": (f'<p style="{NARROW}; overflow: hidden; text-overflow: ellipsis">{LONG}</p>', "is clipped by p"),
    "clipped by an ancestor": (f'<div style="{NARROW}; overflow: clip"><p><b>{LONG}</b></p></div>', "clipped by div"),
    "clipped lines": (f'<p style="width: 80px; height: 20px; overflow: hidden">{LONG}</p>', "is clipped by p"),
    "scrolls the other way": (f'<p style="{NARROW}; overflow: hidden auto">{LONG}</p>', "is clipped by p"),
    "clipped scroller": (
        f'<div style="{NARROW}; overflow: hidden"><p style="width: 200px; overflow: auto">{LONG}</p></div>',
        "is clipped by div",
    ),
    "beyond the window": (f'<p style="position: fixed; right: -40px">{LONG}</p>', "is clipped by the window"),
    "truncated": (svg('<text x="10" y="30">kube-contr…</text>'), "is truncated"),
    "overlap": (svg('<text x="10" y="30">worker-1</text><text x="40" y="33">Ready</text>'), 'overlaps "Ready"'),
    "out of its box": (svg(f'<g>{CARD}<g><text x="20" y="30">{LONG}</text></g></g>'), "leaves its box"),
    "out of the drawing": (svg(f'<text x="500" y="30">{LONG}</text>'), "leaves its pane"),
    "out of the pane": (
        f'<div style="width: 100px; overflow: hidden">{svg(f"<text x=10 y=30>{LONG}</text>")}</div>',
        "leaves its pane",
    ),
}
READABLE = f"""
<p style="width: 80px">{LONG}</p>
<div style="width: 100px; overflow: hidden"><p style="{NARROW}; overflow: auto">{LONG}</p></div>
<p hidden style="{NARROW}; overflow: hidden">{LONG}</p>
<p style="position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%)">{LONG}</p>
{svg(f'{CARD}<text x="20" y="30">web</text><text x="20" y="60">one line</text><text x="20" y="76">the next</text>')}
"""


@pytest.fixture(scope="module")
def blank(browser: Browser) -> Iterator[Page]:
    with browser.new_page(viewport={"width": 800, "height": 600}) as page:
        yield page


@pytest.mark.parametrize("case", LABELS)
def test_cut_off_label_is_found(blank: Page, case: str) -> None:
    markup, message = LABELS[case]
    blank.set_content(f"<!DOCTYPE html>{READABLE}{markup}")
    [problem] = cut_off_labels(blank)
    assert message in problem


def test_readable_labels_pass_and_a_wrong_selector_does_not(blank: Page) -> None:
    blank.set_content(f"<!DOCTYPE html>{READABLE}")
    assert cut_off_labels(blank) == []
    assert cut_off_labels(blank, "#missing") == ["nothing matches #missing"]


@pytest.mark.parametrize(
    ("left", "problems"), [(400, []), (390, ["#diagram overlaps #side"]), (410, ["#side leaves the window"])]
)
def test_overlapping_pane_is_found(blank: Page, left: int, problems: list[str]) -> None:
    box = "position: fixed; top: 0; width: 400px; height: 300px"
    blank.set_content(
        f'<!DOCTYPE html><div id="diagram" style="{box}; left: 0"></div><div id="shell" style="{box}" hidden></div>'
        f'<div id="side" style="{box}; left: {left}px"></div>'
    )
    assert overlapping_panes(blank) == problems


def test_line_through_a_label_is_found(blank: Page) -> None:
    texts = "".join(f'<text x="10" y="{y}">{text}</text>' for y, text in ((20, "wire"), (50, "paint"), (80, "free")))
    drawing = svg(texts + '<path class="wire" d="M0 15H90" />')
    blank.set_content(f'<!DOCTYPE html><canvas id="overlay" style="position: absolute"></canvas>{drawing}')
    blank.evaluate("overlay.getContext('2d').fillRect(0, 44, 90, 2)")
    assert crossed_labels(blank, "body") == ['a line crosses "wire" in body', 'a line crosses "paint" in body']


def test_subject_out_of_sight_is_found(blank: Page) -> None:
    blank.set_content(
        '<!DOCTYPE html><div id="drawing" style="height: 200px; overflow: auto"><p data-inspect="seen">a</p>'
        '<p class="pod bad" data-contains="grouped">b</p><p class="pod ok" data-contains="folded">c</p>'
        '<p data-inspect="below" style="margin-top: 300px">d</p></div>'
    )
    assert out_of_sight(blank, ["seen", "grouped", "folded", "below", "absent"]) == ["folded", "below", "absent"]
