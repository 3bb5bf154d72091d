"""A worker node: the machine, what was last heard of it, and what becomes of its pods."""

import json
from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import NothingThere, Part
from core.analysis.readmodel.history import Version
from core.kubernetes.runtime import Disk
from core.lib.kube.objects import Obj
from core.simulator.engine.injection.node_drain import DRAIN, Drain
from core.web.dashboard.inspect.node import facts, words
from core.web.dashboard.inspect.node.conditions import Turns, turns
from core.web.dashboard.inspect.node.facts import Condition, Node
from core.web.dashboard.inspect.node.panel import acts, node
from core.web.dashboard.inspect.node.plans import Plans, plans
from core.web.dashboard.inspect.silence import FailurePoint, Unavailability
from core.web.dashboard.inspect.widgets.bars import bar
from tests.support.builders import make_node, make_pod
from tests.support.web.dashboard.demo import moment_of, working_world
from tests.support.web.dashboard.scene import NOW, scene, stamp

pytestmark = pytest.mark.quick

MACHINE = Part("node/worker-1", "node", "worker-1", "running", 600)
OFF = Unavailability(FailurePoint.MACHINE, "the machine worker-1", "stopped", 12)

READY = Node(
    "worker-1", MACHINE, "True", "Ready", beat=3, conditions=(Condition("Ready", "True", "KubeletReady", "", 600),)
)

WELL = {
    "ready": (
        READY,
        (
            "Its kubelet sends heartbeats by renewing the Lease kube-node-lease/worker-1, most recently 3 s ago, "
            "and reports no resource pressure."
        ),
    ),
}
WRONG = {
    "not registered": (
        replace(READY, ready=""),
        "The machine is running, but its kubelet has not registered with the API server yet.",
    ),
    "off before it was": (
        replace(READY, ready="", silence=OFF),
        ("The machine worker-1 has been stopped for 12 s, and the kubelet has not registered with the API server yet."),
    ),
}


@pytest.mark.parametrize(("found", "says"), WELL.values(), ids=WELL)
def test_node_that_is_ready_says_how_that_is_known(found: Node, says: str) -> None:
    assert says in words.why(found).text
    assert not words.why(found).is_wrong


@pytest.mark.parametrize(("found", "says"), WRONG.values(), ids=WRONG)
def test_machine_without_an_object_says_why_there_is_none(found: Node, says: str) -> None:
    assert says in words.why(found).text
    assert words.why(found).is_wrong


def on(name: str, builder_node: str = "worker-1") -> Obj:
    return make_pod(name).on(builder_node).asks(cpu="500m", memory="64Mi").created(stamp(500)).obj()


class TestFacts:
    def test_requests_of_pods_that_run_are_summed(self) -> None:
        done = on("done") | {"status": {"phase": "Succeeded"}}
        found = facts.read(scene(make_node("worker-1").obj(), on("a"), on("b"), on("c", "worker-2"), done), "worker-1")
        assert [bar(one.name, one.room, asked=one.asked, used=one.used)[1:] for one in found.capacities] == [
            ("1 requested, 35m used, out of 4", 25.0, 0.9),
            ("128Mi requested, 420Mi used, out of 8Gi", 1.6, 5.1),
            ("4Gi used, out of 100Gi", -1, 4.0),
            ("130 used, out of 32768", -1, 0.4),
            ("2 used, out of 110", -1, 1.8),
        ]
        assert [pod.name for pod in found.pods] == ["a", "b", "done"]

    def test_share_is_never_more_than_all_nor_of_nothing(self) -> None:
        assert bar("pods", 4, used=5).used == 100.0
        assert bar("pods", 0, used=5).used == 0.0

    def test_heartbeat_is_the_renewal_of_its_lease(self) -> None:
        meta = {"name": "worker-1", "namespace": "kube-node-lease"}
        lease = {
            "apiVersion": "coordination.k8s.io/v1",
            "kind": "Lease",
            "metadata": meta,
            "spec": {"renewTime": stamp(7)},
        }
        assert facts.heartbeat(scene(lease), "worker-1") == 7
        assert facts.heartbeat(scene(), "worker-1") is None

    def test_machine_may_have_no_object_and_an_object_no_machine(self) -> None:
        assert facts.read(scene(), "worker-1").ready == ""
        assert facts.read(scene(make_node("ghost").obj()), "ghost").machine is None
        with pytest.raises(NothingThere):
            facts.read(scene(), "ghost")


def test_object_without_a_machine_shows_no_kubelet_and_cannot_be_broken() -> None:
    ghost = make_node("ghost").obj()
    ghost["status"]["nodeInfo"] = {"kubeletVersion": "v1.37.0"}
    panel = node(scene(ghost), "ghost")
    assert {("machine", "none"), ("kubelet", "none")} <= set(panel.figures)
    assert (panel.acts, panel.rows["parts"]) == ((), [])


def test_what_runs_on_a_machine_that_is_off_is_off_with_it() -> None:
    up, off = (
        node(scene(states={"node/worker-1": state}), "worker-1").rows["parts"] for state in ("running", "stopped")
    )
    assert [(row.name, row.state, len(row.acts)) for row in up] == [
        ("kubelet", "running", 2),
        ("containerd", "running", 2),
        ("kube-proxy", "running", 2),
    ]
    assert {(row.state, row.acts) for row in off} == {("machine stopped", ())}


def test_wires_can_be_cut_and_joined() -> None:
    usual = ["Kill", "Pause", "Partition from apiserver", "Drain", "Terminate instance", "Add worker-2"]
    assert [act.text for act in acts(replace(READY, newcomer="worker-2"))][:6] == usual
    cut = facts.read(
        scene(
            machines=("worker-1", "worker-2"), cuts=[("node/worker-1", "node/worker-2"), ("node/worker-1", "apiserver")]
        ),
        "worker-1",
    )
    assert [act.text for act in acts(cut)][2:4] == ["Reconnect to apiserver", "Reconnect to worker-2"]


def test_a_forced_drain_is_offered_only_where_a_drain_would_refuse():
    def drains(*pods):
        found = facts.read(scene(make_node("worker-1").obj(), *pods), "worker-1")
        return [(act.text, act.peer) for act in acts(found) if act.verb == "drain"]

    assert drains() == [("Drain", "")]
    assert drains(make_pod("bare").on("worker-1").obj()) == [("Drain", ""), ("Force drain", "force")]


def test_what_it_lacks_is_taken_and_given_back_by_click() -> None:
    short = {"kind": "exhaust", "target": "node/worker-1", "peer": "disk", "since": NOW}
    found = facts.read(scene(make_node("worker-1").obj(), faults=[short]), "worker-1")
    assert [(act.verb, act.peer) for act in acts(found) if act.verb in ("exhaust", "relieve")] == [
        ("exhaust", "memory"),
        ("relieve", "disk"),
        ("exhaust", "pids"),
    ]


def test_age_is_of_the_cluster_own_time() -> None:
    condition = {"type": "Ready", "status": "True", "lastTransitionTime": stamp(30)}
    worker = make_node("worker-1").obj()
    worker["status"]["conditions"] = [condition]
    assert facts.read(scene(worker), "worker-1").conditions == (Condition("Ready", "True", "", "", 30),)
    assert scene().now == NOW


def test_next_node_takes_no_number_that_was_given() -> None:
    gone = make_node("large-7").obj()
    assert facts.newcomer(scene(gone, machines=("worker-1", "worker-3"))) == "worker-8"
    assert facts.newcomer(scene(machines=())) == "worker-1"


def test_a_node_that_is_being_drained_says_who_stays_and_why() -> None:
    refusal = "Cannot evict pod as it would violate the pod's disruption budget."
    drained = replace(READY, drain=Drain(NOW - 20, "alice", {"default/web-1": refusal}))
    assert words.draining(drained, NOW) == (
        "The node has been draining for 20 s (requested by alice). "
        f"1 Pod cannot be evicted yet: {refusal} The eviction is retried every 5 s."
    )
    calm = replace(READY, drain=Drain(NOW - 20))
    assert words.draining(calm, NOW) == (
        "The node has been draining for 20 s. Its Pods have been evicted and are terminating within their grace period."
    )
    assert words.draining(READY, NOW) == ""
    assert [act.peer for act in acts(drained) if act.verb == "drain"] == ["stop"]


def test_what_stands_in_the_object_is_read_if_it_can_be() -> None:
    wanted = make_node("worker-1").obj()
    wanted["metadata"]["annotations"] = {DRAIN: '{"since": 1, "by": "", "stays": {}}'}
    assert facts.read(scene(wanted), "worker-1").drain == Drain(1.0)
    wanted["metadata"]["annotations"] = {DRAIN: "who knows"}
    assert facts.read(scene(wanted), "worker-1").drain is None


def told(age: float, **statuses: str) -> Version:
    conditions = [{"type": kind, "status": status} for kind, status in statuses.items()]
    return Version(1, 1, 1, "", age, json.dumps({"metadata": {"name": "w"}, "status": {"conditions": conditions}}))


class TestConditionsOverTime:
    def test_are_strips_of_what_was_told(self) -> None:
        versions = [
            told(10, Ready="True", MemoryPressure="True"),
            told(40, Ready="Unknown", MemoryPressure="False"),
            told(100, Ready="True", MemoryPressure="False"),
        ]
        found = turns(versions)
        assert found.seconds == 60
        assert [(one.tone, one.text) for one in found.strips["Ready"].stretches] == [
            ("ok", "True for 1 min"),
            ("wait", "Unknown for 30 s"),
            ("ok", "True for 10 s"),
        ]
        assert [one.tone for one in found.strips["MemoryPressure"].stretches] == ["ok", "bad"]

    def test_a_namesake_that_was_deleted_was_another(self) -> None:
        gone = Version(1, 1, 0, "", 50, None)
        assert (
            turns([told(10, Ready="True"), gone, told(100, Ready="False")]).strips["Ready"].description
            == "True for 10 s"
        )
        assert turns([]) == turns([gone]) == Turns()


class TestPlans:
    def test_what_its_kubelet_does_next_for_each_pod(self) -> None:
        done = on("done") | {"status": {"phase": "Succeeded"}}
        found = facts.read(scene(make_node("worker-1").obj(), on("a"), on("b", "worker-2"), done), "worker-1").plans
        assert [(pod, after.what) for pod, after in found.shown] == [("default/a", "create the Pod sandbox")]
        assert (found.more, found.settled) == (0, 1)

    def test_who_is_not_heard_promises_nothing(self) -> None:
        off = scene(make_node("worker-1").obj(), on("a"), states={"kubelet/worker-1": "stopped"})
        assert facts.read(off, "worker-1").plans == Plans()

    def test_the_disk_is_read_once_for_all_pods(self) -> None:
        read: list[str] = []
        moment = scene(*(on(f"p{number}") for number in range(12)))
        found = plans(replace(moment, disk=lambda node: read.append(node) or Disk(node)), moment.objects.all("pods"))
        assert (len(found.shown), found.more, read) == (8, 4, ["worker-1"])


@pytest.mark.django_db(transaction=True)
def test_strips_begin_when_the_node_came() -> None:
    found = facts.read(moment_of(working_world()), "worker-1").turns
    assert {"Ready", "MemoryPressure"} <= found.strips.keys()
    assert found.strips["Ready"].stretches[-1].tone == "ok"
