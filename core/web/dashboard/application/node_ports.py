"""Joins the nodes of a focus to its Services that have a node port."""

from collections.abc import Iterator

from core.lib.kube.objects import Obj
from core.lib.language import tr
from core.web.dashboard.application.cards import Cards
from core.web.dashboard.application.model import Document, Edge


def node_port_edges(document: Document, cards: Cards) -> Iterator[Edge]:
    """Yield a line from each node to each such Service. It has no number, because labs ask students to look that up."""
    subjects = {card.id: cards.addresses[card.id] for card in document.cards if card.is_subject and not card.is_missing}
    nodes = [each for each, address in subjects.items() if address[0] == "nodes"]
    for service, address in subjects.items():
        if address[0] == "services" and _is_on_every_node(cards.objects[address]["spec"]):
            yield from (Edge(node, service, label=tr("node port")) for node in nodes)


def _is_on_every_node(spec: Obj) -> bool:
    has_node_port = any(port.get("nodePort") for port in spec.get("ports") or ())
    return has_node_port and spec.get("externalTrafficPolicy") != "Local"
