"""Renders the parts of the diagram at some turning points of a recording, because its player has no server to ask."""

from collections.abc import Iterator
from dataclasses import replace
from functools import cache
from math import ceil
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView
from core.web.dashboard.lanes import Document, Period
from core.web.dashboard.parts.by_hand.rendering import card_html
from core.web.dashboard.parts.names import BY_HAND
from core.web.dashboard.parts.rendering import detail_of, html_of, part_names
from core.web.dashboard.recording.assets import with_inline_icons
from core.web.dashboard.recording.explanations import turning_points
from core.web.dashboard.recording.redacted_view import redacted_view

TIMES_MAX = 8  # before the end
PARTS_MAX = 6  # of each kind


def parts_of(period: Period, history: Document) -> Iterator[dict[str, Any]]:
    """Yield each time, with the HTML of the parts by name."""
    *earlier, end = turning_points(history)
    for at in [*earlier[:: ceil(len(earlier) / TIMES_MAX)], end]:
        view = redacted_view(ClusterView.at(period.cluster, max(period.start, period.cluster.started + at)))
        view = replace(view, usage=cache(view.usage))
        html = {name: html_of(detail_of(view, name)) for name in part_names(view, PARTS_MAX)}
        html |= {BY_HAND + role: with_inline_icons(card_html(view, role)) for role in view.manual_roles}
        yield {"at": at, "html": html}
