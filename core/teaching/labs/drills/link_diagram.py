"""Records what the diagram shows when a link of an outage's chain happens.

Most links happen during the set-up, of which a learner's cluster has no history. The debrief therefore stores these
diagrams from the untouched run, and `static/js/debrief/chain.js` shows them.
"""

import zlib
from base64 import b64encode
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

import orjson

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.node_pools import NODE_POOLS
from core.lib.kube.resources import WORKLOADS
from core.lib.language.speech import LANGUAGES, speaking
from core.simulator.engine.lifecycle.servers import server_of
from core.teaching.labs.cel_context import CelContext
from core.teaching.labs.drills.link_subjects import matching_subjects, resource_subjects
from core.teaching.labs.drills.steps import Link
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.objects import matching, objects_of, path_patterns
from core.web.dashboard.feed.reading import lineage_of, status_of
from core.web.dashboard.feed.snapshot import picture
from core.web.dashboard.outlook import report_of

IN_CLUSTER_VIEW = frozenset({"nodes", "pods", "services", "persistentvolumeclaims", NODE_POOLS, *WORKLOADS})
REPORTED = ("tones", "marked", "failing_pods", "evictions", "pulls", "starved", "failures")
"""The fields of the incident report that the diagram draws and that have no text."""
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
    view = ClusterView.bare(context.view.cluster, context.view.now)  # so that it reads the request counts of that time
    candidates = [link.highlight, matching_subjects(link.that, context), resource_subjects(link.that), [ALL_NODES]]
    for subjects in candidates:
        level = link.level or _level_for(view, subjects)
        if drawn := [each for each in subjects[:SUBJECTS_MAX] if _is_drawn(view, each, level)]:
            break
    missing = tuple(each for each in link.highlight if each not in drawn)
    texts = {code: _translated_parts(view, code, drawn if level == "application" else ()) for code in LANGUAGES}
    content = {"level": level, "highlight": drawn, "snapshot": _snapshot(view), "report": _report(view), "texts": texts}
    packed = b64encode(zlib.compress(orjson.dumps(content, option=orjson.OPT_NON_STR_KEYS))).decode()
    return LinkDiagram(level, tuple(drawn), missing, packed)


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


def _snapshot(view: ClusterView) -> dict[str, Any]:
    """The event log is not shown, so the journal is left out."""
    server = server_of(view.cluster.pk)
    return picture(view.cluster, view.now, server.cache, lambda: lineage_of(server), status_of) | {"journal": []}


def _report(view: ClusterView) -> dict[str, Any]:
    report = report_of(view, may_work=False)
    return {name: report[name] for name in REPORTED if name in report}


def _translated_parts(view: ClusterView, code: str, focus: Sequence[str]) -> dict[str, Any]:
    """Return the snapshot's status in a language, and the Application view's document if it has a focus."""
    with speaking(code):
        application = document_of(view, Query(focus)) if focus else None
        return {"status": _snapshot(view)["status"], "application": application}
