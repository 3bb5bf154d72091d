"""Bars that compare resource requests with actual usage, which learners often confuse.

The scheduler decides by requests. The kernel and the kubelet act on usage.
"""

from decimal import Decimal
from typing import NamedTuple

from core.kubernetes.kubelet.stats import MIB
from core.lib.kube.quantities import write, write_size
from core.lib.language import marked, tr, trc


class Bar(NamedTuple):
    """A name, the numbers in words, and both as percents of what there is; -1 where nothing is known or asked for."""

    name: str
    words: str
    asked: float
    used: float

    @property
    def label(self) -> str:
        """Its name, for the reader."""
        labels = {
            "cpu": trc("a resource", "cpu"),
            "memory": trc("a resource", "memory"),
            "disk": trc("a resource", "disk"),
            "processes": trc("a resource", "processes"),
            "pods": trc("a resource", "Pods"),
        }
        return labels.get(self.name, self.name)


def bar(name: str, room: int, *, asked: int | None = None, used: float | None = None) -> Bar:
    """`room` is all there is, or may be used; amounts in millicores, bytes or pieces."""
    amounts = {marked("{amount} requested"): asked, marked("{amount} used"): used}
    parts = [tr(what, amount=written(name, amount)) for what, amount in amounts.items() if amount is not None]
    words = tr("{amounts}, out of {room}", amounts=", ".join(parts), room=written(name, room))
    return Bar(name, words, share(asked, room), share(used, room))


def written(name: str, amount: float) -> str:
    """As `kubectl top` tells it, in whole units: `250m`, `64Mi`, `3`."""
    if name == "cpu":
        return write(Decimal(int(amount)) / 1000)
    return write_size(int(amount) // MIB * MIB) if name in ("memory", "disk") else str(int(amount))


def share(amount: float | None, room: int) -> float:
    """Percent of `room`, a hundred at most."""
    if amount is None:
        return -1.0
    return round(min(100.0, 100 * amount / room), 1) if room else 0.0
