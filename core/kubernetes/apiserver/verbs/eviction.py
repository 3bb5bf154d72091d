"""The subresource eviction: deleting a pod if its disruption budget lets it go (`kubectl drain`).

The budget is charged and the pod deleted in one transaction, so that two drains cannot both use the last allowance.
Reference: pkg/registry/core/pod/storage/eviction.go.
"""

from typing import Any

from core.kubernetes.apiserver.admission import admit_subresource
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.options import check
from core.kubernetes.apiserver.verbs.deleting import check_wanted, delete
from core.kubernetes.apiserver.verbs.reading import find
from core.lib.kube.conditions import disruption, with_condition
from core.lib.kube.errors import ApiError, TooManyRequests, success
from core.lib.kube.objects import Obj, clone, is_deleting, is_true, labels_of
from core.lib.kube.pods import is_finished, phase_of
from core.lib.kube.requests import CREATED, Request
from core.lib.kube.resources import REGISTRY, Resource
from core.lib.kube.selectors import matches
from core.lib.kube.times import timestamp

BUDGETS = "poddisruptionbudgets.policy"

REASON, EVICTING = "EvictionByEvictionAPI", "Eviction API: evicting"

WOULD_VIOLATE = "Cannot evict pod as it would violate the pod's disruption budget."
NEEDS = "The disruption budget {name} needs {desired} healthy pods and has {current} currently"
PROCESSING = "The disruption budget {name} is still being processed by the server."
TOO_MANY = "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."


def evict(row: Resource, request: Request, batch: Batch) -> Obj:
    """Delete a Pod if its PodDisruptionBudget allows it, and otherwise raise TooManyRequests."""
    pod = find(row, request, batch)
    eviction = admit_subresource(row, request, batch, request.body if isinstance(request.body, dict) else {})
    asked = eviction.get("deleteOptions")
    options = (asked if isinstance(asked, dict) else {}) | request.options
    deletion = Request(
        "delete", row.name, request.namespace, request.name, options=options, user=request.user, cause=request.cause
    )
    check(deletion)
    budget = None if _is_free(pod) else _budget_of(pod, batch)
    if budget is not None and not _needs_no_allowance(pod, budget):
        _charge(budget, pod, deletion, batch)
    check_wanted(row, pod, deletion.options.pop("preconditions", None) or {})
    _excuse(row, pod, deletion, batch)
    delete(row, deletion, batch)
    return success(code=CREATED)


def _is_free(pod: Obj) -> bool:
    """Return whether an eviction can ignore disruption budgets, because the Pod is finished, pending or terminating."""
    return is_finished(pod) or is_deleting(pod) or phase_of(pod) == "Pending"


def _budget_of(pod: Obj, batch: Batch) -> Obj | None:
    labels = labels_of(pod)
    found = [
        budget
        for budget in batch.all(BUDGETS, pod["metadata"]["namespace"])
        if (budget.get("spec") or {}).get("selector") is not None and matches(budget["spec"]["selector"], labels)
    ]
    if len(found) > 1:
        raise ApiError(TOO_MANY, reason="")
    return found[0] if found else None


def _needs_no_allowance(pod: Obj, budget: Obj) -> bool:
    """Return whether an unready Pod can be evicted for free: the policy is AlwaysAllow, or the budget is met without it."""
    if is_true(pod, "Ready"):
        return False
    status = budget.get("status") or {}
    if (budget.get("spec") or {}).get("unhealthyPodEvictionPolicy") == "AlwaysAllow":
        return True
    return bool(status.get("currentHealthy", 0) >= status.get("desiredHealthy", 0) > 0)


def _charge(budget: Obj, pod: Obj, request: Request, batch: Batch) -> None:
    """Take one disruption off the budget. Raises TooManyRequests when it has none."""
    meta, status = budget["metadata"], budget.get("status") or {}
    if status.get("observedGeneration", 0) < meta.get("generation", 1):
        raise _refusal(PROCESSING.format(name=meta["name"]), retry_after=10)
    allowed = status.get("disruptionsAllowed", 0)
    if allowed <= 0:
        desired, current = status.get("desiredHealthy", 0), status.get("currentHealthy", 0)
        raise _refusal(NEEDS.format(name=meta["name"], desired=desired, current=current))
    new = clone(budget)
    new["status"]["disruptionsAllowed"] = allowed - 1
    new["status"].setdefault("disruptedPods", {})[pod["metadata"]["name"]] = timestamp(batch.now)
    batch.put(REGISTRY[BUDGETS], new, budget, request)


def _excuse(row: Resource, pod: Obj, request: Request, batch: Batch) -> None:
    """Add the DisruptionTarget condition to a Pod that is being evicted."""
    status = pod.get("status") or {}
    conditions = with_condition(status.get("conditions"), disruption(timestamp(batch.now), REASON, EVICTING))
    updated = {**pod, "metadata": dict(pod["metadata"]), "status": status | {"conditions": conditions}}
    batch.put(row, updated, pod, request)


def _refusal(why: str, retry_after: int | None = None) -> TooManyRequests:
    details: dict[str, Any] = {"causes": [{"reason": "DisruptionBudget", "message": why}]}
    return TooManyRequests(WOULD_VIOLATE, details=details, retry_after=retry_after)
