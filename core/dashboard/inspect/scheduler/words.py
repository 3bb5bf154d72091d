"""Why pods wait for a node."""

import math
from typing import NamedTuple

from core.dashboard.inspect.failing import why_failed
from core.dashboard.inspect.panel import Why, well, wrong
from core.dashboard.inspect.scheduler.facts import Scheduler, Waiting
from core.dashboard.inspect.silence import Barrier, why_deaf
from core.dashboard.inspect.watching import why_drifting
from core.language import marked, tr, trn
from core.scheduler.queue import BACKOFF_MAX, Where

QUEUES = {
    # the scheduler's queues, in the order in which a pod gets into them → how it is called, and what a pod waits for there
    Where.ACTIVE: (marked("active"), marked("tried as soon as it is its turn")),
    Where.UNSCHEDULABLE: (
        marked("unschedulable"),
        marked("no node fits: a change that may help brings it back, or five minutes"),
    ),
    Where.BACKOFF: (marked("back-off"), marked("something changed, but it failed so lately that it has to rest")),
    Where.GATED: (marked("gated"), marked("not tried before its scheduling gates are removed")),
    "": (marked("not this scheduler's"), marked("its spec.schedulerName names another")),
}
ALWAYS = (Where.ACTIVE, Where.UNSCHEDULABLE, Where.BACKOFF)
"""Those that are shown though they are empty."""


class Lane(NamedTuple):
    """One queue: its name, what is waited for, how many pods are in it, and the first of them, with the seconds that each
    has to rest and how many percent that is of the longest rest."""

    name: str
    about: str
    depth: int
    pods: tuple[tuple[str, str, float], ...]


def lanes(scheduler: Scheduler) -> list[Lane]:
    """Its queues, with those who wait there."""
    return [
        Lane(tr(name), tr(about), scheduler.depths.get(queue, 0), tuple(map(waits, of(scheduler, queue))))
        for queue, (name, about) in QUEUES.items()
        if queue in ALWAYS or scheduler.depths.get(queue)
    ]


def of(scheduler: Scheduler, queue: str) -> list[Waiting]:
    """Who is in that queue."""
    return [one for one in scheduler.queues if one.queue == queue]


def waits(one: Waiting) -> tuple[str, str, float]:
    """A pod's row."""
    return one.pod, f"{math.ceil(one.left)} s" if one.left else "", min(100.0, 100 * one.left / BACKOFF_MAX)


def why(scheduler: Scheduler) -> Why:
    """The sentence on top."""
    if scheduler.silence and scheduler.silence.barrier == Barrier.PROCESS:
        return wrong(
            tr(
                "Why do new pods stay Pending? {silence}: nobody chooses a node for them.",
                silence=scheduler.silence.sentence,
            )
        )
    return (
        why_failed(scheduler.failures)
        or why_deaf(scheduler.silence)
        or why_drifting(scheduler.watcher)
        or at_work(scheduler)
    )


def at_work(scheduler: Scheduler) -> Why:
    """About the first pod that waits; what was decided on others says nothing of it."""
    if not scheduler.waiting:
        return well(
            tr(
                "What is it doing? For each pod without a node it filters the nodes that cannot take it, scores the "
                "others, and binds the pod to the best."
            )
        )
    count, pod, tried = len(scheduler.waiting), scheduler.waiting[0], scheduler.tried
    question = trn("Why does a pod wait?", "Why do {count} pods wait?", count)
    if tried is None or not tried.message:
        return wrong(tr("{question} {pod} stands in the queue: it has not been tried yet.", question=question, pod=pod))
    return wrong(
        tr(
            "{question} No node fits {pod}: {message}. It is tried again when something changes.",
            question=question,
            pod=pod,
            message=tried.message.rstrip("."),
        )
    )
