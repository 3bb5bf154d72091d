"""Asks *Why?* about an object that is stuck or failing, and reads its notices. The results are in the reader's language.

An explanation is expensive, so `_may_be_stuck` first rules out a workload whose Pods are just starting.
The questions are imported on first use, because the web process starts without them.
"""

import re
from math import inf

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Address
from core.analysis.why.answer import Chain, Verdict, worst
from core.analysis.why.subjects import address_of
from core.journal.events import DrainChanged, FailuresCounted
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Key, Obj, condition, is_deleting, is_true, key_of
from core.lib.kube.pods import is_finished, is_ready, phase_of, workload_of
from core.lib.kube.podsummary import summary
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.storage import CLAIMS
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted
from core.teaching.expressions.cel_context import CelContext

STARTING = ("Pending", "ContainerCreating", "PodInitializing")
START_SECONDS = 15
CALL_FAILED = noted("A request from the Pod {name} has failed.")


def obstacle(context: CelContext, address: Address) -> list[str]:
    """Return the root cause of the explanation, but not its advice, which would name the solution."""
    from core.analysis.incidents.explanations import steps_of
    from core.analysis.incidents.typed_call import Failure, explain_failure
    from core.analysis.why.chains import chain_of

    resource, namespace, name = address
    obj = context.view.objects.get(*address)
    if obj is None or not _may_be_stuck(context, resource, obj):
        return []
    context.inputs.resources.update((resource, "pods", "events"))
    context.inputs.kinds.update((FailuresCounted.kind, DrainChanged.kind))
    if call := _failed_call(context.view, obj):
        chain = explain_failure(context.view, Failure(call, 0, 0))
        return [CALL_FAILED.format(name=call.client.partition("/")[2]), *_root_cause(chain)]
    steps = steps_of(context.view, address_of(resource, Key(namespace, name)), is_named=True)
    reasons = _root_cause(chain_of(steps))
    needs_subject = len(steps) == 1 and resource not in ("pods", "services", CLAIMS, *WORKLOADS)
    return [f"{obj['kind']} {name}: {each}" if needs_subject and name not in each else each for each in reasons]


def _failed_call(view: ClusterView, job: Obj) -> FailedCall | None:
    """The explanation of a Job has only the calls that have failed for a while, from Pods that still exist."""
    if job["kind"] != "Job" or is_true(job, "Complete"):
        return None
    own = re.compile(rf"{re.escape(str(key_of(job)))}(-\d+)?-\w{{5}}")
    created = parse_timestamp(job["metadata"]["creationTimestamp"])
    series = (each for client, found in view.failure_series.items() if own.fullmatch(client) for each in found)
    return next((each.call for each in series if each.since >= created and not each.call.is_incidental), None)


def _root_cause(chain: Chain | None) -> list[str]:
    """Return the last reason, or else what a container has logged, from which the student can infer that reason."""
    clauses = tuple(each for each in chain.clauses if not (each.is_implied or each.is_further)) if chain else ()
    if not clauses or worst(clauses) == Verdict.HOLDS:
        return []
    last = next(each for each in reversed(clauses) if each.verdict == worst(clauses))
    logged = [each for each in clauses if each.verdict == Verdict.HOLDS and each.message]
    is_adjacent = logged and abs(clauses.index(logged[-1]) - clauses.index(last)) == 1
    return [logged[-1].text if is_adjacent else last.text]


def without_effect(context: CelContext, address: Address) -> list[str]:
    """Return the first notice about something in the object that has no effect."""
    from core.analysis.why.notices.table import notices_of

    resource, namespace, name = address
    return [each.clause.text for each in notices_of(context.view, address_of(resource, Key(namespace, name)))[:1]]


def has_new_container(context: CelContext) -> bool:
    """Return whether a process may still be about to open its port."""
    starts = (pod.get("status", {}).get("startTime") for pod in context.list_objects("pods"))
    is_new = any((context.view.age(each) or 0) < START_SECONDS for each in starts if each)
    context.inputs.is_volatile |= is_new
    return is_new


def _may_be_stuck(context: CelContext, resource: str, obj: Obj) -> bool:
    if condition(obj, "ReplicaFailure"):  # its status has the reason
        return False
    has_pods = resource in ("pods", *WORKLOADS) and resource not in ("jobs.batch", "cronjobs.batch")
    return is_deleting(obj) or not has_pods or is_stuck(context, resource, obj)


def is_stuck(context: CelContext, resource: str, obj: Obj) -> bool:
    """Return whether a Pod or a workload has a problem other than that it is starting."""
    if resource not in WORKLOADS:
        return resource == "pods" and _is_stuck(obj)
    own = [pod for pod in context.list_objects("pods") if workload_of(pod) == f"{obj['kind']}/{key_of(obj)}"]
    return bool(condition(obj, "ReplicaFailure")) or any(map(_is_stuck, own))


def _is_stuck(pod: Obj) -> bool:
    if is_ready(pod) or is_deleting(pod) or (is_finished(pod) and phase_of(pod) != "Failed"):
        return False
    if pod.get("status", {}).get("observedGeneration", inf) < pod["metadata"].get("generation", 0):
        return False  # its status is about the spec before an edit
    is_unschedulable = (condition(pod, "PodScheduled") or {}).get("status") == "False"
    return is_unschedulable or summary(pod).word not in STARTING
