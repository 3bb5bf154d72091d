"""Definitions and their objects in the past, in forks and in cluster files."""

import io

import orjson
import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import path_of
from core.lib.kube.resources import CRDS
from core.simulator.engine.history.clusterfile.consistency import can_be_stored
from core.simulator.engine.history.forks import fork, pack, unpack
from core.simulator.engine.lifecycle import checkpoint
from tests.support.kubernetes.apiserver.customresources.widgets import WIDGETS, definition, widget
from tests.support.world import World

KEY = "/registry/example.com/widgets/default/a"


def test_a_fork_of_the_past_serves_a_definition_that_was_deleted_since(transactional_db):
    world = World(workers=0)
    world.create(CRDS, definition())
    created = world.create(WIDGETS, widget(spec={"size": None}))
    world.run(5)
    world.api("delete", CRDS, "", WIDGETS)
    world.run(5)
    world.cluster.refresh_from_db()
    past = ClusterView.at(world.cluster, world.now - 7)
    assert past.registry.find(WIDGETS).kind == "Widget"
    assert [version.obj["kind"] for version in past.history.versions(path_of(WIDGETS, "default", "a"))] == ["Widget"]
    earlier = World.as_it_was(checkpoint.take(fork(world.cluster, "fork", at=world.now - 7)), "earlier")
    assert earlier.get(WIDGETS, "default", "a") == created


def test_a_file_keeps_a_terminating_definition_and_an_object_without_one(world):
    held = {"finalizers": ["hold"]}
    world.create(CRDS, definition())
    world.create(CRDS, definition(plural="gadgets", kind="Gadget", scope="Cluster"))
    world.create(WIDGETS, widget(metadata=held))
    world.api("create", "gadgets.example.com", body=widget(metadata=held) | {"kind": "Gadget"})
    world.api("deletecollection", CRDS)
    world.patch(CRDS, "", "gadgets.example.com", {"metadata": {"finalizers": None}})
    copy = World.as_it_was(checkpoint.take(unpack(io.BytesIO(pack(world.cluster)), "imported")), "copy")
    assert copy.all("gadgets.example.com") == world.all("gadgets.example.com") != []
    copy.patch(WIDGETS, "default", "a", {"metadata": {"finalizers": None}})
    assert copy.all(CRDS) == []


@pytest.mark.parametrize(
    ("key", "change", "expected"),
    [
        (KEY, {}, True),
        (KEY, {"apiVersion": "v1"}, False),
        (KEY, {"kind": 1}, False),
        (KEY, {"metadata": {"name": "a", "namespace": "default", "uid": "1", "labels": []}}, False),
        ("/registry/example.com/widgets/default/b", {}, False),
        ("/registry/example/widgets/default/a", {"apiVersion": "example/v1"}, False),
        ("/registry/networking.k8s.io/ingresses/default/a", {"apiVersion": "networking.k8s.io/v1"}, False),
    ],
)
def test_a_file_cannot_hold_a_malformed_custom_object(key, change, expected):
    assert can_be_stored(key, orjson.dumps(widget(metadata={"uid": "1"}) | change).decode()) is expected
