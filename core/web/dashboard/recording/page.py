"""Puts the dashboard's page, its scripts and the content of a period into one file."""

import gzip
import secrets
from base64 import b64encode
from collections.abc import Callable
from typing import Any

import orjson
from django.template.loader import render_to_string

from core.lib.language import ENGLISH, language
from core.simulator.engine.history.past import cluster_then, position_at
from core.simulator.engine.lifecycle.servers import server_of
from core.web.dashboard.feed.replay import batches_between
from core.web.dashboard.feed.snapshot import snapshot_then
from core.web.dashboard.feed.timeline import timeline_between
from core.web.dashboard.history.document import standalone, translated
from core.web.dashboard.incident_reports import pane_html
from core.web.dashboard.lanes import Period
from core.web.dashboard.recording import assets
from core.web.dashboard.recording.contents import shareable_content
from core.web.dashboard.recording.explanations import explanations_of, turning_points
from core.web.dashboard.recording.parts import parts_of
from core.web.dashboard.recording.reconciliations import traces_of

STEP = 0.01  # seconds in a batch: as fine as the times that History selects


def content_of(period: Period, on_percent: Callable[[int], object] = lambda _: None) -> Any:
    """Return what the player reads in place of a server (`static/js/recording/content.js`)."""
    cluster, start, end = period
    server, history = server_of(cluster.pk), translated(standalone(period))
    explanations = []
    steps = len(turning_points(history)) + 1  # the explanations take most of the time
    for explanation in explanations_of(period, history):
        explanations.append(explanation)
        on_percent(100 * len(explanations) // steps)
    content = {
        "snapshot": snapshot_then(server, start),
        "batches": list(batches_between(server, start, end, STEP)),
        "timeline": timeline_between(cluster_then(cluster, position_at(cluster, end)), start, end),
        "history": history,
        "explanations": explanations,
        "parts": list(parts_of(period, history)),
        "traces": traces_of(period, history),
    }
    shareable = shareable_content(content, cluster)
    for each in shareable["explanations"]:  # rendered last, so that no mask damages the markup
        each["health"]["pane"] = pane_html(cluster, each["health"]["pane"])
    return shareable


def recording_of(period: Period, on_percent: Callable[[int], object] = lambda _: None) -> bytes:
    """Return the HTML file, in the current language."""
    context = {"menu_template": "recording/menu.html", "cluster": {"name": period.cluster.name}}
    return standalone_page(
        "recording/player.html", context, content_of(period, on_percent), assets.ENTRY, assets.STYLES
    )


def standalone_page(template: str, context: dict[str, Any], content: Any, entry: str, styles: str) -> bytes:
    """Return a file in which the module `entry` plays `content`. Without a request, it cannot leak a session."""
    scripts = ["js/theme.js", *([] if language() == ENGLISH else [f"locale/{language()}.js"])]
    payload = {
        "files": assets.player_files(entry, styles) | {path: assets.source_of(path) for path in scripts},
        "styles": styles,
        "scripts": [*scripts, entry],
        "content": content,
    }
    context = context | {
        "base_template": "recording/base.html",
        "is_recording": True,
        "may": "look",
        "nonce": context.get("nonce") or secrets.token_hex(16),
        "payload": b64encode(gzip.compress(orjson.dumps(payload), 6, mtime=0)).decode(),
        "loader": assets.source_of("js/recording/loader.js"),
        "icons": assets.icon_sprite(),
        "licenses": assets.licenses(),
    }
    return assets.with_inline_icons(render_to_string(template, context)).strip().encode()
