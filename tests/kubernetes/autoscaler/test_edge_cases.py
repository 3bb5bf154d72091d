"""The cluster autoscaler with failed nodes, several zones, priorities and failed requests."""

from itertools import groupby

import pytest

from core.kubernetes.autoscaler.controller import CANDIDATE, TO_BE_DELETED
from core.kubernetes.autoscaler.timers import STATUS, TIMERS
from core.lib.kube.wellknown import ZONE
from core.models import Cluster
from core.models.limits import GUEST
from tests.support.analysis.incidents.readers import why
from tests.support.kubernetes.autoscaling import Autoscaled, pod_spec

pytestmark = pytest.mark.django_db
BY_ZONE = {"labelSelector": {"matchLabels": {"app": "web"}}, "topologyKey": ZONE}


def test_a_node_at_the_threshold_is_unneeded():
    world = Autoscaled(2, scale_down_utilization_threshold="0")
    world.run(15)
    assert len(world.tainted(CANDIDATE)) == 1


def test_pods_that_are_stuck_terminating_do_not_keep_a_failed_node():
    world = Autoscaled(2, max_node_startup_time="1s", scale_down_unready_time="10s", scale_down_delay_after_add="0s")
    world.deploy(2, "3")
    world.run(10)
    world.fault("kill", "kubelet/worker-1")
    world.run(520)
    assert [node["metadata"]["name"] for node in world.all("nodes")] == ["worker-2", "worker-3"]


@pytest.mark.quick
def test_an_old_system_pod_keeps_no_node_even_with_local_storage():
    world = Autoscaled(2, blocking_system_pod_distruption_timeout="30s")
    world.deploy(2, "1", namespace="kube-system", volumes=[{"name": "tmp", "emptyDir": {}}])
    world.run(20)
    assert world.tainted(CANDIDATE) == []
    world.run(25)
    assert len(world.tainted(CANDIDATE)) == 1


def test_a_pod_that_is_nominated_for_a_missing_node_gets_a_new_one():
    world = Autoscaled(0, (0, 1))
    world.create("pods", {"metadata": {"namespace": "default", "name": "web"}, "spec": pod_spec("1")})
    world.run(1)
    world.fault("pause", "scheduler")
    pod = world.get("pods", "default", "web")
    nominated = pod | {"status": pod["status"] | {"nominatedNodeName": "gone"}}
    world.api("update", "pods", "default", "web", body=nominated, subresource="status")
    world.run(20)
    assert world.size() == 1


def test_failed_young_nodes_stop_their_pool_but_not_the_autoscaler():
    world = Autoscaled(ok_total_unready_count="0")
    world.fault("kill", "kubelet/worker-1")
    world.run(70)
    world.deploy(2, "3")
    world.run(20)
    assert world.messages("NotTriggerScaleUp") == {"pod didn't trigger scale-up: 1 not ready for scale-up"}
    assert world.status()["clusterWide"]["health"]["status"] == "Healthy"
    (group,) = world.status()["nodeGroups"]
    assert group["health"]["status"] == group["scaleUp"]["status"] == "Unhealthy"


def test_a_starting_node_counts_once_for_a_spread_constraint():
    world = Autoscaled()
    world.fault("kill", "kubelet/worker-1")
    world.run(70)
    spread = BY_ZONE | {"topologyKey": "kubernetes.io/hostname", "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
    world.deploy(3, "1", topologySpreadConstraints=[spread])
    world.run(20)
    assert world.size() == 1


def test_a_spread_constraint_grows_a_pool_in_each_zone():
    world = Autoscaled(0, (0, 3))
    world.add_pool("b", zone="zone-b")
    world.add_pool("c", zone="zone-c")
    spread = BY_ZONE | {"maxSkew": 1, "minDomains": 3, "whenUnsatisfiable": "DoNotSchedule"}
    world.deploy(6, "1500m", topologySpreadConstraints=[spread])
    world.run(130)
    assert (world.size(), world.size("b"), world.size("c"), world.pending()) == (1, 1, 1, [])


def test_a_volume_decides_the_zone():
    world = Autoscaled()
    world.add_pool("b", zone="zone-b", cpu="16")
    term = {"matchExpressions": [{"key": ZONE, "operator": "In", "values": ["zone-b"]}]}
    shared, size = {"accessModes": ["ReadWriteOnce"], "storageClassName": ""}, {"storage": "1Gi"}
    volume = {"capacity": size, "local": {"path": "/data"}, "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}
    world.create("persistentvolumes", {"metadata": {"name": "data"}, "spec": shared | volume})
    claim = shared | {"resources": {"requests": size}}
    world.create("persistentvolumeclaims", {"metadata": {"namespace": "default", "name": "data"}, "spec": claim})
    world.deploy(1, "1", volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}])
    world.run(90)
    assert (world.size(), world.size("b"), world.pending()) == (1, 1, [])


def test_a_preempted_placeholder_adds_one_node():
    world = Autoscaled()
    world.create("priorityclasses.scheduling.k8s.io", {"metadata": {"name": "low"}, "value": -10})
    world.deploy(1, "3", "spare", priorityClassName="low")
    world.run(9)
    world.deploy(1, "3")
    world.run(40)
    (waiting,) = world.pending()
    assert "spare" in waiting
    assert world.size() == 2


def test_a_drain_continues_after_an_api_outage():
    world = Autoscaled(2, scale_down_unneeded_time="30s")
    world.deploy(2, "1")
    world.run(35)
    assert len(world.tainted(TO_BE_DELETED)) == 1
    world.fault("kill", "apiserver")
    world.run(60)
    world.fault("restart", "apiserver")
    world.run(90)
    assert (len(world.all("nodes")), world.tainted(TO_BE_DELETED), world.pending()) == (1, [], [])


@pytest.mark.parametrize(
    "damage", [{"immutable": True}, {"data": {"status": "{", "a": "b"}, "metadata": {"annotations": {TIMERS: "1 {"}}}]
)
def test_a_damaged_status_does_not_stop_a_scale_down(damage):
    world = Autoscaled(2, scale_down_unneeded_time="30s")
    world.deploy(2, "3")
    world.run(15)
    world.patch("configmaps", "kube-system", STATUS, damage)
    world.scale(1)
    world.run(90)
    assert world.size() == 1


def test_a_quota_keeps_the_nodes_that_it_allows():
    world = Autoscaled(1, (1, GUEST.nodes + 2))
    Cluster.objects.update(guest=True)
    world.deploy(GUEST.nodes + 2, "3")
    world.run(35)
    assert world.size() == GUEST.nodes
    assert world.status()["nodeGroups"][0]["scaleUp"]["backoffInfo"]["errorCode"] == "QuotaExceeded"


def test_a_refused_status_does_not_stop_a_scale_up():
    world = Autoscaled()
    quota = {"metadata": {"namespace": "kube-system", "name": "none"}, "spec": {"hard": {"configmaps": "0"}}}
    world.create("resourcequotas", quota)
    world.run(15)
    world.deploy(2, "3")
    world.run(90)
    assert STATUS not in [each["metadata"]["name"] for each in world.all("configmaps")]
    assert (world.size(), world.pending()) == (2, [])
    assert world.messages("TriggeredScaleUp")


def test_the_time_to_register_starts_again_when_a_node_is_deleted():
    world = Autoscaled(workers=2, max_node_provision_time="1m")
    world.run(90)
    world.fault("kill", "kubelet/worker-2")
    world.api("delete", "nodes", "", "worker-2")
    world.run(40)
    assert world.size() == 2
    world.run(50)
    assert world.size() == 1


def add_agent(world, resources, **spec):
    container = {"name": "agent", "image": "registry.k8s.io/pause:3.10", "resources": resources}
    pod = {"containers": [container], "priorityClassName": "system-node-critical", **spec}
    template = {"metadata": {"labels": {"app": "agent"}}, "spec": pod}
    body = {"selector": {"matchLabels": {"app": "agent"}}, "template": template}
    world.create("daemonsets.apps", {"metadata": {"namespace": "kube-system", "name": "agent"}, "spec": body})
    world.run(1)


def add_default_request(world):
    spec = {"limits": [{"type": "Container", "defaultRequest": {"cpu": "1"}}]}
    world.create("limitranges", {"metadata": {"namespace": "kube-system", "name": "defaults"}, "spec": spec})


@pytest.mark.parametrize("source", ["limit", "limit range"])
def test_the_defaulted_request_of_a_daemonset_counts_on_a_new_node(source):
    world = Autoscaled(1, (1, 6))
    if source == "limit range":
        add_default_request(world)
    add_agent(world, {"limits": {"cpu": "1"}} if source == "limit" else {})
    world.deploy(1, "3500m")
    world.run(30)
    assert world.size() == 1
    assert world.messages("NotTriggerScaleUp") == {"pod didn't trigger scale-up: 1 Insufficient cpu"}
    text = why(world, world.pending()[0])
    assert "would not help: Insufficient cpu" in text
    assert "maxSize" not in text


def test_an_empty_pool_adds_a_useless_node_only_once():
    world = Autoscaled(0, (0, 6), scale_down_unneeded_time="20s", scale_down_delay_after_add="20s")
    add_default_request(world)
    add_agent(world, {})
    world.deploy(1, "3500m")
    sizes = []
    for _ in range(30):
        world.run(15)
        sizes.append(world.size())
    assert [size for size, _ in groupby(sizes)] == [1, 0]

    template = {"spec": {"containers": [pod_spec("100m")["containers"][0]]}}
    world.patch("daemonsets.apps", "kube-system", "agent", {"spec": {"template": template}})
    world.run(100)
    assert world.pending() == []
