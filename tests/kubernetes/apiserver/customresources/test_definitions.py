"""The life of a CustomResourceDefinition: names, conditions, stored versions and cleanup."""

import pytest

from core.lib.kube.errors import ApiError, Forbidden, NotFound
from core.lib.kube.requests import ADMIN, DRY_RUN, Request
from core.lib.kube.resources import CRDS
from core.simulator.engine.history import retention
from tests.support.kubernetes.apiserver.customresources.widgets import WIDGETS, conditions, definition, version, widget
from tests.support.world import World

HELD = {"finalizers": ["example.com/hold"]}


def test_a_definition_is_established_and_serves_its_objects(world):
    with pytest.raises(NotFound):
        world.create(WIDGETS, widget())
    response = world.create(CRDS, definition())
    assert (response["status"]["conditions"], response["status"]["acceptedNames"]) == (None, {"plural": "", "kind": ""})
    created = world.get(CRDS, "", WIDGETS)
    assert created["metadata"] == response["metadata"]
    assert conditions(created) == {
        "NamesAccepted": ("True", "NoConflicts"),
        "Established": ("True", "InitialNamesAccepted"),
    }
    names = {"plural": "widgets", "singular": "widget", "kind": "Widget", "listKind": "WidgetList"}
    assert (created["status"]["acceptedNames"], created["status"]["storedVersions"]) == (names, ["v1"])
    stored = world.create(WIDGETS, widget(spec={"size": 1}))
    assert world.api("list", WIDGETS)["items"] == [stored]


def test_a_request_sees_the_definitions_of_earlier_requests_in_its_batch(world):
    answers = world.host.transport.execute(
        [
            Request("create", CRDS, body=definition(), user=ADMIN),
            Request("create", WIDGETS, "default", body=widget(), user=ADMIN),
            Request("delete", CRDS, "", WIDGETS, user=ADMIN),
            Request("create", WIDGETS, "default", body=widget("b"), user=ADMIN),
        ]
    )
    assert [isinstance(answer, ApiError) for answer in answers] == [False, False, False, True]
    assert world.all(WIDGETS) == []


def test_a_definition_waits_for_a_name_that_is_in_use(world):
    world.create(CRDS, definition())
    name = world.create(CRDS, definition(plural="gadgets"))["metadata"]["name"]
    waiting = world.get(CRDS, "", name)
    assert conditions(waiting) == {
        "NamesAccepted": ("False", "ListKindConflict"),
        "Established": ("False", "NotAccepted"),
    }
    assert waiting["status"]["acceptedNames"] == {"plural": "gadgets", "kind": ""}
    with pytest.raises(NotFound):
        world.api("list", "gadgets.example.com")
    world.api("delete", CRDS, "", WIDGETS)
    assert world.api("list", "gadgets.example.com")["kind"] == "WidgetList"


def test_deleting_a_definition_waits_for_the_finalizers_of_its_objects(world):
    world.create(CRDS, definition())
    world.create(WIDGETS, widget("held", metadata=HELD))
    world.create(WIDGETS, widget("free"))
    world.api("delete", CRDS, "", WIDGETS, options=dict(DRY_RUN))
    assert len(world.all(WIDGETS)) == 2
    marked = world.api("delete", CRDS, "", WIDGETS)
    assert marked["metadata"]["finalizers"] == ["customresourcecleanup.apiextensions.k8s.io"]
    assert conditions(marked)["Terminating"] == ("True", "InstanceDeletionInProgress")
    assert ["deletionTimestamp" in obj["metadata"] for obj in world.all(WIDGETS)] == [True]
    with pytest.raises(Forbidden, match="create not allowed while custom resource definition is terminating"):
        world.create(WIDGETS, widget("late"))
    world.patch(WIDGETS, "default", "held", {"metadata": {"finalizers": None}})
    assert world.all(WIDGETS) == world.all(CRDS) == []


def test_a_definition_with_the_name_of_a_built_in_resource_deletes_nothing(world):
    shadowed = definition(plural="clusterroles", kind="ClusterRole", group="rbac.authorization.k8s.io")
    shadowed["metadata"]["annotations"] = {"api-approved.kubernetes.io": "unapproved"}
    name = world.create(CRDS, shadowed)["metadata"]["name"]
    before = world.all(name)
    world.api("delete", CRDS, "", name)
    assert world.all(name) == before != []


def test_an_unchanged_update_moves_an_object_to_the_new_storage_version(world):
    world.create(CRDS, definition())
    world.create(WIDGETS, widget())
    changed = world.patch(CRDS, "", WIDGETS, {"spec": {"versions": [version(storage=False), version("v2")]}})
    assert changed["status"]["storedVersions"] == ["v1", "v2"]
    assert world.all(WIDGETS)[0]["apiVersion"] == "example.com/v1"
    read = world.api("get", WIDGETS, "default", "a", version="v1")
    written = world.api("update", WIDGETS, "default", "a", read, version="v1")
    assert (written["apiVersion"], written["metadata"]["generation"]) == ("example.com/v1", 1)
    assert world.all(WIDGETS)[0]["apiVersion"] == "example.com/v2"
    assert world.api("update", WIDGETS, "default", "a", written, version="v1") == written


def test_a_watch_converts_its_events_and_ends_when_the_definition_changes(world):
    world.create(CRDS, definition(version(), version("v2", storage=False)))
    watch = world.host.server.watch(Request("watch", WIDGETS, user=ADMIN, version="v2"))
    assert watch.poll() == []
    world.create(WIDGETS, widget())
    world.patch(CRDS, "", WIDGETS, {"metadata": {"labels": {"a": "b"}}})
    assert [event["object"]["apiVersion"] for event in watch.poll()] == ["example.com/v2"]
    assert not watch.closed
    world.api("delete", CRDS, "", WIDGETS)
    assert [event["type"] for event in watch.poll()] == ["DELETED"]
    assert watch.closed


def test_a_cleanup_ends_although_its_last_objects_went_concurrently(transactional_db, monkeypatch):
    world = World(workers=0)
    world.create(CRDS, definition())
    world.create(WIDGETS, widget(metadata=HELD))
    world.api("delete", CRDS, "", WIDGETS)
    with monkeypatch.context() as patched:
        patched.setattr("core.kubernetes.apiserver.strategies.customresources.finish_cleanup", lambda *args: None)
        world.patch(WIDGETS, "default", "a", {"metadata": {"finalizers": None}})
    assert len(world.all(CRDS)) == 1
    world.run(retention.EVERY + 1)
    assert world.all(CRDS) == []
