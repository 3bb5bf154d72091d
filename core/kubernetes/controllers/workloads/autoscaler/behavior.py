"""How fast the number of pods may change: stabilization windows, and policies of so many pods, or percent, a period.

An autoscaler remembers what was recommended, and how it scaled, for as long as its windows reach back; lost with its
process, as in life, and then it begins with the number that it finds. Without a `behavior` it goes up by as much as
there is, or to four, and down only to the most that was recommended in the last five minutes.
Reference: `pkg/controller/podautoscaler/horizontal.go` (normalizeDesiredReplicas, convertDesiredReplicasWithBehaviorRate).
"""

from dataclasses import dataclass, field
from math import ceil, floor
from typing import NamedTuple

from core.lib.kube.objects import Obj

WINDOW_DOWN = 300.0  # seconds; --horizontal-pod-autoscaler-downscale-stabilization
UP_FACTOR, UP_LEAST = 2, 4  # without a behaviour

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
    """A number of pods that was recommended, or by which the workload was scaled, at a time."""

    at: float
    replicas: int


@dataclass(slots=True)
class History:
    """What an autoscaler remembers: recommendations, and by how many pods it scaled up and down."""

    recommended: list[TimestampedReplicas] = field(default_factory=list)
    added: list[TimestampedReplicas] = field(default_factory=list)
    removed: list[TimestampedReplicas] = field(default_factory=list)

    def store_scale_event(self, before: int, after: int, now: float) -> None:
        """It was scaled."""
        changes = self.added if after > before else self.removed
        changes.append(TimestampedReplicas(now, abs(after - before)))

    def prune(self, before: float) -> None:
        """Nobody asks for what was before that."""
        for entries in (self.recommended, self.added, self.removed):
            entries[:] = [entry for entry in entries if entry.at >= before]


class NormalizedReplicas(NamedTuple):
    """The number to go to now; whether it was `stabilized`, and whether it is `limited`, each with its reason."""

    replicas: int
    stabilized: Reason
    limited: Reason
    is_limited: bool


def normalize_replicas(spec: Obj, history: History, current: int, desired: int, now: float) -> NormalizedReplicas:
    """How far to go from `current` towards `wanted` now; `wanted` is remembered as a recommendation."""
    behavior = spec.get("behavior")
    stable = _stabilize(behavior, history, current, desired, now)
    history.recommended.append(TimestampedReplicas(now, desired))
    held = HELD_UP if behavior and desired >= current else HELD_DOWN
    replicas, reason = _apply_limits(spec, history, current, stable, now)
    return NormalizedReplicas(replicas, READY if stable == desired else held, reason, replicas != stable)


def _stabilize(behavior: Obj | None, history: History, current: int, desired: int, now: float) -> int:
    """Not more than the least that was recommended in the window for going up, not less than the most in that for down."""
    if behavior is None:
        return max([desired, *(one.replicas for one in history.recommended if one.at >= now - WINDOW_DOWN)])
    up = now - float(behavior["scaleUp"].get("stabilizationWindowSeconds", 0))
    down = now - float(behavior["scaleDown"].get("stabilizationWindowSeconds", WINDOW_DOWN))
    minimum = min([desired, *(one.replicas for one in history.recommended if one.at > up)])
    maximum = max([desired, *(one.replicas for one in history.recommended if one.at > down)])
    return min(max(current, minimum), maximum)


def _apply_limits(spec: Obj, history: History, current: int, desired: int, now: float) -> tuple[int, Reason]:
    """Within the bounds of the spec, and no faster than the policies say."""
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
    """As far as the policies allow, each counted from where its period began."""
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
