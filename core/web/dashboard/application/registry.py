"""The card of the image registry: each pushed tag with its current digest, and the layers of the newest."""

import re

from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.runtime.built.manifest import Manifest
from core.lib.language import tr
from core.web.dashboard.application.drawing import ROWS_MAX
from core.web.dashboard.application.fields import field_row, shortened
from core.web.dashboard.application.model import Card, Document, Edge, Row

REGISTRY = "registry/"
LAYERS_MAX = 3


def add_registry(document: Document, view: ClusterView) -> None:
    """Add the card with the newest tags, and a line from each row that names one. Past tags are not recorded."""
    if view.is_past or view.is_shared or view.hidden:
        return
    registry = Card(
        REGISTRY, tr("Outside"), tr("Image registry"), subjects=[REGISTRY], is_subject=True, icon="registry"
    )
    images = [(card, row) for card in document.cards for row in card.rows if row.path[-1:] == ("image",)]
    for tag, digest in list(view.pushed_tags().items())[-ROWS_MAX:]:
        cached = field_row(("status", "images"), {"names": [digest, tag]})  # as on the card of a node
        registry.rows.append(Row(tag, cached.key, cached.value))
        spellings = {field_row(("spec", "image"), name).value for name in _spellings(tag)}
        document.edges += [Edge(card.id, REGISTRY, row.id, tag) for card, row in images if row.value in spellings]
    if registry.rows:
        registry.rows += _layer_rows(Manifest.from_text(view.pushed_manifest(registry.rows[-1].id)))
    document.cards.append(registry)
    document.is_changing = True  # a push sends no feed message


def _layer_rows(manifest: Manifest) -> list[Row]:
    """Return the top layers, stacked on the base image. The start of its digest shows which layer a push changed."""
    rows = [Row("layers", tr("Image layers"), is_heading=True)]
    for index, step in enumerate(manifest.layers[::-1][:LAYERS_MAX]):
        instruction = re.sub(r"^RUN (\|\d+ .*? )?/bin/sh -c ", "RUN ", step.instruction)  # as in the Dockerfile
        rows.append(Row(f"layers.{index}", shortened(instruction), note=step.layer.removeprefix("sha256:")[:6]))
    if rest := manifest.layers[:-LAYERS_MAX]:
        rows.append(Row("more", tr("and {count} more", count=len(rest))))
    return [*rows, Row("layers.base", shortened(f"FROM {manifest.base.rpartition('/')[2]}"))]


def _spellings(tag: str) -> list[str]:
    names = [tag.removeprefix(default) for default in ("", "docker.io/", "docker.io/library/")]
    return names + [name.removesuffix(":latest") for name in names]
