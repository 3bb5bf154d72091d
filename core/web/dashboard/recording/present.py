"""Reads what a read-only dashboard would receive now, for an exported demo (decision 90)."""

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

import orjson
from django.template.loader import render_to_string

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.hidden_components import hidden_in
from core.analysis.readmodel.secret_filter import SecretFilter
from core.lib.kube.errors import Expired
from core.models import Cluster
from core.simulator.engine.lifecycle.servers import server_of
from core.web.common.access.rights import Permission
from core.web.dashboard.application.cache import document_json
from core.web.dashboard.application.document import Query
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.gaps import feed_view, gaps_part
from core.web.dashboard.feed.reading import TooOld, read_batch, status_at, status_of
from core.web.dashboard.feed.snapshot import snapshot
from core.web.dashboard.inspect.panel_access import as_seen, why_not
from core.web.dashboard.inspect.registry import PANELS, panel_templates
from core.web.dashboard.inspect.selection import select_panel
from core.web.dashboard.matrices.model import Filters
from core.web.dashboard.matrices.selection import MATRICES, matrix_of
from core.web.dashboard.outlook import report_of
from core.web.dashboard.parts.by_hand.rendering import card_html
from core.web.dashboard.parts.names import BY_HAND, DETAIL
from core.web.dashboard.parts.node_model import Selection
from core.web.dashboard.parts.rendering import detail_of, html_of
from core.web.dashboard.recording.assets import with_inline_icons

READ_ONLY = frozenset({Permission.LOOK})
DRAWN_FIELDS = ("tones", "marked", "failing_pods", "evictions", "pulls", "starved", "failures", "problems", "marks")
"""The fields of the incident report that the diagram draws."""


class FeedCursor:
    """Reads the feed on demand. The first read must be whole."""

    def __init__(self) -> None:
        self._position = Position(0, 0)
        self._status: dict[str, Any] = {}

    def read(self, cluster: Cluster, *, is_whole: bool) -> dict[str, Any]:
        """Return the batch since the last read. If it `is_whole`, or if too much has changed, return a snapshot."""
        server, status, message = server_of(cluster.pk), status_of(cluster), None
        if not is_whole:
            with suppress(TooOld, Expired):
                message = read_batch(server, self._position)
                view = feed_view(cluster, message["now"], status, server.cache, hidden_in(cluster.pk), is_past=False)
                status["gaps"] = gaps_part(view)
                changed = {part: value for part, value in status.items() if value != self._status[part]}
                message |= {"status": changed, "status_at": list(status_at(cluster))}
        message = message or snapshot(server)
        self._position, self._status = Position(*message["at"]), status | message["status"]
        return SecretFilter(cluster.pk).feed_message(message)


def as_exported(view: ClusterView) -> ClusterView:
    """Return the view without the data that a read-only visitor may not read."""
    return as_seen(view, READ_ONLY)


def diagram_of(view: ClusterView, level: str, parts: Sequence[str], focus: Sequence[str]) -> dict[str, Any]:
    """Return the incident report, and the part, matrix or document that the scene shows, as JSON."""
    report = report_of(as_exported(view), may_work=False)
    diagram: dict[str, Any] = {"report": {name: report[name] for name in DRAWN_FIELDS if name in report}}
    if view.manual_roles:
        cards = {BY_HAND + role: card_html(as_exported(view), role) for role in view.manual_roles}
        diagram["by_hand"] = {name: with_inline_icons(html) for name, html in cards.items()}
    if level in MATRICES:
        diagram["matrix"] = orjson.loads(orjson.dumps(matrix_of(view, level, Filters())))
    elif part := next(filter(DETAIL.fullmatch, parts), ""):
        diagram["part"] = with_inline_icons(html_of(detail_of(as_exported(view), part, Selection(focus))))
    elif level in ("application", "objects", "traffic"):
        document = document_json(view, Query(focus), is_traffic_map=level == "traffic")
        diagram["application"] = orjson.loads(document)
    return diagram


def panel_html(view: ClusterView, address: str) -> str:
    """Render a panel for a read-only visitor. Empty if such a visitor cannot open it."""
    kind, _, subject = address.partition("/")
    if kind not in PANELS or why_not(kind, READ_ONLY):
        return ""
    try:
        found = select_panel(as_exported(view), kind, subject)
    except NothingThere:
        return ""
    if isinstance(found, str):
        return ""
    template, panel = found
    context = {"panel": panel, "cluster": view.cluster, "was": None, "facts": panel.facts, **panel.rows}
    return with_inline_icons(render_to_string(panel_templates(template), context))
