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


class Moment(NamedTuple):
    """A number of pods that was recommended, or by which the workload was scaled, at a time."""

    at: float
    replicas: int


@dataclass(slots=True)
class Past:
    """What an autoscaler remembers: recommendations, and by how many pods it scaled up and down."""

    recommended: list[Moment] = field(default_factory=list)
    added: list[Moment] = field(default_factory=list)
    removed: list[Moment] = field(default_factory=list)

    def note_scaling(self, before: int, after: int, now: float) -> None:
        """It was scaled."""
        changes = self.added if after > before else self.removed
        changes.append(Moment(now, abs(after - before)))

    def forget(self, before: float) -> None:
        """Nobody asks for what was before that."""
        for moments in (self.recommended, self.added, self.removed):
            moments[:] = [moment for moment in moments if moment.at >= before]


class Pace(NamedTuple):
    """The number to go to now; whether it was `stabilized`, and whether it is `limited`, each with its reason."""

    replicas: int
    stabilized: Reason
    limited: Reason
    is_limited: bool


def pace(spec: Obj, past: Past, current: int, wanted: int, now: float) -> Pace:
    """How far to go from `current` towards `wanted` now; `wanted` is remembered as a recommendation."""
    behavior = spec.get("behavior")
    stable = _stabilized(behavior, past, current, wanted, now)
    past.recommended.append(Moment(now, wanted))
    held = HELD_UP if behavior and wanted >= current else HELD_DOWN
    replicas, reason = _limited(spec, past, current, stable, now)
    return Pace(replicas, READY if stable == wanted else held, reason, replicas != stable)


def _stabilized(behavior: Obj | None, past: Past, current: int, wanted: int, now: float) -> int:
    """Not more than the least that was recommended in the window for going up, not less than the most in that for down."""
    if behavior is None:
        return max([wanted, *(one.replicas for one in past.recommended if one.at >= now - WINDOW_DOWN)])
    up = now - float(behavior["scaleUp"].get("stabilizationWindowSeconds", 0))
    down = now - float(behavior["scaleDown"].get("stabilizationWindowSeconds", WINDOW_DOWN))
    least = min([wanted, *(one.replicas for one in past.recommended if one.at > up)])
    most = max([wanted, *(one.replicas for one in past.recommended if one.at > down)])
    return min(max(current, least), most)


def _limited(spec: Obj, past: Past, current: int, wanted: int, now: float) -> tuple[int, Reason]:
    """Within the bounds of the spec, and no faster than the policies say."""
    behavior, least, most = spec.get("behavior"), spec.get("minReplicas", 1), spec["maxReplicas"]
    if wanted > current or behavior is None:
        fastest = max(UP_FACTOR * current, UP_LEAST)
        if behavior is not None:
            fastest = max(_farthest(behavior["scaleUp"], past, current, now, up=True), current)
        if wanted > min(fastest, most):
            return (fastest, TOO_FAST_UP) if most > fastest else (most, TOO_MANY)
    if wanted < current or behavior is None:
        slowest = 0
        if behavior is not None:
            slowest = min(_farthest(behavior["scaleDown"], past, current, now, up=False), current)
        if wanted < max(slowest, least):
            return (slowest, TOO_FAST_DOWN) if least < slowest else (least, TOO_FEW)
    return wanted, WITHIN


def _farthest(rules: Obj, past: Past, current: int, now: float, *, up: bool) -> int:
    """As far as the policies allow, each counted from where its period began."""
    choice = rules.get("selectPolicy", "Max")
    if choice == "Disabled":
        return current
    ends: list[int] = []
    for policy in rules["policies"]:
        since = now - policy["periodSeconds"]
        added, removed = (
            sum(one.replicas for one in moments if one.at > since) for moments in (past.added, past.removed)
        )
        began, value = current - added + removed, policy["value"]
        if policy["type"] == "Pods":
            ends.append(began + value if up else began - value)
        else:
            ends.append(ceil(began * (1 + value / 100)) if up else floor(began * (1 - value / 100)))
    return max(ends) if (choice == "Max") is up else min(ends)
