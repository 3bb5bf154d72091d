"""What a node's kubelet does next for each of its pods: its plans, made anew by whoever looks."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from math import inf
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.objects import Obj, key_of
from core.web.dashboard.inspect.pod.facts import Next, upcoming

SHOWN = 8


class Plans(NamedTuple):
    """The next actions and waits, the soonest first, each with its pod; and for how many pods there is nothing to do."""

    shown: tuple[tuple[str, Next], ...] = ()
    more: int = 0
    settled: int = 0


NO_PLANS = Plans()


def plans(view: ClusterView, pods: Sequence[Obj]) -> Plans:
    """Of the pods of one node, whose disk is read once."""
    near = replace(view, disk=cache(view.disk))
    found = [(str(key_of(pod)), after) for pod in pods if (after := upcoming(near, pod)) is not None]
    found.sort(key=lambda row: 0.0 if row[1].what else inf if row[1].seconds is None else row[1].seconds)
    return Plans(tuple(found[:SHOWN]), max(0, len(found) - SHOWN), len(pods) - len(found))
