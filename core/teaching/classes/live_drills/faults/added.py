"""Reads the faults that an instructor has added to a live drill."""

from dataclasses import dataclass

from core.models import LiveDrill
from core.teaching.classes.faults.choices import FaultChoice


@dataclass(frozen=True, slots=True)
class AddedFault:
    """An entry of `LiveDrill.faults`. It starts `seconds` after the live drill, and lasts for `duration` seconds."""

    key: str
    verb: str
    target: str
    seconds: float
    duration: float
    is_hidden: bool
    rate: int = 0

    @property
    def choice(self) -> FaultChoice:
        """What the instructor chose from the list."""
        return FaultChoice(self.verb, self.target, self.rate)

    @property
    def title(self) -> str:
        """What it does, in the reader's language."""
        return self.choice.title


def added_faults(live: LiveDrill) -> list[AddedFault]:
    """Return all faults, oldest first, except those that had not started when the live drill ended.

    Students and the projector must not see the hidden ones before the debrief.
    """
    faults = [AddedFault(**stored) for stored in live.faults]
    return [fault for fault in faults if live.seconds is None or fault.seconds <= live.seconds]


def announced(live: LiveDrill, now: float) -> list[AddedFault]:
    """Return the faults that are not hidden and have started by `now`, which is a cluster's virtual time."""
    if live.began is None:
        return []
    return [fault for fault in added_faults(live) if not fault.is_hidden and live.began + fault.seconds <= now]
