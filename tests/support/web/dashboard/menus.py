"""Reaches a button that a menu holds."""

from collections.abc import Callable

from playwright.sync_api import Locator


def revealed(button: Locator, press: Callable[[Locator], object] = Locator.click) -> Locator:
    """Open the menu that holds `button`, if there is one, and return the button."""
    button.wait_for(state="attached")
    summary = button.locator("xpath=ancestor::details[not(@open)]/summary")
    if summary.count():
        press(summary)
    return button


def action(panel: Locator, name: str) -> Locator:
    """Return the panel's button with this name, after opening its menu."""
    return revealed(panel.get_by_role("button", name=name, include_hidden=True).first)
