"""What a kind of impairment declares, and the state of a link that it changes."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum, auto

from core.lib.impairments.quantities import BadArgument, Duration, Percentage, Scaled
from core.lib.language import noted

ETCD, NODES, APISERVER = "etcd", "nodes", "apiserver"
"""Targets: all etcd members, all nodes, and the end of each node's link to the control plane."""

MEMBER, NODE, POD, SERVICE = "member", "node", "pod", "service"
"""Kinds of targets. `ETCD` is also a kind, with one target."""

END = re.compile(r"etcd-|apiserver|.*/")  # what names an end of a link, and is therefore not an amount


@dataclass(frozen=True, slots=True)
class Link:
    """What happens to traffic in one direction. The defaults describe a healthy link.

    delay         seconds that each message takes
    jitter        the most seconds that a message takes in addition, at random
    loss          the probability that a message is lost
    dns_errors    the probability that a DNS query fails with SERVFAIL
    http_errors   the probability that an HTTP request gets status 503
    spread        the most seconds by which `delay` is shorter or longer, at random
    duplicates    the probability that a packet arrives twice
    byte_time     the seconds that each byte takes at the bandwidth limit
    dns_random    the probability that a DNS query gets a random address
    """

    delay: float = 0.0
    jitter: float = 0.0
    loss: float = 0.0
    is_cut: bool = False
    dns_errors: float = 0.0
    http_errors: float = 0.0
    spread: float = 0.0
    duplicates: float = 0.0
    byte_time: float = 0.0
    dns_random: float = 0.0


def either(one: float, other: float) -> float:
    """Return the probability that at least one of two independent events happens."""
    return 1 - (1 - one) * (1 - other)


def owner_of(target: str, peer: str) -> str:
    """Return the experiment that owns a fault, if any. A Pod is not the end of a link, so its `peer` names the owner."""
    return peer if target.startswith(f"{POD}/") else ""


def usage_error(usage: str) -> str:
    """Return the message for a fault with the wrong arguments."""
    return noted("write this fault as `{usage}`", usage=usage)


class Peer(Enum):
    """Whether a fault names the other end of a link. Without a peer, an optional one affects every link of its target."""

    NONE = auto()
    OPTIONAL = auto()
    DESTINATION = auto()  # required, and only traffic toward it is affected


@dataclass(frozen=True, slots=True)
class Impairment:
    """One kind of fault.

    kind      the `kind` of its rows in the table of faults
    targets   the kinds of targets that it applies to
    label     its name in a menu;  help: one sentence about its effect
    phrase    a noun phrase for messages, which may contain `{amount}`
    state     the target's state in the timeline;  to_do: the upcoming step of a chaos experiment
    apply     returns a link with this fault added; None if it does not act on single links
    injected, cleared   the messages of the two verbs
    """

    kind: str
    verb: str
    targets: tuple[str, ...]
    label: str
    help: str
    phrase: str
    state: str
    to_do: str
    quantity: Duration | Percentage | Scaled | None = None
    peer: Peer = Peer.NONE
    apply: Callable[[Link, float], Link] | None = None
    injected: str = noted("{fault} was injected into {place}")
    cleared: str = noted("{fault} was cleared on {place}")

    def parse(self, argument: str) -> tuple[str, float]:
        """Return the peer and the amount in `[PEER] [AMOUNT]`. Raises BadArgument."""
        words = argument.split()
        has_amount = bool(words) and not END.match(words[-1])
        peers = words[:-1] if has_amount else words
        allowed = {Peer.NONE: (0,), Peer.OPTIONAL: (0, 1), Peer.DESTINATION: (1,)}[self.peer]
        if len(peers) not in allowed or has_amount != (self.quantity is not None):
            raise BadArgument(usage_error(self.usage))
        return "".join(peers), self.quantity.parse(words[-1]) if self.quantity else 0.0

    def clear_argument(self, argument: str) -> str:
        """Return the argument of the verb `clear` that ends the fault injected with `argument`. Raises BadArgument."""
        return f"{self.kind} {self.parse(argument)[0]}".strip()

    def accepts(self, amount: float) -> bool:
        """Return whether `parse` can produce this amount."""
        return self.quantity.least <= amount <= self.quantity.most if self.quantity else not amount

    def format(self, amount: float) -> str:
        """Return the amount as a user types it. Empty if this kind has no amount."""
        return self.quantity.format(amount) if self.quantity else ""

    def describe(self, amount: float) -> str:
        """Return the noun phrase for a fault of this kind, such as `a delay of 200ms`."""
        return self.phrase.format(amount=self.format(amount))

    def place(self, target: str, peer: str) -> str:
        """Return a noun phrase for what the fault affects."""
        if not peer:
            return target
        if owner_of(target, peer):
            return f"{target} ({peer})"
        if self.peer is Peer.DESTINATION:
            return noted("the link from {target} to {peer}", target=target, peer=peer)
        return noted("the link between {target} and {peer}", target=target, peer=peer)

    @property
    def sample(self) -> str:
        """A valid argument of the verb, in which `{peer}` is another target."""
        peer = "{peer}" if self.peer is Peer.DESTINATION else ""
        amount = self.quantity.example if self.quantity else ""
        return f"{peer} {amount}".strip()

    @property
    def usage(self) -> str:
        """The syntax of the verb, with an example amount."""
        peer = {Peer.NONE: "", Peer.OPTIONAL: "[PEER]", Peer.DESTINATION: "PEER"}[self.peer]
        return " ".join(filter(None, (self.verb, "TARGET", peer, self.quantity.example if self.quantity else "")))
