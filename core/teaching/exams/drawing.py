"""Draws an exam whose tasks have equal points. Assignments of 0.2.0 depend on every step of it. Pure.

`blueprint` selects one exam without a seed. `draw` then exchanges its tasks at random, and keeps only the exchanges that
preserve its domains, its repairs, its difficulties and its time limit. So these hold for every seed.
"""

import random
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace
from math import ceil
from typing import NamedTuple

from core.teaching.drills.curricula import WEIGHTS
from core.teaching.exams.formats import Format

REPAIRS = {"cka": ("troubleshooting", 0.75), "ckad": ("observability", 0.5)}
"""The domain that covers troubleshooting in each curriculum, and the share of its tasks that are repairs."""
DIFFICULTY_SHARES = {"easy": 2 / 6, "medium": 3 / 6, "hard": 1 / 6}
BLUEPRINT_SHARE = 0.9  # of the time limit; the rest lets a draw use longer tasks
EXCHANGES = 1000


class Candidate(NamedTuple):
    """A task or a repair drill that an exam can use. `minutes` is its own estimate."""

    name: str
    domain: str
    difficulty: str
    minutes: int
    is_repair: bool
    competencies: tuple[str, ...] = ()


def pool_of(curriculum: str, candidates: Iterable[Candidate]) -> list[Candidate]:
    """Return the candidates of a curriculum, shortest first. Every repair counts as troubleshooting."""
    domain, _ = REPAIRS[curriculum]
    covered = (each for each in candidates if each.domain in WEIGHTS[curriculum])
    pool = (each._replace(domain=domain) if each.is_repair else each for each in covered)
    return sorted(pool, key=lambda each: (each.minutes, each.name))


def blueprint(exam: Format, pool: Sequence[Candidate], minutes: int) -> list[Candidate]:
    """Return the exam that every draw resembles. It has fewer tasks than the format if no more fit the time."""
    for size in range(exam.size, 0, -1):
        tasks = _shortest(replace(exam, size=size), pool)
        if duration(tasks) <= minutes:
            return _balanced(tasks, pool, max(duration(tasks), BLUEPRINT_SHARE * minutes))
    return []


def draw(exam: Format, pool: Sequence[Candidate], minutes: int, seed: int) -> list[Candidate]:
    """Return the tasks in their order. The same arguments give the same tasks."""
    chance = random.Random(f"{exam.name} {seed}")
    tasks = blueprint(exam, pool, minutes)
    alternatives = [_alternatives(task, pool) for task in tasks]
    difficulties = _difficulties(tasks)
    for _ in range(EXCHANGES if tasks else 0):
        changed = list(tasks)
        for index in chance.choices(range(len(tasks)), k=2):  # two, so that a difficulty can move to another domain
            changed[index] = chance.choice(alternatives[index])
        if _fits(changed, minutes) and _difficulties(changed) == difficulties:
            tasks = changed
    return chance.sample(tasks, len(tasks))


def duration(tasks: Iterable[Candidate]) -> int:
    """Return the sum of the estimates, in minutes."""
    return sum(task.minutes for task in tasks)


def _shortest(exam: Format, pool: Sequence[Candidate]) -> list[Candidate]:
    _, share = REPAIRS[exam.curriculum]
    tasks = []
    for domain, count in exam.counts({each.name: each.domain for each in pool}).items():
        repairs = [each for each in pool if each.domain == domain and each.is_repair]
        others = [each for each in pool if each.domain == domain and not each.is_repair]
        wanted = ceil(share * count)
        tasks += [*repairs[:wanted], *others, *repairs[wanted:]][:count]
    return tasks


def _balanced(tasks: list[Candidate], pool: Sequence[Candidate], minutes: float) -> list[Candidate]:
    """Exchange one task at a time, for as long as that brings the difficulties closer to their shares."""
    while True:
        exchanges = (
            [*tasks[:index], other, *tasks[index + 1 :]]
            for index, task in enumerate(tasks)
            for other in _alternatives(task, pool)
        )
        imbalance = _imbalance(tasks)
        better = [each for each in exchanges if _fits(each, minutes) and _imbalance(each) < imbalance]
        if not better:
            return tasks
        tasks = min(better, key=lambda each: (_imbalance(each), duration(each)))


def _alternatives(task: Candidate, pool: Sequence[Candidate]) -> list[Candidate]:
    return [each for each in pool if (each.domain, each.is_repair) == (task.domain, task.is_repair)]


def _fits(tasks: Sequence[Candidate], minutes: float) -> bool:
    return len(set(tasks)) == len(tasks) and duration(tasks) <= minutes


def _difficulties(tasks: Iterable[Candidate]) -> Counter[str]:
    return Counter(task.difficulty for task in tasks)


def _imbalance(tasks: Sequence[Candidate]) -> float:
    counts = _difficulties(tasks)
    return sum((counts[name] - share * len(tasks)) ** 2 / share for name, share in DIFFICULTY_SHARES.items())
