"""Records what the diagram shows at the instant at which the lesson ticks a goal."""

from pathlib import Path
from typing import NamedTuple

from playwright.sync_api import Page

WAIT_MAX = 5000  # milliseconds
GIVES_UP_AFTER = 4700


class Tick(NamedTuple):
    """`waited` is the time since the server first reported the goal, and `lags` names what the diagram had yet to draw."""

    goal: str
    waited: float
    lags: list[str]
    diagram: str


class TickObserver:
    """Create it before the page loads."""

    def __init__(self, page: Page) -> None:
        self.page = page
        page.add_init_script(path=Path(__file__).with_suffix(".js"))

    def all(self) -> list[Tick]:
        return [Tick(**each) for each in self.page.evaluate("window.ticks")]

    def early(self) -> list[tuple[str, list[str]]]:
        """Return the ticks that came before the diagram, although they could have waited longer."""
        return [(tick.goal, tick.lags) for tick in self.all() if tick.lags and tick.waited < GIVES_UP_AFTER]
