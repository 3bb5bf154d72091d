"""The subresource scale: one small object that reads and sets the replicas of any workload.

It lets `kubectl scale` and the horizontal autoscaler work on kinds they do not know.
"""

from typing import Any

from core.kubernetes.apiserver.admission import admit_subresource
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.verbs.reading import find
from core.kubernetes.apiserver.verbs.writing import check_preconditions, decoded, is_unversioned, patched, replace
from core.lib.apimachinery.causes import Rendered, invalid, invalid_value
from core.lib.apimachinery.customresources import prune
from core.lib.apimachinery.customscale import (
    REPLICAS_MAX,
    SELECTOR,
    SPEC_REPLICAS,
    STATUS_REPLICAS,
    WrongType,
    read,
    set_replicas,
)
from core.lib.apimachinery.validation.common import NOT_NEGATIVE
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import internal_error
from core.lib.kube.objects import Obj, clone
from core.lib.kube.requests import Request
from core.lib.kube.resources import Resource

SCALE = Resource("autoscaling", "v1", "Scale", "scales")
NO_REPLICAS = 'the spec replicas field "{path}" does not exist'
META = ("name", "namespace", "uid", "resourceVersion", "creationTimestamp")


def get_scale(row: Resource, request: Request, batch: Batch) -> Obj:
    """Return the Scale subresource of a workload."""
    obj = find(row, request, batch)
    scale = _scale(row, obj)
    if isinstance(row, CustomResource) and read(row, obj, SPEC_REPLICAS) is None:
        raise internal_error(NO_REPLICAS.format(path=row.scale[SPEC_REPLICAS]))
    return scale


def update_scale(row: Resource, request: Request, batch: Batch) -> Obj:
    """Set a workload's replicas from the Scale in the request's body."""
    scale = decoded(SCALE, request, batch)
    return _set(row, request, batch, find(row, request, batch), scale)


def patch_scale(row: Resource, request: Request, batch: Batch) -> Obj:
    """Patch a workload's Scale, and set its replicas from the result."""
    old = find(row, request, batch)
    return _set(row, request, batch, old, patched(SCALE, request, _unowned(_scale(row, old)), batch))


def _unowned(scale: Obj) -> Obj:
    """Return a Scale with its `managedFields` reset, so that a server-side apply to it never conflicts."""
    return scale | {"metadata": scale["metadata"] | {"managedFields": [{}]}}


def scale_of(obj: Obj) -> Obj:
    """The Scale that stands for a workload."""
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    return _new_scale(
        obj, spec.get("replicas", 1), status.get("replicas", 0), _selector_text(spec.get("selector") or {})
    )


def _scale(row: Resource, obj: Obj) -> Obj:
    if not isinstance(row, CustomResource):
        return scale_of(obj)
    try:
        return _new_scale(
            obj, read(row, obj, SPEC_REPLICAS), read(row, obj, STATUS_REPLICAS) or 0, read(row, obj, SELECTOR)
        )
    except WrongType as error:
        raise internal_error(str(error)) from None


def _new_scale(obj: Obj, replicas: int | None, current: int, selector: str | None) -> Obj:
    return {
        "kind": "Scale",
        "apiVersion": "autoscaling/v1",
        "metadata": {name: obj["metadata"][name] for name in META if name in obj["metadata"]},
        "spec": {"replicas": replicas} if replicas else {},
        "status": {"replicas": current} | ({"selector": selector} if selector else {}),
    }


def _set(row: Resource, request: Request, batch: Batch, old: Obj, scale: Obj) -> Obj:
    if isinstance(row, CustomResource):
        return _set_custom(row, request, batch, old, scale)
    check_preconditions(row, request, scale, old)
    scale = admit_subresource(row, request, batch, scale, scale_of(old))
    replicas = (scale.get("spec") or {}).get("replicas", 0) if isinstance(scale.get("spec") or {}, dict) else None
    if type(replicas) is not int or not 0 <= replicas <= REPLICAS_MAX:
        raise invalid(SCALE, request.name, [invalid_value("spec.replicas", Rendered(replicas), NOT_NEGATIVE)])
    new = clone(old)
    new["spec"]["replicas"] = replicas
    return scale_of(replace(row, request, batch, old, new))


def _set_custom(row: CustomResource, request: Request, batch: Batch, old: Obj, scale: Obj) -> Obj:
    """Set the replicas of a custom object from a Scale, and return the new Scale.

    Unlike the object, its Scale can be updated without a resourceVersion. The object's validation checks the number.
    """
    if is_unversioned(scale):
        scale["metadata"]["resourceVersion"] = old["metadata"]["resourceVersion"]
    check_preconditions(row, request, scale, old)
    scale = admit_subresource(row, request, batch, scale, _scale(row, old))
    new = clone(old)
    set_replicas(row, new, (scale.get("spec") or {}).get("replicas", 0))
    prune(row, new)
    return _scale(row, replace(row, request, batch, old, new))


def _selector_text(selector: dict[str, Any]) -> str:
    """A label selector as text; the plain map of a ReplicationController too."""
    if "matchLabels" not in selector and "matchExpressions" not in selector:
        return ",".join(f"{name}={value}" for name, value in sorted(selector.items()))
    parts = [f"{name}={value}" for name, value in (selector.get("matchLabels") or {}).items()]
    for entry in selector.get("matchExpressions") or ():
        values, operator = ",".join(sorted(entry.get("values") or ())), entry["operator"]
        parts.append(
            {
                "In": f"{entry['key']} in ({values})",
                "NotIn": f"{entry['key']} notin ({values})",
                "Exists": entry["key"],
                "DoesNotExist": f"!{entry['key']}",
            }[operator]
        )
    return ",".join(sorted(parts))
