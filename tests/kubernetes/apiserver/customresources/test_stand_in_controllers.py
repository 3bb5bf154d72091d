"""A custom object that only a stand-in watches gets a warning and an Event."""

import pytest

from core.lib.kube.requests import ADMIN, DRY_RUN, Request
from tests.support.kubernetes.apiserver.customresources.widgets import WIDGETS, definition, widget

RBAC = "rbac.authorization.k8s.io"
OPERATOR, SCRIPT = "acme/operator:1", "bitnami/kubectl"


def write(world, resource, obj, **more):
    """Create an object as a client, and return the warnings."""
    request = Request("create", resource, obj["metadata"].get("namespace", ""), body=obj, user=ADMIN, **more)
    request.is_component = False
    (result,) = world.host.server.execute([request])
    assert isinstance(result, dict), result
    return request.warnings


def define(world, **spec):
    world.create("customresourcedefinitions.apiextensions.k8s.io", definition(**spec))
    world.run(1)


def install(world, image, group="example.com", name="operator"):
    rule = {"apiGroups": [group], "resources": ["*"], "verbs": ["watch"]}
    world.create(f"clusterroles.{RBAC}", {"metadata": {"name": name}, "rules": [rule]})
    meta, role = {"namespace": "kube-system", "name": name}, {"apiGroup": RBAC, "kind": "ClusterRole", "name": name}
    binding = {"metadata": {"name": name}, "roleRef": role, "subjects": [{"kind": "ServiceAccount", **meta}]}
    world.create(f"clusterrolebindings.{RBAC}", binding)
    pod = {"serviceAccountName": name, "containers": [{"name": "c", "image": image}]}
    spec = {"selector": {"matchLabels": meta}, "template": {"metadata": {"labels": meta}, "spec": pod}}
    write(world, "deployments.apps", {"metadata": meta, "spec": spec})


def events(world):
    (obj,) = world.all(WIDGETS)
    options = {"fieldSelector": f"involvedObject.uid={obj['metadata']['uid']}"}
    return [each["message"] for each in world.api("list", "events", options=options)["items"]]


@pytest.mark.parametrize(
    ("workloads", "count"),
    [
        ({OPERATOR: "example.com"}, 1),
        ({OPERATOR: "*"}, 1),
        ({"traefik": "example.com", SCRIPT: "*"}, 1),
        ({OPERATOR: "example.org"}, 0),
        ({OPERATOR: "example.com", SCRIPT: "example.com"}, 0),
    ],
)
def test_a_new_object_is_reported_if_all_its_controllers_are_stand_ins(world, workloads, count):
    define(world)
    for number, (image, group) in enumerate(workloads.items()):
        install(world, image, group, f"operator-{number}")
    warnings = write(world, WIDGETS, widget())
    assert ["Deployment kube-system/operator-0" in each for each in warnings] == [True] * count
    assert events(world) == warnings


def test_an_existing_object_gets_one_event_and_a_dry_run_none(world):
    define(world, scope="Cluster")
    assert not write(world, WIDGETS, widget() | {"metadata": {"name": "a"}})
    install(world, OPERATOR)
    install(world, OPERATOR, name="second")
    assert write(world, WIDGETS, widget() | {"metadata": {"name": "b"}}, options=DRY_RUN)
    assert len(events(world)) == sum(each["reason"] == "NotSimulated" for each in world.all("events")) == 1
