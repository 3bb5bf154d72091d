"""The conditions of a node over time: a strip for each, from the versions of its object."""

from collections.abc import Sequence
from itertools import groupby
from typing import NamedTuple

from core.analysis.readmodel.history import Version
from core.lib.kube.objects import Obj, condition
from core.lib.language import trc
from core.web.dashboard.inspect.widgets.strips import Piece, Strip, strip, window_seconds
from core.web.dashboard.templatetags.formatting import span

VERSIONS = 200  # of the node's object: a kubelet writes it every five minutes, and when something changes
WELL = {"Ready": "True"}
"""How a condition is when all is well; all others indicate what is wrong."""


class Turns(NamedTuple):
    """A strip for each condition by its type, over the last so many `seconds`."""

    seconds: float = 0.0
    strips: dict[str, Strip] = {}


NO_TURNS = Turns()


def turns(versions: Sequence[Version]) -> Turns:
    """Of the `versions` of a Node, newest first; nothing of one that was never reported."""
    states = [(version.age, version.obj) for version in reversed(versions)]
    known: list[tuple[float, Obj]] = []
    for age, obj in states:
        known = [*known, (age, obj)] if obj is not None else []  # a namesake that was deleted was another
    if not known:
        return NO_TURNS
    types = [entry["type"] for entry in (known[-1][1].get("status") or {}).get("conditions") or ()]
    pieces = {kind: _pieces(kind, known) for kind in types}
    turned = [-piece.start for of in pieces.values() for piece in of[1:]]
    seconds = window_seconds(turned, known[0][0])
    return Turns(seconds, {kind: strip(kind, found, -seconds, 0.0) for kind, found in pieces.items()})


def _pieces(kind: str, known: Sequence[tuple[float, Obj]]) -> list[Piece]:
    """From when to when it had which status; times are seconds before now, as negative numbers."""
    statuses = [(-age, (condition(obj, kind) or {}).get("status", "Unknown")) for age, obj in known]
    runs = [(next(run)[0], status) for status, run in groupby(statuses, key=lambda one: one[1])]
    ends = [start for start, _ in runs[1:]] + [0.0]
    return [
        Piece(
            start,
            end,
            tone(kind, status),
            trc("how long it lasted", "{status} for {span}", status=status, span=span(end - start)),
        )
        for (start, status), end in zip(runs, ends, strict=True)
    ]


def tone(kind: str, status: str) -> str:
    """Unknown is a warning: the kubelet has not reported it."""
    if status == "Unknown":
        return "wait"
    return "ok" if status == WELL.get(kind, "False") else "bad"
