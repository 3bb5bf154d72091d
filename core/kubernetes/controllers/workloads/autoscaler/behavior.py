"""Limits how fast a HorizontalPodAutoscaler (HPA) scales, by its stabilization windows and scaling policies.

Without `spec.behavior`, one step can double the replicas or raise them to four, and can lower them only to the highest
recommendation of the last five minutes. As in Kubernetes, a restart of the controller loses the history.

Upstream: `normalizeDesiredReplicas` in `pkg/controller/podautoscaler/horizontal.go`.
"""

from dataclasses import dataclass, field
from math import ceil, floor
from typing import NamedTuple

from core.lib.kube.objects import Obj

WINDOW_DOWN = 300.0  # seconds; --horizontal-pod-autoscaler-downscale-stabilization
UP_FACTOR, UP_LEAST = 2, 4  # without a behavior

READY = ("ReadyForNewScale", "recommended size matches current size")
HELD_UP = (
    "ScaleUpStabilized",
    "recent recommendations were lower than current one, applying the lowest recent recommendation",
)
HELD_DOWN = (
    "ScaleDownStabilized",
    "recent recommendations were higher than current one, applying the highest recent recommendation",
)
WITHIN = ("DesiredWithinRange", "the desired count is within the acceptable range")
TOO_FAST_UP = ("ScaleUpLimit", "the desired replica count is increasing faster than the maximum scale rate")
TOO_FAST_DOWN = ("ScaleDownLimit", "the desired replica count is decreasing faster than the maximum scale rate")
TOO_MANY = ("TooManyReplicas", "the desired replica count is more than the maximum replica count")
TOO_FEW = ("TooFewReplicas", "the desired replica count is less than the minimum replica count")

Reason = tuple[str, str]
"""Reason and message of a condition."""


class TimestampedReplicas(NamedTuple):
    """An entry in an HPA's history: a time, and the number of replicas recommended, added or removed then."""

    at: float
    replicas: int


@dataclass(slots=True)
class History:
    """An HPA's recent recommendations, scale-ups and scale-downs."""

    recommended: list[TimestampedReplicas] = field(default_factory=list)
    added: list[TimestampedReplicas] = field(default_factory=list)
    removed: list[TimestampedReplicas] = field(default_factory=list)

    def store_scale_event(self, before: int, after: int, now: float) -> None:
        """Record that the target was scaled from `before` to `after` replicas."""
        changes = self.added if after > before else self.removed
        changes.append(TimestampedReplicas(now, abs(after - before)))

    def prune(self, before: float) -> None:
        """Drop the recommendations and scale events that are older than the time `before`."""
        for entries in (self.recommended, self.added, self.removed):
            entries[:] = [entry for entry in entries if entry.at >= before]


class NormalizedReplicas(NamedTuple):
    """The replica count after stabilization and limits, with the reasons for AbleToScale and ScalingLimited."""

    replicas: int
    stabilized: Reason
    limited: Reason
    is_limited: bool


def normalize_replicas(spec: Obj, history: History, current: int, desired: int, now: float) -> NormalizedReplicas:
    """Apply the HPA's stabilization windows and limits to `desired`, and record `desired` as a recommendation."""
    behavior = spec.get("behavior")
    stable = _stabilize(behavior, history, current, desired, now)
    history.recommended.append(TimestampedReplicas(now, desired))
    held = HELD_UP if behavior and desired >= current else HELD_DOWN
    replicas, reason = _apply_limits(spec, history, current, stable, now)
    return NormalizedReplicas(replicas, READY if stable == desired else held, reason, replicas != stable)


def _stabilize(behavior: Obj | None, history: History, current: int, desired: int, now: float) -> int:
    """Return the replica count after stabilization.

    A scale-up goes only to the lowest recommendation in its window, and a scale-down only to the highest in its window.
    """
    if behavior is None:
        return max([desired, *(one.replicas for one in history.recommended if one.at >= now - WINDOW_DOWN)])
    up = now - float(behavior["scaleUp"].get("stabilizationWindowSeconds", 0))
    down = now - float(behavior["scaleDown"].get("stabilizationWindowSeconds", WINDOW_DOWN))
    minimum = min([desired, *(one.replicas for one in history.recommended if one.at > up)])
    maximum = max([desired, *(one.replicas for one in history.recommended if one.at > down)])
    return min(max(current, minimum), maximum)


def _apply_limits(spec: Obj, history: History, current: int, desired: int, now: float) -> tuple[int, Reason]:
    """Limit `desired` by `minReplicas`, `maxReplicas` and the scaling policies. Return the count and the reason."""
    behavior, minimum, maximum = spec.get("behavior"), spec.get("minReplicas", 1), spec["maxReplicas"]
    if desired > current or behavior is None:
        up_limit = max(UP_FACTOR * current, UP_LEAST)
        if behavior is not None:
            up_limit = max(_scale_limit(behavior["scaleUp"], history, current, now, up=True), current)
        if desired > min(up_limit, maximum):
            return (up_limit, TOO_FAST_UP) if maximum > up_limit else (maximum, TOO_MANY)
    if desired < current or behavior is None:
        down_limit = 0
        if behavior is not None:
            down_limit = min(_scale_limit(behavior["scaleDown"], history, current, now, up=False), current)
        if desired < max(down_limit, minimum):
            return (down_limit, TOO_FAST_DOWN) if minimum < down_limit else (minimum, TOO_FEW)
    return desired, WITHIN


def _scale_limit(rules: Obj, history: History, current: int, now: float, *, up: bool) -> int:
    """Return the highest (`up`) or lowest replica count that the scaling policies allow now."""
    choice = rules.get("selectPolicy", "Max")
    if choice == "Disabled":
        return current
    limits: list[int] = []
    for policy in rules["policies"]:
        since = now - policy["periodSeconds"]
        added, removed = (
            sum(one.replicas for one in entries if one.at > since) for entries in (history.added, history.removed)
        )
        initial, value = current - added + removed, policy["value"]
        if policy["type"] == "Pods":
            limits.append(initial + value if up else initial - value)
        else:
            limits.append(ceil(initial * (1 + value / 100)) if up else floor(initial * (1 - value / 100)))
    return max(limits) if (choice == "Max") is up else min(limits)
