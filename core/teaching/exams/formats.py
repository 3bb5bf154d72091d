"""The kinds of exam. Pure."""

from dataclasses import dataclass
from typing import NamedTuple

from core.lib.language import tr
from core.models.drills import POINTS_PER_TASK
from core.teaching.drills.curricula import WEIGHTS

FULL_SIZE = 15  # the real exams have 15 to 20 tasks; more would leave no time for the longer ones
FULL_MINUTES = 120
SHORT_SIZE = 6
SHORT_MINUTES = 60
MINUTES_PER_TASK = 10
TASK_SEED_MAX = 999_999


@dataclass(frozen=True, slots=True)
class Format:
    """An exam of at most `size` tasks, with a time limit of `minutes` by default. `curriculum` is a key of WEIGHTS."""

    name: str
    curriculum: str
    size: int
    minutes: int
    fills_gaps: bool = False  # other domains replace one that has too few exercises

    @property
    def is_full(self) -> bool:
        """Whether it has the length of the real exam."""
        return self.name == self.curriculum

    @property
    def title(self) -> str:
        """Its title, in the reader's language."""
        name = self.curriculum.upper()
        return tr("{name} practice exam", name=name) if self.is_full else tr("Short {name} practice exam", name=name)


FORMATS = {
    each.name: each
    for name in WEIGHTS
    for each in (Format(name, name, FULL_SIZE, FULL_MINUTES), Format(f"{name}-short", name, SHORT_SIZE, SHORT_MINUTES))
}


class DrawnTask(NamedTuple):
    """A drill, with the seed of its variant and the points that it is worth."""

    drill: str
    domain: str
    seed: int
    maximum: int = POINTS_PER_TASK
