"""Finds the statuses, endpoints and Pods that a client wrote in place of a controller."""

from collections.abc import Iterator

from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.controllers.network.endpointslice import MANAGER
from core.lib.kube.objects import Obj, controller_of, key_of, labels_of
from core.lib.kube.overwritten import ENDPOINT_FIELDS, ENDPOINT_SLICES, before_overwrite, is_finished_by_client
from core.lib.kube.pods import is_extended
from core.lib.kube.services import selector_of
from core.lib.kube.timerecord import FIELD, record_of
from core.lib.kube.wellknown import MANAGED_BY, SERVICE_NAME
from core.lib.language import noted
from core.teaching.drills.tampering.override import ADOPTION, REPLACED, STATUS, Override, Write

OWN_STATUS = noted("The check ignores the status that you wrote to the {kind} {name}.")
OWN_ENDPOINTS = noted("The check ignores the endpoints that you wrote for the Service {name}, which has a selector.")


def forged_objects(cache: WatchCache) -> Iterator[Override]:
    """Yield an override for each such object of a cluster."""
    for resource in sorted(cache.objects.keys() - {"events"}):
        yield from filter(None, (forgery(resource, obj, cache) for obj in cache.all(resource)))


def misled_jobs(cache: WatchCache) -> Iterator[Override]:
    """Yield the writes that restart each Job with a Pod that a client marked as finished. A Job never counts again."""
    forged = filter(is_finished_by_client, cache.all("pods"))
    owners, category = set(map(_controller_uid, forged)), f"{STATUS} of pods"
    for job in cache.all("jobs.batch"):
        if job["metadata"]["uid"] not in owners and not record_of(job).is_miscounted:
            continue
        pods = (pod for pod in cache.all("pods") if _controller_uid(pod) == job["metadata"]["uid"])
        yield from (Override(category, "", undo=Write("pods", pod, None)) for pod in pods)
        yield Override(category, "", undo=Write("jobs.batch", job, before_overwrite(job) | {"status": {}}))


def _controller_uid(pod: Obj) -> str:
    return str((controller_of(pod) or {}).get("uid", ""))


def forgery(resource: str, obj: Obj, cache: WatchCache) -> Override | None:
    """Return the override in one object, if it has one."""
    if resource in ENDPOINT_FIELDS:
        return _forged_endpoints(resource, obj, cache)
    if FIELD not in obj["metadata"]:
        return None
    record = record_of(obj)
    if record.is_adopted and (controller_of(obj) or {}).get("kind") in REPLACED:
        return Override(ADOPTION, "", undo=Write(resource, obj, None))
    if "status" not in record.overwritten:
        return None
    restored = before_overwrite(obj)
    restored["status"] = _with_client_fields(resource, obj, restored.get("status") or {})
    if restored["status"] == (obj.get("status") or {}):
        return None
    sentence = OWN_STATUS.format(kind=obj["kind"], name=key_of(obj).name)
    return Override(f"{STATUS} of {resource}", "", sentence, Write(resource, obj, restored))


def _forged_endpoints(resource: str, obj: Obj, cache: WatchCache) -> Override | None:
    """The controller creates a deleted object again. A slice that it does not manage may have been mirrored."""
    is_slice, (namespace, name) = resource == ENDPOINT_SLICES, key_of(obj)
    if not (record_of(obj).overwritten or (is_slice and labels_of(obj).get(MANAGED_BY) != MANAGER)):
        return None
    name = labels_of(obj).get(SERVICE_NAME, "") if is_slice else name
    service = cache.get("services", namespace, name)
    if service is None or not selector_of(service):
        return None
    undo = Write(resource, obj, None)
    return Override(f"{STATUS} of endpoints", f"{namespace}/{name}", OWN_ENDPOINTS.format(name=name), undo)


def _with_client_fields(resource: str, obj: Obj, status: Obj) -> Obj:
    """Add to the controller's `status` the current value of each field that Kubernetes leaves to clients."""
    current: Obj = obj.get("status") or {}
    spec = obj.get("spec") or {}
    if resource == "certificatesigningrequests.certificates.k8s.io":
        if not spec["signerName"].startswith("kubernetes.io/"):
            return current
        return status | {"conditions": current["conditions"]} if "conditions" in current else status
    if resource == "services" and spec.get("loadBalancerClass"):
        return current
    if resource == "nodes":
        extended = {name: amount for name, amount in (current.get("capacity") or {}).items() if is_extended(name)}
        return status | {field: status[field] | extended for field in ("capacity", "allocatable") if field in status}
    if resource == "pods" and spec.get("readinessGates"):
        gates = {each["conditionType"] for each in spec["readinessGates"]} - {"Ready"}
        conditions = [each for each in status.get("conditions") or () if each["type"] not in gates]
        conditions += [each for each in current.get("conditions") or () if each["type"] in gates]
        return status | {"conditions": conditions}
    return status
