"""Counts the recent failed requests of a Service by their reason, so that one reason is not blamed for all of them."""

from collections import Counter
from collections.abc import Iterator

from core.analysis.gaps import Gap
from core.analysis.references.calls import recent_failures
from core.analysis.why import request_paths, routing, saturation
from core.analysis.why.answer import Clause
from core.analysis.why.view import View
from core.journal.events import Outcome
from core.lib.kube.objects import Key, key_of
from core.lib.kube.pods import node_of
from core.lib.language import marked, tr
from core.models import State

NO_RUNNING_POD = marked("an endpoint without a running Pod")
POLICY = marked("a NetworkPolicy")
OVERLOAD = marked("overloaded Pods")
SHARE_MIN = 0.05  # of the failures; the counts of requests and of failed calls can cover different seconds


def reasons_of(view: View, key: str) -> list[str]:
    """Return why the requests to the Service `namespace/name` fail, the most frequent reason first.

    Empty if every request reaches a running Pod, or if an exercise hides anything.
    """
    service, failed = view.objects.get("services", *Key.parse(key)), _failed_by_pod(view, key)
    if service is None or not failed or view.hidden:
        return []
    total = failed.total()
    lost = Counter({pod: count for pod, count in failed.items() if _leads_nowhere(view, key, pod)})
    dropped = _dropped_by_pod(view, key) & (failed - lost)
    if not lost and not dropped:
        return []
    at_servers = failed - lost - dropped
    pods = [pod for pod in request_paths.pods_of(view, service) if str(key_of(pod)) in at_servers]
    overloaded = sum(at_servers[each.usage.pod] for each in saturation.servers(view, pods) if each.is_overloaded)
    counts = Counter({NO_RUNNING_POD: lost.total(), POLICY: dropped.total(), OVERLOAD: overloaded})
    return [reason for reason, count in counts.most_common() if count >= SHARE_MIN * total]


def several_reasons(view: View, key: str) -> str:
    """Name the reasons in a sentence, if there are several. It has no counts, so it stays the same while they last."""
    reasons = reasons_of(view, key)
    if len(reasons) <= 1:
        return ""
    return tr(
        "Requests to {name} fail for several reasons, the most frequent first: {reasons}.",
        name=key.removeprefix("default/"),
        reasons=", ".join(map(tr, reasons)),
    )


def lost_clauses(view: View, key: str) -> list[Clause]:
    """Return where the requests go that reach no running Pod."""
    if gap := next(_stale_gaps(view, key), None):
        found = routing.with_cause(routing.OUTDATED, gap.node, gap.held_by, *routing.differences(view, gap)[:1])
        return list(found.clauses)
    service = view.objects.get("services", *Key.parse(key))
    pods = request_paths.pods_of(view, service) if service else []
    return list(request_paths.dead_endpoints(view, key, pods))[:1]


def _failed_by_pod(view: View, key: str) -> Counter[str]:
    failed: Counter[str] = Counter()
    for path in view.recent_traffic.paths:
        if path.service == key and path.outcome != Outcome.SUCCESS:
            failed[path.pod] += path.requests
    return failed


def _dropped_by_pod(view: View, key: str) -> Counter[str]:
    has_drops = any(edge.policy for edge in view.recent_traffic.edges if edge.target == f"Service/{key}")
    dropped: Counter[str] = Counter()
    for call in recent_failures(view) if has_drops else ():
        if call.policy and call.target == key:
            dropped[call.pod] += call.calls
    return dropped


def _leads_nowhere(view: View, key: str, pod_key: str) -> bool:
    """A Pod that no longer exists can have failed its requests itself, so it counts only with a stale route."""
    pod = view.objects.get("pods", *pod_key.partition("/")[::2])
    if pod is None:
        return any(_stale_gaps(view, key))
    machine = view.parts.get(f"node/{node_of(pod)}")
    return machine is not None and machine.state == State.STOPPED


def _stale_gaps(view: View, key: str) -> Iterator[Gap]:
    return (gap for gap in routing.gaps_of_service(view, key) if gap.stale and gap.held_by)
