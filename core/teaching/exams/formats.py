"""The kinds of exam, and the tasks that a seed selects for one. Pure."""

import random
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from typing import NamedTuple

from core.lib.language import tr
from core.models.drills import POINTS_PER_TASK
from core.teaching.drills.curricula import WEIGHTS

FULL_SIZE = 15  # the real exams have 15 to 20 tasks; more would leave no time for the longer ones
MINUTES_PER_TASK = 10
TASK_SEED_MAX = 999_999


@dataclass(frozen=True, slots=True)
class Format:
    """An exam of at most `weighted_size` tasks, or `size` by the rules of 0.2.0. `curriculum` is a key of WEIGHTS."""

    name: str
    curriculum: str
    size: int
    fills_gaps: bool = False  # in a weighted draw, other domains replace one that has too few exercises

    @property
    def is_full(self) -> bool:
        """Whether it has the length of the real exam."""
        return self.name == self.curriculum

    @property
    def weighted_size(self) -> int:
        """The number of its tasks, if the time limit allows them."""
        return FULL_SIZE if self.is_full else self.size

    @property
    def title(self) -> str:
        """Its title, in the reader's language."""
        name = self.curriculum.upper()
        return tr("{name} practice exam", name=name) if self.is_full else tr("Short {name} practice exam", name=name)

    def counts(self, domains: Mapping[str, str]) -> Counter[str]:
        """Return the number of tasks of each domain, given the domain of each drill.

        This is the Sainte-Laguë method. The share of a domain that runs out of drills goes to the others.
        """
        weights, available, counts = WEIGHTS[self.curriculum], Counter(domains.values()), Counter[str]()
        for _ in range(self.size):
            if left := [domain for domain in weights if counts[domain] < available[domain]]:
                counts[max(left, key=lambda domain: weights[domain] / (2 * counts[domain] + 1))] += 1
        return counts


FORMATS = {each.name: each for name in WEIGHTS for each in (Format(name, name, 12), Format(f"{name}-short", name, 6))}


class DrawnTask(NamedTuple):
    """A drill, with the seed of its variant and the points that it is worth."""

    drill: str
    domain: str
    seed: int
    maximum: int = POINTS_PER_TASK


def draw(exam: Format, domains: Mapping[str, str], seed: int) -> list[DrawnTask]:
    """Return the drills of an exam with diagnoses, in their order. Only assignments of 0.1.0 have one."""
    chance, names = random.Random(f"{exam.name} {seed}"), []
    for domain, count in exam.counts(domains).items():
        names += chance.sample(sorted(name for name in domains if domains[name] == domain), count)
    chance.shuffle(names)
    return [DrawnTask(name, domains[name], chance.randint(1, TASK_SEED_MAX)) for name in names]
