"""The small picture on a card: the etcd ring, the nodes, a dot for each pod. Pure: from what is so to coordinates."""

import math
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

NODES_MAX = 12
CENTRE, RADIUS = 56.0, 30.0  # of the ring
LEFT, TOP, WIDTH, ROW = 112, 8, 224, 33  # of the nodes' field, and from one row of tiles to the next
GAP = 6  # between two tiles
PITCH, DOT_ROWS = 7, 3  # from one dot to the next, and rows of them in a tile

SIGNS = {
    # what an etcd member is, or why it is not there → what stands in its disc, here and in the diagram
    "leader": "L",
    "follower": "F",
    "candidate": "C",
    "pre-candidate": "P",
    "learner": "∅",
    "stopped": "✕",
    "paused": "Ⅱ",
}


class Dot(NamedTuple):
    """A Pod. `tone` has the CSS classes of its status and its workload."""

    x: int
    y: int
    tone: str


class Tile(NamedTuple):
    """A node with its pods."""

    x: int
    y: int
    width: int
    is_ready: bool
    dots: tuple[Dot, ...]


class Disc(NamedTuple):
    """An etcd member; `look` is its role, or `down`."""

    x: float
    y: float
    look: str
    letter: str


class Miniature(NamedTuple):
    """Everything to draw, and how many nodes had no room."""

    members: list[Disc]
    nodes: list[Tile]
    more: int


Rows = Sequence[Mapping[str, Any]]
"""Of the cluster's status (`core.simulator.engine.lifecycle.status`)."""


def miniature(members: Rows, nodes: Rows, tones: Mapping[str, Iterable[str]]) -> Miniature:
    """`tones`: those of the pods on each node."""
    discs = [disc(one, x, y) for one, (x, y) in zip(members, ring(len(members)), strict=True)]
    tiles = [
        tile(number, len(nodes), is_ready=node["ready"], tones=tones.get(node["name"], ()))
        for number, node in enumerate(nodes[:NODES_MAX])
    ]
    return Miniature(discs, tiles, len(nodes) - len(tiles))


def disc(member: Mapping[str, Any], x: float, y: float) -> Disc:
    """A member where it stands."""
    sign = SIGNS.get(member["state"])
    return Disc(x, y, "down" if sign else member["role"], sign or SIGNS[member["role"]])


def ring(count: int) -> list[tuple[float, float]]:
    """Where `count` members stand: on a circle, the first on top; one alone in its middle."""
    radius = RADIUS if count > 1 else 0.0
    angles = (2 * math.pi * number / count - math.pi / 2 for number in range(count))
    return [(round(CENTRE + radius * math.cos(a), 1), round(CENTRE + radius * math.sin(a), 1)) for a in angles]


def tile(number: int, count: int, *, is_ready: bool, tones: Iterable[str]) -> Tile:
    """The node `number` of `count`: the more there are, the smaller; pods that have no room in it are left out."""
    columns = 1 if count <= 3 else 2 if count <= 6 else 4
    width = WIDTH // columns - GAP
    x, y = LEFT + number % columns * (width + GAP), TOP + number // columns * ROW
    per_row = (width - 8) // PITCH
    dots = (
        Dot(x + 6 + place % per_row * PITCH, y + 5 + place // per_row * PITCH, tone)
        for place, tone in enumerate(sorted(tones)[: DOT_ROWS * per_row])
    )
    return Tile(x, y, width, is_ready, tuple(dots))
