"""Checks which panes a browser shows."""

from playwright.sync_api import Page, expect

from tests.support.web.dashboard.geometry import cut_off_labels, overlapping_panes

PANES = {"lesson": "#lab", "diagram": "#diagram", "inspector": "#side", "terminal": "#shell", "editor": "#editor"}
CONTROLS = "a[href], button, summary, input, select, textarea, [role=button], [role=tab], [role=slider]"
_VISIBLE = """(all, outside) => all
  .filter((each) => each.checkVisibility({ visibilityProperty: true }) && !each.closest(outside))
  .filter((each) => !each.matches("[role=toolbar] > :not([aria-current])"))
  .filter((each) => each.getBoundingClientRect().top < innerHeight)
  .map((each) => (each.ariaLabel ?? each.textContent).trim())"""


def expect_panes(page: Page, *names: str) -> None:
    """Exactly these panes are visible. None overlaps another, and no text around the diagram is cut off."""
    for name, selector in PANES.items():
        expect(page.locator(selector)).to_be_visible(visible=name in names)
    assert overlapping_panes(page) == []
    assert cut_off_labels(page, ".top, #pane-bar, #lab, #side, #shell, #editor, #browser") == []


def visible_controls(page: Page, outside: str = "#stage") -> list[str]:
    """Return the names of the controls in the window, including disabled ones and links in text.

    The bar of a lab's steps counts once, like a slider: it sets one value, and has one tab stop.
    """
    names: list[str] = page.locator(CONTROLS).evaluate_all(_VISIBLE, outside)
    return names
