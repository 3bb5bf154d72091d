"""The inputs and the onset of a call that keeps failing, although its caller is ready."""

from collections.abc import Iterator
from itertools import pairwise

from django.db.models import TextField
from django.db.models.functions import Cast

from core.analysis.incidents import pod_inputs, service_inputs
from core.analysis.incidents.changes import ChangeLog
from core.analysis.incidents.deadlines import created
from core.analysis.incidents.dependencies import of_hosts
from core.analysis.incidents.inputs import Faults, Input, Weight
from core.analysis.incidents.onsets import QUIET_SECONDS, Onset
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why import dns
from core.analysis.why.calls.question import service_of
from core.analysis.why.request_paths import pods_of
from core.journal.events import FailuresCounted
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj, key_of
from core.models import JournalEntry

FAILURES_MAX = 10_000  # of one caller, whose times are read
PAUSES = 16  # between the newest failures, which show how often a client calls


def of_call(view: ClusterView, call: FailedCall) -> Iterator[Input]:
    """Yield the caller's program, and what decides whether its call gets through."""
    caller = _caller(view, call)
    namespace, _, name = service_of(view, call).partition("/")
    yield from pod_inputs.of_program(view, caller, name or call.target)
    if call.cause == Cause.FORBIDDEN:
        yield from pod_inputs.of_permissions(view, caller, Weight.USED)
        return
    yield from of_hosts(caller, f"{name}.{namespace}" if name else call.target)
    if call.cause in (Cause.DNS_ERROR, Cause.DNS_TIMEOUT) or call.port == dns.PORT:
        yield from service_inputs.of_dns(view, [caller])
        for needed in service_inputs.needed_services(view, caller, call.target):
            yield Faults(f"service/{key_of(needed)}", ("dns-errors",))
        return
    service, server = (
        view.objects.get("services", namespace, name),
        view.objects.get("pods", *call.pod.partition("/")[::2]),
    )
    servers = [server] if server else pods_of(view, service)[:1] if service else []
    yield from service_inputs.of_policies(view, [caller, *servers], call.policy)
    for each in () if call.policy else servers:
        yield from pod_inputs.of_program(view, each, "")


def call_onset(view: ClusterView, log: ChangeLog, call: FailedCall) -> Onset:
    """Return the first failure of the caller's workload. Successes are not recorded, so a silent time stands for them."""
    resource, owner = pod_inputs.source_of(view, _caller(view, call))
    client = f'"{call.client}"' if resource == "pods" else f'"{key_of(owner)}-'
    rows = JournalEntry.objects.filter(cluster_id=view.cluster.pk, kind=FailuresCounted.kind, time__lte=view.now)
    for word in (client, call.cause, call.target if call.target.isascii() else ""):
        rows = rows.alias(text=Cast("data", TextField())).filter(text__contains=word)
    times = list(rows.order_by("-seq").values_list("time", flat=True)[:FAILURES_MAX]) or [view.now]
    pauses = sorted(newer - older for newer, older in pairwise(times[:PAUSES]))
    unavailability = QUIET_SECONDS + 2 * min(pauses[-2:], default=0.0)
    first = next((newer for newer, older in pairwise(times) if newer - older > unavailability), times[-1])
    return Onset(first, has_worked=any(created(owner) + unavailability < time <= first for time in log.times))


def _caller(view: ClusterView, call: FailedCall) -> Obj:
    return view.find("pods", *call.client.partition("/")[::2])
