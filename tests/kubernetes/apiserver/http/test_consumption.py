"""What `kubectl top` asks: metrics of nodes and pods, and a kubelet's own summary, from a cluster that is at work."""

import pytest

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.server import ApiServer
from core.simulator.engine.nodes.kubelets import Kubelets
from core.simulator.faults import act
from tests.support.kubernetes.apiserver.http.client import Client
from tests.support.kubernetes.apiserver.http.fixtures import WALL
from tests.support.kubernetes.kubelet.pods import make_pod, sh
from tests.support.world import World

METRICS = "/apis/metrics.k8s.io/v1beta1"
PODS = f"{METRICS}/namespaces/default/pods"


@pytest.fixture
def world(transactional_db):
    world = World(workers=2, members=1)
    world.run(1)
    busy = make_pod(
        "busy", image="busybox", command=sh("while true; do :; done"), resources={"limits": {"cpu": "250m"}}
    )
    busy["metadata"]["labels"] = {"app": "busy"}
    world.create("pods", busy)
    world.create("pods", make_pod("idle", node="worker-2"))
    world.run(5)
    return world


@pytest.fixture
def clients(world, threads):
    """(administrator, somebody without rights)"""
    cluster, clock = world.cluster, world.clock
    server = ApiServer(cluster.pk, clock.now, kubelets=Kubelets(cluster.pk, clock.now))
    application = KubernetesApplication(lambda name: server, lambda: WALL, readers=threads, writers=threads)
    tokens = [
        issue_token(cluster, "kubernetes-admin", ["system:masters"], WALL),
        issue_token(cluster, "alice", [], WALL),
    ]
    return [Client(application, "/clusters/test", token) for token in tokens]


@pytest.fixture
def api(clients):
    return clients[0]


def test_a_pod_has_metrics_when_it_has_run_for_a_window(world, api):
    early = api.get(f"{PODS}/busy")
    assert (early.code, early.json["message"]) == (404, 'podmetrics.metrics.k8s.io "default/busy" not found')
    assert api.get(PODS).json["items"] == []
    world.run(10)
    found = api.get(f"{PODS}/busy").json
    assert (found["kind"], found["apiVersion"], found["window"]) == ("PodMetrics", "metrics.k8s.io/v1beta1", "15s")
    assert found["containers"] == [{"name": "c", "usage": {"cpu": "250m", "memory": "868Ki"}}]
    assert found["metadata"]["labels"] == {"app": "busy"}


def test_metrics_are_listed_by_the_labels_and_fields_of_what_they_speak_of(world, api):
    world.run(30)
    listed = {
        query: [item["metadata"]["name"] for item in api.get(f"{METRICS}/pods{query}").json["items"]]
        for query in ("", "?labelSelector=app%3Dbusy", "?fieldSelector=metadata.name%3Didle")
    }
    assert listed == {
        "": ["busy", "idle"],
        "?labelSelector=app%3Dbusy": ["busy"],
        "?fieldSelector=metadata.name%3Didle": ["idle"],
    }


def test_a_node_uses_what_its_pods_do_and_its_system(world, api):
    world.run(30)  # until the work of starting has left the window
    nodes = api.get(f"{METRICS}/nodes").json
    assert nodes["kind"] == "NodeMetricsList"
    assert {item["metadata"]["name"]: item["usage"]["cpu"] for item in nodes["items"]} == {
        "worker-1": "285m",
        "worker-2": "36m",
    }
    assert api.get(f"{METRICS}/nodes/worker-9").json["message"] == 'nodes "worker-9" not found'


def test_whose_kubelet_does_not_answer_has_no_metrics(world, api):
    world.run(30)
    act(world.cluster, "kill", "kubelet/worker-1", now=world.clock.now)
    assert [item["metadata"]["name"] for item in api.get(f"{METRICS}/nodes").json["items"]] == ["worker-2"]
    assert api.get(f"{METRICS}/nodes/worker-1").json["message"] == 'nodemetrics.metrics.k8s.io "worker-1" not found'
    assert [item["metadata"]["name"] for item in api.get(f"{METRICS}/pods").json["items"]] == ["idle"]
    summary = api.get("/api/v1/nodes/worker-1/proxy/stats/summary")
    assert (summary.code, summary.json["message"]) == (
        500,
        'Get "https://172.18.0.2:10250/stats/summary": dial tcp 172.18.0.2:10250: connect: connection refused',
    )


def test_a_kubelet_sums_up_its_node(world, api):
    summary = api.get("/api/v1/nodes/worker-1/proxy/stats/summary").json
    (pod,) = summary["pods"]
    assert pod["podRef"]["name"] == "busy"
    assert pod["containers"][0]["cpu"]["usageNanoCores"] == 250_000_000
    assert pod["containers"][0]["cpu"]["usageCoreNanoSeconds"] == pytest.approx(
        1_250_000_000, abs=1_000_000
    )  # with its start
    node = summary["node"]
    assert node["memory"]["workingSetBytes"] + node["memory"]["availableBytes"] == 8 << 30
    assert node["fs"]["usedBytes"] + node["fs"]["availableBytes"] == node["fs"]["capacityBytes"] == 100 << 30


def test_metrics_are_read_by_whoever_may_and_written_by_nobody(world, clients):
    admin, alice = clients
    assert alice.get(f"{METRICS}/nodes").code == 403
    assert alice.get("/api/v1/nodes/worker-1/proxy/stats/summary").code == 403
    assert admin.request("DELETE", f"{PODS}/busy").code == 405
    assert admin.get(f"{METRICS}").json["resources"][0] == {
        "name": "nodes",
        "singularName": "nodemetrics",
        "namespaced": False,
        "kind": "NodeMetrics",
        "verbs": ["get", "list"],
    }


def test_who_may_view_a_namespace_may_read_its_metrics(world, clients):
    _, alice = clients
    binding = {
        "metadata": {"name": "alice", "namespace": "default"},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "view"},
        "subjects": [{"kind": "User", "name": "alice", "apiGroup": "rbac.authorization.k8s.io"}],
    }
    world.create("rolebindings.rbac.authorization.k8s.io", binding)
    assert alice.get(PODS).code == 200
