"""Reaches a button that a menu holds."""

from collections.abc import Callable

from playwright.sync_api import Locator, Page


def revealed(button: Locator, press: Callable[[Locator], object] = Locator.click) -> Locator:
    """Open the menus that hold `button`, and return the button."""
    button.wait_for(state="attached")
    summary = button.locator("xpath=ancestor::details[not(@open)]/summary")
    for _ in range(button.locator("xpath=ancestor::details").count()):
        if summary.count():  # opening a menu can close its submenus
            press(summary.first)
    return button


def action(panel: Locator, name: str) -> Locator:
    """Return the panel's button with this name, after opening its menu."""
    return revealed(panel.get_by_role("button", name=name, include_hidden=True).first)


def from_menu(page: Page, name: str) -> Locator:
    """Open the page's menu and the submenu that is needed, and return the button or link with this text."""
    return revealed(page.locator("#menu").get_by_text(name, exact=True))


def choose_level(page: Page, level: str, press: Callable[[Locator], object] = Locator.click) -> None:
    """Select a view. For `overview` and `internals`, select the Cluster view and zoom."""
    move = {"overview": "out", "internals": "in"}.get(level)
    press(revealed(page.locator(f"#levels [value={'components' if move else level}]"), press))
    if move:
        press(revealed(page.locator(f"#zoom [data-move={move}]"), press))
    if page.locator("#menu[open]").count():
        press(page.locator("#menu > summary"))
