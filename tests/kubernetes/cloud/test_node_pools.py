"""Node pools in a whole cluster. The autoscaler is stopped, so that only the test changes a pool's size."""

from io import BytesIO
from random import Random

import pytest

from core.journal.events import Intervened
from core.journal.reading import newest
from core.lib.kube.cluster_options import ClusterOptions
from core.lib.kube.errors import ApiError
from core.lib.kube.node_pools import API_VERSION, IMAGE_LABEL, KIND, NODE_POOLS, machines_in, template_node
from core.lib.kube.objects import is_true
from core.lib.kube.quantities import counts
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import CRDS
from core.models import Cluster, Component, Revision, State
from core.models.limits import GUEST
from core.simulator.engine.creation.beginning import Beginning
from core.simulator.engine.creation.demo import deployment
from core.simulator.engine.history import checkpoints, clusterfile
from core.simulator.engine.history.rewind import rewound
from core.simulator.engine.lifecycle.checkpoint import take
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import NothingToDo, UnknownTarget, act
from core.teaching.history_scripts.demo_actions import demo_actions
from core.teaching.scripts.virtual_cluster import START, ScriptFailed, VirtualCluster
from core.terminal.kubectl.manifest.resources import requests_for
from tests.support.linux.programs.node.shell import on_node
from tests.support.soak import cases
from tests.support.world import World

pytestmark = pytest.mark.django_db

OPTIONS = ClusterOptions(autoscale=(0, 50))
FIRST = {"worker-1": "Running", "worker-2": "Running"}
TEMPLATE = {
    "cpu": 2,
    "memory": "3Gi",
    "zone": "zone-b",
    "labels": {"team": "data"},
    "taints": [{"key": "dedicated", "effect": "NoSchedule"}],
    "kubeReserved": {"cpu": "250m", "memory": "512Mi"},
    "maxPods": 12,
    "startupSeconds": 10,
}


@pytest.fixture
def world(request):
    world = World(members=1, workers=2, options=OPTIONS, layout=getattr(request, "param", "managed"))
    Component.objects.filter(target="cluster-autoscaler").update(state=State.STOPPED)
    world.host.cluster.increment_topology()
    change(world, 2, template={"startupSeconds": 10})
    return world


def change(world, seconds=0, **spec):
    world.patch(NODE_POOLS, "", "worker", {"spec": spec})
    world.run(seconds)


def fault(world, *words):
    act(world.cluster, *words, now=world.clock.now)


def pool(name, **spec):
    return {"apiVersion": API_VERSION, "kind": KIND, "metadata": {"name": name}, "spec": {"maxSize": 50, **spec}}


def phases(world, name="worker"):
    return {each["name"]: each.get("reason", each["phase"]) for each in machines_in(world.get(NODE_POOLS, "", name))}


def machines(world):
    return set(world.cluster.components.filter(kind="node").values_list("node", flat=True))


def nodes(world):
    return {node["metadata"]["name"] for node in world.all("nodes")}


def events(world, reason):
    return [event["message"] for event in world.all("events") if event["reason"] == reason]


def run_web(world, min_available):
    world.create("deployments.apps", deployment())
    spec = {"minAvailable": min_available, "selector": {"matchLabels": {"app": "web"}}}
    world.create("poddisruptionbudgets.policy", {"metadata": {"name": "web", "namespace": "default"}, "spec": spec})
    world.run(12)


def test_replicas_add_and_remove_machines(world):
    change(world, 9, replicas=3)
    assert phases(world) == FIRST | {"worker-3": "Starting"}
    assert nodes(world) == set(FIRST)
    world.run(2)
    assert is_true(world.get("nodes", "", "worker-3"), "Ready")
    change(world, replicas=2, deleteMachines=["worker-1", "unknown"])
    assert machines(world) == nodes(world) == {"worker-2", "worker-3"}
    assert world.get(NODE_POOLS, "", "worker")["spec"]["deleteMachines"] == []
    change(world, 1, replicas=0)
    assert machines(world) == nodes(world) == set()
    change(world, 11, replicas=1)
    assert phases(world) == {"worker-4": "Running"}
    assert not newest(world.cluster.pk, [Intervened], 1)
    writes = Revision.objects.filter(actor__contains="node-pool")
    assert writes
    assert all(write.cause for write in writes.exclude(resource="events"))


@pytest.mark.soak
@pytest.mark.parametrize("world", ["managed", "kubeadm"], indirect=True)
def test_a_node_matches_its_template_and_goes_with_its_pool(world):
    expected = template_node(world.create(NODE_POOLS, pool("small", replicas=1, template=TEMPLATE)), "small-3")
    world.run(31)
    node = world.get("nodes", "", "small-3")
    assert node["metadata"]["labels"] == expected["metadata"]["labels"]
    assert node["spec"]["taints"] == TEMPLATE["taints"]
    for field in ("capacity", "allocatable"):
        assert counts(node["status"][field]) == counts(expected["status"][field])
    world.api("delete", NODE_POOLS, "", "small")
    world.run(6)
    assert "small-3" not in machines(world) | nodes(world)


def test_an_exercise_starts_with_its_pools():
    objects = (pool("worker", template=TEMPLATE), pool("batch", replicas=1))
    with VirtualCluster.create(Beginning(1, 1, "instant", objects, options=OPTIONS), 1, START) as cluster:
        assert not cluster.send(requests_for(objects))
        cluster.run(2)
        assert machines(cluster) == nodes(cluster) == {"worker-1", "batch-2"}
        output = cluster.shell("ssh worker-1 'nproc; grep MemTotal /proc/meminfo'").output
        assert output.split() == ["2", "MemTotal:", str(3 << 20), "kB"]
        assert "scaled" in cluster.shell("kubectl scale nodepool batch --replicas 2").output
        assert "between minSize and maxSize" in cluster.shell("kubectl scale nodepool batch --replicas 51").output


def test_terminated_and_powered_off_machines_are_replaced(world):
    fault(world, "terminate", "node/worker-1")
    fault(world, "kill", "node/worker-2")
    world.run(110)
    assert machines(world) == {"worker-2", "worker-3"}
    world.run(30)
    assert machines(world) == nodes(world) == {"worker-3", "worker-4"}


def test_a_powered_off_machine_is_replaced_even_if_its_node_stays_ready(world):
    world.run(10)
    fault(world, "kill", "controller-manager")
    fault(world, "kill", "node/worker-1")
    world.run(130)
    assert machines(world) == {"worker-2", "worker-3"}


def test_deleting_a_machine_journals_the_end_of_its_faults(world):
    fault(world, "kill", "node/worker-1")
    change(world, 1, deleteMachines=["worker-1"])
    (last,) = newest(world.cluster.pk, [Intervened], 1)
    assert ("stopped", "node/worker-1", "", False) in [each[:4] for each in last.event.effects]
    assert len(demo_actions(world.cluster, [])) == 1, "a saved demo repeats only the user's fault"


def test_a_draining_node_is_cordoned_again(world):
    run_web(world, 4)
    change(world, 10, replicas=1, rollout={"drainTimeoutSeconds": 20})
    world.patch("nodes", "", "worker-2", {"spec": {"unschedulable": None}})
    world.run(1)
    assert world.get("nodes", "", "worker-2")["spec"].get("unschedulable")
    world.run(15)
    assert machines(world) == {"worker-1"}


@pytest.mark.parametrize("world", ["kubeadm"], indirect=True)
def test_the_machines_survive_an_empty_etcd(world):
    before = machines(world)
    for old, new in (("etcd", "empty"), ("empty", "etcd")):
        edit = f"s,path: /var/lib/{old},path: /var/lib/{new},"
        on_node(world, "control-plane-1", f"sed -i '{edit}' /etc/kubernetes/manifests/etcd.yaml")
        world.run(100)
        assert machines(world) == before
    assert phases(world) == FIRST


@pytest.mark.soak
@pytest.mark.parametrize("surge", [0, 1])
def test_a_rollout_keeps_the_disruption_budget(world, surge):
    run_web(world, 3)
    change(world, template={"image": "next"}, rollout={"maxSurge": surge, "maxUnavailable": 1 - surge})
    for _ in range(45):
        world.run(2)
        assert len(machines(world)) <= 2 + surge
        assert world.get("deployments.apps", "default", "web")["status"]["readyReplicas"] >= 3
    assert [node["metadata"]["labels"][IMAGE_LABEL] for node in world.all("nodes")] == ["next", "next"]


def test_a_blocked_drain_is_rolled_back_or_times_out(world):
    run_web(world, 4)
    change(world, 30, template={"image": "next"}, rollout={"drainTimeoutSeconds": 30})
    assert phases(world) == FIRST | {"worker-1": "DrainBlocked", "worker-3": "Running"}
    assert "disruption budget" in events(world, "DrainBlocked")[0]
    change(world, 5, template={"image": "node-image-1"})
    assert phases(world) == FIRST
    assert not world.get("nodes", "", "worker-1")["spec"].get("unschedulable")
    change(world, 45, template={"image": "next"})
    assert "Deleted machine worker-1: the drain timed out" in events(world, "DeletedMachine")


def test_a_machine_is_pending_while_its_zone_has_no_capacity(world):
    fault(world, "fail-create", "nodepool/worker", "zone-a")
    change(world, replicas=3)
    world.create(NODE_POOLS, pool("same", replicas=1))
    world.create(NODE_POOLS, pool("other", replicas=1, template=TEMPLATE))
    world.run(11)
    assert phases(world, "same") | phases(world, "other") == {"same-4": "OutOfCapacity", "other-5": "Running"}
    assert len(events(world, "OutOfCapacity")) == 2
    fault(world, "heal", "nodepool/worker")
    world.run(11)
    assert phases(world) == FIRST | {"worker-3": "Running"}
    with pytest.raises(NothingToDo):
        fault(world, "clear", "nodepool/worker")
    with pytest.raises(UnknownTarget):
        fault(world, "fail-create", "nodepool/unknown")


@pytest.mark.soak
@pytest.mark.parametrize("world", ["managed", "kubeadm"], indirect=True)
def test_an_image_that_cannot_join_stops_its_rollout(world):
    fault(world, "fail-join", "nodepool/worker", "bad")
    change(world, 20, template={"image": "bad"})
    assert phases(world) == FIRST | {"worker-3": "JoinFailed"}
    error = world.host.systemd.log("worker-3", "kubelet")[-1][1]
    assert '"Unable to register node with API server" err="Post' in error
    assert "unknown authority" in error
    change(world, template={"image": "node-image-1"})
    assert phases(world) == FIRST
    fault(world, "fail-join", "nodepool/worker")
    change(world, 20, replicas=3)
    assert phases(world) == FIRST | {"worker-4": "JoinFailed"}
    fault(world, "clear", "nodepool/worker", "fail-join")
    world.run(2)
    assert phases(world) == FIRST | {"worker-4": "Running"}


def test_requests_do_not_enter_at_a_machine_without_a_node(world):
    fault(world, "fail-join", "nodepool/worker")
    change(world, 20, replicas=4)
    routes = [world.host.network.route_to_service("default", "kubernetes", 0, Random(seed)) for seed in range(20)]
    assert {route.error for route in routes} == {None}


def test_the_first_machines_join_without_a_warning(world):
    assert "JoinFailed" not in {event["reason"] for event in world.all("events")}


def test_the_pools_of_a_student_share_one_quota(world):
    Cluster.objects.update(guest=True)
    world.create(NODE_POOLS, pool("more", replicas=GUEST.nodes))
    change(world, 6, replicas=5)
    assert len(machines(world)) == GUEST.nodes
    assert list((phases(world) | phases(world, "more")).values()).count("QuotaExceeded") == 5


@pytest.mark.parametrize(
    "spec",
    [
        {"minSize": 51},
        {"rollout": {"maxSurge": 0}},
        {"template": {"cpu": "500m"}},
        {"template": {"memory": "much"}},
        {"template": {"kubeReserved": {"cpu": 4}}},
        {"template": {"kubeReserved": {"memory": "8Gi"}}},
        {"template": {"labels": {"a b": "c"}}},
        {"template": {"taints": [{"key": "", "effect": "NoSchedule"}]}},
    ],
)
def test_an_impossible_spec_is_refused(world, spec):
    with pytest.raises(ApiError, match="must"):
        change(world, **spec)


def test_the_definition_is_protected_and_a_forged_status_is_corrected(world):
    with pytest.raises(ApiError, match="simulated cloud"):
        world.api("delete", CRDS, "", NODE_POOLS)
    with pytest.raises(ApiError, match="simulated cloud"):
        world.patch(CRDS, "", NODE_POOLS, {"spec": {"names": {"shortNames": ["np"]}}})
    entry = {"phase": "Pending", "image": "", "createdAt": "2020-01-01T00:00:00Z"}
    status = {"lastMachineNumber": 32767, "machines": [entry | {"name": name} for name in ("", "x/1")]}
    world.api("patch", NODE_POOLS, "", "worker", {"status": status}, subresource="status", patch_type=PatchType.MERGE)
    change(world, 11, replicas=3)
    assert phases(world) == FIRST | {"worker-3": "Running"}


def imported(checkpoint, edit=lambda line: line):
    lines = [clusterfile.opening(checkpoint, clusterfile.Header("test")), *clusterfile.parts(checkpoint)]
    _, read = clusterfile.read(BytesIO(clusterfile.packed(map(edit, lines))))
    clusterfile.examine(read)
    return read


def test_pools_continue_in_a_copy_an_export_and_a_rewind(world):
    checkpoints.keep(world.cluster, checkpoints.Why.FAULT, found=take(world.cluster, now=world.now))
    fault(world, "fail-create", "nodepool/worker")
    world.create(NODE_POOLS, pool("small", replicas=1, template=TEMPLATE))
    change(world, 6, deleteMachines=["worker-1"])
    saved = take(world.cluster, now=world.now)
    world.run(1)
    world.api("delete", NODE_POOLS, "", "small")
    world.run(1)
    world.cluster.refresh_from_db()
    fork = World.as_it_was(rewound(world.cluster, saved.time).checkpoint, "fork")
    for number, state in enumerate((saved, imported(saved), imported(take(fork.cluster, now=fork.now)))):
        copy = World.as_it_was(state, f"copy-{number}")
        copy.run(12)
        assert machines(copy) == nodes(copy) == {"worker-2", "small-3"}
        assert phases(copy) == {"worker-2": "Running", "worker-4": "OutOfCapacity"}
        assert copy.get("nodes", "", "small-3")["status"]["allocatable"]["cpu"] == "1750m"


@pytest.mark.parametrize("edit", [(b'"8Gi"', b'"much"'), (b'"pool"', b'"other"'), (b'"minSize":0,', b"")])
def test_a_file_with_an_invalid_pool_is_refused(world, edit):
    with pytest.raises(clusterfile.BadFile, match=r"components|nodepools"):
        imported(take(world.cluster, now=world.now), lambda line: line.replace(*edit))


def test_an_exercise_with_a_misspelled_field_is_refused():
    with pytest.raises(ScriptFailed, match="cpus"):
        VirtualCluster.create(Beginning(1, 1, "instant", (pool("worker", cpus=2),), options=OPTIONS), 1, START)


def test_the_first_machines_of_an_exercise_fit_the_quota_of_a_student():
    objects = (pool("more", replicas=GUEST.nodes),)
    with pytest.raises(ScriptFailed, match="at most 20 machines"):
        VirtualCluster.create(Beginning(1, 1, "instant", objects, options=ClusterOptions((1, 5))), 1, START)


class Crash(BaseException):
    """The worker's process is killed."""


def crash_after(world, transactions):
    """Run until so many transactions have committed, and continue with a worker that has none of this one's memory."""
    execute, left = world.host.transport.execute, iter(range(transactions))

    def counted(*arguments):
        if next(left, None) is None:
            raise Crash
        return execute(*arguments)

    world.host.transport.execute = counted
    with pytest.raises(Crash):
        world.driver.drive(until=world.now + 600, steps=10**6)  # with steps, each transaction commits by itself
    world.host = Host(world.cluster.pk, world.clock, "test")
    world.driver = Driver(world.host)


@pytest.mark.parametrize("seed", cases(1, 50))
def test_crashes_neither_lose_nor_double_a_machine(world, seed):
    random, grown = Random(seed), {f"worker-{number}" for number in range(1, 5)}
    for spec, desired in (
        ({"replicas": 4}, grown),
        ({"replicas": 3, "deleteMachines": ["worker-2"]}, grown - {"worker-2"}),
    ):
        before = machines(world)
        world.patch(NODE_POOLS, "", "worker", {"spec": spec})
        for attempt in range(8):
            crash_after(world, attempt + random.randrange(3))
            assert machines(world) in (before, desired)
        world.run(15)
        assert machines(world) == nodes(world) == set(phases(world)) == desired


def test_a_deleted_node_is_not_a_failure_to_join(world):
    world.run(20)
    fault(world, "kill", "kubelet/worker-1")
    world.api("delete", "nodes", "", "worker-1")
    world.run(20)
    assert phases(world)["worker-1"] == "NodeDeleted"
    fault(world, "restart", "kubelet/worker-1")
    world.run(20)
    assert phases(world) == FIRST
    assert "JoinFailed" not in {event["reason"] for event in world.all("events")}
