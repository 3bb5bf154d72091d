"""Events on their way: sent along, and what becomes of those that are refused."""

import logging

import pytest

from core.lib.kube.errors import AlreadyExists, ApiError, StoreTimeout
from core.lib.kube.requests import Request, User
from core.simulator.engine.loop.outbox import LARGE_BATCH, WAITING_MAX, WITH_LARGE_BATCH, WITH_SMALL_BATCH, Outbox

pytestmark = pytest.mark.quick

EVENT = Request("create", "events", "default", user=User("system:kube-scheduler"))


def sent(outbox: Outbox, *answers: object) -> list[int]:
    """Send an event for each answer; the numbers of those whose speaker was told that they failed."""
    failed: list[int] = []
    for number, _ in enumerate(answers):
        outbox.send(EVENT, lambda number=number: failed.append(number))
    assert outbox.take() == [EVENT] * len(answers)
    outbox.handle_responses(answers)  # type: ignore[arg-type]
    return failed


def test_whoever_recorded_an_event_hears_only_of_its_failure() -> None:
    assert sent(Outbox(), {}, StoreTimeout(), {}) == [1]


def test_what_is_recorded_while_answers_are_heard_waits_for_the_next_batch() -> None:
    outbox = Outbox()
    outbox.send(EVENT, lambda: outbox.send(EVENT, list))
    outbox.take()
    outbox.handle_responses([StoreTimeout()])
    assert outbox
    assert len(outbox.take()) == 1


def test_a_refusal_out_of_order_is_said_once(caplog) -> None:
    outbox = Outbox()
    sent(outbox, AlreadyExists("there already"), ApiError("forbidden", code=403, reason="Forbidden"))
    sent(outbox, ApiError("forbidden", code=403, reason="Forbidden"))
    assert [record.levelno for record in caplog.records] == [logging.WARNING]
    assert "cannot record an Event from system:kube-scheduler: forbidden" in caplog.text


def filled(count: int) -> Outbox:
    outbox = Outbox()
    for number in range(count):
        outbox.send(Request("create", "events", "default", str(number)), list)
    return outbox


def test_events_follow_a_large_batch_in_their_order() -> None:
    outbox = filled(WITH_LARGE_BATCH + WITH_SMALL_BATCH + 1)
    rounds = [outbox.take(LARGE_BATCH), outbox.take(LARGE_BATCH - 1), outbox.take(0)]
    assert [len(taken) for taken in rounds] == [WITH_LARGE_BATCH, WITH_SMALL_BATCH, 1]
    numbers = [int(request.name) for taken in rounds for request in taken]
    assert numbers == list(range(len(numbers)))
    assert not outbox


def test_only_so_many_events_stay_behind() -> None:
    outbox = filled(WAITING_MAX + 500)
    assert len(outbox.take(LARGE_BATCH)) == 500
    assert len(outbox.take()) == WAITING_MAX
