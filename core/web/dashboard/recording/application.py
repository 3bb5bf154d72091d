"""The documents of the Application view at one time of a recording."""

from dataclasses import asdict
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, key_of
from core.web.dashboard.application.cards import STACKS_MAX
from core.web.dashboard.application.containers import pod_rows, with_headings
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.fields import shortened
from core.web.dashboard.application.model import Card, Row
from core.web.dashboard.application.traffic_map import traffic_map


def documents_of(view: ClusterView) -> dict[str, Any]:
    """Return the document of each level, and the rows that each card of Pods gains when the user opens it."""
    document = document_of(view, Query(is_recording=True))
    pods = (card for card in document.cards if card.object.startswith("pods/"))
    details = {card.id: [asdict(row) for row in _details(view, card)] for card in pods}
    workloads = traffic_map(view, is_recording=True)
    return {"application": asdict(document), "traffic": asdict(workloads), "details": details}


def _details(view: ClusterView, card: Card) -> list[Row]:
    """A recording has no variables, mounts or probes."""
    subjects = [each for each in card.subjects if each.startswith("pod/")][:STACKS_MAX]
    pods = [view.find("pods", *subject.split("/")[1:]) for subject in subjects]
    nodes = {key_of(pod).name: pod["spec"].get("nodeName", "") for pod in pods}
    places = [Row(f"pod/{name}", shortened(name), note=shortened(node)) for name, node in nodes.items()]
    return [*places, *unreadable.chain_each(_image_rows, pods[:1])]


def _image_rows(pod: Obj) -> list[Row]:
    images = [row for row in pod_rows(pod, is_open=True) if row.path[3:] == ("image",)]
    return with_headings(pod, images)
