"""Lasting exhaustion takes a node down, limits and reserves prevent it, and incidents name the workload."""

import pytest

from core.analysis.incidents.grouping import Origin, incidents
from core.lib.kube.cluster_options import ClusterOptions
from core.lib.kube.objects import Obj, condition
from core.lib.kube.pods import is_ready
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import workload
from tests.support.analysis.incidents.readers import causes, why
from tests.support.analysis.why.outlook import inject
from tests.support.linux.programs.node.shell import on_node
from tests.support.soak import sweep
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def cluster(*steps, workers=1, starvation=True) -> World:
    return play(World(members=1, workers=workers, options=ClusterOptions(starvation=starvation)), 5, *steps)


def busy(limits="", replicas=1) -> Obj:
    container = f"image: polinux/stress, command: [stress, --cpu, '4'], resources: {{limits: {{{limits}}}}}"
    return workload("busy", container, spec=f"replicas: {replicas}")


def leak(limits="", growth=200) -> Obj:
    obj = workload("leak", f"resources: {{limits: {{{limits}}}}}")
    obj["spec"]["template"]["metadata"]["annotations"] = {"cluster-viz.dev/memory-growth": str(growth)}
    return obj


def readiness(world: World) -> list[str]:
    return [condition(node, "Ready")["status"] for node in world.all("nodes")]


def reasons(world: World) -> set[str]:
    return {event["reason"] for event in world.all("events")}


@pytest.mark.soak
def test_busy_pods_delay_the_kubelet_and_then_make_pleg_unhealthy():
    world = cluster(workload(), 40, busy(replicas=30), 100)
    leases = [play(world, 10).all("leases.coordination.k8s.io", "kube-node-lease")[0] for _ in range(6)]
    assert 2 <= len({lease["spec"]["renewTime"] for lease in leases}) <= 3
    assert "NodeNotReady" not in reasons(world)
    assert causes(world) == ["create Deployment busy"]
    assert [each.origin for each in incidents(view_of(world))] == [Origin.CHANGE]
    world.run(140)
    assert readiness(world) == ["False"]
    assert "PLEG is not healthy" in condition(world.all("nodes")[0], "Ready")["message"]
    assert "Skipping pod synchronization" in on_node(world, "worker-1", "journalctl -u kubelet").output
    assert causes(world) == ["create Deployment busy"]
    text = why(world, "node/worker-1")
    for part in ("This is a model", "Deployment default/busy uses 99 %", "limit: not set", "kubeReserved"):
        assert part in text
    play(world, "delete deployment busy", 120)
    assert [is_ready(pod) for pod in world.all("pods", "default")] == [True]
    assert causes(world) == []


@pytest.mark.soak
def test_an_evicted_leak_takes_down_the_next_node():
    world = cluster(leak(), 150, workers=2)
    first = readiness(world)
    assert sorted(first) == ["True", "Unknown"]
    assert causes(world) == ["create Deployment leak"]
    assert readiness(play(world, 450)) == first[::-1]
    assert causes(world) == ["create Deployment leak"]


def test_a_larger_workload_with_a_limit_is_not_blamed():
    command = "[stress, --vm, '1', --vm-bytes, 4500M, --vm-hang, '0']"
    cache = workload("cache", f"image: polinux/stress, command: {command}, resources: {{limits: {{memory: 5Gi}}}}")
    assert causes(cluster(leak(growth=30), 30, cache, 150)) == ["create Deployment leak"]


def test_short_bursts_are_harmless():
    world = cluster(
        workload(container="image: polinux/stress, command: [sh, -c, 'while sleep 20; do stress -c 4 -t 40; done']")
    )
    assert not any(view_of(play(world, 15)).starved for _ in range(20))


@pytest.mark.parametrize("protection", sweep(["limits", "kubeReserved", "systemReserved", "off"], checked=["limits"]))
def test_a_protected_node_stays_ready(protection):
    world = cluster(starvation=protection != "off")
    if protection.endswith("Reserved"):
        setting = f"{protection}: {{cpu: 100m, memory: 1Gi}}"
        on_node(world, "worker-1", f"echo '{setting}' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet")
    limits = "cpu: 1, memory: 1Gi" if protection == "limits" else ""
    play(world, busy(limits), leak(limits), 320)
    assert readiness(world) == ["True"]
    assert not view_of(world).starved


def test_a_reboot_ends_the_starvation():
    world = cluster(busy(), 300)
    assert readiness(world) == ["False"]
    on_node(world, "worker-1", "reboot")
    assert readiness(play(world, 45)) == ["True"]
    assert not view_of(world).starved


def test_the_oom_killer_ends_the_thrashing():
    world = cluster(leak() | {"kind": "DaemonSet"}, 600)
    assert "SystemOOM" not in reasons(world)
    assert view_of(world).newest_usage("worker-1").memory == 8192
    assert ["True"] in [readiness(play(world, 10)) for _ in range(10)]
    assert "SystemOOM" in reasons(world)


def test_a_node_keeps_thrashing_when_the_worker_restarts():
    world = cluster(leak(), 150)
    since = view_of(world).starved["worker-1"].event.since
    world.host = Host(world.cluster.pk, world.clock, "test")
    world.driver = Driver(world.host)
    assert [readiness(play(world, 10)) for _ in range(4)] == [["Unknown"]] * 4
    assert view_of(world).starved["worker-1"].event.since == since


def test_a_copy_continues_with_the_same_timer():
    world = cluster(busy(), 200)
    copy = World.as_it_was(checkpoint.take(world.cluster, now=world.now), "copy")
    assert view_of(play(copy, 10)).starved["worker-1"].event.since == view_of(world).starved["worker-1"].event.since
    assert readiness(play(copy, 90)) == ["False"]


@pytest.mark.soak
@pytest.mark.parametrize(
    "fault", ["stress-cpu pod/default/web 4", "stress-memory pod/default/web 8Gi", "exhaust node/worker-1 memory"]
)
def test_an_injected_fault_is_the_cause(fault):
    world = cluster("run web --image=nginx", 30)
    inject(world, fault)
    assert readiness(play(world, 290)) != ["True"]
    assert causes(world) == ["fault Pod web" if "pod/" in fault else "fault Node worker-1"]


@pytest.mark.soak
@pytest.mark.parametrize("growth", [200, 9], ids=["killed", "evicted"])
def test_without_the_setting_a_leak_gets_advice_that_names_the_node(growth):
    world = cluster(leak(growth=growth), starvation=False)
    text = why(play(world, 900))
    assert "Its node worker-1 ran out of memory" in text
    assert "Set memory requests and limits" in text


def test_a_slow_kubelet_starts_a_pod_late():
    world = cluster(busy(), 100)
    world.run(41 - world.now % 30)
    play(world, "run late --image=polinux/stress -- sleep 999", 15)
    assert not is_ready(world.get("pods", "default", "late"))
    assert is_ready(play(world, 15).get("pods", "default", "late"))


@pytest.mark.soak
@pytest.mark.parametrize(("reserved", "starves"), [({}, True), ({"cpu": "100m"}, False)])
def test_the_size_and_the_reserve_of_a_pool_apply(reserved, starves):
    world = play(World(members=1, workers=1, options=ClusterOptions(autoscale=(1, 1), starvation=True)), 5)
    template = {"cpu": "2", "startupSeconds": 5, "kubeReserved": reserved}
    world.patch("nodepools.cloud.cluster-viz.dev", "", "worker", {"spec": {"template": template}})
    assert bool(view_of(play(world, 60, busy(), 90)).starved) == starves


@pytest.mark.soak
def test_a_kubeadm_worker_starves_and_recovers():
    world = play(
        World(members=1, workers=1, layout="kubeadm", options=ClusterOptions(starvation=True)), 40, leak(), 150
    )
    assert readiness(world) == ["True", "Unknown"]
    assert readiness(play(world, "delete deployment leak", 70)) == ["True", "True"]


@pytest.mark.parametrize(("replicas", "limit", "starves"), [(1, 4, False), (2, 4, True), (1, 500, True), (25, 4, True)])
def test_only_cpu_limits_that_fit_keep_the_node_ready(replicas, limit, starves):
    resources = f"{{requests: {{cpu: 100m}}, limits: {{cpu: {limit}}}}}"
    container = f"image: polinux/stress, command: [stress, --cpu, '4'], resources: {resources}"
    world = cluster(workload(), workload("busy", container, spec=f"replicas: {replicas}"), 100)
    assert bool(view_of(world).starved) == starves


@pytest.mark.parametrize(("limit", "starves"), [(7650, True), (7572, False)])
def test_the_advice_names_the_memory_to_leave(limit, starves):
    command = f"[stress, --vm, '1', --vm-bytes, {limit - 20}M, --vm-hang, '0']"
    resources = f"{{limits: {{memory: {limit}Mi}}}}"
    world = cluster(workload("cache", f"image: polinux/stress, command: {command}, resources: {resources}"), 60)
    assert [is_ready(pod) for pod in world.all("pods", "default")] == [True]
    assert bool(view_of(world).starved) == starves
    assert ("together leave 620Mi" in why(world, "node/worker-1")) == starves
