"""Lets the set-up of a copied cluster start its Pods on the nodes that they had in the original.

Upstream has no such input. The scheduler treats these nodes like a nominated node: it tries them first, and they must
pass every filter. The journal marks such a decision, so that the panels can say so. Outside `placing`, nothing is placed.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from typing import NamedTuple

from core.lib.kube.objects import Obj, controller_of, key_of, labels_of


class _Placement(NamedTuple):
    """By `placement_key`: the nodes, and the node that each Pod has taken, by the Pod's name and UID."""

    nodes: Mapping[str, Sequence[str]]
    taken: dict[str, dict[tuple[str, str], str]]


_placement: ContextVar[_Placement | None] = ContextVar("placement", default=None)


@contextmanager
def placing(placement: Mapping[str, Sequence[str]]) -> Iterator[None]:
    """Apply a placement in this block. It maps a `placement_key` to one node for each Pod, in the order of creation."""
    token = _placement.set(_Placement(placement, {}) if placement else None)
    try:
        yield
    finally:
        _placement.reset(token)


def placement_key(pod: Obj) -> str:
    """Return `NAMESPACE/NAME` of the Pod, or of its workload if the Pod's name is generated."""
    namespace, name = key_of(pod)
    if (owner := controller_of(pod)) and owner["kind"] != "StatefulSet":
        name = owner["name"].removesuffix(f"-{labels_of(pod).get('pod-template-hash')}")
    return f"{namespace}/{name}"


def placed_nodes(pod: Obj) -> list[str]:
    """Return the nodes of the Pod's placement that no other Pod has taken, not even one that is deleted by now."""
    if not (placement := _placement.get()):
        return []
    key = placement_key(pod)
    nodes = list(placement.nodes.get(key, ()))
    for other, node in placement.taken.get(key, {}).items():
        if other != _identity(pod):
            nodes.remove(node)
    return nodes


def take_node(pod: Obj, node: str) -> None:
    """Record that the Pod gets one of its `placed_nodes`."""
    if placement := _placement.get():
        placement.taken.setdefault(placement_key(pod), {})[_identity(pod)] = node


def _identity(pod: Obj) -> tuple[str, str]:
    return key_of(pod).name, pod["metadata"].get("uid", "")
