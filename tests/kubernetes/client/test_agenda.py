"""The agenda: who is next, and what is due when."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.kubernetes.client import Agenda

pytestmark = pytest.mark.quick


def test_loops_are_served_in_the_order_they_became_ready():
    agenda = Agenda(0.0)
    for loop in ("first", "second", "first"):
        agenda.mark_ready(loop)
    assert (agenda.ready_count, agenda.take(), agenda.take(), agenda.ready_count) == (2, "first", "second", 0)


def test_timers_of_one_moment_fire_in_the_order_they_were_made():
    agenda, fired = Agenda(0.0), []
    for name in "bac":
        agenda.at(1.0, lambda name=name: fired.append(name))
    agenda.advance(1.0)
    assert fired == ["b", "a", "c"]


@given(st.lists(st.integers(0, 9)), st.lists(st.integers(0, 9)))
def test_every_timer_fires_once_and_when_it_is_due(dues, steps):
    agenda, fired = Agenda(0.0), []
    for due in dues:
        agenda.at(due, lambda due=due: fired.append((due, agenda.now)))
    for step in (*sorted(steps), 10):
        agenda.advance(step)
        assert agenda.next_due() is None or agenda.next_due() > step
    assert [due for due, _ in fired] == sorted(dues)
    assert all(now == min(step for step in (*steps, 10) if step >= due) for due, now in fired)


def test_what_is_done_every_so_often_is_due_again_each_time():
    agenda, fired = Agenda(0.0), []
    agenda.every(10.0, lambda: fired.append(agenda.now))
    for now in range(0, 40, 5):
        agenda.advance(now)
    assert fired == [10, 20, 30]


def test_time_does_not_go_back():
    agenda = Agenda(5.0)
    agenda.advance(3.0)
    assert agenda.now == 5.0


def test_a_timer_that_fails_is_its_owners_and_the_others_fire():
    agenda, crashed, fired = Agenda(0.0), [], []
    agenda.on_crash = lambda owner, error: crashed.append((owner, type(error)))
    agenda.at(1.0, lambda: {}["missing"], "loop")
    agenda.at(1.0, lambda: fired.append("next"))
    agenda.advance(1.0)
    assert (crashed, fired) == ([("loop", KeyError)], ["next"])


@pytest.mark.parametrize("owner", [None, "loop"], ids=["the driver's own", "without a driver"])
def test_a_failure_that_is_nobodys_is_raised(owner):
    agenda = Agenda(0.0)
    agenda.at(1.0, lambda: {}["missing"], owner)
    with pytest.raises(KeyError):
        agenda.advance(1.0)
