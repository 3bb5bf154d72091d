"""The entries of the editor's list."""

from dataclasses import dataclass, field

from core.lib.language import marked

PROVING = "proving"
STATES = {
    "proven": (marked("Proven"), "ok"),
    "failed": (marked("Failed"), "bad"),
    "not_reached": (marked("Not reached"), "gone"),
    "not_proven": (marked("Not proven"), "wait"),
    PROVING: (marked("Proving…"), "gone"),
}
"""The word and the tone for each state of a part's proof."""


@dataclass(slots=True)
class Entry:
    """A part, or anything else that a kind of exercise lists. The page fills in the proof of the part `key`."""

    key: str
    title: str
    number: int | None = None
    state: str = ""
    problems: list[str] = field(default_factory=list)

    @property
    def word(self) -> str:
        """The state as a `marked` text."""
        return STATES[self.state][0] if self.state else ""

    @property
    def tone(self) -> str:
        """The color of the state."""
        return STATES[self.state][1] if self.state else "gone"
