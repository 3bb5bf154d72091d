"""The neighbors that a focus keeps when they do not all fit."""

import pytest

from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.focus import size_of
from tests.support.traffic.clusters import blocked_database, kubectl, view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(("name", "key"), [("settings", "WRONG"), ("wrong", "GREETING")])
def test_an_incident_keeps_the_configmap_that_two_replicasets_need(name, key):
    world = World(members=1, workers=1)
    kubectl(world, "create configmap settings --from-literal=GREETING=hello")
    kubectl(world, "create deployment web --image=nginx:1.27 --replicas=0")
    kubectl(world, "expose deployment web --port=80")
    variable = {"name": "GREETING", "valueFrom": {"configMapKeyRef": {"name": name, "key": key}}}
    for image in ("nginx:1.27", "nginx:1.28"):
        template = {"spec": {"containers": [{"name": "nginx", "image": image, "env": [variable]}]}}
        world.patch("deployments.apps", "default", "web", {"spec": {"replicas": 2, "template": template}})
        world.run(30)
    view = view_of(world)
    document = document_of(view, Query(story_of(view, incidents(view)[0]).focus))
    assert f"object/configmaps/default/{name}" in {edge.source for edge in document.edges if edge.state == "broken"}


def test_the_estimated_height_includes_the_marks():
    world = World(members=1, workers=1)
    kubectl(world, "create deployment web --image=nginx:1.27")
    document = document_of(view_of(world), Query(["deployment/default/web#replicas"]))
    _, height = size_of(document)
    document.cards[0].marks = []
    assert height - size_of(document)[1] == 30  # slots and their gap, as in static/js/application/measure.js


def test_a_focus_that_names_fields_keeps_the_requests_of_its_pods():
    view = view_of(blocked_database())
    document = document_of(view, Query(["pod/default/api#labels"]))
    (call,) = (edge for edge in document.edges if edge.target == "service/default/db")
    assert (call.source, call.state) == ("pod/default/api", "broken")
    assert [card.rows for card in document.cards if card.id == call.target] == [[]]
    assert len(document_of(view, Query(["pod/default/db#labels"])).cards) == 1


def test_each_selector_ends_at_the_labels_that_it_selects():
    world = World(members=1, workers=1)
    kubectl(world, "run extra --image=nginx:1.27 --labels=app=hello,track=preview")
    selectors = {"hello": "app=hello", "other": "app=hello", "preview": "track=preview"}
    for name, selector in selectors.items():
        kubectl(world, f"expose pod extra --name={name} --port=80 --selector={selector}")
    world.run(20)
    document = document_of(view_of(world), Query(["pod/default/extra", "service/default/*"]))
    (pod,) = (card for card in document.cards if card.id == "pod/default/extra")
    labels = {row.id: row.value for row in pod.rows if row.key == "labels:"}
    ends = {edge.source.split("/")[-1]: labels[edge.target_row] for edge in document.edges if edge.target_row in labels}
    assert (ends, len(labels)) == (selectors, 2)


@pytest.mark.parametrize(
    ("spec", "nodes"),
    [
        ({}, []),
        ({"type": "NodePort"}, ["node/worker-1", "node/worker-2"]),
        ({"type": "NodePort", "externalTrafficPolicy": "Local"}, []),
    ],
)
def test_a_node_port_leads_from_each_node_to_its_service(spec, nodes):
    world = World(members=1, workers=2)
    kubectl(world, "create service clusterip docs --tcp=80")
    world.patch("services", "default", "docs", {"spec": spec})
    world.run(10)
    document = document_of(view_of(world), Query(["service/default/docs#type", "node/*#"]))
    assert [edge.source for edge in document.edges if edge.label == "node port"] == nodes


@pytest.mark.parametrize(
    ("kind", "resource", "is_shown"), [("configmap", "configmaps", True), ("secret generic", "secrets", False)]
)
def test_a_focus_can_name_an_annotation(kind, resource, is_shown):
    world = World(members=1, workers=1)
    kubectl(world, f"create {kind} notes")
    kubectl(world, f"annotate {resource} notes example.com/reason=approved example.com/author=ops")
    (card,) = document_of(view_of(world), Query([f"object/{resource}/default/notes#example.com/reason"])).cards
    assert [(row.key, row.value == "approved") for row in card.rows] == [("reason:", is_shown)]
