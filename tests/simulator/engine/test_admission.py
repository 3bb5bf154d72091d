"""The admission rule in a seeded model of a server, in steps of one virtual second. The server is one queue of work."""

from dataclasses import dataclass, field, replace
from random import Random

import pytest

from core.simulator.engine import capacity
from core.simulator.engine.capacity import Admission, Episode, Sample

START = 1_000_000
START_WORK = 0.12  # server seconds
STARTS = 8  # a second, because the starts in flight are limited
DELAY = 8  # seconds until an admitted student's load shows
SERVICE = 0.04  # seconds that a write takes
WRITES = 2  # that a command waits for
IDLE = Admission(Episode(), 0, 0, running=0, cores=2)

seeds = pytest.mark.parametrize("seed", range(3))


@dataclass
class Result:
    admitted: list[int] = field(default_factory=list)
    waits: list[int] = field(default_factory=list)
    commands: list[float] = field(default_factory=list)
    polls: int = 0

    @property
    def command_p95(self):
        return sorted(self.commands)[int(0.95 * len(self.commands))]


def lesson(seed, students, within, saturated_by, stalls=(), seconds=300):
    random, rule, result, samples, backlog = Random(seed), IDLE, Result(), [], 0.0
    arrivals = [number * within // students for number in range(students)]
    next_poll = dict(enumerate(arrivals))
    for second in range(seconds):
        wall, started, place = START + second, 0, 1
        for student, due in list(next_poll.items()):
            if due <= second and started < STARTS / (1 + 4 * backlog):
                result.polls += 1
                if (tokens := rule.tokens(place, wall)) >= place:
                    rule = replace(rule, allowance=tokens - 1, admitted_at=wall, running=rule.running + 1)
                    result.admitted.append(second)
                    result.waits.append(second - arrivals[student])
                    started += 1
                    del next_poll[student]
                    continue
                next_poll[student] = second + rule.retry_after(place, wall)
            place += 1
        working = sum(time + DELAY <= second for time in result.admitted)
        work = working / saturated_by * random.uniform(0.85, 1.15) + started * START_WORK
        backlog = max(0.0, backlog + work - 1)
        wait = backlog + SERVICE * work / max(1 - work, 0.1) + 2 * (second in stalls)
        result.commands += [WRITES * wait] * working
        samples.append(Sample(rule.running, 0, writes=20, lock_wait=wait))
        if capacity.is_strain_confirmed(samples[-capacity.WINDOW :], is_overloaded=rule.episode.is_overloaded(wall)):
            rule = replace(rule, episode=rule.episode.after(samples[-1], wall))
    return result


@seeds
@pytest.mark.parametrize("within", [10, 120])
@pytest.mark.parametrize("saturated_by", [130, 200])
def test_too_many_arrivals_fill_the_server_and_leave_it_responsive(seed, within, saturated_by):
    result = lesson(seed, 300, within, saturated_by)
    assert 100 <= len(result.admitted) < saturated_by
    assert result.command_p95 <= 2
    assert result.polls < 15 * 300


def test_the_model_collapses_without_the_rule(monkeypatch):
    monkeypatch.setattr(capacity, "LOCK_WAIT", 1e9)
    assert lesson(0, 300, 120, 200).command_p95 > 20


@seeds
def test_a_class_that_fits_does_not_wait_despite_short_stalls(seed):
    assert lesson(seed, 150, 120, 260, stalls={30, 31, 70}).waits == [0] * 150


@seeds
def test_the_line_drains_after_a_rollout_in_the_whole_class(seed):
    waits = lesson(seed, 100, 120, 260, stalls=range(30, 40)).waits
    assert 0 < max(waits) < 25
    assert waits[-20:] == [0] * 20


def test_an_idle_server_admits_a_class_at_once():
    rule = IDLE
    while (tokens := rule.tokens(1, START)) >= 1:
        rule = replace(rule, allowance=tokens - 1, admitted_at=START, running=rule.running + 1)
    assert rule.running == 100


def test_many_students_who_have_left_do_not_block_the_line():
    rule = replace(IDLE, admitted_at=START, running=150)
    assert rule.tokens(60, START + 60) >= 60
