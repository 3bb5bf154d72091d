"""The cluster autoscaler in a whole cluster. `tests/analysis/why/test_node_scaling.py` covers what blocks it."""

from unittest.mock import patch

import pytest

from core.kubernetes.autoscaler import controller
from core.kubernetes.autoscaler.controller import CANDIDATE, TO_BE_DELETED
from core.kubernetes.autoscaler.flags import parse_flags
from core.kubernetes.autoscaler.timers import STATUS, TIMERS, Timers, stored_timers
from core.simulator.engine.lifecycle import checkpoint
from tests.support.kubernetes.autoscaling import PREFIX, Autoscaled, pod_spec

pytestmark = pytest.mark.django_db


@pytest.mark.soak
@pytest.mark.parametrize("layout", ["managed", "kubeadm"])
def test_it_adds_the_nodes_that_pods_need_once(layout):
    world = Autoscaled(layout=layout)
    world.deploy(6, "1500m")
    world.run(40)
    assert world.status()["clusterWide"]["scaleUp"] == {"status": "InProgress"}
    world.fault("kill", "cluster-autoscaler")
    world.fault("restart", "cluster-autoscaler")
    world.run(60)
    assert (world.size(), world.pending()) == (3, [])
    assert world.messages("TriggeredScaleUp") == {"pod triggered scale-up: [{worker 1->3 (max: 5)}]"}


def test_daemonsets_take_space_on_new_nodes():
    world = Autoscaled()
    template = {"metadata": {"labels": {"app": "agent"}}, "spec": pod_spec("1500m")}
    spec = {"selector": {"matchLabels": {"app": "agent"}}, "template": template}
    world.create("daemonsets.apps", {"metadata": {"namespace": "default", "name": "agent"}, "spec": spec})
    world.run(1)
    world.deploy(3, "1500m")
    world.run(15)
    assert world.size() == 3


def test_anti_affinity_needs_one_node_for_each_pod_up_to_the_maximum():
    world = Autoscaled()
    term = {"labelSelector": {"matchLabels": {"app": "web"}}, "topologyKey": "kubernetes.io/hostname"}
    world.deploy(7, "10m", affinity={"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}})
    world.run(25)
    assert world.size() == 5
    assert world.messages("NotTriggerScaleUp") == {"pod didn't trigger scale-up: 1 max node group size reached"}


def test_a_pod_with_a_new_claim_gets_the_first_node():
    world = Autoscaled(0, (0, 2))
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    world.create("persistentvolumeclaims", {"metadata": {"namespace": "default", "name": "data"}, "spec": spec})
    world.deploy(1, "1", volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}])
    world.run(100)
    assert (world.size(), world.pending()) == (1, [])


def test_it_prefers_the_least_waste_and_falls_back_to_another_pool():
    world = Autoscaled()
    world.add_pool("large", cpu="16")
    world.fault("fail-create", "nodepool/worker")
    world.deploy(2, "3")
    world.run(15)
    assert (world.size(), world.size("large")) == (2, 0)
    world.run(90)
    assert (world.size(), world.size("large"), world.pending()) == (1, 1, [])
    assert world.status()["nodeGroups"][1]["scaleUp"]["backoffInfo"]["errorCode"] == "OutOfCapacity"


def test_the_back_off_doubles_up_to_its_maximum():
    world = Autoscaled(initial_node_group_backoff_duration="30s", max_node_group_backoff_duration="90s")
    world.fault("fail-create", "nodepool/worker")
    world.deploy(2, "3")
    world.run(25)
    for seconds in (30, 60, 90):
        backoff = stored_timers(world.get("configmaps", "kube-system", STATUS)).backoffs["worker"]
        assert backoff["until"] - backoff["at"] == seconds
        world.run(seconds + 10)


def test_it_deletes_a_machine_that_does_not_register():
    world = Autoscaled()
    world.fault("fail-join", "nodepool/worker")
    world.deploy(2, "3")
    world.run(895)
    assert world.size() == 2
    world.run(30)
    assert world.size() == 1
    assert world.messages("ScaleUpTimedOut") == {"Nodes added to group worker failed to register within 15m0s"}
    assert world.messages("DeleteUnregistered") == {"Removed unregistered node worker-2"}


def test_an_annotation_delays_the_scale_up():
    world = Autoscaled()
    world.deploy(2, "3", annotations={f"{PREFIX}pod-scale-up-delay": "1m"})
    world.run(55)
    assert world.size() == 1
    world.run(10)
    assert world.size() == 2


@pytest.mark.soak
def test_it_drains_one_node_at_a_time_after_ten_minutes():
    world = Autoscaled(3, (0, 3))
    world.deploy(3, "1")
    world.run(595)
    assert (len(world.tainted(CANDIDATE)), world.tainted(TO_BE_DELETED)) == (2, [])
    world.run(10)
    assert len(world.tainted(TO_BE_DELETED)) == 1
    world.run(80)
    assert (len(world.all("nodes")), world.pending(), world.messages("TriggeredScaleUp")) == (1, [], set())
    assert "deleting pod for node scale down" in world.messages("ScaleDown")


def test_a_scale_up_delays_the_scale_down():
    world = Autoscaled(scale_down_unneeded_time="10s", scale_down_delay_after_add="3m")
    world.deploy(2, "3")
    world.run(80)
    world.scale(0)
    world.run(100)
    assert world.size() == 2
    world.run(30)
    assert world.size() == 1


def test_an_unready_node_has_its_own_delay():
    world = Autoscaled(2, max_node_startup_time="1s", scale_down_unready_time="2m")
    world.deploy(1, "3", nodeName="worker-1")
    world.fault("kill", "kubelet/worker-2")
    world.run(110)
    assert world.size() == 2
    world.run(40)
    assert [node["metadata"]["name"] for node in world.all("nodes")] == ["worker-1"]


@pytest.mark.parametrize("is_restarted", [False, True])
def test_a_timeout_or_a_restart_cancels_a_drain(is_restarted):
    world = Autoscaled(2, scale_down_unneeded_time="30s")
    world.deploy(2, "1", annotations={f"{PREFIX}safe-to-evict": "true"})
    world.forbid_evictions()
    world.run(60)
    (name,) = world.tainted(TO_BE_DELETED)
    assert world.get("nodes", "", name)["spec"]["unschedulable"]
    if is_restarted:
        world.fault("kill", "cluster-autoscaler")
        world.fault("restart", "cluster-autoscaler")
    world.run(15 if is_restarted else 200)
    assert (world.size(), world.tainted(TO_BE_DELETED)) == (2, [])
    assert "unschedulable" not in world.get("nodes", "", name)["spec"]
    assert bool(world.messages("ScaleDownFailed")) != is_restarted


def test_timers_survive_a_checkpoint():
    world = Autoscaled(2, scale_down_unneeded_time="2m")
    world.run(100)
    fork = Autoscaled.as_it_was(checkpoint.take(world.cluster, now=world.now), "fork")
    fork.run(45)
    assert fork.size() == 1


def test_an_idle_cluster_is_not_scanned():
    world = Autoscaled()
    world.run(30)
    with patch.object(controller, "Snapshot", wraps=controller.Snapshot) as scans:
        world.run(200)
        assert not scans.called
        world.deploy(1, "1")
        world.run(10)
        assert scans.called


@pytest.mark.parametrize("value", ["", "half", "nan", "-1", "2"])
def test_an_invalid_value_is_an_error(value):
    flag = "scale-down-utilization-threshold"
    assert parse_flags({flag: value})[1][flag].startswith(f'invalid argument "{value}" for "--{flag}" flag: ')


def test_edited_timers_are_discarded():
    edited = Timers(starts=1).encode().replace("{}", "7")
    assert stored_timers({"metadata": {"annotations": {TIMERS: edited}}}) == Timers()
