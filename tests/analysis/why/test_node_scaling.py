"""Why no node is coming, and why a node stays. Each test also checks what the autoscaler has done."""

import pytest

from core.analysis.incidents.explanations import explain, steps_of
from core.analysis.incidents.grouping import incidents
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.node_pools import NODE_POOLS
from tests.support.analysis.incidents.readers import causes
from tests.support.analysis.why.asked import asked
from tests.support.kubernetes.autoscaling import PREFIX, Autoscaled, pod_spec
from tests.support.soak import in_soak

pytestmark = pytest.mark.django_db
SCRATCH = {"volumes": [{"name": "tmp", "emptyDir": {}}]}


def why(world: Autoscaled, subject: str = "") -> str:
    return asked(ClusterView.bare(world.cluster, world.now), subject or world.pending()[0])[0]


def test_a_node_is_coming():
    world = Autoscaled()
    world.deploy(2, "3")
    world.run(1)
    assert "The cluster autoscaler will request a node at a scan, after any scale-up delay" in why(world)
    world.run(20)
    assert "A new node for it is starting in the node pool worker" in why(world)
    assert "[fails]" not in why(world)


def test_a_larger_node_is_worth_waiting_for():
    world = Autoscaled()
    world.add_pool("large", cpu="16")
    world.deploy(1, "6")
    world.run(20)
    assert "is starting in the node pool large" in why(world)
    assert "Waiting will not help" not in why(world)


def test_a_node_that_was_scaled_down_is_not_lost():
    world = Autoscaled(2, scale_down_unneeded_time="10s")
    world.run(40)
    world.deploy(2, "3")
    world.run(20)
    assert "has lost the node" not in why(world)


def edit_pool(**spec):
    return lambda world: world.patch(NODE_POOLS, "", "worker", {"spec": spec})


@pytest.mark.parametrize(
    ("change", "text", "cause"),
    [
        (edit_pool(maxSize=1), "The node pool worker cannot grow: it has reached its maxSize of 1", "NodePool worker"),
        in_soak(lambda world: world.fault("fail-create", "nodepool/worker"), "is in back-off for another", "worker"),
        (
            lambda world: world.fault("fail-join", "nodepool/worker"),
            "The new machine worker-2 has not become a node (JoinFailed): ",
            "worker",
        ),
        in_soak(
            lambda world: world.fault("pause", "cluster-autoscaler"),
            "No nodes are added or removed: the cluster autoscaler has been paused",
            "cluster-autoscaler",
        ),
        in_soak(
            lambda world: world.set_flags(speed="2"),
            "The cluster autoscaler rejects its ConfigMap: “unknown flag, or not simulated: --speed",
            "ConfigMap",
        ),
    ],
)
def test_the_obstacle_to_a_scale_up_is_the_cause(change, text, cause):
    world = Autoscaled()
    world.deploy(1, "3")
    world.run(30)
    change(world)
    world.run(30)
    world.scale(2)
    world.run(100)
    assert text in why(world)
    (found,) = causes(world)
    assert cause in found


@pytest.mark.parametrize("replicas", [in_soak(0), 1])
def test_an_edit_of_a_pools_labels_is_the_cause(replicas):
    world = Autoscaled()
    world.add_pool("batch", labels={"team": "a"})
    world.deploy(replicas, "1", nodeSelector={"team": "a"})
    world.run(100)
    world.patch(NODE_POOLS, "", "batch", {"spec": {"template": {"labels": {"team": "b"}}}})
    world.run(10)
    edit_pool(template={"labels": {"unrelated": "c"}})(world)
    world.scale(1)
    world.run(120)
    (found,) = causes(world)
    assert "NodePool batch" in found


def test_a_pod_fits_no_machine():
    world = Autoscaled()
    world.add_pool("large", cpu="16", taints=[{"key": "batch", "effect": "NoSchedule"}])
    world.deploy(1, "6")
    world.run(30)
    assert "A new node in the node pool worker would not help: Insufficient cpu" in why(world)
    assert "large would not help: node(s) had untolerated taint" in why(world)
    assert (world.size(), world.size("large")) == (1, 0)


def test_an_expendable_pod_gets_no_node():
    world = Autoscaled()
    world.create("priorityclasses.scheduling.k8s.io", {"metadata": {"name": "low"}, "value": -11})
    world.deploy(2, "3", priorityClassName="low")
    world.run(30)
    text = "The cluster autoscaler adds no node: the Pod's priority is below expendable-pods-priority-cutoff"
    assert text in why(world)
    assert world.size() == 1


def test_no_pool_is_left():
    world = Autoscaled(0, (0, 1))
    world.api("delete", NODE_POOLS, "", "worker")
    world.deploy(1, "1")
    world.run(15)
    assert "The cluster has no node pool that could add a node" in why(world)


def test_unready_nodes_count_as_starting_and_then_stop_the_autoscaler():
    world = Autoscaled(ok_total_unready_count="0", max_node_startup_time="2m")
    world.fault("kill", "kubelet/worker-1")
    world.run(70)
    world.deploy(1, "1")
    world.run(20)
    assert "The cluster autoscaler counts worker-1 as still starting, and waits for it" in why(world)
    world.run(60)
    assert "The node pool worker cannot grow: too many of its nodes are not ready" in why(world)
    world.add_pool("other")
    world.run(20)
    assert "too many nodes are not ready" in why(world)
    assert (world.size(), world.size("other"), world.messages("ClusterUnhealthy")) == (1, 0, {"Cluster is unhealthy"})


def deploy(cpu="1", **options):
    return lambda world: world.deploy(1, cpu, **options)


def bare_pod(world):
    world.create("pods", {"metadata": {"namespace": "default", "name": "bare"}, "spec": pod_spec("1")})


def annotate(world):
    world.patch("nodes", "", "worker-1", {"metadata": {"annotations": {f"{PREFIX}scale-down-disabled": "true"}}})


@pytest.mark.soak
@pytest.mark.parametrize(
    ("change", "text"),
    [
        (deploy("3"), "Pods request 75% of its CPU or memory, and a removal allows at most 50%"),
        (deploy(), "fits no other node that will remain"),
        (deploy(namespace="kube-system"), "is in kube-system, and has no PodDisruptionBudget"),
        (deploy(**SCRATCH), "would lose the data in an emptyDir or hostPath volume"),
        (deploy(**SCRATCH, annotations={f"{PREFIX}safe-to-evict-local-volumes": "tmp"}), "fits no other node"),
        (deploy(annotations={f"{PREFIX}safe-to-evict": "false"}), "has the annotation safe-to-evict: false"),
        (
            lambda world: (world.deploy(1, "1"), world.forbid_evictions()),
            "The PodDisruptionBudget default/web allows no further eviction",
        ),
        (bare_pod, "The Pod default/bare has no built-in controller that would replace it"),
        (annotate, "worker-1 has the annotation scale-down-disabled"),
        (edit_pool(minSize=1), "The node pool worker needs this node to keep its minSize"),
        (lambda world: world.set_flags(scale_down_enabled="false"), "The flag scale-down-enabled is false"),
    ],
)
def test_what_keeps_a_node(change, text):
    world = Autoscaled(1, (0, 1), scale_down_unneeded_time="20s")
    change(world)
    world.run(60)
    assert text in why(world, "node/worker-1")
    assert world.size() == 1


def test_a_node_is_not_removed_before_its_time_and_causes_no_incident():
    world = Autoscaled(2, scale_down_unneeded_time="1m")
    world.deploy(2, "1")
    world.run(30)
    assert why(world, "node/worker-1") == (
        "Why has the cluster autoscaler not removed it? "
        "[waits] It is unneeded, but the cluster autoscaler waits for scale-down-unneeded-time. "
        "→ In 30 s: the cluster autoscaler can remove worker-1."
    )
    ((_, found),) = steps_of(ClusterView.bare(world.cluster, world.now), "node/worker-1")
    assert found.symptom.statement_about("worker-1") == "worker-1 is not removed"
    world.run(35)
    assert "The cluster autoscaler is draining it, and then deletes it" in why(world, "node/worker-1")
    for _ in range(8):
        assert incidents(ClusterView.bare(world.cluster, world.now)) == []
        world.run(5)
    assert world.size() == 1


def test_the_surge_node_of_a_blocked_rollout_stays():
    world = Autoscaled(2, scale_down_unneeded_time="20s")
    world.deploy(2, "3")
    world.forbid_evictions()
    edit_pool(template={"image": "node-image-2"})(world)
    world.run(130)
    assert world.size() == 2
    assert "The node pool worker must first finish replacing or removing a node" in why(world, "node/worker-3")


@pytest.mark.parametrize("verb", ["fail-create", in_soak("fail-join")])
def test_the_advice_for_a_cloud_fault_is_not_to_add_a_node(verb):
    world = Autoscaled()
    world.fault(verb, "nodepool/worker")
    world.deploy(2, "3")
    world.run(100)
    chain = explain(ClusterView.bare(world.cluster, world.now), world.pending()[0])
    assert chain.advice == "Run fewer Pods, or use a node pool with another zone or image."
    assert not chain.next
