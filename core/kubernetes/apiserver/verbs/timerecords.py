"""Keeps an object's time record (`core.lib.kube.timerecord`) up to date when the object is written."""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from core.kubernetes.apiserver.admission import Attempt
from core.lib.apimachinery.timefields import time_fields, timestamps_in
from core.lib.kube import gateways
from core.lib.kube.customresources import CustomResource
from core.lib.kube.objects import Obj, controller_of
from core.lib.kube.overwritten import ENDPOINT_FIELDS, is_finished_by_client, record_overwrite
from core.lib.kube.requests import Request
from core.lib.kube.resources import Resource
from core.lib.kube.taints import no_execute_taints, taint_name
from core.lib.kube.timerecord import FIELD, record_of, set_record
from core.lib.kube.times import micro_timestamp, timestamp

WRITTEN_WHOLE = frozenset({*ENDPOINT_FIELDS, "configmaps", "nodes"})  # a Node is created with its status


def update_record(row: Resource, request: Request, old: Obj | None, new: Obj, now: float) -> None:
    """Update the record that `new` has taken over from `old`. A write that changes nothing leaves the record unchanged."""
    if request.client_times:
        _record_client_times(row, request.client_times, new)
    if row.name == "nodes":
        _record_taints(old, new, now)
    elif row.name == "pods" and (old is not None or not request.is_component):
        _record_adoption(old, new)


def record_writer(attempt: Attempt, request: Request, new: Obj) -> None:
    """Record what a client, or a policy or webhook on its behalf, writes in place of a built-in controller."""
    row = attempt.row
    is_by_client = attempt.is_mutated or not (request.is_component or request.user.is_instructor)
    if not is_by_client and FIELD not in new["metadata"]:
        return
    if isinstance(row, CustomResource) and row.name not in gateways.RESOURCES:
        return
    if attempt.subresource == "status" or row.name in WRITTEN_WHOLE:
        record_overwrite(row.name, attempt.old, new, is_by_client=is_by_client)


def record_counted_pods(job: Obj, pods: Iterable[Obj]) -> None:
    """Record in a Job that a client has finished one of its Pods. The Pod's own record is lost with the Pod."""
    owners = (controller_of(pod) or {} for pod in pods if is_finished_by_client(pod))
    if any(owner.get("uid") == job["metadata"]["uid"] for owner in owners):
        set_record(job, replace(record_of(job), is_miscounted=True))


def _record_adoption(old: Obj | None, new: Obj) -> None:
    """Record that a controller has adopted a Pod, which therefore need not match the controller's template."""
    owner = controller_of(new)
    if owner and owner != (old and controller_of(old)):
        set_record(new, replace(record_of(new), is_adopted=True))


def _record_client_times(row: Resource, sent: Mapping[str, tuple[str, str]], new: Obj) -> None:
    """Remember the timestamps that the client sent, so that it reads them back unchanged.

    Record only what is stored: the server ignores parts of a request, such as the status in an update of the spec.
    """
    stored = {found.path: found.value for found in timestamps_in(new, time_fields(row.api_version, row.kind))}
    written = {path: times for path, times in sent.items() if stored.get(path) == times[0]}
    if written:
        record = record_of(new)
        kept = {path: times for path, times in record.client_times.items() if stored.get(path) == times[0]}
        set_record(new, replace(record, client_times=kept | written))


def _record_taints(old: Obj | None, new: Obj, now: float) -> None:
    """Record when each NoExecute taint was added: `timeAdded` is optional, and a client can set it to any time."""
    record = record_of(new)
    before = {taint_name(taint): taint for taint in no_execute_taints(old or {})}
    tainted: dict[str, str] = {}
    for taint in no_execute_taints(new):
        name, claimed = taint_name(taint), taint.get("timeAdded")
        if name in before:
            added = record.tainted.get(name) or before[name].get("timeAdded")
        else:
            added = claimed if claimed == timestamp(now) else micro_timestamp(now)
        if added and added != claimed:
            tainted[name] = added
    if tainted != record.tainted:
        set_record(new, replace(record, tainted=tainted))
