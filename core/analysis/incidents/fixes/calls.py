"""Which callers fail or succeed. A caller is a workload, so it stays the same when its Pods are replaced."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from functools import cache

from core.analysis.incidents.repairs import failing_objects
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.calls import pods_in, recent_failures
from core.journal.traffic import edges_in, is_failing
from core.lib.kube.failed_calls import LOOKUPS, Cause, FailedCall
from core.lib.kube.objects import key_of
from core.lib.kube.pods import is_ready, workload_of

TIMEOUT = 150  # seconds; a client without its own timeout gives up on a dropped connection after 127
API = "kubernetes"
UNCOUNTED = (Cause.NO_SUCH_NAME, Cause.DNS_ERROR, Cause.DNS_TIMEOUT, Cause.DROPPED, Cause.FORBIDDEN)
"""The request counts lack lookups, have a denial as a success, and get a drop only when the client gives up."""


@dataclass(frozen=True)
class Call:
    """`caller` is `Kind/namespace/name`, or empty outside the cluster. `target` is a name, and can come from a Secret."""

    caller: str
    target: str
    is_lookup: bool = field(default=False, compare=False)


def calls_in(view: ClusterView, seconds: float) -> dict[Call, bool]:
    """Return whether each call of the last seconds has succeeded."""
    callers_of = cache(lambda group: {workload_of(pod) for pod in pods_in(view, group)} if group else {""})
    calls: dict[Call, bool] = {}
    for edge in edges_in(view.traffic(view.now - seconds)):  # the failing ones come first
        for caller in callers_of(edge.source):
            calls.setdefault(Call(caller, edge.target.rpartition("/")[2]), not is_failing(edge))
    return calls | {call: False for call, failure in _failures(view, seconds) if failure.cause in UNCOUNTED}


def _failures(view: ClusterView, seconds: float) -> Iterator[tuple[Call, FailedCall]]:
    for call in recent_failures(view, seconds):
        if not call.is_incidental and (pod := view.objects.get("pods", *call.client.partition("/")[::2])):
            target = API if call.cause == Cause.FORBIDDEN else call.target.rpartition("/")[2].partition(".")[0]
            yield Call(workload_of(pod), target, call.cause in LOOKUPS), call


def failed_calls(view: ClusterView, subjects: Collection[str]) -> frozenset[Call]:
    """Return the recent failures from or to the subjects. A caller that is not ready has a problem of its own."""
    keys = {key for _, key in failing_objects(subjects)}
    names, paths = {key.name for key in keys}, set(map(str, keys))
    pods = list(filter(is_ready, view.objects.all("pods")))
    ready = {"", *map(workload_of, pods)}
    own = {workload_of(pod) for pod in pods if key_of(pod) in keys or workload_of(pod).partition("/")[2] in paths}
    edges = edges_in(view.traffic(view.now - TIMEOUT))
    groups = {edge.source for edge in edges if edge.target.partition("/")[2] in paths}
    clients = (groups & {""}) | {workload_of(pod) for group in groups if group for pod in pods_in(view, group)}
    failed = (call for call, succeeds in calls_in(view, TIMEOUT).items() if not succeeds and call.caller in ready)
    return frozenset(call for call in failed if call.caller in own or (call.caller in clients and call.target in names))


def typed_calls(view: ClusterView) -> set[Call]:
    """Return the calls that have failed only in `kubectl exec`. A copy finishes such a call, and makes no more."""
    failures = list(_failures(view, TIMEOUT))
    return {call for call, _ in failures} - {call for call, failure in failures if not failure.is_exec}


def is_repaired(call: Call, calls: dict[Call, bool], known: Collection[Call], healthy_seconds: float) -> bool:
    """Return whether a call succeeds. If it is no longer counted, a call that is not `known` must take its place."""
    others = [calls[each] for each in calls if each.caller == call.caller and each not in known and each.target != API]
    if call.is_lookup and not others:  # a successful lookup is not recorded
        return healthy_seconds >= TIMEOUT
    return calls.get(call, any(others))
