"""The references of calls and lookups that happened: from the caller to its target, or to what refused it.

A reference has no name, port or path that a Secret of the caller has.
If the caller can read Secrets, a name must also be in its manifest or ConfigMaps, or have been typed.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterator

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.hosts import settings_of
from core.analysis.references.inputs import PodSource
from core.analysis.references.model import Field, Kind, Reference, State
from core.journal.events import FailuresCounted
from core.journal.recovery import HISTORY
from core.journal.traffic import WINDOW, failed_percent, is_failing
from core.lib.confidential import MASK
from core.lib.kube.failed_calls import CONNECTIONS, Cause, FailedCall
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.pods import is_finished, workload_of
from core.lib.kube.secret_uses import secret_names
from core.lib.kube.services import selects
from core.lib.kube.users import users_of
from core.lib.language import Phrase, phrase
from core.linux.network.objects import POLICIES

ENTRIES_MAX, FAILURES_MAX = 40, 100
OUTSIDE = Field("", "", "")
"""The source of calls from outside the cluster."""
NO_RULE = phrase("The controller has no rule for this request, so it responds with 404.")
LOOKUP_REASONS: dict[str, Phrase] = {
    Cause.NO_SUCH_NAME: phrase("DNS has no address for this name."),
    Cause.NO_INTERNET: phrase("The simulated cluster has no internet access."),
    Cause.DNS_ERROR: phrase("The DNS server responds with an error."),
    Cause.DNS_TIMEOUT: phrase("No DNS server responds."),
}


def call_references(view: ClusterView) -> Iterator[Reference]:
    """Yield the failing calls. One Pod stands for its replicas, unless the cause of a failure is known."""
    for edge in filter(is_failing, view.recent_traffic.edges):
        reason = phrase("{percent} % of the requests fail.", percent=failed_percent(edge))
        for caller in (Field.of("pods", pod) for pod in pods_in(view, edge.source)[:1] if edge.source):
            yield Reference(Kind.CALL, caller, edge.target.rpartition("/")[2], (), State.BROKEN, reason=reason)
    yield from (reference for _, reference in failure_references(view))


def pods_in(view: ClusterView, group: str) -> list[Obj]:
    """Return the Pods whose calls the journal counts under `Kind/namespace/name`."""
    kind, _, key = group.partition("/")
    namespace, _, name = key.partition("/")
    pods = view.objects.all("pods", namespace)
    if kind != "Service":
        return [pod for pod in pods if (key_of(pod).name == name if kind == "Pod" else workload_of(pod) == group)]
    service = view.objects.get("services", namespace, name)
    return [pod for pod in pods if service and selects(service, pod) and not is_finished(pod)]


def recent_failures(view: ClusterView, seconds: float = WINDOW) -> list[FailedCall]:
    """Return the failed calls of the last virtual seconds, the most frequent first. A drill or a recording has none.

    The current ones, those of the last `WINDOW` seconds, leave out a call that succeeds again.
    """
    if not any(past.age < seconds for past in view.newest_failures):
        return []
    counts: Counter[FailedCall] = Counter()
    failed_at: dict[FailedCall, list[float]] = {}
    for past in view.journal(FailuresCounted, most=ENTRIES_MAX):
        for call in past.event.failures if past.age < max(seconds, HISTORY) else ():
            key = call._replace(calls=0)
            failed_at.setdefault(key, []).append(past.event.end)
            if past.age < seconds:
                counts[key] += call.calls
    return [
        call._replace(calls=calls)
        for call, calls in counts.most_common(FAILURES_MAX)
        if seconds > WINDOW or not view.recoveries.includes(call, failed_at[call])
    ]


def failure_references(view: ClusterView, seconds: float = WINDOW) -> Iterator[tuple[FailedCall, Reference]]:
    """Yield each failed call whose caller still exists, with its reference. Never show the call's own `target`."""
    for call in sorted(recent_failures(view, seconds)):
        callers = _existing(view, "pods", call.client) if call.client else (OUTSIDE,)
        has_port = call.port or call.cause not in CONNECTIONS
        if callers and has_port and not call.is_incidental and call.cause in DESCRIBERS:
            found = reference_of(view, call)
            yield call, found._replace(source=callers[0]) if found.is_confidential else found


def caller_of(view: ClusterView, call: FailedCall) -> Obj | None:
    """Return the Pod that made a call, or its last version."""
    return last_version(view, call.client)


def last_version(view: ClusterView, name: str) -> Obj | None:
    """Return the Pod `namespace/name`, also if it has been deleted."""
    key = name.partition("/")[::2]
    if (pod := view.objects.get("pods", *key)) or not name:
        return pod
    return next((each.obj for each in view.versions("pods", *key) if each.obj), None)


def reference_of(view: ClusterView, call: FailedCall) -> Reference:
    """Return the reference of a call whose cause is in `DESCRIBERS`. Its caller need not exist."""
    source = Field("pods", *call.client.partition("/")[::2]) if call.client else OUTSIDE
    return DESCRIBERS[call.cause](view, call, Reference(Kind.CALL, source, "", (), State.BROKEN))


def _lookup(view: ClusterView, call: FailedCall, broken: Reference) -> Reference:
    """The source is the field of the Pod or ConfigMap that has the name."""
    state = State.UNKNOWN if call.cause == Cause.NO_INTERNET else State.BROKEN
    unnamed, pod = broken.unmet(LOOKUP_REASONS[call.cause], state), caller_of(view, call)
    if pod is None or MASK in view.secrets.masked(pod, call.target):
        return unnamed
    confidential = unnamed._replace(actual=call.target, is_confidential=True)
    annotations = ((("metadata", "annotations", key), text, None) for key, text in annotations_of(pod).items())
    for path, text, stored in (*settings_of(view, PodSource(unnamed.source, pod)), *annotations):
        if re.search(rf"(?<![\w.-]){re.escape(call.target)}\.?(?![\w.-])", text, re.IGNORECASE):
            if stored:
                return confidential if call.is_exec else confidential._replace(source=stored)
            source = unnamed.source._replace(path=path, value=call.target)
            return unnamed._replace(source=source, desired=call.target, found=_namesakes(view, call))
    is_public = not secret_names(pod) and pod["spec"].get("serviceAccountName") == "default"
    is_shown = not view.secret_filter if call.is_exec else is_public
    return confidential if is_shown else unnamed


def _namesakes(view: ClusterView, call: FailedCall) -> tuple[Field, ...]:
    """Return the Services that a name would have found with the right namespace, or with ready endpoints."""
    services = view.objects.all("services") if call.cause == Cause.NO_SUCH_NAME else []
    named = (each for each in services if key_of(each).name == call.target.partition(".")[0])
    return tuple(Field.of("services", each, value=".".join(reversed(key_of(each)))) for each in named)


def _denial(view: ClusterView, call: FailedCall, broken: Reference) -> Reference:
    is_resource = view.registry.find(call.target.partition("/")[0]) is not None
    desired = f"{call.verb} {masked_for(view, call, call.target)}" if is_resource else call.verb
    account = call.user.removeprefix("system:serviceaccount:").replace(":", "/")
    reason = phrase(
        "No role grants {user} the permission “{permission}” here.", user=account.rpartition("/")[2], permission=desired
    )
    return broken._replace(desired=desired, found=_existing(view, "serviceaccounts", account), reason=reason)


def _connection(view: ClusterView, call: FailedCall, broken: Reference) -> Reference:
    found = _existing(view, "services", call.target) or _existing(view, "pods", call.pod)
    port = masked_for(view, call, call.port)
    if call.policy:
        found = tuple(field for key in call.policy.split(",") for field in _existing(view, POLICIES, key))
        reason = phrase("No NetworkPolicy allows this connection to port {port}.", port=port)
    elif call.cause == Cause.DROPPED:
        reason = phrase("Connections to port {port} time out.", port=port)
    else:
        reason = phrase("Connections to port {port} are refused.", port=port)
    return broken._replace(desired=port, found=found, reason=reason)


def _unrouted(view: ClusterView, call: FailedCall, broken: Reference) -> Reference:
    host, slash, rest = masked_for(view, call, call.target).partition("/")
    unnamed = broken._replace(reason=NO_RULE)
    for ingress in view.objects.all(INGRESSES):
        for index, rule in enumerate(ingress["spec"].get("rules") or ()):
            if rule.get("host") == host:
                is_declared = any(each.path == slash + rest for each in users_of(ingress))
                found = Field.of(INGRESSES, ingress, ("spec", "rules", index, "host"), host)
                return unnamed._replace(desired=call.target if is_declared else f"{host}/…", found=(found,))
    return unnamed


def masked_for(view: ClusterView, call: FailedCall, value: object) -> str:
    """Return a part of a call without what its caller has taken from Secrets."""
    caller = caller_of(view, call)
    return view.secrets.masked(caller, value) if caller else str(value)


def _existing(view: ClusterView, resource: str, key: str) -> tuple[Field, ...]:
    namespace, _, name = key.partition("/")
    return (Field(resource, namespace, name),) if view.objects.get(resource, namespace, name) else ()


DESCRIBERS: dict[str, Callable[[ClusterView, FailedCall, Reference], Reference]] = {
    **dict.fromkeys(LOOKUP_REASONS, _lookup),
    Cause.FORBIDDEN: _denial,
    Cause.REFUSED: _connection,
    Cause.DROPPED: _connection,
    Cause.NO_RULE: _unrouted,
}
