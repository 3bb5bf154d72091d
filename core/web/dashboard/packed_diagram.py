"""Packs what the diagram shows at one time, so that a page can draw it without the cluster's history."""

import zlib
from base64 import b64decode, b64encode
from collections.abc import Sequence
from typing import Any

import orjson

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language.speech import LANGUAGES, language, speaking
from core.simulator.engine.lifecycle.servers import server_of
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.feed.reading import lineage_of, status_of
from core.web.dashboard.feed.snapshot import picture
from core.web.dashboard.outlook import report_of

REPORTED = ("tones", "marked", "failing_pods", "evictions", "pulls", "starved", "failures")
"""The fields of the incident report that the diagram draws and that have no text."""


def pack_diagram(view: ClusterView, level: str, highlight: Sequence[str]) -> str:
    """Return the diagram in every language, as compressed JSON in Base64."""
    focus = highlight if level == "application" else ()
    content = {
        "level": level,
        "highlight": highlight,
        "snapshot": _snapshot(view),
        "report": _report(view),
        "texts": {code: _translated_parts(view, code, focus) for code in LANGUAGES},
    }
    encoded = orjson.dumps(content, option=orjson.OPT_NON_STR_KEYS)
    return b64encode(zlib.compress(encoded)).decode()


def unpack_diagram(packed: str) -> dict[str, Any]:
    """Return a trusted diagram in the current language, as `static/js/debrief/link-diagram.js` does in a browser."""
    content: dict[str, Any] = orjson.loads(zlib.decompress(b64decode(packed)))
    texts = content.pop("texts")[language()]
    snapshot = content["snapshot"] | {"status": texts["status"]}
    return content | {"snapshot": snapshot, "application": texts["application"]}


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
