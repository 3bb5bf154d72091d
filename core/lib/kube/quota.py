"""What a ResourceQuota counts: how much an object takes, and whether a quota's scopes look at it at all. Pure functions.

Two parts of the system ask: admission, which charges a quota before it lets an object in, and the quota controller, which
counts anew what is given back. Simplified: a pod that is being deleted counts until it is gone, however long that takes.
Reference: kubernetes `pkg/quota/v1/evaluator/core`.
"""

from collections.abc import Callable, Iterable, Mapping
from decimal import Decimal
from typing import Final

from core.lib.kube import unreadable
from core.lib.kube.objects import Obj
from core.lib.kube.pods import BEST_EFFORT, is_extended, is_finished, qos_class, reserved_for
from core.lib.kube.quantities import Amounts, increase, parse
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.kube.resources import Resource
from core.lib.kube.selectors import requirement
from core.lib.kube.storage import class_of

COUNTED = frozenset(
    {
        *("configmaps", "persistentvolumeclaims", "pods", "replicationcontrollers", "resourcequotas", "secrets"),
        "services",
    }
)
"""Counted under their own name; everything can be counted as `count/<resource>`."""


def counted_by(hard: Mapping[str, str], registry: Registry = BUILT_IN) -> list[Resource]:
    """The resources whose objects a quota with these limits has to look at."""
    rows = registry.by_name.values()
    return [row for row in rows if row.namespaced and (row.name in COUNTED or f"count/{row.name}" in hard)]


def total(quota: Obj, objects: Mapping[Resource, Iterable[Obj]], *, skips_unreadable: bool = False) -> Amounts:
    """What `objects` take together, by the names that the quota limits."""
    used: Amounts = dict.fromkeys((quota.get("spec") or {}).get("hard") or {}, Decimal(0))
    for row, entries in objects.items():
        for obj in entries:
            try:
                if in_scope(quota, obj):
                    increase(used, {name: value for name, value in usage(row, obj).items() if name in used})
            except Exception as error:
                if not skips_unreadable:  # admission must not allow a request on a total that is too low
                    raise
                unreadable.report(error, obj)
    return used


def usage(row: Resource, obj: Obj) -> Amounts:
    """What an object takes, by the names a quota uses. A pod that ended is still an object, but takes nothing else."""
    taken = {f"count/{row.name}": Decimal(1)}
    if row.name == "pods" and is_finished(obj):
        return taken
    if row.name in COUNTED:
        taken[row.plural] = Decimal(1)
    return taken | PARTS[row.name](obj) if row.name in PARTS else taken


def _of_pod(pod: Obj) -> Amounts:
    requests, limits = reserved_for(pod), reserved_for(pod, "limits")
    return {
        **{name: value for name, value in requests.items() if not is_extended(name)},
        **{f"requests.{name}": value for name, value in requests.items()},
        **{f"limits.{name}": value for name, value in limits.items()},
    }


def _of_service(service: Obj) -> Amounts:
    spec = service.get("spec") or {}
    kind, ports = spec.get("type"), spec.get("ports") or ()
    if kind == "LoadBalancer" and spec.get("allocateLoadBalancerNodePorts") is False:
        ports = [port for port in ports if port.get("nodePort")]
    return {
        "services.loadbalancers": Decimal(kind == "LoadBalancer"),
        "services.nodeports": Decimal(len(ports) if kind in ("NodePort", "LoadBalancer") else 0),
    }


def _of_claim(claim: Obj) -> Amounts:
    storage = parse(((claim["spec"].get("resources") or {}).get("requests") or {}).get("storage", 0))
    taken = {"requests.storage": storage}
    if name := class_of(claim):
        taken[f"{name}.storageclass.storage.k8s.io/requests.storage"] = storage
        taken[f"{name}.storageclass.storage.k8s.io/persistentvolumeclaims"] = Decimal(1)
    return taken


PARTS: Final = {"pods": _of_pod, "services": _of_service, "persistentvolumeclaims": _of_claim}
"""What is counted of an object besides the object itself."""


def in_scope(quota: Obj, obj: Obj) -> bool:
    """Whether the quota counts such an object at all: every scope of a quota selects among pods, or among claims."""
    spec = quota.get("spec") or {}
    scopes = [{"scopeName": name, "operator": "Exists"} for name in spec.get("scopes") or ()]
    scopes += (spec.get("scopeSelector") or {}).get("matchExpressions") or ()
    return all(_is_in(scope, obj) for scope in scopes)


def _is_in(scope: Obj, obj: Obj) -> bool:
    name, spec = scope.get("scopeName", ""), obj.get("spec") or {}
    kind, field = CLASSES.get(name, ("Pod", ""))
    if obj.get("kind") != kind or "/" in obj.get("apiVersion", ""):  # a custom resource can have the same kind
        return False
    if field:
        return requirement({**scope, "key": field})({field: spec[field]} if spec.get(field) else {})
    return name in POD_SCOPES and POD_SCOPES[name](spec)


def _looks_elsewhere(spec: Obj) -> bool:
    """Whether its affinity looks at pods of other namespaces."""
    affinity = spec.get("affinity") or {}
    for rules in (affinity.get("podAffinity") or {}, affinity.get("podAntiAffinity") or {}):
        terms = [*(rules.get("requiredDuringSchedulingIgnoredDuringExecution") or ())]
        terms += [
            each["podAffinityTerm"] for each in rules.get("preferredDuringSchedulingIgnoredDuringExecution") or ()
        ]
        if any(term.get("namespaces") or term.get("namespaceSelector") is not None for term in terms):
            return True
    return False


CLASSES: Final = {
    "PriorityClass": ("Pod", "priorityClassName"),
    "VolumeAttributesClass": ("PersistentVolumeClaim", "volumeAttributesClassName"),
}
"""Scopes that ask for the class an object names → its kind and field."""
POD_SCOPES: Final[dict[str, Callable[[Obj], bool]]] = {
    "BestEffort": lambda spec: qos_class(spec) == BEST_EFFORT,
    "NotBestEffort": lambda spec: qos_class(spec) != BEST_EFFORT,
    "Terminating": lambda spec: spec.get("activeDeadlineSeconds") is not None,
    "NotTerminating": lambda spec: spec.get("activeDeadlineSeconds") is None,
    "CrossNamespacePodAffinity": _looks_elsewhere,
}
