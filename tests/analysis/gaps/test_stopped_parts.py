"""What a stopped component leaves undone is a gap at its loop, and closes when the component works again."""

import pytest

from core.analysis.gaps import GapKind, Reason, loop_unavailability
from tests.support.analysis.gaps import (
    AGENT,
    BATCH,
    DB,
    SERVICE,
    WEB,
    change,
    delete_pod,
    gaps_now,
    inject,
    job,
    line_of,
    pod_of,
    set_image,
    varied_world,
    workload,
)
from tests.support.builders import make_pod
from tests.support.kubernetes.controllers.stage import deployment, service
from tests.support.linux.programs.node.shell import on_node
from tests.support.soak import in_soak, sweep
from tests.support.web.dashboard.demo import moment_of

pytestmark = pytest.mark.django_db

MANAGER, PROXY = "controller-manager", "kube-proxy/worker-1"
MANIFEST = "/etc/kubernetes/manifests/kube-controller-manager.yaml"


def delete(resource, name, **options):
    return lambda world: world.api("delete", resource, "default", name, options=options)


def relabel(world):
    world.patch("pods", "default", pod_of(world, "web"), {"metadata": {"labels": {"app": "other"}}})


def pinned_pod(world):
    world.create("pods", make_pod("solo").on("worker-1").obj())


def paused_and(act):
    return lambda world: (change(world, WEB, paused=True), act(world))


def new_image_with(subject, strategy):
    return lambda world: (change(world, subject, updateStrategy=strategy), set_image(world, subject))


ON_DELETE = {"type": "OnDelete", "rollingUpdate": None}
CASES = {
    # the stopped component, the change, and the gaps that remain
    "scale": (MANAGER, lambda world: change(world, WEB, replicas=7), ["deployment web: wants 7, ReplicaSet is at 2"]),
    "lost Pod": (
        MANAGER,
        lambda world: delete_pod(world, "web"),
        ["replicaset web-*: wants 2, has 1", "endpoint-slice web: still lists a deleted Pod"],
    ),
    "relabeled Pod": (
        MANAGER,
        relabel,
        ["replicaset web-*: wants 2, has 1", "endpoint-slice web: lists 1 stale endpoint"],
    ),
    "image": (MANAGER, lambda world: set_image(world, WEB), ["deployment web: new template has no ReplicaSet yet"]),
    "paused image": (MANAGER, paused_and(lambda world: set_image(world, WEB)), []),
    "paused scale": (
        MANAGER,
        paused_and(lambda world: change(world, WEB, replicas=1)),
        ["deployment web: wants 1, ReplicaSet is at 2"],
    ),
    "new Deployment": (
        MANAGER,
        lambda world: world.create("deployments.apps", deployment("api", 1, labels={"app": "api"})),
        ["deployment api: has no ReplicaSet yet"],
    ),
    "deleted Deployment": (MANAGER, delete(*WEB), ["garbagecollector web: deleted, but 1 ReplicaSet remains"]),
    "foreground deletion": (
        MANAGER,
        delete(*DB, propagationPolicy="Foreground"),
        ["garbagecollector db: deleted, but 2 Pods remain"],
    ),
    "orphaning deletion": (MANAGER, delete(*WEB, propagationPolicy="Orphan"), []),
    "matching bare Pod": (
        MANAGER,
        lambda world: world.create("pods", make_pod("extra").label("app", "plain").obj()),
        ["replicaset plain: wants 1, has 2"],
    ),
    "ReplicationController": (
        MANAGER,
        lambda world: change(world, ("replicationcontrollers", "legacy"), replicas=0),
        ["replication legacy: wants 0, has 1"],
    ),
    "StatefulSet scale": (MANAGER, lambda world: change(world, DB, replicas=1), ["statefulset db: wants 1, has 2"]),
    "StatefulSet image": (
        MANAGER,
        lambda world: set_image(world, DB),
        ["statefulset db: 2 Pods have the old template"],
    ),
    "StatefulSet ordinals": (
        MANAGER,
        lambda world: change(world, DB, ordinals={"start": 1}),
        ["statefulset db: 1 Pod must be replaced"],
    ),
    "StatefulSet partition": (
        MANAGER,
        new_image_with(DB, {"rollingUpdate": {"partition": 1}}),
        ["statefulset db: 1 Pod has the old template"],
    ),
    "StatefulSet OnDelete": (MANAGER, new_image_with(DB, ON_DELETE), []),
    "DaemonSet Pod": (MANAGER, lambda world: delete_pod(world, "agent"), ["daemonset agent: wants 2, has 1"]),
    "DaemonSet image": (
        MANAGER,
        lambda world: set_image(world, AGENT),
        ["daemonset agent: 2 Pods have the old template"],
    ),
    "DaemonSet OnDelete": (MANAGER, new_image_with(AGENT, ON_DELETE), []),
    "DaemonSet selector": (
        MANAGER,
        lambda world: change(world, AGENT, template={"spec": {"nodeSelector": {"disk": "ssd"}}}),
        ["daemonset agent: wants 0, has 2"],
    ),
    "Job parallelism": (
        MANAGER,
        lambda world: change(world, BATCH, parallelism=5),
        ["job batch: wants 3 running, has 1"],
    ),
    "suspended Job": (MANAGER, lambda world: change(world, BATCH, suspend=True), ["job batch: wants 0 running, has 1"]),
    "foreign Job": (MANAGER, lambda world: world.create("jobs.batch", job("x", 1, managedBy="example.com/queue")), []),
    "selector": (
        MANAGER,
        lambda world: change(world, ("services", "empty"), selector={"app": "web"}),
        ["endpoint-slice empty: 2 ready Pods are not listed yet"],
    ),
    "target port": (
        MANAGER,
        lambda world: change(world, SERVICE, ports=[{"port": 80, "targetPort": 8080}]),
        ["endpoint-slice web: still lists the old ports"],
    ),
    "new Service": (
        MANAGER,
        lambda world: world.create("services", service("new")),
        ["endpoint-slice new: has no EndpointSlice yet"],
    ),
    "deleted Service": (MANAGER, delete(*SERVICE), ["garbagecollector web: deleted, but its EndpointSlice remains"]),
    "cordon": (
        MANAGER,
        lambda world: world.patch("nodes", "", "worker-1", {"spec": {"unschedulable": True}}),
        ["node@worker-1 worker-1: lacks the taint unschedulable"],
    ),
    "binding": ("scheduler", lambda world: change(world, WEB, replicas=4), ["scheduler web: 2 Pods have no node yet"]),
    "start": ("kubelet/worker-1", pinned_pod, ["pod-workers@worker-1 solo: 1 Pod is not running yet"]),
    "start without a runtime": (
        "runtime/worker-1",
        pinned_pod,
        ["pod-workers@worker-1 solo: 1 Pod is not running yet"],
    ),
    "stop without a runtime": (
        "runtime/worker-1",
        lambda world: delete_pod(world, "web"),
        ["pod-workers@worker-1 web: 1 Pod is still terminating"],
    ),
    "rule to a deleted Pod": (
        PROXY,
        lambda world: delete_pod(world, "web"),
        ["kube-proxy@worker-1 web: a rule leads to a deleted Pod"],
    ),
    "rule for a new Pod": (
        PROXY,
        lambda world: change(world, WEB, replicas=3),
        ["kube-proxy@worker-1 web: 1 endpoint has no rule yet"],
    ),
    "rule to a relabeled Pod": (PROXY, relabel, ["kube-proxy@worker-1 web: a rule leads to a stale endpoint"]),
    "rule for a new port": (
        PROXY,
        lambda world: change(world, SERVICE, ports=[{"port": 81, "targetPort": 80}]),
        ["kube-proxy@worker-1 web: rules are out of date"],
    ),
    "rules for a new Service": (
        PROXY,
        lambda world: world.create("services", service("new")),
        ["kube-proxy@worker-1 new: has no rules yet"],
    ),
    "rules of a deleted Service": (PROXY, delete(*SERVICE), ["kube-proxy@worker-1 web: deleted, but its rules remain"]),
    "no rules for a headless Service": (PROXY, lambda world: change(world, DB, replicas=3), []),
}


def check(world, target, act, expected, verbs=("kill", "restart")):
    inject(world, f"{verbs[0]} {target}")
    act(world)
    world.run(6)
    gaps = gaps_now(world)
    assert list(map(line_of, gaps)) == expected
    assert [gap.held_by.target for gap in gaps] == [target] * len(gaps)
    inject(world, f"{verbs[1]} {target}")
    world.run(40)
    assert list(map(line_of, gaps_now(world))) == []


@pytest.mark.soak
@pytest.mark.parametrize("layout", ["managed", "kubeadm"])
def test_a_settled_cluster_has_no_gap(layout):
    world = varied_world(layout)
    assert gaps_now(world) == []
    world.run(120)
    assert gaps_now(world) == []


def test_unusual_services_and_workloads_settle_without_a_gap():
    world = varied_world()
    ports = [{"name": "dns", "port": 53, "protocol": "UDP"}, {"name": "web", "port": 80, "targetPort": "http"}]
    for each in (
        service("ports", ports=ports, type="LoadBalancer", externalTrafficPolicy="Local"),
        service("unnamed", ports=[{"port": 80, "targetPort": "missing", "appProtocol": "http"}]),
        service("portless", ports=[], clusterIP="None"),
        service("early", {"app": "unready"}, publishNotReadyAddresses=True, externalIPs=["192.0.2.1"]),
    ):
        world.create("services", each)
    unready = workload("DaemonSet", "unready")
    unready["spec"]["template"]["spec"]["containers"][0]["readinessProbe"] = {"tcpSocket": {"port": 9}}
    world.create("daemonsets.apps", unready)
    world.create("deployments.apps", deployment("paused", labels={"app": "paused"}, paused=True))
    world.create("deployments.apps", deployment("none", 0, labels={"app": "none"}))
    world.create("jobs.batch", job("queue", 1, parallelism=2))
    world.create("jobs.batch", job("late", 60, activeDeadlineSeconds=2))
    world.create("jobs.batch", job("indexed", 1, completionMode="Indexed", completions=2))
    world.patch("nodes", "", "worker-1", {"spec": {"taints": [{"key": "team", "effect": "NoSchedule"}]}})
    delete(*WEB, propagationPolicy="Orphan")(world)
    delete(*DB, propagationPolicy="Orphan")(world)
    world.run(30)
    assert list(map(line_of, gaps_now(world))) == []


@pytest.mark.parametrize("name", sweep(CASES, checked=list(CASES)[::3]))
def test_undone_work_is_a_gap_until_the_component_runs_again(name):
    check(varied_world(), *CASES[name])


@pytest.mark.parametrize(
    "name", ["lost Pod", in_soak("binding"), in_soak("stop without a runtime"), in_soak("rule to a deleted Pod")]
)
def test_the_kubeadm_layout_has_the_same_gaps(name):
    check(varied_world("kubeadm"), *CASES[name], verbs=("pause", "resume"))  # a kubelet would restart kube-proxy


@pytest.mark.parametrize("name", ["rule to a deleted Pod", "rule for a new Pod", "rules of a deleted Service"])
def test_a_userspace_proxy_has_the_same_gaps(name):
    world = varied_world()
    inject(world, f"switch {PROXY} userspace")
    assert gaps_now(world) == []
    _, act, expected = CASES[name]
    inject(world, f"pause {PROXY}")
    act(world)
    world.run(6)
    assert list(map(line_of, gaps_now(world))) == expected


@pytest.mark.parametrize(
    ("fault", "state"),
    [
        ("pause kubelet/worker-1", "paused"),
        ("partition node/worker-1 apiserver", "cut"),
        ("kill node/worker-1", "stopped"),
    ],
)
def test_a_gap_is_held_by_the_nearest_cause(fault, state):
    world = varied_world()
    inject(world, fault)
    pinned_pod(world)
    assert [(gap.kind, gap.held_by.state, gap.held_by.target) for gap in gaps_now(world)] == [
        (GapKind.START, state, fault.split()[1])
    ]


def test_a_disabled_controller_holds_only_its_own_gaps():
    world = varied_world("kubeadm")
    assert on_node(world, "control-plane-1", f"sed -i 's/--controllers=\\*/&,-replicaset/' {MANIFEST}").status == 0
    world.run(40)
    change(world, WEB, replicas=3)
    change(world, DB, replicas=3)
    world.run(10)
    (gap,) = gaps_now(world)
    assert (line_of(gap), str(gap.held_by).partition(" for ")[0]) == (
        "replicaset web-*: wants 3, has 2",
        "the replicaset controller has been disabled",
    )
    assert loop_unavailability(moment_of(world), MANAGER, "endpointslice") is None


def test_a_standby_holds_nothing_up():
    world = varied_world()
    inject(world, "replicate scheduler", "kill scheduler")
    change(world, WEB, replicas=3)
    world.run(1)
    assert [(gap.kind, gap.held_by) for gap in gaps_now(world)] == [(GapKind.BINDING, None)]


def test_a_job_that_ends_unnoticed_is_a_gap():
    world = varied_world()
    world.create("jobs.batch", job("short", 8))
    world.run(3)
    inject(world, f"kill {MANAGER}")
    world.run(10)
    assert list(map(line_of, gaps_now(world))) == ["job short: has ended, but is not marked as finished"]


def test_a_missed_heartbeat_is_a_gap_only_after_the_grace_period():
    world = varied_world()
    inject(world, f"kill {MANAGER}", "kill kubelet/worker-1")
    world.run(30)
    assert gaps_now(world) == []
    world.run(30)
    assert [(gap.key, gap.reason, gap.held_by.target) for gap in gaps_now(world)] == [
        ("worker-1", Reason.HEARTBEAT, MANAGER)
    ]


@pytest.mark.parametrize("nodes", [["worker-1"], ["worker-1", "worker-2"]])
def test_lost_nodes_leave_no_gap_at_a_working_controller_manager(nodes):
    world = varied_world()
    inject(world, *(f"kill node/{node}" for node in nodes))
    world.run(90)
    assert list(map(line_of, gaps_now(world))) == []


def test_old_leases_during_an_outage_are_no_gap():
    world = varied_world()
    inject(world, "kill apiserver")
    world.run(90)
    assert gaps_now(world) == []


@pytest.mark.parametrize("subject", [WEB, DB, AGENT])
def test_a_rollout_has_gaps_that_nothing_holds_up_and_ends_without_any(subject):
    world, seen = varied_world(), []
    set_image(world, subject)
    for _ in range(12):
        seen += gaps_now(world)
        world.run(1)
    assert seen
    assert [gap for gap in seen if gap.held_by] == []
    assert gaps_now(world) == []


def test_a_rollout_that_is_paused_midway_keeps_its_surge_without_a_gap():
    world = varied_world()
    change(world, WEB, minReadySeconds=300)
    set_image(world, WEB)
    world.run(5)
    assert list(map(line_of, gaps_now(world))) == ["deployment web: wants 2, new ReplicaSet is at 1"]
    change(world, WEB, paused=True)
    world.run(5)
    assert gaps_now(world) == []
