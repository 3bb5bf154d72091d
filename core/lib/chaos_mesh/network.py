"""Decides which Pods get the rules of a NetworkChaos. Reference: Chaos Mesh `controllers/chaosimpl/networkchaos`.

netem shapes only the packets that leave a Pod. A partition drops packets at both ends.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from core.lib.chaos_mesh.experiment import Experiment
from core.lib.chaos_mesh.selection import SOURCE, TARGET, Selected
from core.lib.impairments.settings import EGRESS, INGRESS

AT_SOURCE = {"to": (EGRESS,), "from": (INGRESS,), "both": (EGRESS, INGRESS)}
OPPOSITE = {EGRESS: INGRESS, INGRESS: EGRESS}


class Rule(NamedTuple):
    """The packets of a Pod that are affected. An empty `direction` means both, and no `peers` means every address."""

    pod: str
    direction: str
    peers: tuple[str, ...]


def rules_of(experiment: Experiment, selected: Sequence[Selected]) -> Iterator[Rule]:
    """Yield the rules of each affected Pod. Both directions share one if they have the same peers."""
    by_pod: dict[str, dict[str, set[str]]] = defaultdict(lambda: defaultdict(set))
    for rule in _at_both_ends(experiment, selected):
        if rule.direction == EGRESS or experiment.action == "partition":
            by_pod[rule.pod][rule.direction].update(rule.peers)
    for pod, found in by_pod.items():
        merged = {"": found[EGRESS]} if found.get(EGRESS) == found.get(INGRESS) else found
        yield from (Rule(pod, direction, tuple(sorted(peers))) for direction, peers in merged.items())


def _at_both_ends(experiment: Experiment, selected: Sequence[Selected]) -> Iterator[Rule]:
    sources, targets = ([each.id for each in selected if each.selector_key == key] for key in (SOURCE, TARGET))
    of_sources = (*(f"pod/{pod}" for pod in targets), *experiment.spec.get("externalTargets", ()))
    of_targets = tuple(f"pod/{pod}" for pod in sources)
    for direction in AT_SOURCE[experiment.spec.get("direction") or "to"]:
        yield from (Rule(pod, direction, of_sources) for pod in sources)
        yield from (Rule(pod, OPPOSITE[direction], of_targets) for pod in targets)
