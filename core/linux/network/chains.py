"""The rules for an address as a tree: from the chain that a packet enters to the endpoints it may leave with, and how
many of all packets take each way.

kube-proxy has no rule "one of four": a chain is gone through from the top, and each endpoint's rule throws a die for
those that came so far. So the first of four takes a quarter, the second a third of the rest, and the last whoever is
left.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from core.linux.network.rules import DROP, REJECT, Rule, Table

ENDS = frozenset({"DNAT", "REDIRECT", DROP, REJECT})
"""Targets with which a packet's way is decided. A chain without any only takes notes on it, and is no way."""
CHANCE = re.compile(r"--probability ([\d.]+)")
REMEMBERED = "--rcheck"  # only for clients that were here lately


@dataclass(frozen=True, slots=True)
class Way:
    """
    rule     the line that leads there
    chain    where it leads; empty for what ends here
    end      the verdict of what ends here: `DNAT 10.244.1.2:80`
    before   the share of all packets that ways further left have taken
    share    of all packets, how many take this one; None when it depends on who was here lately
    chance   the die of the rule, for those that come to it
    """

    rule: str
    chain: str
    end: str
    before: float
    share: float | None
    chance: float | None
    below: tuple[Way, ...] = ()

    def every(self) -> Iterator[Way]:
        """It, and all below."""
        yield self
        for way in self.below:
            yield from way.every()


def ways(
    table: Table,
    chain: str,
    concerns: Callable[[Rule], bool] = lambda rule: True,
    before: float = 0.0,
    share: float = 1.0,
) -> tuple[Way, ...]:
    """Where the rules of `chain` that are of concern lead a `share` of all packets."""
    found, left = [], share
    for rule in table.chains.get(chain, ()):
        if not concerns(rule) or not _leads(table, rule):
            continue
        chance = float(match[1]) if (match := CHANCE.search(rule.text)) else None
        takes = None if REMEMBERED in rule.text else left * (1.0 if chance is None else chance)
        is_chain = rule.target in table.chains
        found.append(
            Way(
                rule=rule.text,
                chain=rule.target if is_chain else "",
                end="" if is_chain else " ".join((rule.target, *rule.options)),
                before=before + share - left,
                share=takes,
                chance=chance,
                below=ways(table, rule.target, before=before + share - left, share=takes or 0.0) if is_chain else (),
            )
        )
        left -= takes or 0.0
    return tuple(found)


def _leads(table: Table, rule: Rule) -> bool:
    """Whether it decides where a packet goes, here or in a chain below."""
    below = table.chains.get(rule.target)
    return rule.target in ENDS if below is None else any(_leads(table, each) for each in below)
