"""A decision as a table: a row for each plugin that gave points, a column for each node that could take the pod.

What tells the nodes apart stands first. Where a second decision is laid beside the first, each cell has both.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from core.journal.events import Considered, Decided
from core.kubernetes.scheduler.framework import SCORE_MAX
from core.kubernetes.scheduler.plugins import REGISTRY
from core.lib.language import trc

COLUMNS_MAX = 12

WEIGHTS = {getattr(make, "name", ""): weight for make, weight in REGISTRY.items()}


class Cell(NamedTuple):
    """What a plugin gave a node: its points, times its weight, and how many percent that is of the most it can give.
    `before`: what it gave in the first decision, where that was another."""

    points: int | None
    percent: float
    before: int | None = None


class Line(NamedTuple):
    """`differs`: whether it prefers some of the nodes."""

    plugin: str
    short: str
    weight: int
    cells: tuple[Cell, ...]
    differs: bool


class Column(NamedTuple):
    """A node that could take the pod. `before`: its total in the first decision, where that was another."""

    node: str
    total: int | None
    wins: bool
    won: bool = False
    before: int | None = None


class RuledOut(NamedTuple):
    """A node that cannot take it; `is_new`: in the first decision it could."""

    node: str
    reason: str
    is_new: bool = False


class Board(NamedTuple):
    """All there is to draw."""

    columns: tuple[Column, ...]
    lines: tuple[Line, ...]
    ruled_out: tuple[RuledOut, ...]


def board(decision: Decided, before: Decided | None = None) -> Board:
    """Of a decision; `before` is the one that it is compared with."""
    fitting = [node for node in decision.nodes if not node.reason][:COLUMNS_MAX]
    once = {node.name: node for node in before.nodes} if before else {}
    columns = tuple(_column(decision, node, before, once.get(node.name)) for node in fitting)
    scores, earlier = decision.scores or {}, (before.scores or {}) if before else {}
    plugins = sorted({plugin for node in fitting for plugin in scores.get(node.name, {})})
    lines = [_line(plugin, [node.name for node in fitting], scores, earlier) for plugin in plugins]
    lines.sort(key=lambda line: not line.differs)
    ruled_out = (
        RuledOut(node.name, node.reason, node.name in once and not once[node.name].reason)
        for node in decision.nodes
        if node.reason
    )
    return Board(columns, tuple(lines), tuple(ruled_out))


def _column(decision: Decided, node: Considered, before: Decided | None, once: Considered | None) -> Column:
    total = None if node.total is None else int(node.total)
    was = int(once.total) if once and once.total is not None and once.total != node.total else None
    return Column(node.name, total, node.name == decision.winner, bool(before and before.winner == node.name), was)


def _line(plugin: str, nodes: list[str], scores: Mapping[str, Any], earlier: Mapping[str, Any]) -> Line:
    cells = tuple(_cell(scores.get(node, {}).get(plugin), earlier.get(node, {}).get(plugin)) for node in nodes)
    differs = len({cell.points for cell in cells}) > 1
    return Line(plugin, _short(plugin), WEIGHTS.get(plugin, 1), cells, differs)


def _short(plugin: str) -> str:
    """How its row is called; the full name is in its title."""
    names = {
        "NodeResourcesFit": trc("what gives points", "free resources"),
        "NodeResourcesBalancedAllocation": trc("what gives points", "balance"),
        "PodTopologySpread": trc("what gives points", "spread"),
        "TaintToleration": trc("what gives points", "taints"),
        "NodeAffinity": trc("what gives points", "node affinity"),
        "InterPodAffinity": trc("what gives points", "Pod affinity"),
        "ImageLocality": trc("what gives points", "image locality"),
    }
    return names.get(plugin, plugin)


def _cell(given: list[int] | None, once: list[int] | None) -> Cell:
    """Of `[raw, normalised, weighted]`."""
    if given is None:
        return Cell(None, 0.0)
    _, normalised, points = given
    return Cell(points, 100 * normalised / SCORE_MAX, once[-1] if once and once[-1] != points else None)
