"""The inputs and the onset of a call that keeps failing."""

from collections.abc import Iterator
from itertools import pairwise

from django.db.models import TextField
from django.db.models.functions import Cast

from core.analysis.incidents import pod_inputs, service_inputs
from core.analysis.incidents.changes import ChangeLog
from core.analysis.incidents.deadlines import created
from core.analysis.incidents.inputs import Faults, Fields, Input, Weight, named
from core.analysis.incidents.onsets import QUIET_SECONDS, Onset
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.calls import LOOKUP_REASONS
from core.journal.events import FailuresCounted
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.selectors import matches
from core.linux.network.dns_misses import service_key
from core.linux.network.objects import POLICIES
from core.linux.programs import dns_messages
from core.models import JournalEntry

FAILURES_MAX = 10_000  # of one caller, whose times are read
PAUSES = 16  # between the newest failures, which show how often a client calls


def of_call(view: ClusterView, call: FailedCall) -> Iterator[Input]:
    """Yield both ends of a recorded call, and the bindings, policies and DNS settings that can have allowed it before."""
    caller, server = (view.objects.get("pods", *key.partition("/")[::2]) for key in (call.client, call.pod))
    if caller:
        yield from pod_inputs.of_program(view, caller, call.target.rpartition("/")[2], is_immediate=True)
    if caller and call.cause == Cause.FORBIDDEN:
        yield from pod_inputs.of_permissions(view, caller)
    if server and call.target:  # the Service chose the recorded Pod and port
        namespace, _, name = call.target.partition("/")
        yield Fields("services", namespace, named(name), r"^spec\.(selector|ports.*targetPort)", needs_value=True)
    if server and call.cause == Cause.REFUSED:
        yield from pod_inputs.of_program(view, server)
    if call.cause in LOOKUP_REASONS or call.port == dns_messages.PORT:
        yield from service_inputs.of_dns(view)
        yield Faults(f"service/{service_key(call.target, call.client.partition('/')[0])}", ("dns-errors",))
    yield from (_of_policies(pod) for pod in (caller, server) if pod and call.policy)


def _of_policies(pod: Obj) -> Fields:
    def applies(policy: Obj) -> bool:
        return matches(policy["spec"].get("podSelector") or {}, labels_of(pod))

    return Fields(POLICIES, key_of(pod).namespace, applies, r"^spec\.", Weight.CITED, is_obstacle=True)


def call_onset(view: ClusterView, log: ChangeLog, call: FailedCall) -> Onset:
    """Return the first failure of the caller's workload. Successes are not recorded, so a silent time stands for them."""
    resource, owner = pod_inputs.source_of(view, view.find("pods", *call.client.partition("/")[::2]))
    client = f'"{call.client}"' if resource == "pods" else f'"{key_of(owner)}-'
    rows = JournalEntry.objects.filter(cluster_id=view.cluster.pk, kind=FailuresCounted.kind, time__lte=view.now)
    for word in (client, call.cause, call.target if call.target.isascii() else ""):
        rows = rows.alias(text=Cast("data", TextField())).filter(text__contains=word)
    times = list(rows.order_by("-seq").values_list("time", flat=True)[:FAILURES_MAX]) or [view.now]
    pauses = sorted(newer - older for newer, older in pairwise(times[:PAUSES]))
    unavailability = QUIET_SECONDS + 2 * min(pauses[-2:], default=0.0)
    first = next((newer for newer, older in pairwise(times) if newer - older > unavailability), times[-1])
    return Onset(first, has_worked=any(created(owner) + unavailability < time <= first for time in log.times))
