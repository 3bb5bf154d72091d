"""Calculates how many replicas each ReplicaSet of a Deployment should have during a rollout.

The new ReplicaSet grows while the total stays within `replicas + maxSurge`. The old ones shrink while at least
`replicas - maxUnavailable` Pods stay available.

Upstream: `rolling.go` and `util/deployment_util.go` in `pkg/controller/deployment`.
"""

from math import floor
from typing import NamedTuple

from core.kubernetes.controllers.workloads.replicas import replicas_of, scaled
from core.lib.kube.numbers import count
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.wellknown import DESIRED_REPLICAS, MAX_REPLICAS


class Limits(NamedTuple):
    """A Deployment's `replicas`, `maxSurge` and `maxUnavailable`, as numbers of Pods."""

    replicas: int
    surge: int
    unavailable: int

    @property
    def max_total(self) -> int:
        """The maximum number of Pods during a rollout: `replicas + maxSurge`."""
        return self.replicas + self.surge

    @property
    def min_available(self) -> int:
        """The minimum number of available Pods during a rollout: `replicas - maxUnavailable`."""
        return self.replicas - self.unavailable


def limits(deployment: Obj) -> Limits:
    """Resolve a Deployment's `maxSurge` and `maxUnavailable` to numbers of Pods. Both are 0 for the Recreate strategy."""
    replicas = replicas_of(deployment)
    strategy = deployment["spec"].get("strategy") or {}
    if strategy.get("type", "RollingUpdate") != "RollingUpdate":
        return Limits(replicas, 0, 0)
    rolling = strategy.get("rollingUpdate") or {}
    surge = scaled(rolling.get("maxSurge", "25%"), replicas, up=True)
    unavailable = scaled(rolling.get("maxUnavailable", "25%"), replicas, up=False)
    if not surge and not unavailable:
        # Percentages of few pods may round to nothing, and then no rollout could ever move.
        unavailable = 1
    return Limits(replicas, surge, min(unavailable, replicas))


def available_of(replica_set: Obj) -> int:
    """Return the ReplicaSet's `status.availableReplicas`."""
    return int((replica_set.get("status") or {}).get("availableReplicas") or 0)


def size_of_new(limit: Limits, new: int, total: int) -> int:
    """Return the replicas that the new ReplicaSet can scale to, if it has `new` and all ReplicaSets have `total`."""
    if new >= limit.replicas:
        return limit.replicas
    return new + max(0, min(limit.max_total - total, limit.replicas - new))


def sizes_of_old(limit: Limits, new: Obj | None, old: list[Obj]) -> dict[str, int]:
    """Return the reduced replicas, by name, of the old ReplicaSets that can scale down now. The oldest shrink first.

    Unavailable replicas go before available ones, so that a broken old version cannot block the rollout.
    """
    sets = [*old, new] if new else old
    total = sum(map(replicas_of, sets))
    missing = replicas_of(new) - available_of(new) if new else 0
    budget = total - limit.min_available - missing
    current = {entry["metadata"]["name"]: replicas_of(entry) for entry in old}
    sizes = dict(current)
    if budget <= 0:
        return {}
    ordered = sorted(old, key=by_age)
    for entry in ordered:
        name = entry["metadata"]["name"]
        unhealthy = min(budget, sizes[name] - min(available_of(entry), sizes[name]))
        sizes[name] -= unhealthy
        budget -= unhealthy
    spare = sum(map(available_of, sets)) - limit.min_available
    for entry in ordered:
        name = entry["metadata"]["name"]
        healthy = max(0, min(spare, sizes[name]))
        sizes[name] -= healthy
        spare -= healthy
    return {name: size for name, size in sizes.items() if size != current[name]}


def proportional_sizes(deployment: Obj, limit: Limits, active: list[Obj]) -> dict[str, int]:
    """Return the replicas of each active ReplicaSet, by name, when a Deployment is scaled during a rollout.

    Each ReplicaSet keeps its proportion, and the largest gets the remainder from rounding.
    """
    allowed = limit.max_total if limit.replicas else 0
    missing = allowed - sum(map(replicas_of, active))
    # Growing prefers newer sets, shrinking older ones; size comes first.
    ordered = sorted(sorted(active, key=by_age, reverse=missing > 0), key=replicas_of, reverse=True)
    sizes: dict[str, int] = {}
    added = 0
    for entry in ordered:
        share = _proportion(entry, deployment, limit, missing, added) if missing else 0
        sizes[entry["metadata"]["name"]] = replicas_of(entry) + share
        added += share
    if ordered and missing:
        largest = ordered[0]["metadata"]["name"]
        sizes[largest] = max(0, sizes[largest] + missing - added)
    return sizes


def _proportion(entry: Obj, deployment: Obj, limit: Limits, missing: int, added: int) -> int:
    """Return how many replicas proportional scaling adds to one ReplicaSet, or a negative number to remove some.

    `missing` is the change for the whole Deployment, of which other ReplicaSets have already received `added`.
    """
    replicas, left = replicas_of(entry), missing - added
    if not replicas or not left:
        return 0
    if not limit.replicas:
        share = -replicas
    else:
        known = count(annotations_of(entry).get(MAX_REPLICAS, ""))
        before = known if known is not None else int((deployment.get("status") or {}).get("replicas") or 0)
        share = floor(limit.max_total * replicas / before + 0.5) - replicas if before else 0
    return min(share, left) if missing > 0 else max(share, left)


def by_age(obj: Obj) -> tuple[str, str]:
    """Sort key: order objects by creation time, and then by name."""
    return obj["metadata"]["creationTimestamp"], obj["metadata"]["name"]


def replica_annotations(limit: Limits) -> dict[str, str]:
    """Return a ReplicaSet's `desired-replicas` and `max-replicas` annotations, which proportional scaling reads."""
    return {DESIRED_REPLICAS: str(limit.replicas), MAX_REPLICAS: str(limit.max_total)}


def is_saturated(new: Obj, limit: Limits) -> bool:
    """Return whether the new ReplicaSet has all of the Deployment's desired replicas, and all are available."""
    desired = annotations_of(new).get(DESIRED_REPLICAS, "")
    return replicas_of(new) == limit.replicas == available_of(new) and desired == str(limit.replicas)
