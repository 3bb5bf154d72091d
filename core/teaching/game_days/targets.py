"""Selects the node or the zone that a game day's fault hits: the one whose loss fails the most requests. Pure.

A fixed target would reward a design that only avoids that node. The seed decides between equal targets.
"""

import random
import re
from collections.abc import Mapping, Sequence
from fractions import Fraction
from math import prod

NODE, SECOND_NODE, ZONE = "@busiest-node", "@second-busiest-node", "@busiest-zone"
SELECTOR = re.compile("|".join((NODE, SECOND_NODE, ZONE)))

Groups = Mapping[str, Sequence[str]]
"""Nodes, by the name of their zone or by their own name."""


def busiest(groups: Groups, tiers: Sequence[Sequence[str]], seed: int) -> list[str]:
    """Return the groups, worst loss first. `tiers` has the node of each ready endpoint, for each tier."""

    def loss(name: str) -> tuple[Fraction | int, list[Fraction]]:
        shares = [Fraction(sum(node in groups[name] for node in tier), len(tier) or 1) for tier in tiers]
        return 1 - prod(1 - share for share in shares), shares[::-1]

    return sorted(random.Random(seed).sample(sorted(groups), len(groups)), key=loss, reverse=True)


def resolved(faults: str, nodes: Sequence[str], zones: Groups, tiers: Sequence[Sequence[str]], seed: int) -> str:
    """Replace the selectors in the lines of a chaos experiment. A line for a zone is repeated for each of its nodes."""
    ranked = busiest({node: [node] for node in nodes}, tiers, seed)
    zone = next((zones[name] for name in busiest(zones, tiers, seed)), ())
    chosen = {NODE: ranked[:1], SECOND_NODE: ranked[1:2], ZONE: zone}
    lines = []
    for line in faults.splitlines():
        found = SELECTOR.search(line)
        lines += [line.replace(found[0], f"node/{node}") for node in chosen[found[0]]] if found else [line]
    return "\n".join(lines)
