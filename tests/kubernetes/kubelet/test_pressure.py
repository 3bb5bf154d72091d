"""A node that runs short: it says so, is tainted, evicts whom it should, and recovers."""

import pytest

from core.kubernetes.kubelet.summary import summary
from core.lib.kube.objects import condition, is_true
from core.simulator.faults import NothingToDo, act
from tests.support.kubernetes.kubelet.pods import events, make_pod, messages, ready, sh, status
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)
GREEDY = {"image": "polinux/stress", "command": ["stress", "--vm", "1", "--vm-bytes", "7710M"]}  # of 8 GiB


@pytest.fixture
@played_once
def world():
    world = World(workers=1, members=1)
    world.run(1)
    return world


def node(world, name="worker-1"):
    return world.get("nodes", "", name)


def taints(world):
    return [taint["key"] for taint in node(world)["spec"].get("taints", ())]


def told(world, about="worker-1"):
    return [event["reason"] for event in world.all("events") if event["involvedObject"]["name"] == about]


def do(world, verb, peer=""):
    message = act(world.cluster, verb, "node/worker-1", peer, by="test", now=world.clock.now).message
    world.run()
    return message


def test_a_pod_that_eats_the_memory_is_evicted_and_the_node_recovers(world):
    world.create("pods", make_pod("modest", resources={"requests": {"memory": "64Mi"}}))
    world.create("pods", make_pod("greedy", **GREEDY))
    world.run(8)
    assert ready(world, "greedy")
    assert not is_true(node(world), "MemoryPressure")
    world.run(12)
    greedy = status(world, "greedy")
    assert (greedy["phase"], greedy["reason"]) == ("Failed", "Evicted")
    assert greedy["message"].startswith("The node was low on resource: memory. Threshold quantity: 100Mi, available: ")
    assert "Container c was using " in greedy["message"]
    assert greedy["message"].endswith(", request is 0, has larger consumption of memory. ")
    found = condition({"status": greedy}, "DisruptionTarget")
    assert (found["reason"], found["message"]) == ("TerminationByKubelet", greedy["message"])
    assert greedy["containerStatuses"][0]["state"]["terminated"]["exitCode"] == 137, "as PID 1, stress ignores SIGTERM"
    assert greedy["message"] in messages(world, "greedy")
    assert events(world, "greedy")[-2:] == ["Evicted", "Killing"]
    pressure = condition(node(world), "MemoryPressure")
    assert (pressure["status"], pressure["reason"]) == ("True", "KubeletHasInsufficientMemory")
    assert taints(world) == ["node.kubernetes.io/memory-pressure"]
    assert ready(world, "modest")
    world.run(280)
    assert is_true(node(world), "MemoryPressure"), "it is reported for five minutes"
    world.run(20)
    assert not is_true(node(world), "MemoryPressure")
    assert taints(world) == []
    assert told(world).count("NodeHasInsufficientMemory") == 1
    assert "EvictionThresholdMet" in told(world)


def test_under_memory_pressure_only_pods_that_say_what_they_need_are_taken(world):
    do(world, "exhaust", "memory")
    world.run(10)
    world.create("pods", make_pod("vague"))
    world.create("pods", make_pod("exact", resources={"requests": {"memory": "64Mi"}}))
    world.run(2)
    assert (status(world, "vague")["reason"], status(world, "vague")["message"]) == (
        "Evicted",
        "Pod was rejected: The node had condition: [MemoryPressure]. ",
    )
    assert ready(world, "exact")


@pytest.mark.soak
@pytest.mark.parametrize(
    ("resource", "kind", "taint"),
    [("memory", "MemoryPressure", "memory"), ("disk", "DiskPressure", "disk"), ("pids", "PIDPressure", "pid")],
)
def test_pressure_is_made_by_click_and_healed(world, resource, kind, taint):
    assert "outside any Pod" in do(world, "exhaust", resource)
    with pytest.raises(NothingToDo, match="already"):
        do(world, "exhaust", resource)
    world.run(20)
    assert is_true(node(world), kind)
    assert taints(world) == [f"node.kubernetes.io/{taint}-pressure"]
    assert do(world, "relieve", resource).startswith("the resources of worker-1 were freed")
    world.run(320)
    assert not is_true(node(world), kind)
    assert taints(world) == []
    with pytest.raises(NothingToDo, match="no such simulated resource pressure"):
        do(world, "relieve")


def test_nobody_is_evicted_where_unused_images_can_go(world):
    world.create("pods", make_pod("old", image="postgres:16", env=[{"name": "POSTGRES_PASSWORD", "value": "x"}]))
    world.create("pods", make_pod("web"))
    world.run(130)
    world.api("delete", "pods", "default", "old")
    world.run(30)
    do(world, "exhaust", "disk")
    world.run(20)
    assert is_true(node(world), "DiskPressure")
    assert ready(world, "web")
    assert [image["names"][1] for image in node(world)["status"]["images"]] == ["docker.io/library/nginx:1.27"]


def test_a_pod_that_fills_more_than_its_limit_goes_though_there_is_room(world):
    fills = {"cluster-viz.dev/disk-growth": "10"}
    world.create("pods", make_pod("chatty", annotations=fills, resources={"limits": {"ephemeral-storage": "200Mi"}}))
    world.run(40)
    assert status(world, "chatty")["phase"] == "Succeeded", "nginx exits with 0"
    (message,) = (event["message"] for event in world.all("events") if event["reason"] == "Evicted")
    assert message == "Pod ephemeral local storage usage exceeds the total limit of containers 200Mi. "
    assert not is_true(node(world), "DiskPressure")


def test_a_log_that_nobody_reads_counts_against_the_limit(world):
    script, limits = "while true; do echo 0123456789; sleep 1; done", {"limits": {"ephemeral-storage": "5Ki"}}
    world.create("pods", make_pod("chatty", image="busybox", command=sh(script), resources=limits))
    world.run(90)  # 51 bytes a second
    assert ready(world, "chatty")
    world.run(25)
    assert status(world, "chatty")["reason"] == "Evicted"


def filler(script, volume, **more):
    mounts = [{"name": "cache", "mountPath": "/cache"}]
    spec = {"volumes": [{"name": "cache", "emptyDir": volume}]}
    return make_pod("filler", image="busybox", command=sh(script), volumeMounts=mounts, spec=spec, **more)


FILLS = "dd if=/dev/zero of=/cache/big bs=1M count=50; sleep 600"
TOO_MUCH = "Pod ephemeral local storage usage exceeds the total limit of containers 20Mi. "


@pytest.mark.soak
@pytest.mark.parametrize(
    ("volume", "more", "message"),
    [
        pytest.param(
            {"sizeLimit": "20Mi"}, {}, 'Usage of EmptyDir volume "cache" exceeds the limit "20Mi". ', id="its-own"
        ),
        pytest.param({}, {"resources": {"limits": {"ephemeral-storage": "20Mi"}}}, TOO_MUCH, id="the-pod-s"),
        pytest.param({"sizeLimit": "100Mi"}, {}, None, id="none"),
    ],
)
def test_what_lies_in_an_emptydir_counts_against_its_limits(world, volume, more, message):
    world.create("pods", filler(FILLS, volume, **more))
    world.run(20)
    found = status(world, "filler")
    if message is None:
        assert ready(world, "filler")
        return
    assert (found["phase"], found["reason"], found["message"]) == ("Failed", "Evicted", message)
    assert message in messages(world, "filler")


def test_a_critical_pod_is_not_evicted_for_its_storage_limit(world):
    critical = filler(FILLS, {"sizeLimit": "20Mi"})
    critical["spec"]["priorityClassName"] = "system-node-critical"
    world.create("pods", critical)
    world.run(20)
    assert ready(world, "filler")


def test_a_volume_in_memory_is_full_at_its_limit_and_counts_as_memory(world):
    world.create("pods", filler(FILLS, {"medium": "Memory", "sizeLimit": "20Mi"}))
    world.run(60)
    assert ready(world, "filler")
    disk = world.host.disks["worker-1"]
    (pod,) = summary(disk, world.host.volumes, world.now)["pods"]
    (volume,) = pod["volume"]
    assert (volume["name"], volume["usedBytes"] >> 20) == ("cache", 20)
    assert pod["memory"]["workingSetBytes"] >> 20 >= 20
    assert pod["ephemeral-storage"]["usedBytes"] < 1 << 20


def test_files_in_memory_count_against_the_container_s_limit(world):
    limits = {"resources": {"limits": {"memory": "30Mi"}}}
    world.create("pods", filler(FILLS, {"medium": "Memory"}, **limits))
    world.run(3)
    ended = status(world, "filler")["containerStatuses"][0]
    last = (ended["lastState"] or ended["state"])["terminated"]
    assert (last["exitCode"], last["reason"]) == (137, "OOMKilled")


def test_when_memory_runs_out_between_two_looks_the_kernel_kills(world):
    world.create("pods", make_pod("calm", resources={"requests": {"memory": "64Mi"}}))
    world.create("pods", make_pod("sudden", annotations={"cluster-viz.dev/memory-growth": "1000"}))
    world.run(12)
    ended = status(world, "sudden")["containerStatuses"][0]["lastState"]["terminated"]
    assert (ended["exitCode"], ended["reason"]) == (137, "OOMKilled")
    assert "SystemOOM" in told(world)
    assert ready(world, "calm")


def test_a_kubelet_killed_in_the_middle_goes_on_with_the_eviction(world):
    world.create("pods", make_pod("deaf", image="busybox", command=["sleep", "infinity"]))
    world.run(5)
    do(world, "exhaust", "memory")
    while not any(sandbox.evicted for sandbox in world.host.disks["worker-1"].sandboxes):
        world.run(0.1)
    act(world.cluster, "kill", "kubelet/worker-1", now=world.clock.now)
    world.run(5)
    assert status(world, "deaf")["phase"] == "Running"
    act(world.cluster, "restart", "kubelet/worker-1", now=world.clock.now)
    world.run(5)
    assert status(world, "deaf")["reason"] == "Evicted"


def test_a_deployment_replaces_what_was_evicted_elsewhere():
    world = World(workers=2, members=1)
    containers = make_pod(**GREEDY)["spec"]["containers"]
    template = {"metadata": {"labels": {"app": "a"}}, "spec": {"containers": containers}}
    spec = {"replicas": 1, "selector": {"matchLabels": {"app": "a"}}, "template": template}
    world.create("deployments.apps", {"metadata": {"name": "a", "namespace": "default"}, "spec": spec})
    world.run(15)
    old, new = sorted(world.all("pods"), key=lambda pod: pod["metadata"]["creationTimestamp"])
    assert old["status"]["reason"] == "Evicted"
    assert new["spec"]["nodeName"] != old["spec"]["nodeName"]
    assert new["status"]["phase"] == "Running"


def test_a_node_at_ease_is_not_looked_at(world):
    world.create("pods", make_pod())
    world.run(25)
    (workers,) = [loop for loop in world.host.units.loops.values() if loop.name == "pod-workers"]
    assert workers.evictions.next_check(world.now) is None
    assert "worker-1" not in workers.queue._delayed
