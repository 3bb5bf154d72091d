"""Lists the references of a cluster."""

from collections.abc import Callable, Iterable

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Kind, Reference

OBSERVED: dict[Kind, Callable[[ClusterView], Iterable[Reference]]] = {}
"""The kinds that come from the journal. They depend on the time, so they are not cached."""


def references_of(view: ClusterView, *, reads_nodes: bool = True) -> tuple[Reference, ...]:
    """Return all references. Without `reads_nodes`, whatever only a node knows is unknown."""
    return tuple(reference for find in OBSERVED.values() for reference in find(view))
