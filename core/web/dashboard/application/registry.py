"""The card of the image registry: each pushed tag, and the digest that it points to now."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr
from core.web.dashboard.application.drawing import ROWS_MAX
from core.web.dashboard.application.fields import field_row
from core.web.dashboard.application.model import Card, Document, Edge, Row

REGISTRY = "registry/"


def add_registry(document: Document, view: ClusterView) -> None:
    """Add the card with the newest tags, and a line from each row that names one. Past tags are not recorded."""
    if view.is_past or view.is_shared or view.hidden:
        return
    registry = Card(REGISTRY, tr("Outside"), tr("Image registry"), subjects=[REGISTRY], is_subject=True)
    images = [(card, row) for card in document.cards for row in card.rows if row.path[-1:] == ("image",)]
    for tag, digest in list(view.pushed_tags().items())[-ROWS_MAX:]:
        cached = field_row(("status", "images"), {"names": [digest, tag]})  # as on the card of a node
        registry.rows.append(Row(tag, cached.key, cached.value))
        spellings = {field_row(("spec", "image"), name).value for name in _spellings(tag)}
        document.edges += [Edge(card.id, REGISTRY, row.id, tag) for card, row in images if row.value in spellings]
    document.cards.append(registry)
    document.is_changing = True  # a push sends no feed message


def _spellings(tag: str) -> list[str]:
    names = [tag.removeprefix(default) for default in ("", "docker.io/", "docker.io/library/")]
    return names + [name.removesuffix(":latest") for name in names]
