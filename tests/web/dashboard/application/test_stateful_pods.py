"""The automatic picture of a StatefulSet shows each Pod's name, node and claim."""

from pathlib import Path

import pytest

from core.teaching.demos.script import parse_script
from core.teaching.demos.virtual import VirtualDemo
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.model import Document

pytestmark = pytest.mark.django_db(transaction=True)

SCRIPT = """# Title
# About.

> cluster --members 1 --workers 2 --release 0.5.0

> kubectl apply -f -
| {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 6379}]}}
| ---
| apiVersion: apps/v1
| kind: StatefulSet
| metadata: {name: db}
| spec:
|   replicas: 3
|   serviceName: db
|   selector: {matchLabels: {app: db}}
|   template:
|     metadata: {labels: {app: db}}
|     spec: {containers: [{name: redis, image: "redis:7.4", volumeMounts: [{name: data, mountPath: /data}]}]}
|   volumeClaimTemplates:
|   - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
> run 90s
# The StatefulSet and its Service.

> kubectl get statefulset db
# The StatefulSet alone.

> kubectl get pods
# Its Pods.

> kubectl taint node worker-1 maintenance=yes:NoExecute
> run 120s
# The Pods of worker-1 are replaced on worker-2.
"""


def lines_of(document: Document) -> list[str]:
    titles = [f"{card.name} {card.kind}" for card in document.cards]
    return titles + [f"{row.key} {row.value} {row.note}" for card in document.cards for row in card.rows]


def test_every_scene_shows_the_name_the_node_and_the_claim_of_each_pod():
    placements = []
    with VirtualDemo(parse_script(Path("own.txt"), SCRIPT)) as demo:
        for _ in filter(None, demo.steps()):
            view, focus = demo.driver.look(), demo.playback.presentation.focus
            lines = lines_of(document_of(view, Query(focus)))
            nodes = {pod["metadata"]["name"]: pod["spec"]["nodeName"] for pod in view.objects.all("pods", "default")}
            placements.append(nodes)
            for name, node in nodes.items():
                assert any(line.startswith(name) and f"on {node}" in line for line in lines), (focus, lines)
                assert any(f"data-{name}" in line for line in lines), (focus, lines)
            in_prediction = document_of(view, Query(focus, hides_fields=True))
            assert not any("worker" in card.kind for card in in_prediction.cards)
    assert [len(nodes) for nodes in placements] == [3] * 4
    assert set(placements[0].values()) == {"worker-1", "worker-2"}
    assert set(placements[-1].values()) == {"worker-2"}
