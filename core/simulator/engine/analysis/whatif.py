"""Repeats a scheduling decision on changed objects.

This module runs the real scheduler class on a fixed set of objects, with the same plugins in the same order, and
discards its writes.
"""

from collections.abc import Iterable
from typing import Protocol

from core.journal.events import Decided
from core.kubernetes.client import Agenda, Context, Informers, LoopId
from core.kubernetes.scheduler.scheduler import Scheduler
from core.lib.kube.objects import Obj
from core.simulator.engine.analysis.watches import EmptyTransport, detached_context


class Listed(Protocol):
    """Objects that can be listed; a watch cache is one."""

    def all(self, resource: str) -> list[Obj]:
        """Every object of `resource`."""


class FixedTransport(EmptyTransport):
    """The transport to a cluster whose objects never change."""

    def __init__(self, objects: Listed) -> None:
        self.objects = objects

    def list_all(self, resource: str) -> tuple[list[Obj], int]:
        """As of no revision: none is ever newer."""
        return self.objects.all(resource), 0


def detached_scheduler(objects: Listed, now: float, seed: str = "") -> Scheduler:
    """Return a scheduler that has `objects` in its cache and queue, and writes nothing."""
    loop_id = LoopId(Scheduler.name, "", Scheduler.name)
    informers = Informers(FixedTransport(objects))
    scheduler = Scheduler(detached_context(Context, loop_id, Agenda(now), informers, seed=seed))
    scheduler.start()
    scheduler.open()
    return scheduler


def decide_again(objects: Listed, decision: Decided, now: float, before: Iterable[Decided] = ()) -> Decided | None:
    """The `decision` made again on `objects`, in which its pod has no node yet; None if it would not be tried there.
    `before`: what was decided with the same knowledge, the oldest first, for the scheduler counts on it at once."""
    scheduler = detached_scheduler(objects, now, decision.pod)
    waiting = scheduler.queue.pods.get(decision.pod)
    if waiting is None:
        return None
    for one in before:
        known = scheduler.queue.pods.get(one.pod)
        if known is not None and one.winner:
            scheduler.cache.forget_pod(known.info.uid)
            scheduler.cache.assume_pod(known.info, one.winner)
        elif known is not None and one.promised:
            scheduler.cache.nominate(known.info, one.promised)
    scheduler.cache.forget_pod(waiting.info.uid)  # a Pod that waits for a volume is assumed
    scheduler.cycle.start, scheduler.cycle.turn = decision.start, decision.turn
    return scheduler.cycle.schedule_pod(waiting.info).journal_event()
