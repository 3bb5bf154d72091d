"""LimitRanger: applies the defaults and enforces the constraints of a namespace's LimitRanges for containers, Pods and
claims.

Reference: plugin/pkg/admission/limitranger/admission.go, whose sentences these are.
"""

from collections.abc import Iterable, Iterator, Mapping
from itertools import product
from typing import Any

from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.checks import Check, Field, Path
from core.lib.kube.objects import Obj, clone
from core.lib.kube.pods import as_written, container_paths, resources_of
from core.lib.kube.quantities import amounts, parse
from core.lib.language import noted

ANNOTATION = "kubernetes.io/limit-ranger"
CLAIM = "PersistentVolumeClaim"
SET = "LimitRanger plugin set: "

ABOVE_MAX = "maximum {name} usage per {type} is {bound}, but {side} is {given}"
NO_MAX = "maximum {name} usage per {type} is {bound}.  No {side} is specified"
BELOW_MIN = "minimum {name} usage per {type} is {bound}, but {side} is {given}"
NO_REQUEST = "minimum {name} usage per {type} is {bound}.  No request is specified"
RATIO = "{name} max limit to request ratio per {type} is {bound}, but provided ratio is {given:.6f}"
NO_RATIO = "{name} max limit to request ratio per {type} is {bound}, but no {side} is specified or {side} is 0"
REQUEST, LIMIT = "request", "limit"


class LimitRanger(Plugin):
    """Applies the default requests and limits of a namespace's LimitRanges, and enforces their bounds."""

    name = "LimitRanger"
    resources = frozenset({"pods", "persistentvolumeclaims"})
    configured_by = "limitranges"

    @classmethod
    def handles(cls, resource: str, subresource: str, verb: str) -> bool:
        """Handle the creation of Pods and claims, and the updates that can resize them."""
        is_resize = verb == "update" and (resource, subresource) in (("pods", "resize"), ("persistentvolumeclaims", ""))
        return is_resize or super().handles(resource, subresource, verb)

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Set the default requests and limits of a Pod's containers, and list them in an annotation."""
        defaulted = []
        for limit_range in batch.all("limitranges", attempt.namespace):
            if attempt.row.name == "pods" and attempt.obj is not None:
                defaulted += _set_defaults(attempt.obj["spec"], limit_range)
        if not defaulted or attempt.obj is None:
            return None
        text = SET + "; ".join(defaulted)
        meta = attempt.obj["metadata"]
        meta["annotations"] = (meta.get("annotations") or {}) | {ANNOTATION: text}
        return noted("set: {verbatim}", verbatim=text.removeprefix(SET))

    def validate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Reject an object that violates a LimitRange, and list every violation."""
        ranges, spec = list(batch.all("limitranges", attempt.namespace)), (attempt.obj or {}).get("spec") or {}
        is_claim = attempt.row.name != "pods"
        is_unchanged = is_claim and attempt.old and attempt.old["spec"].get("resources") == spec.get("resources")
        wrong = [] if is_unchanged else [check.rule for each in ranges for check in violations(spec, each)]
        if wrong:
            raise attempt.forbidden(wrong[0] if len(wrong) == 1 else f"[{', '.join(wrong)}]")
        return noted("within limits") if ranges else None


def _items(limit_range: Obj, kind: str) -> Iterator[Mapping[str, Any]]:
    for item in (limit_range.get("spec") or {}).get("limits") or ():
        if item.get("type") == kind:
            yield item


def _containers(spec: Obj) -> Iterator[tuple[str, Obj]]:
    """Each container with the term that the annotation uses for it, init containers last."""
    for field, kind in (("containers", "container"), ("initContainers", "init container")):
        yield from ((kind, container) for container in spec.get(field) or ())


def _set_defaults(spec: dict[str, Any], limit_range: Obj) -> list[str]:
    """Set the requests and limits that the containers omit. Return descriptions of them for the annotation."""
    limits: dict[str, str] = {}
    requests: dict[str, str] = {}
    for item in _items(limit_range, "Container"):
        limits |= (item.get("max") or {}) | (item.get("default") or {})
        requests |= (item.get("min") or {}) | (item.get("default") or item.get("max") or {})
        requests |= item.get("defaultRequest") or {}
    defaulted = []
    for kind, container in _containers(spec):
        resources = container.get("resources") or {}
        own_limits, own_requests = dict(resources.get("limits") or {}), dict(resources.get("requests") or {})
        own_requests = own_limits | own_requests
        new_requests = [name for name in sorted(requests) if name not in own_requests]
        new_limits = [name for name in sorted(limits) if name not in own_limits]
        own_requests |= {name: requests[name] for name in new_requests}
        own_limits |= {name: limits[name] for name in new_limits}
        container["resources"] = resources | {
            side: given for side, given in (("limits", own_limits), ("requests", own_requests)) if given
        }
        for side, names in (("request", new_requests), ("limit", new_limits)):
            if names:
                defaulted.append(f"{', '.join(names)} {side} for {kind} {container.get('name')}")
    return defaulted


def with_defaults(pod: Obj, ranges: Iterable[Obj]) -> Obj:
    """Return a copy of a Pod with the default requests and limits."""
    pod = clone(pod)
    for limit_range in ranges:
        _set_defaults(pod["spec"], limit_range)
    return pod


def violations(spec: Obj, limit_range: Obj) -> Iterator[Check]:
    """Yield the bounds that the spec of a Pod or a claim violates. The rule of each is the API server's message."""
    containers = sorted(container_paths(spec), key=lambda each: each[0])
    parts: dict[str, list[tuple[Path, Obj]]] = {
        "Container": [(path, {"containers": [each]}) for path, each in containers],
        "Pod": [(path, spec) for path, _ in containers[:1]],
        CLAIM: [] if containers else [(("spec",), spec)],
    }
    for kind, places in parts.items():
        for item, (path, part) in product(_items(limit_range, kind), places):
            index = limit_range["spec"]["limits"].index(item)
            for key, name, side, message in _check(item, kind, part):
                bound = Field.of("limitranges", limit_range, ("spec", "limits", index, key, name), str(item[key][name]))
                yield Check(message, (*path, "resources", f"{side}s", name), "", (bound,))


def _check(item: Mapping[str, Any], kind: str, spec: Obj) -> Iterator[tuple[str, str, str, str]]:
    """Yield the key and the resource of each violated bound, whether the request or the limit is wrong, and why."""
    given = _quantities(kind, spec)
    requests, limits = amounts(given[REQUEST]), amounts(given[LIMIT])
    for name, bound in (item.get("default") or {}).items():
        if requests.get(name, 0) > parse(bound) == limits.get(name):  # validation rejects such a Pod first
            yield "default", name, LIMIT, f"must be less than or equal to {name} limit"
    for name, bound in sorted((item.get("min") or {}).items()):
        fields = {"name": name, "type": kind, "bound": bound}
        too_low = [side for side in (REQUEST, LIMIT) if parse(given[side].get(name, bound)) < parse(bound)]
        if name not in requests:
            yield "min", name, REQUEST, NO_REQUEST.format(**fields)
        elif too_low:
            side = too_low[0]
            yield "min", name, side, BELOW_MIN.format(**fields, side=side, given=given[side][name])
    for name, bound in sorted((item.get("max") or {}).items()):
        fields = {"name": name, "type": kind, "bound": bound}
        too_high = [side for side in (LIMIT, REQUEST) if parse(given[side].get(name, bound)) > parse(bound)]
        if kind == CLAIM and name not in requests:
            yield "max", name, REQUEST, NO_MAX.format(**fields, side=REQUEST)
        elif kind != CLAIM and name not in limits:
            yield "max", name, LIMIT, NO_MAX.format(**fields, side=LIMIT)
        elif too_high:
            side = too_high[0]
            yield "max", name, side, ABOVE_MAX.format(**fields, side=side, given=given[side][name])
    for name, bound in sorted((item.get("maxLimitRequestRatio") or {}).items()) if kind != CLAIM else ():
        fields = {"name": name, "type": kind, "bound": bound}
        request, limit = requests.get(name), limits.get(name)
        if not request or not limit:
            side = LIMIT if request else REQUEST
            yield "maxLimitRequestRatio", name, side, NO_RATIO.format(**fields, side=side)
        elif limit / request > parse(bound):
            yield "maxLimitRequestRatio", name, LIMIT, RATIO.format(**fields, given=limit / request)


def _quantities(kind: str, spec: Obj) -> dict[str, dict[str, str]]:
    """Return the requests and the limits in the units that the spec uses. A claim's limits do not count."""
    if kind == CLAIM:
        return {REQUEST: (spec.get("resources") or {}).get("requests") or {}, LIMIT: {}}
    return {side: as_written(resources_of(spec, f"{side}s"), spec, f"{side}s") for side in (REQUEST, LIMIT)}
