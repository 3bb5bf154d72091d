"""A node's iptables chains for one address, as a tree. The width of a branch shows its share of connections."""

from collections.abc import Container, Iterable, Iterator, Mapping
from typing import NamedTuple

from core.lib.language import tr
from core.linux.network.chains import Way, ways
from core.linux.network.rules import Table

SERVICES = "KUBE-SERVICES"  # the chain that every packet enters, wherever it starts
LEAST = 1.0  # percent that even the narrowest way gets


class Step(NamedTuple):
    """
    depth          how many chains lead here
    chain, end     see `Way`; of a chain with one end in it, both
    left, width    in percent of all packets
    share_text     the share in words, and the die that makes it
    is_taken       whether the packet that is looked at went this way
    """

    depth: int
    chain: str
    end: str
    left: float
    width: float
    share_text: str
    rule: str
    is_taken: bool

    @property
    def indent(self) -> range:
        """To be gone through in the template."""
        return range(self.depth)


def steps(tables: Mapping[str, Table], address: str, taken: Container[str] = ()) -> list[Step]:
    """Of a node's rules for a virtual `address`. `taken`: those that a packet met."""
    table = tables.get("nat")
    if table is None or not address:
        return []
    return list(_steps(ways(table, SERVICES, lambda rule: f" {address}/32 " in rule.text), taken, 0))


def _steps(found: Iterable[Way], taken: Container[str], depth: int) -> Iterator[Step]:
    for way in found:
        only = way.below[0] if len(way.below) == 1 and way.below[0].end else None
        share = way.share or 0.0
        end = (only or way).end.removeprefix("DNAT ")
        left = min(100 * way.before, 100 - LEAST)
        yield Step(depth, way.chain, end, left, max(LEAST, 100 * share), _share_text(way), way.rule, way.rule in taken)
        if only is None:
            yield from _steps(way.below, taken, depth + 1)


def _share_text(way: Way) -> str:
    if way.share is None:
        return tr("recent clients (session affinity)")
    share = tr("{percent:.0f} % of connections", percent=100 * way.share)
    if way.chance is not None:
        return tr("{share}: matches with probability {chance:.3g}", share=share, chance=way.chance)
    return tr("{share}: matches all the rest", share=share) if way.before else share
