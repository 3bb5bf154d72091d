"""The form in which a run of a resilience report keeps its input, for *Open as a cluster*.

The report's baseline cannot serve, because it is adapted until it runs, which hides mistakes. A document keeps only
its first line, since the positions of its fields have their original values.
"""

import gzip
import json
from dataclasses import asdict, fields, replace
from typing import Any

from core.analysis.resilience.manifests import Document, Manifests
from core.analysis.resilience.results import Assumption
from core.simulator.engine.clock import WallClock
from core.teaching.applications.secret_values import without_secret_values
from core.terminal.kubectl.manifest.positions import Position
from core.web.reports.runs import BASELINE_MAX

NOTES = ("assumptions", "untested", "skipped", "invalid")  # fields of `Manifests`


def pack(manifests: Manifests) -> bytes:
    """Return the input with placeholders for the values of Secrets, or nothing if it is too large."""
    safe = without_secret_values(manifests, WallClock().wall())
    notes = {name: list(map(asdict, getattr(safe, name))) for name in NOTES}
    content = {"documents": list(map(_fields_of, safe.documents)), "images": safe.images, "notes": notes}
    packed = gzip.compress(json.dumps(content).encode())
    return packed if len(packed) <= BASELINE_MAX else b""


def unpack(packed: bytes) -> Manifests:
    """Return what `pack` has kept."""
    content = json.loads(gzip.decompress(packed))
    documents = tuple(Document(**each | {"position": Position(each["position"])}) for each in content["documents"])
    notes: dict[str, Any] = {name: tuple(Assumption(**each) for each in content["notes"][name]) for name in NOTES}
    return replace(Manifests(documents, images=content["images"]), **notes)


def _fields_of(document: Document) -> dict[str, Any]:
    return {field.name: getattr(document, field.name) for field in fields(document)} | {"position": document.line}
