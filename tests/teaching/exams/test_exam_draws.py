"""In an assignment of 0.2.0, every seed draws an equal exam from the built-in catalog."""

from collections import Counter

import pytest

from core.teaching.drills.drill import DOMAINS
from core.teaching.exams import plans
from core.teaching.exams.drawing import Candidate, blueprint, draw, duration, pool_of
from core.teaching.exams.formats import FORMATS

CANDIDATES = [
    Candidate(f"{domain}-{difficulty}-{number}", domain, difficulty, minutes + number, is_repair=number == 3)
    for domain in DOMAINS
    for difficulty, minutes in (("easy", 4), ("medium", 7), ("hard", 12))
    for number in range(4)
]


def shape(tasks):
    return Counter((task.domain, task.is_repair) for task in tasks), Counter(task.difficulty for task in tasks)


def test_a_draw_follows_the_weights_and_shrinks_to_fit_the_time():
    pool = pool_of("cka", CANDIDATES)
    tasks = draw(FORMATS["cka"], pool, 120, 1)
    built = {"troubleshooting": 1, "architecture": 3, "networking": 2, "workloads": 2, "storage": 1}
    groups = {(domain, False): count for domain, count in built.items()} | {("troubleshooting", True): 3}
    assert shape(tasks) == (groups, {"easy": 4, "medium": 6, "hard": 2})
    assert tasks == draw(FORMATS["cka"], pool, 120, 1)
    assert [len(draw(FORMATS["cka"], pool, minutes, 1)) for minutes in (3, 15)] == [0, 3]


@pytest.mark.long
@pytest.mark.parametrize("kind", FORMATS.values(), ids=FORMATS)
def test_every_seed_fits_the_time_with_the_same_domains_and_difficulties(kind):
    pool, minutes = pool_of(kind.curriculum, plans.candidates()), plans.minutes_of(kind)
    expected = shape(blueprint(kind, pool, minutes))
    draws = [draw(kind, pool, minutes, seed) for seed in range(20)]
    for tasks in draws:
        assert (len(set(tasks)), shape(tasks)) == (kind.size, expected)
        assert duration(tasks) <= minutes
    assert len({frozenset(tasks) for tasks in draws}) > len(draws) // 2
