"""Reading and building objects."""

import pytest

from core.lib.kube.objects import (
    Key,
    clone,
    condition,
    controller_of,
    is_deleting,
    is_true,
    key_of,
    labels_of,
    owner_reference,
    revision_of,
    take_over,
)

pytestmark = pytest.mark.quick

OWNER = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "web", "uid": "u1"}}


@pytest.mark.parametrize(
    ("meta", "key", "text"),
    [
        ({"name": "a", "namespace": "b"}, Key("b", "a"), "b/a"),
        ({"name": "a"}, Key("", "a"), "a"),
    ],
    ids=["of a namespace", "of the cluster"],
)
def test_a_key_prints_as_kubectl_writes_it(meta, key, text):
    assert key_of({"metadata": meta}) == key
    assert str(key) == text


def test_a_clone_shares_nothing():
    obj = {"metadata": {"labels": {"a": "b"}}}
    copy = clone(obj)
    labels_of(copy)["a"] = "c"
    assert obj == {"metadata": {"labels": {"a": "b"}}}


def test_fields_are_taken_over_with_their_absence():
    target, source = {"a": 1, "b": 2, "c": 3}, {"a": 4, "c": 5, "d": 6}
    take_over(target, source, ("a", "b"))
    assert target == {"a": 4, "c": 3}


def test_what_was_never_stored_has_revision_zero():
    assert revision_of({"metadata": {}}) == 0
    assert revision_of({"metadata": {"resourceVersion": "12"}}) == 12


def test_only_one_owner_controls():
    other = owner_reference(OWNER | {"kind": "Deployment"}, controller=False)
    mine = owner_reference(OWNER)
    assert controller_of({"metadata": {"ownerReferences": [other, mine]}}) is mine
    assert controller_of({"metadata": {"ownerReferences": [other]}}) is None
    assert controller_of({"metadata": {}}) is None
    assert mine == {
        "apiVersion": "apps/v1",
        "kind": "ReplicaSet",
        "name": "web",
        "uid": "u1",
        "controller": True,
        "blockOwnerDeletion": True,
    }


@pytest.mark.parametrize(("status", "expected"), [("True", True), ("False", False), ("Unknown", False)])
def test_a_condition_is_true_or_not(status, expected):
    obj = {"status": {"conditions": [{"type": "Ready", "status": status}]}}
    assert is_true(obj, "Ready") is expected
    assert condition(obj, "Other") is None
    assert not is_true({}, "Ready")


def test_an_object_waits_for_its_end():
    assert is_deleting({"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z"}})
    assert not is_deleting({"metadata": {}})
