"""The work queue's contract, claim by claim."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.kubernetes.client import Agenda, WorkQueue
from core.kubernetes.client.workqueue import DelayedKey

pytestmark = pytest.mark.quick


@pytest.fixture
def queue() -> WorkQueue:
    return WorkQueue(Agenda(100.0), "loop")


def drain(queue: WorkQueue) -> list[str]:
    keys = []
    while item := queue.get():
        keys.append(item[0])
        queue.done(item[0])
    return keys


def test_keys_come_out_in_the_order_they_went_in(queue):
    for key in "cab":
        queue.add(key)
    assert drain(queue) == ["c", "a", "b"]


def test_a_key_added_many_times_is_handled_once(queue):
    for _ in range(5):
        queue.add("a")
    assert drain(queue) == ["a"]


def test_a_key_is_never_handled_by_two_at_a_time(queue):
    queue.add("a")
    assert queue.get() == ("a", 0)
    queue.add("a")
    assert queue.get() is None
    queue.done("a")
    assert queue.get() == ("a", 0)


def test_the_newest_cause_counts(queue):
    queue.add("a", cause=7)
    queue.add("a", cause=3)
    assert queue.get() == ("a", 7)


def test_a_delayed_key_comes_when_it_is_due(queue):
    queue.add_after("a", 5)
    queue.agenda.advance(104.9)
    assert queue.get() is None
    queue.agenda.advance(105)
    assert queue.get() == ("a", 0)


def test_of_several_delays_the_shortest_counts(queue):
    queue.add_after("a", 9)
    queue.add_after("a", 2)
    queue.add_after("a", 5)
    queue.agenda.advance(102)
    assert drain(queue) == ["a"]
    queue.agenda.advance(120)
    assert drain(queue) == []


@pytest.mark.parametrize(("failures", "delay"), [(0, 0.005), (1, 0.01), (10, 5.12), (18, 1000), (500, 1000)])
def test_backoff_doubles_from_5_ms_to_1000_s(queue, failures, delay):
    for _ in range(failures):
        queue.add_rate_limited("a")
    assert queue.add_rate_limited("a") == pytest.approx(delay)


def test_forget_ends_the_bad_record(queue):
    queue.add_rate_limited("a")
    queue.add_rate_limited("a")
    queue.forget("a")
    assert queue.add_rate_limited("a") == 0.005


def test_a_loop_stands_once_on_the_agenda(queue):
    queue.add("a")
    queue.add("b")
    assert (queue.agenda.ready_count, queue.agenda.take(), queue.agenda.ready_count) == (1, "loop", 0)


def test_loops_are_served_in_the_order_they_became_ready():
    agenda = Agenda(0.0)
    first, second = WorkQueue(agenda, "first"), WorkQueue(agenda, "second")
    first.add("a")
    second.add("b")
    first.add("c")
    assert [agenda.take(), agenda.take()] == ["first", "second"]


KEYS = st.sampled_from("abc")


@given(st.lists(st.tuples(st.sampled_from(["add", "after", "failed", "get", "done", "wait"]), KEYS)))
def test_whatever_happens_every_key_is_handled_after_it_was_last_asked_for(steps):
    queue = WorkQueue(Agenda(0.0), "loop")
    asked, handled, busy = {}, {}, {}
    for at, (step, key) in enumerate(steps):
        match step:
            case "add":
                queue.add(key)
                asked[key] = at
            case "after":
                queue.add_after(key, 3.0)
                asked[key] = at
            case "failed":
                queue.add_rate_limited(key)
                asked[key] = at
            case "get" if item := queue.get():
                assert item[0] not in busy
                busy[item[0]] = at
            case "done" if key in busy:
                handled[key] = busy.pop(key)
                queue.done(key)
            case "wait":
                queue.agenda.advance(queue.agenda.now + 1.0)
    for key in list(busy):
        handled[key] = busy.pop(key)
        queue.done(key)
    queue.agenda.advance(2000.0)
    handled |= dict.fromkeys(drain(queue), len(steps))
    assert all(handled[key] > at for key, at in asked.items())


def test_a_look_tells_the_first_keys_of_each_place_and_how_many_there_are(queue):
    for key in "cab":
        queue.add(key)
    queue.get()
    queue.add_rate_limited("x")
    queue.add_rate_limited("x")
    queue.add_after("z", 60)
    queue.add_after("y", 30)
    look = queue.snapshot(1)
    assert (look.waiting, look.working, look.depths) == (("a",), ("c",), (2, 1, 3))
    assert look.resting == (DelayedKey(100.005, "x", 2),)
    assert [rest.key for rest in queue.snapshot(9).resting] == ["x", "y", "z"]
