"""Resolves selectors such as `@leader` to targets. The experiment's seed decides each random choice."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from math import ceil
from random import Random

from core.lib.language import trc
from core.models import State


@dataclass(frozen=True, slots=True)
class Candidates:
    """The possible targets at the time of a step. `members` and `components` map names to states."""

    members: Mapping[str, str] = field(default_factory=dict)
    components: Mapping[str, str] = field(default_factory=dict)
    leader: str = ""
    zones: Mapping[str, str] = field(default_factory=dict)  # node → its zone, if it has one


@dataclass(frozen=True, slots=True)
class Selection:
    """The inputs of a selector. `chance` has the same seed in every round, and `turn` is the round's index."""

    field: Candidates
    chance: Random
    turn: int

    def one(self, names: Sequence[str]) -> list[str]:
        """Select a random name."""
        return [self.chance.choice(names)] if names else []

    def next(self, names: Sequence[str]) -> list[str]:
        """Select the names in round-robin order, one in each round."""
        return [names[self.turn % len(names)]] if names else []


def nodes(draw: Selection) -> list[str]:
    """Return all nodes."""
    return [name for name in draw.field.components if name.startswith("node/")]


def zone(draw: Selection) -> list[str]:
    """Return the nodes of a random zone, or a third of the nodes if none has a zone label."""
    zones = sorted(set(draw.field.zones.values()))
    if zones:
        chosen = draw.chance.choice(zones)
        return [f"node/{node}" for node, label in draw.field.zones.items() if label == chosen]
    found = nodes(draw)
    return sorted(draw.chance.sample(found, ceil(len(found) / 3)))


def components(draw: Selection) -> list[str]:
    """Return the running components. The API server is excluded, because you need it to diagnose the fault."""
    return [
        name
        for name, state in draw.field.components.items()
        if state == State.RUNNING and not name.startswith(("apiserver", "node/", "runtime/"))
    ]


def followers(draw: Selection) -> list[str]:
    """Return the running etcd members other than the leader."""
    return [name for name, state in draw.field.members.items() if state == State.RUNNING and name != draw.field.leader]


SELECTORS: dict[str, Callable[[Selection], list[str]]] = {
    "@leader": lambda draw: [draw.field.leader] if draw.field.leader else [],
    "@follower": lambda draw: draw.one(followers(draw)),
    "@next-member": lambda draw: draw.next(list(draw.field.members)),
    "@node": lambda draw: draw.one(nodes(draw)),
    "@next-node": lambda draw: draw.next(nodes(draw)),
    "@zone": zone,
    "@component": lambda draw: draw.one(components(draw)),
}
"""Each function returns the selected targets, or an empty list if nothing matches."""

SELECTOR_NAMES = ", ".join(SELECTORS)


def describe_target(target: str) -> str:
    """Return a phrase for a selector, such as `the next member`. Any other target is returned unchanged."""
    return {
        "@leader": trc("target of a chaos experiment", "the leader"),
        "@follower": trc("target of a chaos experiment", "a follower"),
        "@next-member": trc("target of a chaos experiment", "the next member"),
        "@node": trc("target of a chaos experiment", "a node"),
        "@next-node": trc("target of a chaos experiment", "the next node"),
        "@zone": trc("target of a chaos experiment", "a zone"),
        "@component": trc("target of a chaos experiment", "a component"),
    }.get(target, target)
