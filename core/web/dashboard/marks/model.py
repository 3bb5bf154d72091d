"""The values of the marks. All text is translated and short, and none of it is markup."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

PodState = Literal["starting", "unready", "ready", "failed", "ended"]


@dataclass(frozen=True, slots=True)
class Replica:
    """The shape of one Pod. The name of its `workload` decides its color, and `title` appears on hover."""

    workload: str
    state: PodState
    is_old: bool = False
    letter: str = ""
    subject: str = ""
    title: str = ""


@dataclass(frozen=True, slots=True)
class Bound:
    """A line across slots or a gauge."""

    at: float
    label: str = ""
    tone: str = ""


@dataclass(frozen=True, slots=True)
class Segment:
    """A part of a gauge's bar. Without a workload, it has the gauge's tone."""

    value: float
    workload: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Caption:
    """`label` names what a mark measures, and `text` describes what it shows. `tone` is `bad`, `wait`, or empty."""

    label: str = ""
    text: str = ""
    tone: str = ""
    row: str = ""  # the path of the field that it belongs to


@dataclass(frozen=True, slots=True)
class Slots(Caption):
    """Pods against the desired `count`."""

    pods: Sequence[Replica]
    count: int
    bounds: Sequence[Bound] = ()
    type: Literal["slots"] = "slots"


@dataclass(frozen=True, slots=True)
class Gauge(Caption):
    """A quantity against its limit. `used` is the actual usage, if the segments are requests."""

    segments: Sequence[Segment]
    limit: float
    bounds: Sequence[Bound] = ()
    used: float | None = None
    type: Literal["gauge"] = "gauge"

    @property
    def total(self) -> float:
        """The length of the bar."""
        return sum(each.value for each in self.segments)


@dataclass(frozen=True, slots=True)
class Ticks(Caption):
    """The latest results, oldest first. After `remaining` more failures, a component acts."""

    results: Sequence[bool]
    remaining: int = 0
    type: Literal["ticks"] = "ticks"


@dataclass(frozen=True, slots=True)
class Timer(Caption):
    """A wait between two times of the cluster. The page replaces `{time}` in `text` with the time that is left."""

    start: float
    due: float
    type: Literal["timer"] = "timer"


Mark = Slots | Gauge | Ticks | Timer


def severity(mark: Mark) -> tuple[float, ...]:
    """Return a sort key by which the worst of several marks of one use comes last."""
    amount = mark.total if isinstance(mark, Gauge) else 0
    return mark.tone == "bad", mark.tone == "wait", mark.results.count(False) if isinstance(mark, Ticks) else amount
