"""Several containers failing: each of them is explained, starting with the one that can have caused the others."""

from enum import IntEnum, auto
from typing import NamedTuple

from core.analysis.why import image, restarting, unready
from core.analysis.why.answer import Answer, Clause, Verdict, answer, worst
from core.analysis.why.containers import ContainerReport, reported
from core.analysis.why.exits import CALL_ERROR
from core.analysis.why.kubelets import sync_context_of, waits_of
from core.analysis.why.mismatches import with_advice
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import NOT_READY, in_status
from core.analysis.why.view import View
from core.kubernetes.kubelet.pod.context import SyncContext
from core.lib.kube.objects import is_deleting
from core.lib.kube.pods import is_finished, node_of
from core.lib.kube.podsummary import summary
from core.lib.language import tr


class Way(IntEnum):
    """How a container fails. One that fails in a later way can be waiting for one that fails in an earlier way."""

    CANNOT_START = auto()
    EXITS = auto()
    EXITS_AFTER_CALL = auto()
    KILLED_BY_PROBE = auto()
    NOT_READY = auto()


class Failure(NamedTuple):
    """The explanation of one container."""

    container: str
    way: Way
    answer: Answer


def why(view: View, pod: Subject) -> Answer | None:
    """Explain a Pod in which more than one container fails."""
    containers = list(reported(pod.obj))
    suspects = [each for each in containers if not each.is_ready or restarting.is_failing(view, pod.obj, each)]
    is_ended_by_kubelet = is_finished(pod.obj) and pod.obj["status"].get("reason")
    if len(suspects) < 2 or not node_of(pod.obj) or is_deleting(pod.obj) or is_ended_by_kubelet:
        return None
    sync = sync_context_of(view, pod.obj)
    found = filter(None, (_failure(view, pod, sync, each) for each in suspects))
    failures = sorted(
        (each for each in found if worst(each.answer.clauses) == Verdict.FAILS), key=lambda each: each.way
    )
    if len(failures) < 2:
        return None
    answers = [each.answer for each in failures]
    clauses = (
        _with_named_advice(clause, each.container)._replace(is_further=each is not failures[0])
        for each in failures
        for clause in each.answer.clauses
    )
    steps = dict.fromkeys(step for each in answers for step in each.next)
    because = next((each.because for each in answers if each.because), "")
    return answer(answers[0].symptom, *clauses, then=steps, because=because)


def _with_named_advice(clause: Clause, container: str) -> Clause:
    """The advice for all containers forms one paragraph."""
    if not (clause.mismatch and clause.mismatch.advice):
        return clause
    return with_advice(clause, tr("Container {name}: {advice}", name=container, advice=clause.mismatch.advice))


def _failure(view: View, pod: Subject, sync: SyncContext | None, container: ContainerReport) -> Failure | None:
    if container.waiting.get("reason") in image.REASONS:
        return Failure(container.name, Way.CANNOT_START, image.explain(view, pod, container))
    if restarting.is_failing(view, pod.obj, container):
        found = restarting.explain(view, pod, container)
        return Failure(container.name, _way_of_exit(view, pod, container, found), found)
    if sync is None or is_finished(pod.obj):
        return None
    for wait in waits_of(sync):
        if wait.reason and wait.container == container.name:
            symptom = in_status(summary(pod.obj).word)
            return Failure(container.name, Way.CANNOT_START, unready.not_created(view, pod, sync, wait, symptom))
    probe = unready.probe_of(view, pod, sync, sync.container(container.name), NOT_READY)
    return Failure(container.name, Way.NOT_READY, probe) if probe else None


def _way_of_exit(view: View, pod: Subject, container: ContainerReport, found: Answer) -> Way:
    if restarting.was_killed(view, pod, container):
        return Way.KILLED_BY_PROBE
    has_failed_call = any(CALL_ERROR.search(each.message) for each in found.clauses)
    return Way.EXITS_AFTER_CALL if has_failed_call else Way.EXITS
