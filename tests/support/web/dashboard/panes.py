"""Checks which panes a browser shows."""

from playwright.sync_api import Page, expect

from tests.support.web.dashboard.geometry import cut_off_labels, overlapping_panes

PANES = {"lesson": "#lab", "diagram": "#diagram", "inspector": "#side", "terminal": "#shell", "editor": "#editor"}


def expect_panes(page: Page, *names: str) -> None:
    """Exactly these panes are visible. None overlaps another, and no text around the diagram is cut off."""
    for name, selector in PANES.items():
        expect(page.locator(selector)).to_be_visible(visible=name in names)
    assert overlapping_panes(page) == []
    assert cut_off_labels(page, ".top, #pane-bar, #view, #lab, #side, #shell, #editor") == []
