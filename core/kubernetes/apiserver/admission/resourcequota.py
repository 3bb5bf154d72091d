"""ResourceQuota: rejects requests that would exceed a ResourceQuota of the namespace.

The usage is charged to the quota's status in the same transaction as the object, so two requests cannot both take
the last of it; the quota controller releases usage when it recalculates. A quota not yet counted is counted here
(the real server answers "status unknown" until its controller has done so).
Reference: apiserver `pkg/admission/plugin/resourcequota`, pkg/quota/v1/evaluator/core.
"""

from decimal import Decimal
from itertools import product

from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.checks import Path
from core.lib.kube.objects import Obj, clone
from core.lib.kube.pods import container_paths, resources_of
from core.lib.kube.quantities import Amounts, parse, write_like
from core.lib.kube.quota import counted_by, in_scope, total, usage
from core.lib.kube.requests import BY_INSTRUCTOR, Request
from core.lib.kube.resources import REGISTRY
from core.lib.language import noted

QUOTAS = "resourcequotas"
EXCEEDED = "exceeded quota: {quota}, requested: {requested}, used: {used}, limited: {limited}"
MUST_SPECIFY = "failed quota: {quota}: must specify {missing}"


class ResourceQuota(Plugin):
    """Enforces ResourceQuotas. It charges usage in the transaction of the write, so concurrent writes cannot exceed one."""

    name = "ResourceQuota"
    verbs = frozenset({"create", "update"})
    subresources = frozenset({"", "resize"})
    configured_by = QUOTAS

    def validate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Charge each quota that covers the object, or name the first that has too little left."""
        if not attempt.row.namespaced:
            return None
        charged = []
        for quota in list(batch.all(QUOTAS, attempt.namespace)):
            if quota["metadata"]["name"] == attempt.name and attempt.row.name == QUOTAS:
                continue
            if self._charge(quota, attempt, batch):
                charged.append(quota["metadata"]["name"])
        return noted("counted against {names}", names=", ".join(charged)) if charged else None

    def _charge(self, quota: Obj, attempt: Attempt, batch: Batch) -> bool:
        """Add the write's usage to the quota's status, and return whether it had any. Raises Forbidden if it does not
        fit.
        """
        hard: dict[str, str] = (quota.get("spec") or {}).get("hard") or {}
        obj, old = attempt.obj, attempt.old
        if obj is None or not in_scope(quota, obj):
            return False
        if attempt.row.name == "pods" and old is None and (missing := unspecified(hard, obj)):
            text = "; ".join(f"{name} for: {','.join(sorted(paths))}" for name, paths in sorted(missing.items()))
            raise attempt.forbidden(MUST_SPECIFY.format(quota=quota["metadata"]["name"], missing=text))
        before = usage(attempt.row, old) if old is not None and in_scope(quota, old) else {}
        taken = {
            name: more
            for name, value in usage(attempt.row, obj).items()
            if name in hard and (more := value - before.get(name, Decimal(0))) > 0
        }
        if not taken:
            return False
        used = _used(quota, hard, batch)
        if over := exceeded(hard, used, taken):
            raise attempt.forbidden(
                EXCEEDED.format(
                    quota=quota["metadata"]["name"],
                    requested=_list(over, taken, hard),
                    used=_list(over, used, hard),
                    limited=",".join(f"{name}={hard[name]}" for name in over),
                )
            )
        if not attempt.is_dry_run or batch.is_scratch:
            new = clone(quota)
            after = {name: used[name] + taken.get(name, Decimal(0)) for name in sorted(hard)}
            new["status"] = {
                "hard": dict(hard),
                "used": {name: write_like(value, hard[name]) for name, value in after.items()},
            }
            cause = BY_INSTRUCTOR if attempt.user.is_instructor else 0
            batch.put(REGISTRY[QUOTAS], new, quota, Request("update", QUOTAS, user=attempt.user, cause=cause))
        return True


def _used(quota: Obj, hard: dict[str, str], batch: Batch) -> Amounts:
    counted: dict[str, str] = (quota.get("status") or {}).get("used") or {}
    if all(name in counted for name in hard):
        return {name: parse(counted[name]) for name in hard}
    namespace = quota["metadata"]["namespace"]
    return total(quota, {row: batch.all(row.name, namespace) for row in counted_by(hard, batch.registry)})


def exceeded(hard: dict[str, str], used: Amounts, taken: Amounts) -> list[str]:
    """Return the limits that have less left than a write takes."""
    return sorted(name for name in hard if taken.get(name) and used.get(name, 0) + taken[name] > parse(hard[name]))


def unspecified(hard: dict[str, str], pod: Obj) -> dict[str, dict[str, Path]]:
    """For each limit on CPU or memory, return the fields that containers lack, unless the Pod has its own resources."""
    spec = pod.get("spec") or {}
    if any((spec.get("resources") or {}).get(side) for side in ("requests", "limits")):
        return {}
    missing: dict[str, dict[str, Path]] = {}
    for name, (path, container) in product(hard, container_paths(spec)):
        side = "limits" if name.startswith("limits.") else "requests"
        resource = name.removeprefix(f"{side}.")
        if resource in ("cpu", "memory") and resource not in resources_of({"containers": [container]}, side):
            missing.setdefault(name, {})[str(container.get("name"))] = *path, "resources", side, resource
    return missing


def _list(names: list[str], amounts: Amounts, hard: dict[str, str]) -> str:
    return ",".join(f"{name}={write_like(amounts[name], hard[name])}" for name in names)
