"""Why pods wait for a node."""

import math
from typing import NamedTuple

from core.kubernetes.scheduler.queue import BACKOFF_MAX, SubQueue
from core.lib.language import marked, tr, trn
from core.web.dashboard.inspect.failing import why_failed
from core.web.dashboard.inspect.panel import Why, well, wrong
from core.web.dashboard.inspect.scheduler.facts import Scheduler, Waiting
from core.web.dashboard.inspect.silence import FailurePoint, why_deaf
from core.web.dashboard.inspect.watching import why_drifting

QUEUES = {
    # the scheduler's queues, in the order in which a pod gets into them → how it is called, and what a pod waits for there
    SubQueue.ACTIVE: (marked("active"), marked("waiting for the next scheduling cycle")),
    SubQueue.UNSCHEDULABLE: (
        marked("unschedulable"),
        marked("no node fits; retried after a relevant cluster change, or after five minutes"),
    ),
    SubQueue.BACKOFF: (marked("back-off"), marked("retried when the back-off from the last failed attempt expires")),
    SubQueue.GATED: (marked("gated"), marked("not scheduled until its scheduling gates are removed")),
    "": (marked("other scheduler"), marked("spec.schedulerName names a different scheduler")),
}
ALWAYS = (SubQueue.ACTIVE, SubQueue.UNSCHEDULABLE, SubQueue.BACKOFF)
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
    if scheduler.silence and scheduler.silence.failure_point == FailurePoint.MANUAL_ROLE:
        return well(tr("Who chooses the nodes? You do. The real scheduler is stopped until you hand it back."))
    if scheduler.silence and scheduler.silence.failure_point == FailurePoint.PROCESS:
        return wrong(
            tr(
                "Why do new Pods stay Pending? {silence}, so they are not assigned to nodes.",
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
    """About the first pod that waits; what was decided on others does not apply to it."""
    if not scheduler.waiting:
        return well(
            tr(
                "What does it do? For each unscheduled Pod, the scheduler filters out the nodes that cannot run it, "
                "scores the remaining nodes, and binds the Pod to the node with the highest score."
            )
        )
    count, pod, tried = len(scheduler.waiting), scheduler.waiting[0], scheduler.tried
    question = trn("Why is a Pod waiting?", "Why are {count} Pods waiting?", count)
    if tried is None or not tried.message:
        return wrong(
            tr(
                "{question} {pod} is in the scheduling queue, and the scheduler has not tried it yet.",
                question=question,
                pod=pod,
            )
        )
    return wrong(
        tr(
            "{question} No node fits {pod}: {message}. The scheduler retries when the cluster changes.",
            question=question,
            pod=pod,
            message=tried.message.rstrip("."),
        )
    )
