"""The garbage collector, namespace deletion, quotas, RBAC and the autoscaler treat custom objects like any other."""

import pytest

from core.lib.kube.errors import Forbidden
from core.lib.kube.resources import CRDS
from tests.support.kubernetes.apiserver.customresources.widgets import SCALE, WIDGETS, definition, version, widget
from tests.support.kubernetes.apiserver.objects import config_map, namespace
from tests.support.kubernetes.apiserver.users import ALICE
from tests.support.world import World


@pytest.fixture
def world(transactional_db):
    """The controllers run before the definition exists."""
    world = World(workers=0)
    world.create(CRDS, definition(version(subresources={"status": {}, "scale": SCALE})))
    return world


def owned_by(owner):
    reference = {name: owner[name] for name in ("apiVersion", "kind")} | {"blockOwnerDeletion": True}
    return {"ownerReferences": [reference | {name: owner["metadata"][name] for name in ("name", "uid")}]}


def names(world, resource):
    return {obj["metadata"]["name"] for obj in world.all(resource, "default")} - {"kube-root-ca.crt"}


@pytest.mark.parametrize(("policy", "left"), [("Background", 0), ("Foreground", 0), ("Orphan", 1)])
def test_a_custom_object_is_an_owner_and_a_dependent(world, policy, left):
    top = world.create(WIDGETS, widget("top"))
    middle = world.create("configmaps", config_map("middle", meta=owned_by(top)))
    world.create(WIDGETS, widget("bottom", metadata=owned_by(middle)))
    world.run(1)
    assert names(world, WIDGETS) == {"top", "bottom"}
    world.api("delete", WIDGETS, "default", "top", options={"propagationPolicy": policy})
    world.run(1)
    assert (len(names(world, WIDGETS)), len(names(world, "configmaps"))) == (left, left)


def test_dependents_go_when_the_definition_of_their_owner_is_deleted(world):
    world.create("configmaps", config_map("child", meta=owned_by(world.create(WIDGETS, widget()))))
    world.run(1)
    world.api("delete", CRDS, "", WIDGETS)
    world.run(1)
    assert names(world, "configmaps") == set()


def test_an_owner_of_an_unknown_kind_is_looked_up_once_the_kind_is_defined(world):
    missing = widget(metadata={"uid": "1"}) | {"kind": "Gadget"}
    world.create("configmaps", config_map("child", meta=owned_by(missing)))
    world.run(1)
    assert names(world, "configmaps") == {"child"}
    world.create(CRDS, definition(plural="gadgets", kind="Gadget"))
    world.run(1)
    assert names(world, "configmaps") == set()


def test_a_namespace_waits_for_its_custom_objects(world):
    world.create("namespaces", namespace("shop"))
    world.create(WIDGETS, widget(metadata={"namespace": "shop", "finalizers": ["example.com/hold"]}))
    world.api("delete", "namespaces", "", "shop")
    world.run(5)
    messages = [entry["message"] for entry in world.get("namespaces", "", "shop")["status"]["conditions"]]
    assert "Some resources are remaining: widgets.example.com has 1 resource instances" in messages
    world.patch(WIDGETS, "shop", "a", {"metadata": {"finalizers": None}})
    world.run(5)
    assert "shop" not in [obj["metadata"]["name"] for obj in world.all("namespaces")]


def test_a_quota_counts_custom_objects(world):
    world.create(WIDGETS, widget("first"))
    quota = {"metadata": {"name": "q", "namespace": "default"}, "spec": {"hard": {f"count/{WIDGETS}": "1"}}}
    world.create("resourcequotas", quota)
    world.run(1)
    with pytest.raises(Forbidden, match=f"exceeded quota: q, requested: count/{WIDGETS}=1"):
        world.create(WIDGETS, widget("second"))
    world.api("delete", WIDGETS, "default", "first")
    world.run(1)
    world.create(WIDGETS, widget("second"))


def test_a_role_grants_access_to_a_custom_resource(world):
    with pytest.raises(Forbidden, match=r'cannot list resource "widgets" in API group "example\.com"'):
        world.api("list", WIDGETS, "default", user=ALICE)
    meta, rule = {"name": "r", "namespace": "default"}, {"apiGroups": ["example.com"], "resources": ["widgets"]}
    world.create("roles.rbac.authorization.k8s.io", {"metadata": meta, "rules": [rule | {"verbs": ["list"]}]})
    binding = {"roleRef": {"kind": "Role", "name": "r"}, "subjects": [{"kind": "User", "name": ALICE.name}]}
    world.create("rolebindings.rbac.authorization.k8s.io", {"metadata": meta} | binding)
    assert world.api("list", WIDGETS, "default", user=ALICE)["items"] == []


def test_an_autoscaler_scales_a_custom_object(world):
    world.create(WIDGETS, widget(spec={"replicas": 1}))
    target = {"apiVersion": "example.com/v1", "kind": "Widget", "name": "a"}
    spec = {"scaleTargetRef": target, "minReplicas": 3, "maxReplicas": 5}
    world.create(
        "horizontalpodautoscalers.autoscaling", {"metadata": {"name": "h", "namespace": "default"}, "spec": spec}
    )
    world.run(20)
    assert world.get(WIDGETS, "default", "a")["spec"] == {"replicas": 3}


def test_a_scoped_quota_ignores_a_custom_kind_that_is_named_pod(world):
    world.create(CRDS, definition(plural="pods", kind="Pod"))
    spec = {"hard": {"pods": "0"}, "scopes": ["BestEffort"]}
    world.create("resourcequotas", {"metadata": {"name": "q", "namespace": "default"}, "spec": spec})
    assert world.create("pods.example.com", widget(kind="Pod", spec="text"))["spec"] == "text"
