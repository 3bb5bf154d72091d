"""Records what the diagram shows when a link of an outage's chain happens.

Most links happen during the set-up, of which a learner's cluster has no history. The debrief therefore stores these
diagrams from the untouched run, and `static/js/debrief/chain.js` shows them.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.node_pools import NODE_POOLS
from core.lib.kube.resources import WORKLOADS
from core.teaching.drills.link_subjects import matching_subjects, resource_subjects
from core.teaching.drills.steps import Link
from core.teaching.expressions.cel_context import CelContext
from core.web.dashboard.application.objects import matching, objects_of, path_patterns

IN_CLUSTER_VIEW = frozenset({"nodes", "pods", "services", "persistentvolumeclaims", NODE_POOLS, *WORKLOADS})
SUBJECTS_MAX = 40
ALL_NODES = "node/*"


@dataclass(frozen=True, slots=True)
class LinkDiagram:
    """`missing` has the link's own highlights that the level cannot draw at that time. `packed` is for the browser."""

    level: str
    highlight: tuple[str, ...]
    missing: tuple[str, ...]
    packed: str


def record_diagram(link: Link, context: CelContext) -> LinkDiagram:
    """Return the diagram of the cluster as it is now, with the link's subjects."""
    from core.web.dashboard.packed_diagram import pack_diagram  # the web process starts without it

    view = ClusterView.bare(context.view.cluster, context.view.now)  # so that it reads the request counts of that time
    candidates = [link.highlight, matching_subjects(link.that, context), resource_subjects(link.that), [ALL_NODES]]
    for subjects in candidates:
        level = link.level or _level_for(view, subjects)
        if drawn := [each for each in subjects[:SUBJECTS_MAX] if _is_drawn(view, each, level)]:
            break
    missing = tuple(each for each in link.highlight if each not in drawn)
    return LinkDiagram(level, tuple(drawn), missing, pack_diagram(view, level, drawn))


def _resources(view: ClusterView, subject: str) -> set[str]:
    """Return the resources of the existing objects that a subject names."""
    objects = objects_of(view)
    return {address[0] for pattern in path_patterns([subject]) for address in matching(objects, pattern)}


def _level_for(view: ClusterView, subjects: Sequence[str]) -> str:
    """Only the Application view has a card for every kind, and for a field."""
    resources = {resource for subject in subjects[:SUBJECTS_MAX] for resource in _resources(view, subject)}
    needs_cards = not resources <= IN_CLUSTER_VIEW or any("#" in subject for subject in subjects)
    return "application" if needs_cards else "overview"


def _is_drawn(view: ClusterView, subject: str, level: str) -> bool:
    is_component = not any(path_patterns([subject]))
    if level == "application":
        return bool(_resources(view, subject))
    return is_component or not IN_CLUSTER_VIEW.isdisjoint(_resources(view, subject))
