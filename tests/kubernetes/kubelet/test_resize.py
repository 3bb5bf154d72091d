"""In-place resize, from admission to the cgroup, on one node with four CPUs."""

import pytest

from core.kubernetes.apiserver.admission.switching import switch
from core.kubernetes.runtime.records import Sandbox
from core.lib.kube.errors import Forbidden
from core.lib.kube.objects import condition
from core.lib.kube.requests import PatchType
from core.lib.kube.streams import Exec
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.faults import act
from tests.support.kubernetes.kubelet.pods import container, events, make_pod, messages, status
from tests.support.world import World

PENDING, IN_PROGRESS = "PodResizePending", "PodResizeInProgress"


@pytest.fixture
def world(db):
    return World(members=1, workers=1)


def size(**amounts):
    return {"requests": amounts, "limits": amounts}


def start(world, name="web", **more):
    world.create("pods", make_pod(name, node="", **more))
    world.run(2)


def create(world, resource, **spec):
    world.create(resource, {"metadata": {"name": "x", "namespace": "default"}, "spec": spec})
    world.run(2)


def resize_spec(world, spec, name="web"):
    world.api("patch", "pods", "default", name, {"spec": spec}, subresource="resize", patch_type=PatchType.STRATEGIC)
    world.run(2)


def resize(world, name="web", **amounts):
    resize_spec(world, {"containers": [{"name": "c", "resources": size(**amounts)}]}, name)


def cgroup(world, file, name="web", inside="c"):
    output, _, _ = world.host.streams.run(Exec("default", name, inside, ("cat", f"/sys/fs/cgroup/{file}")), b"")
    return int(output.split()[0])


def state(world, kind, name="web"):
    """The reason of a condition, or None if the Pod does not have it."""
    found = condition(world.get("pods", "default", name), kind)
    return found and found.get("reason", "")


def kubelet(world, verb):
    act(world.cluster, verb, "kubelet/worker-1", now=lambda cluster: world.now)
    world.run(2)


def used(world):
    return world.get("resourcequotas", "default", "x")["status"]["used"]


def test_a_waiting_pod_gets_the_cpu_once_the_kubelet_has_freed_it(world):
    start(world, resources=size(cpu="3"))
    start(world, "next", resources=size(cpu="3"))
    kubelet(world, "kill")
    resize(world, cpu="100m")
    assert state(world, "PodScheduled", "next") == "Unschedulable"
    kubelet(world, "restart")
    assert status(world, "next")["phase"] == "Running"
    assert (cgroup(world, "cpu.max"), container(world)["restartCount"]) == (10_000, 0)
    assert events(world)[-2:] == ["ResizeStarted", "ResizeCompleted"]


def test_a_resize_beyond_the_node_is_refused_or_infeasible(world):
    start(world, resources=size(cpu="1"))
    with pytest.raises(Forbidden, match="enough allocatable resources: cpu, requested: 64000, allocatable: 4000"):
        resize(world, cpu="64")
    switch(world.cluster, "PodResizeValidator", False, by="test", now=world.clock.now)
    resize(world, cpu="64")
    start(world, "next", resources=size(cpu="3"))
    assert (state(world, PENDING), cgroup(world, "cpu.max")) == ("Infeasible", 100_000)
    assert status(world, "next")["phase"] == "Running"
    resize(world, cpu="1")
    assert state(world, PENDING) is None


@pytest.mark.parametrize("way", ["delete", "shrink"])
def test_a_deferred_resize_outlasts_the_kubelet_and_applies_when_it_fits(world, way):
    start(world, resources=size(cpu="1"))
    start(world, "other", resources=size(cpu="2"))
    resize(world, cpu="3")
    kubelet(world, "kill")
    kubelet(world, "restart")
    assert (state(world, PENDING), cgroup(world, "cpu.max")) == ("Deferred", 100_000)
    assert container(world)["allocatedResources"] == {"cpu": "1"}
    assert events(world).count("ResizeDeferred") == 1
    if way == "delete":
        world.api("delete", "pods", "default", "other")
    else:
        resize(world, "other", cpu="1")
    world.run(2)
    assert (state(world, PENDING), cgroup(world, "cpu.max")) == (None, 300_000)
    assert container(world)["resources"] == size(cpu="3")


def test_the_deferred_resize_with_the_higher_priority_goes_first(world):
    start(world, resources=size(cpu="1"))
    start(world, "urgent", resources=size(cpu="1"), spec={"priorityClassName": "system-cluster-critical"})
    start(world, "other", resources=size(cpu="2"))
    resize(world, cpu="2")
    resize(world, "urgent", cpu="2")
    resize(world, "other", cpu="1")
    assert (state(world, PENDING), state(world, PENDING, "urgent")) == ("Deferred", None)


@pytest.mark.parametrize("is_pod_level", [False, True])
def test_a_sandbox_of_an_earlier_release_takes_its_allocation_from_the_status(world, monkeypatch, is_pod_level):
    resources = {"resources": size(cpu="1")}
    start(world, **({"spec": resources} if is_pod_level else resources))
    start(world, "other", resources=size(cpu="2"))
    read, new_fields = Sandbox.from_row, {"allocated", "applied", "resize_generation"}
    monkeypatch.setattr(Sandbox, "from_row", lambda row: read({name: row[name] for name in row.keys() - new_fields}))
    copy = World.as_it_was(checkpoint.take(world.cluster, now=world.now), "copy")
    for cpu, expected in (("3", ("Deferred", 100_000)), ("2", (None, 200_000))):
        resources = {"resources": size(cpu=cpu)}
        resize_spec(copy, resources if is_pod_level else {"containers": [{"name": "c", **resources}]})
        assert (state(copy, PENDING), cgroup(copy, "cpu.max")) == expected


def test_only_a_resource_with_the_policy_restarts_its_container(world):
    policy = [{"resourceName": "memory", "restartPolicy": "RestartContainer"}]
    start(world, command=["sleep", "999"], resources=size(cpu="1", memory="64Mi"), resizePolicy=policy)
    resize(world, cpu="2")
    assert "Killing" not in events(world)
    resize(world, memory="128Mi")
    assert state(world, IN_PROGRESS) == ""
    assert container(world)["allocatedResources"]["memory"] == "128Mi"
    assert container(world)["resources"]["limits"]["memory"] == "64Mi"
    world.run(100)
    assert "Container c resize requires restart" in messages(world)
    assert (container(world)["restartCount"], state(world, IN_PROGRESS)) == (1, None)
    assert cgroup(world, "memory.max") == 128 << 20


def test_a_memory_limit_below_the_usage_waits_until_the_usage_falls(world):
    command = ["sh", "-c", "stress --vm 1 --vm-bytes 100M --vm-hang 0 --timeout 30; sleep 999"]
    start(world, image="polinux/stress", command=command, resources=size(memory="200Mi"))
    resize(world, memory="50Mi")
    assert (state(world, IN_PROGRESS), cgroup(world, "memory.max")) == ("Error", 200 << 20)
    world.run(45)
    assert (state(world, IN_PROGRESS), cgroup(world, "memory.max")) == (None, 50 << 20)
    assert (container(world)["restartCount"], events(world).count("ResizeError")) == (0, 1)


def test_assumed_memory_does_not_block_a_resize(world):
    start(world, image="example.com/shop:1", resources=size(memory="200Mi"))
    resize(world, memory="8Mi")
    assert (cgroup(world, "memory.max"), container(world)["restartCount"]) == (8 << 20, 0)


def test_a_running_init_container_is_resized(world):
    start(world, inits=[{"name": "i", "image": "busybox", "command": ["sleep", "99"], "resources": size(cpu="1")}])
    resize_spec(world, {"initContainers": [{"name": "i", "resources": size(cpu="2")}]})
    assert cgroup(world, "cpu.max", inside="i") == 200_000


def test_pod_level_resources_set_the_class_and_the_limits(world):
    start(world, spec={"resources": size(cpu="1", memory="64Mi")})
    assert (status(world)["qosClass"], cgroup(world, "memory.max")) == ("Guaranteed", 64 << 20)
    resize_spec(world, {"resources": size(memory="128Mi")})
    assert cgroup(world, "memory.max") == 128 << 20


def test_a_limit_range_bounds_the_resize_of_a_pod_and_of_a_claim(world):
    bounds = [{"type": "Container", "max": {"cpu": "1"}}, {"type": "PersistentVolumeClaim", "max": {"storage": "1Gi"}}]
    create(world, "limitranges", limits=bounds)
    create(world, "persistentvolumeclaims", accessModes=["ReadWriteOnce"], resources={"requests": {"storage": "1Gi"}})
    start(world, spec={"volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "x"}}]})
    with pytest.raises(Forbidden, match="maximum cpu usage per Container is 1"):
        resize(world, cpu="2")
    with pytest.raises(Forbidden, match="maximum storage usage"):
        world.patch("persistentvolumeclaims", "default", "x", {"spec": {"resources": {"requests": {"storage": "2Gi"}}}})


def test_a_quota_counts_the_larger_size_until_the_resize_is_applied(world):
    create(world, "resourcequotas", hard={"limits.cpu": "2"})
    start(world, resources=size(cpu="1"))
    with pytest.raises(Forbidden, match="exceeded quota"):
        resize(world, cpu="3")
    resize(world, cpu="2")
    kubelet(world, "kill")
    resize(world, cpu="1")
    assert used(world) == {"limits.cpu": "2"}
    kubelet(world, "restart")
    assert used(world) == {"limits.cpu": "1"}


def test_a_quota_gets_back_the_node_port_of_an_updated_service(world):
    create(world, "resourcequotas", hard={"services.nodeports": "1"})
    create(world, "services", type="NodePort", ports=[{"port": 80}])
    world.patch("services", "default", "x", {"spec": {"type": "ClusterIP"}})
    world.run(2)
    assert used(world) == {"services.nodeports": "0"}


def test_a_quota_is_charged_for_a_pod_that_enters_its_scope(world):
    create(world, "resourcequotas", hard={"pods": "0"}, scopes=["Terminating"])
    start(world)
    with pytest.raises(Forbidden, match="exceeded quota"):
        world.patch("pods", "default", "web", {"spec": {"activeDeadlineSeconds": 99}})
