"""Draws an exam by competency, and gives each task its points. Pure.

An exam is a list of slots, which are the same for every seed. `shortest` fills them with the shortest exercises. `draw`
then exchanges exercises at random, and keeps each exchange that does not raise the `Cost`. So every draw fits the time.
"""

import random
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from math import ceil
from typing import NamedTuple

from core.teaching.drills.curricula import COMPETENCIES, WEIGHTS
from core.teaching.exams.formats import Format

TOTAL_POINTS = 100
REPAIRS = {"cka": ("troubleshooting", 0.75), "ckad": ("observability", 0.5)}
"""The domain that covers troubleshooting in each curriculum, and the share of its tasks that are repairs."""
CLUSTER_REPAIRS = frozenset({"node-troubleshooting", "control-plane-troubleshooting"})
FILLED_SHARE = 0.9  # of the time limit, so that no seed gives a much shorter exam than another
EXCHANGES = 1500


class Candidate(NamedTuple):
    """A task or a repair drill that an exam can use. `minutes` is its own estimate."""

    name: str
    domain: str
    difficulty: str
    minutes: int
    is_repair: bool
    competencies: tuple[str, ...] = ()


Options = list[list[Candidate]]
"""The exercises that can fill a slot, with one list for each competency."""


class Slot(NamedTuple):
    """A place for one task or repair, which has to serve one of these competencies."""

    domain: str
    is_repair: bool
    competencies: frozenset[str]


class Cost(NamedTuple):
    """What makes one draw worse than another, in order of importance."""

    repeated_tasks: int
    excess_minutes: int
    seen_tasks: int
    unused_minutes: float
    repeated_competencies: int


def shortest(exam: Format, candidates: Sequence[Candidate], minutes: int) -> list[tuple[Slot, Candidate]]:
    """Return the slots with their shortest exercises. There are fewer than the format has if no more fit the time."""
    for size in range(exam.size, 0, -1):
        filled = _fill(_slots(exam, size), candidates)
        if exam.fills_gaps and len(filled) < size:
            spare = list(dict.fromkeys(_slots(exam, TOTAL_POINTS)))  # enough for a slot of every kind
            filled = _fill([*(slot for slot, _ in filled), *spare * size], candidates)[:size]
        if duration(task for _, task in filled) <= minutes:
            return filled
    return []


def draw(
    exam: Format, candidates: Sequence[Candidate], minutes: int, seed: int, seen: Collection[str] = ()
) -> list[Candidate]:
    """Return the tasks in their order, each with the domain and the one competency for which it was drawn."""
    chance = random.Random(f"{exam.name} {seed}")
    filled = shortest(exam, candidates, minutes)
    slots = [slot for slot, _ in filled]
    tasks = [task for _, task in _fill(slots, candidates, seen)]
    if len(tasks) < len(slots) or duration(tasks) > minutes:
        tasks = [task for _, task in filled]
    unseen = [each for each in candidates if each.name not in seen]
    options = [_options(slot, candidates) + _options(slot, unseen) for slot in slots]  # favors unseen ones
    minutes_min = FILLED_SHARE * min(minutes, exam.minutes)
    cost = _cost(tasks, minutes_min, minutes, seen)
    for _ in range(EXCHANGES if tasks else 0):
        changed = list(tasks)
        for index in chance.choices(range(len(tasks)), k=chance.randint(1, 2)):  # one task can free time for another
            of_one_competency = chance.choice(options[index])
            changed[index] = chance.choice(of_one_competency)
        if (changed_cost := _cost(changed, minutes_min, minutes, seen)) <= cost:
            tasks, cost = changed, changed_cost
    return chance.sample(tasks, len(tasks))


def duration(tasks: Iterable[Candidate]) -> int:
    """Return the sum of the estimates, in minutes."""
    return sum(task.minutes for task in tasks)


def points_of(curriculum: str, tasks: Sequence[Candidate]) -> dict[str, int]:
    """Return the points by name. The domains share them by weight, and the tasks of a domain by their estimates."""
    domains = {task.domain for task in tasks}
    weights = {domain: weight for domain, weight in WEIGHTS[curriculum].items() if domain in domains}
    points: dict[str, int] = {}
    for domain, total in _apportion(TOTAL_POINTS, weights).items():
        points |= _apportion(total, {task.name: task.minutes for task in tasks if task.domain == domain})
    return points


def points_by_minutes(tasks: Sequence[Candidate]) -> dict[str, int]:
    """Return the points by name, in proportion to the estimates alone."""
    return _apportion(TOTAL_POINTS, {task.name: task.minutes for task in tasks})


def _apportion(total: int, weights: Mapping[str, int]) -> Counter[str]:
    """Split a whole number by the Sainte-Laguë method. A tie goes to the smaller share."""
    shares = Counter[str]()
    for _ in range(total if weights else 0):
        shares[max(weights, key=lambda key: (weights[key] / (2 * shares[key] + 1), -shares[key]))] += 1
    return shares


def _slots(exam: Format, size: int) -> list[Slot]:
    """A repair of any competency of the curriculum counts as troubleshooting."""
    repair_domain, repair_share = REPAIRS[exam.curriculum]
    domains = {key: each.domains.get(exam.curriculum) for key, each in COMPETENCIES.items()}
    listed = frozenset(key for key in domains if domains[key])
    counts = _apportion(size, WEIGHTS[exam.curriculum])
    slots = [Slot(repair_domain, True, listed)] * ceil(repair_share * counts[repair_domain])
    if exam.is_full and listed >= CLUSTER_REPAIRS:
        slots[0] = Slot(repair_domain, True, CLUSTER_REPAIRS)
    counts[repair_domain] -= len(slots)
    for domain in counts.elements():
        slots.append(Slot(domain, False, frozenset(key for key in listed if domains[key] == domain)))
    return slots


def _fill(
    slots: Iterable[Slot], candidates: Sequence[Candidate], seen: Collection[str] = ()
) -> list[tuple[Slot, Candidate]]:
    """Give each slot its shortest exercise, if possible an unseen one. Leave out a slot that has none."""
    filled: dict[str, tuple[Slot, Candidate]] = {}
    for slot in slots:
        unused = [each for group in _options(slot, candidates) for each in group if each.name not in filled]
        if task := min(unused, key=lambda each: (each.name in seen, each.minutes), default=None):
            filled[task.name] = slot, task
    return list(filled.values())


def _options(slot: Slot, candidates: Iterable[Candidate]) -> Options:
    groups = defaultdict(list)
    for each in candidates:
        for key in each.competencies:
            if key in slot.competencies and each.is_repair == slot.is_repair:
                groups[key].append(each._replace(domain=slot.domain, competencies=(key,)))
    return list(groups.values())


def _cost(tasks: Sequence[Candidate], minutes_min: float, minutes_max: int, seen: Collection[str]) -> Cost:
    names, minutes = {task.name for task in tasks}, duration(tasks)
    return Cost(
        repeated_tasks=len(tasks) - len(names),
        excess_minutes=max(0, minutes - minutes_max),
        seen_tasks=sum(name in seen for name in names),
        unused_minutes=max(0, minutes_min - minutes),
        repeated_competencies=len(tasks) - len({task.competencies for task in tasks}),
    )
