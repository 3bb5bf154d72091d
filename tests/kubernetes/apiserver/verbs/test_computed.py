"""ComponentStatuses and APIServices follow the cluster's state, and a Binding assigns a Pod."""

import pytest

from core.kubernetes.apiserver.tables import table
from core.lib.kube.requests import ADMIN, Request
from core.lib.kube.resources import API_SERVICES, COMPONENT_STATUSES, CRDS
from core.simulator.faults import act
from tests.support.kinds import examples
from tests.support.kubernetes.apiserver.objects import pod
from tests.support.world import World

pytestmark = pytest.mark.quick


def health(world):
    answer = world.host.server.read(Request("list", COMPONENT_STATUSES, user=ADMIN))
    return {row["cells"][0]: row["cells"][1:] for row in table(COMPONENT_STATUSES, answer["items"], 0, {})["rows"]}


def test_component_statuses_follow_faults(world):
    healthy = ["Healthy", "ok", ""]
    assert health(world) == {"scheduler": healthy, "controller-manager": healthy, "etcd-0": healthy}
    for target in ("scheduler", "etcd-1", "etcd-2"):
        act(world.cluster, "kill", target, now=world.clock.now)
    refused = 'Get "https://127.0.0.1:10259/healthz": dial tcp 127.0.0.1:10259: connect: connection refused'
    assert health(world) == {
        "scheduler": ["Unhealthy", refused, ""],
        "controller-manager": healthy,
        "etcd-0": ["Unhealthy", "", "error getting data from etcd: context deadline exceeded"],
    }


def test_api_services_follow_the_served_groups(world, refused):
    spec = world.api("get", API_SERVICES, name="v1.")["spec"]
    assert spec == {"version": "v1", "groupPriorityMinimum": 18000, "versionPriority": 1}
    assert world.api("get", API_SERVICES, name="v1beta1.metrics.k8s.io")["status"]["conditions"][0]["status"] == "True"
    assert refused("get", API_SERVICES, name="v1.example.com").code == 404
    world.create(CRDS, next(obj for obj in examples() if obj["kind"] == "CustomResourceDefinition"))
    world.run()
    custom = world.api(
        "list", API_SERVICES, options={"labelSelector": "kube-aggregator.kubernetes.io/automanaged=true"}
    )
    (row,) = table(API_SERVICES, custom["items"], world.now, {})["rows"]
    assert row["cells"] == ["v1.example.com", "Local", "True", "0s"]
    assert refused("delete", API_SERVICES, name="v1.apps").code == 405


def test_missing_add_on_has_no_api_service(transactional_db):
    items = World(workers=0, newborn=True, without=("metrics-server",)).api("list", API_SERVICES)["items"]
    names = {item["metadata"]["name"] for item in items}
    assert "v1.apps" in names
    assert "v1beta1.metrics.k8s.io" not in names


def test_binding_assigns_the_pod_of_its_name(world, refused):
    world.create("pods", pod("web"))
    binding = {"metadata": {"name": "web"}, "target": {"name": "worker-1"}}
    world.api("create", "bindings", "default", body=binding, options={"dryRun": ["All"]})
    assert world.api("create", "bindings", "default", body=binding)["code"] == 201
    assert world.api("get", "pods", "default", "web")["spec"]["nodeName"] == "worker-1"
    assert refused("create", "bindings", "default", body=binding).code == 409
    assert (
        refused("create", "bindings", "default", body=binding | {"metadata": {}}).message == "Name parameter required."
    )
