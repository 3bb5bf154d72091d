"""Finds panes that overlap and labels that are cut off, on a page that is open in a browser."""

from pathlib import Path

from playwright.sync_api import Page, ViewportSize

VIEWPORTS: dict[str, ViewportSize] = {
    "laptop": {"width": 1280, "height": 800},
    "desktop": {"width": 1920, "height": 1080},
    "phone": {"width": 390, "height": 844},
}
_SCRIPT = Path(__file__).with_suffix(".js").read_text()
_SMALL_TEXT = (Path(__file__).parents[3] / "web/dashboard/small_text.js").read_text()
SMALLEST_TEXT = 0.022  # of the window's height, as docs/reference/dashboard.md promises


def overlapping_panes(page: Page) -> list[str]:
    """Return a message for each visible pane or bar that overlaps another, or that leaves the window."""
    return _run(page, "overlappingPanes()")


def cut_off_labels(page: Page, within: str = "body") -> list[str]:
    """Return a message for each visible text in the elements `within` that cannot be read in full.

    HTML text is cut off if an ancestor clips it and cannot be scrolled. SVG text is cut off if it ends in an ellipsis
    that shortens it, overlaps other text, or leaves its box or its drawing. The terminal and the code editors, which
    scroll in their own way, are not checked. Use it on a diagram that is not zoomed in.
    """
    return _run(page, "cutOffLabels(within)", within)


def crossed_labels(page: Page, within: str) -> list[str]:
    """Return a message for each SVG text in `within` that a link, or something that a canvas paints, runs through."""
    return _run(page, "crossedLabels(within)", within)


def out_of_sight(page: Page, subjects: list[str]) -> list[str]:
    """Return the subjects that have no card in the visible part of the diagram, alone or in an unhealthy group."""
    return _run(page, "outOfSight(within.split(' ').filter(Boolean))", " ".join(subjects))


def small_text(page: Page) -> list[str]:
    """Return a message for each visible text that is too small for a projector."""
    assert page.viewport_size
    return list(page.evaluate(_SMALL_TEXT, SMALLEST_TEXT * page.viewport_size["height"]))


def scrolling_views(page: Page) -> list[str]:
    """Return a message for each view of the diagram that does not fit into its pane."""
    return _run(page, "scrollingViews()")


def _run(page: Page, call: str, within: str = "") -> list[str]:
    problems: list[str] = page.evaluate(
        f"async (within) => {{ {_SCRIPT}\nawait document.fonts.ready; return {call}; }}", within
    )
    return problems
