"""Warns, also with an Event, that a custom object will not be reconciled because its controller's image is not simulated.

A workload counts as a controller of the resources that its ServiceAccount can watch.
"""

from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from typing import NamedTuple

from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.chaos_mesh import is_chaos_mesh
from core.lib.kube import gateways
from core.lib.kube.aliases import aliases_of
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import template_of
from core.lib.kube.requests import APISERVER, Request, service_account
from core.lib.kube.resources import CRDS, REGISTRY, Resource
from core.lib.kube.times import timestamp

WORKLOADS = ("deployments.apps", "statefulsets.apps", "daemonsets.apps", "pods")
NOTICE = (
    "cluster-viz: the {workload} can watch this {kind}, but will not act on it, "
    'because a stand-in runs in place of the image "{image}"'
)
EXISTING_MAX = 20  # objects that are checked when their controller is installed after them


class Watcher(NamedTuple):
    """A workload that can watch a resource. `is_specific`: its role names the API group instead of `*`."""

    workload: Obj
    stand_in_image: str
    is_specific: bool


def report(row: Resource, request: Request, batch: Batch, obj: Obj) -> None:
    """Report the custom object that a client has written, or the existing objects of a new controller."""
    if request.is_component or request.subresource == "status":
        return
    if isinstance(row, CustomResource):
        if notice := _notice(batch, row.title, obj):
            request.warnings.append(notice)
            _record_event(batch, request, obj, notice)
    elif row.name in WORKLOADS:
        for resource, existing in list(islice(_watched_objects(batch, obj), EXISTING_MAX)):
            if notice := _notice(batch, resource, existing):
                _record_event(batch, request, existing, notice)


def _watched_objects(batch: Batch, workload: Obj) -> Iterator[tuple[str, Obj]]:
    for key in batch.cache.objects.get(CRDS, ()):
        if batch.has_any(key.name) and _granted_groups(batch, workload, key.name, key_of(workload).namespace):
            yield from ((key.name, each) for each in batch.all(key.name))


def _notice(batch: Batch, resource: str, obj: Obj) -> str:
    if _has_builtin_controller(batch, resource, obj):
        return ""
    watchers = list(_watchers(batch, resource, key_of(obj).namespace))
    controllers = [each for each in watchers if each.is_specific] or watchers
    if not controllers or not all(each.stand_in_image for each in controllers):
        return ""
    workload, image, _ = min(controllers, key=lambda each: key_of(each.workload))
    return NOTICE.format(workload=f"{workload['kind']} {key_of(workload)}", kind=obj["kind"], image=image)


def _has_builtin_controller(batch: Batch, resource: str, obj: Obj) -> bool:
    spec = obj["spec"] if isinstance(obj.get("spec"), dict) else {}
    if resource == gateways.GATEWAYS:
        found = batch.find(gateways.GATEWAY_CLASSES, "", str(spec.get("gatewayClassName")))
        return found is None or _has_builtin_controller(batch, gateways.GATEWAY_CLASSES, found)
    if resource == gateways.GATEWAY_CLASSES:
        names = (str(spec.get("controllerName")), key_of(obj).name)
        return not {gateways.CONTROLLER, *aliases_of(batch.find).gateway}.isdisjoint(names)
    return resource in gateways.RESOURCES or is_chaos_mesh(obj)


def _watchers(batch: Batch, resource: str, namespace: str) -> Iterator[Watcher]:
    if batch.kubelets is None:
        return
    for kind in WORKLOADS:
        for workload in batch.all(kind):
            if kind == "pods" and workload["metadata"].get("ownerReferences"):
                continue
            if groups := _granted_groups(batch, workload, resource, namespace):
                image = batch.kubelets.stand_in_image(
                    template_of(workload)["spec"], key_of(workload).namespace, batch.find
                )
                yield Watcher(workload, image, groups != {"*"})


def _granted_groups(batch: Batch, workload: Obj, resource: str, namespace: str) -> set[str]:
    """Return the API groups of the rules that let a workload watch or list a resource."""
    plural, _, group = resource.partition(".")
    user = service_account(
        key_of(workload).namespace, template_of(workload)["spec"].get("serviceAccountName") or "default"
    )
    groups: set[str] = set()
    for rule in batch.authorizer.rules(user, namespace):
        if any(rule.allows_resource(verb, group, plural, "") for verb in ("watch", "list")):
            groups |= rule.groups
    return groups


def _record_event(batch: Batch, request: Request, obj: Obj, message: str) -> None:
    meta, now = obj["metadata"], timestamp(batch.now)
    namespace, name = meta.get("namespace") or "default", f"not-simulated.{meta['uid']}"
    if request.is_dry_run or is_deleting(obj) or batch.find("events", namespace, name):
        return
    reference = {field: meta[field] for field in ("namespace", "name", "uid") if field in meta}
    event = {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": name, "namespace": namespace, "uid": batch.new_uid(), "creationTimestamp": now},
        "involvedObject": {"apiVersion": obj["apiVersion"], "kind": obj["kind"], **reference},
        "type": "Warning",
        "reason": "NotSimulated",
        "message": message,
        "source": {"component": "cluster-viz"},
        "reportingComponent": "cluster-viz",
        "reportingInstance": "",
        "firstTimestamp": now,
        "lastTimestamp": now,
        "eventTime": None,
        "count": 1,
    }
    create = Request("create", "events", namespace, name, user=APISERVER, cause=batch.revision)
    with suppress(ApiError):  # a full store must not fail the client's write
        batch.put(REGISTRY["events"], event, None, create)
