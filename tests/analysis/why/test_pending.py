"""A pod that has no node: what it needs, and which node could have it."""

from typing import Any

import pytest

from core.analysis.why.chains import ask
from core.journal.events import BackedOff, Decided, Intervened
from core.lib.kube.controlplane import ROLE_LABEL
from core.lib.kube.objects import Obj
from core.lib.kube.taints import DISK_PRESSURE, UNREACHABLE
from core.lib.kube.wellknown import HOSTNAME, ZONE
from tests.support.analysis.why.asked import asked
from tests.support.analysis.why.phrases import expected_phrases
from tests.support.builders import PodBuilder, make_node, make_pod
from tests.support.volumes import claiming, make_claim, make_class, make_volume
from tests.support.web.dashboard.scene import NOW, past, scene, stamp

POD = "pod/default/web"


def tried(pod: PodBuilder, *reasons: str) -> Obj:
    """A pod for which the scheduler found no node, for reasons as `3 Insufficient cpu`."""
    message = f"0/{len(reasons)} nodes are available: {', '.join(reasons)}. preemption: 0/3 nodes are available: 3 No."
    told = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message}
    pod.status["conditions"] = [told]
    return pod.obj()


NODE = make_node("worker-1").obj()

WEB = make_pod("web")

PENDING: dict[str, tuple[list[Obj], dict[str, Any], tuple[str, ...], str]] = {
    "more than any node has": (
        [
            tried(make_pod("web").asks(cpu="64"), "1 Insufficient cpu"),
            NODE,
            make_pod("a").asks(cpu="200m").on("worker-1").obj(),
        ],
        {"journal": [past(Decided("default/web"), age=12)]},
        (
            "Why is it Pending? [fails] It requests 64 CPU, but no node has more than 3.8 free.",
            "Waiting will not help: no node has more than 4 CPU allocatable.",
            "The scheduler checked 1 node 12 s ago, and it was not suitable.",
            "→ In 4 min 48 s: the scheduler tries to schedule it again (sooner if a cluster change could help).",
        ),
        "fails",
    ),
    "more than is left": (
        [
            tried(make_pod("web").asks(memory="6Gi"), "1 Insufficient memory"),
            NODE,
            make_pod("a").asks(memory="3Gi").on("worker-1").obj(),
        ],
        {"journal": [past(BackedOff("default/web", NOW + 3, 2))]},
        (
            "It requests 6Gi of memory, but no node has more than 5Gi free.",
            "It would fit if other Pods left worker-1, which has 8Gi of memory allocatable.",
            "→ In 3 s: the scheduler tries to schedule it again.",
        ),
        "fails",
    ),
    "what there is by now": (
        [tried(make_pod("web").asks(cpu="2"), "1 Insufficient cpu"), NODE],
        {},
        ("No node was suitable at the last attempt, but worker-1 is now.",),
        "waits",
    ),
    "without a node": (
        [tried(make_pod("web"))],
        {},
        ("The scheduler found no suitable node: 0/0 nodes are available",),
        "fails",
    ),
    "by a label": (
        [tried(make_pod("web").selects(disk="ssd"), "1 node(s) didn't match Pod's node affinity/selector"), NODE],
        {},
        ("It requires a node with disk=ssd, which rules out worker-1.",),
        "fails",
    ),
    "by a taint of its own": (
        [
            tried(make_pod("web"), "1 node(s) had untolerated taint {team: a}"),
            make_node("worker-1").taint("team", "a").obj(),
        ],
        {},
        ("The taint team=a:NoSchedule keeps it off worker-1: the Pod has no matching toleration.",),
        "fails",
    ),
    "by a dead node": (
        [
            tried(make_pod("web"), "1 node(s) had untolerated taint {node.kubernetes.io/unreachable: }"),
            make_node("worker-1").taint(UNREACHABLE).obj(),
        ],
        {"states": {"node/worker-1": "stopped"}},
        ("New Pods cannot be scheduled on worker-1: unreachable.", "The machine worker-1 has been stopped for 1 min."),
        "fails",
    ),
    "by a cordon": (
        [tried(make_pod("web"), "1 node(s) were unschedulable"), make_node("worker-1").cordoned().obj()],
        {},
        ("New Pods cannot be scheduled on worker-1: cordoned.",),
        "fails",
    ),
    "by pressure": (
        [
            tried(make_pod("web"), "1 node(s) had untolerated taint {x: }"),
            make_node("worker-1").taint(DISK_PRESSURE).obj(),
        ],
        {},
        ("New Pods cannot be scheduled on worker-1: disk pressure.",),
        "fails",
    ),
    "to make room": (
        [
            tried(make_pod("web").asks(cpu="4"), "1 Insufficient cpu"),
            NODE,
            make_pod("a").asks(cpu="1").on("worker-1").obj(),
        ],
        {"journal": [past(Decided("default/web", promised="worker-1", victims=("default/a",)))]},
        ("The scheduler is preempting 1 lower-priority Pod on worker-1 for it.",),
        "fails",
    ),
    "in the queue": (
        [WEB.obj()],
        {},
        ("The scheduler has not chosen a node for it yet: the Pod is waiting in the scheduling queue.",),
        "waits",
    ),
    "gated": (
        [make_pod("web").gated("a", "b").obj()],
        {},
        (
            "It is blocked by scheduling gates: a, b.",
            "→ The scheduler considers the Pod once its scheduling gates are removed.",
        ),
        "waits",
    ),
    "for another scheduler": (
        [make_pod("web").obj() | {"spec": {"containers": [], "schedulerName": "mine"}}],
        {},
        ("It specifies the scheduler mine, so the default scheduler ignores it.",),
        "fails",
    ),
    "without a scheduler": (
        [WEB.obj()],
        {"states": {"scheduler": "stopped"}, "journal": [past(Intervened("kill", "scheduler", by="ann"), age=60)]},
        (
            "No node is being chosen for it: the scheduler has been stopped for 1 min.",
            "scheduler was killed by ann, 1 min ago.",
            "→ This does not resolve on its own: restart it.",
        ),
        "fails",
    ),
    "without its claim": (
        [claiming(make_pod("web")).obj()],
        {},
        (
            "It needs the PersistentVolumeClaim data, which does not exist.",
            "→ The scheduler tries again once you create data.",
        ),
        "fails",
    ),
    "for its claim": (
        [claiming(make_pod("web")).obj(), make_claim(storageClassName="fast")],
        {},
        ("It needs the PersistentVolumeClaim data, which is not bound yet.", "Its StorageClass fast does not exist"),
        "fails",
    ),
}

TAINTS = {
    "node.kubernetes.io/not-ready": "not ready.",
    "node.kubernetes.io/memory-pressure": "memory pressure.",
    "node.kubernetes.io/pid-pressure": "PID pressure.",
    "node.kubernetes.io/network-unavailable": "network not configured.",
    "node.cloudprovider.kubernetes.io/uninitialized": "not yet initialized by the cloud controller manager.",
    "node.cloudprovider.kubernetes.io/shutdown": "shut down at the cloud provider.",
}


@pytest.mark.parametrize(("taint", "says"), TAINTS.items())
def test_kubernetes_own_taints_are_said_by_what_they_mean(taint: str, says: str) -> None:
    pod = tried(make_pod("web"), f"1 node(s) had untolerated taint {{{taint}: }}")
    assert (
        f"New Pods cannot be scheduled on worker-1: {says}"
        in asked(scene(pod, make_node("worker-1").taint(taint).obj()), POD)[0]
    )


@pytest.mark.parametrize(("objects", "around", "says", "verdict"), PENDING.values(), ids=PENDING)
def test_pending_pod_says_what_it_needs(
    objects: list[Obj], around: dict[str, Any], says: tuple[str, ...], verdict: str
) -> None:
    text, worst = asked(scene(*objects, **around), POD)
    assert text.startswith("Why is it Pending?")
    assert [part for part in says if part not in text] == [], text
    assert worst == verdict


def web():
    return make_pod("web").label("app", "web")


def other():
    return make_pod("other").label("app", "web").on("worker-1")


def bound(mode="ReadWriteOnce", **meta):
    return make_claim(
        mode=mode, volumeName="disk", meta={"annotations": {"pv.kubernetes.io/bind-completed": "yes"}} | meta
    )


ZONAL = make_volume() | {"metadata": {"name": "disk", "labels": {ZONE: "b"}}}
ONLY_B = {"allowedTopologies": [{"matchLabelExpressions": [{"key": ZONE, "values": ["b"]}]}]}
RULES = {
    "class": (
        claiming(web()),
        [
            make_node().zone("a").obj(),
            make_claim(storageClassName="x"),
            make_class("x", "WaitForFirstConsumer") | ONLY_B,
        ],
        "provisions volumes only for topology.kubernetes.io/zone=b",
        "zone=a. See allowedTopologies in StorageClass x",
        "Allow a topology that has nodes",
    ),
    "device": (web().asks(**{"example.com/gpu": "1"}), [NODE], "add a node that offers example.com/gpu"),
    "port": (
        web().host_port(80),
        [other().host_port(80).obj(), NODE],
        "It needs host port 80/TCP, which is in use on worker-1 by other.",
    ),
    "slots": (web(), [make_node().offers(pods="0").obj()], "Nodes have reached their maximum number of Pods."),
    "anti-affinity": (
        web().apart(HOSTNAME, app="web"),
        [other().obj(), NODE],
        "It has an anti-affinity to Pods with app=web by kubernetes.io/hostname, which rules out worker-1. See",
        "Run fewer replicas, add nodes, or relax the rule",
    ),
    "affinity": (
        web().near(HOSTNAME, app="wbe"),
        [other().obj(), NODE],
        "has an affinity to Pods with app=wbe, but none shares its",
        "Found instead: app=web",
    ),
    "topology key": (
        web().near("host", app="web"),
        [other().obj(), NODE],
        "topologyKey host, but these nodes lack the",
    ),
    "rule of others": (
        web(),
        [other().apart(HOSTNAME, app="web").obj(), NODE],
        "It is kept off worker-1 by the anti-affinity of other.",
        "replace the running Pods that have this rule",
    ),
    "spread": (
        web().spread(HOSTNAME),
        [other().obj(), NODE, make_node("worker-2").cordoned().obj()],
        "worker-2: cordoned",
        "Pods per domain: worker-2=0, worker-1=1",
        "Add nodes to the emptiest domain",
    ),
    "spelling": (
        web().selects(disktype="ssd"),
        [make_node().label("disk-type", "ssd").obj()],
        "instead: disk-type=ssd",
    ),
    "toleration": (
        web().tolerates("team", "Equal", "b"),
        [make_node().taint("team", "a").obj()],
        "It tolerates only team=b",
    ),
    "two resources": (
        web().asks(cpu="2", memory="2Gi"),
        [make_node("a").offers(memory="1Gi").obj(), other().asks(cpu="3").obj(), NODE],
        "cpu=2, which is more than is free on worker-1",
        "no eligible node has more than 1Gi free",
    ),
    "exclusive claim": (
        claiming(web()),
        [claiming(other()).obj(), NODE, bound("ReadWriteOncePod"), make_volume()],
        "needs the ReadWriteOncePod claim data, which other already uses",
        "Give each Pod its own claim",
    ),
    "deleted claim": (claiming(web()), [NODE, bound(deletionTimestamp=stamp(5))], "data is being deleted"),
    "other plugin": (
        claiming(web()),
        [make_node().zone("a").obj(), bound(), ZONAL],
        "The scheduler rules out node-1: node(s) had no available volume zone",
    ),
}


@pytest.mark.parametrize("name", RULES)
def test_the_plugins_give_the_reason_whatever_the_message_says(name):
    pod, objects, *parts = RULES[name]
    chain = ask(scene(tried(pod), *objects), POD)
    assert [part for part in parts if part not in str(chain)] == [], [each.text for each in chain.clauses]


def test_the_taint_of_the_control_plane_comes_last_and_is_no_failure():
    objects = NODE, other().asks(cpu="3").obj(), make_node("control").taint(ROLE_LABEL).obj()
    first, *_, last = ask(scene(tried(web().asks(cpu="2")), *objects), POD).clauses
    assert (first.evidence.subject, last.evidence.subject, last.verdict) == ("node/worker-1", "node/control", "holds")


def test_a_cordon_does_not_decide_for_a_pod_that_is_too_large():
    nodes = NODE, make_node("worker-2").cordoned().obj()
    chain = ask(scene(tried(web().asks(cpu="64"), "1 node(s) were unschedulable"), *nodes), POD)
    assert [field.path[-2:] for each in chain.clauses for field in each.fields] == [("requests", "cpu")]


def test_claim_that_waits_for_the_pod_is_no_reason() -> None:
    """The scheduler has to choose first, so the reason is with the nodes."""
    waiting = make_claim(storageClassName="standard"), make_class("standard", "WaitForFirstConsumer")
    pod = tried(claiming(make_pod("web").asks(cpu="64")), "1 Insufficient cpu")
    assert "no node has more than 4 free" in asked(scene(pod, NODE, *waiting), POD)[0]


def waiting(reason: str, message: str = "") -> dict[str, Any]:
    return {"waiting": {"reason": reason, "message": message}}


def test_pod_whose_node_affinity_matches_no_node_says_so() -> None:
    pod = tried(make_pod("web"), "1 node(s) didn't match Pod's node affinity/selector")
    terms = [{"matchExpressions": [{"key": "disk", "operator": "Exists"}]}]
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}
    pod["spec"]["affinity"] = {"nodeAffinity": required}
    text, _ = asked(scene(pod, NODE), POD)
    assert "It requires a node with disk Exists, which rules out worker-1." in text


@pytest.mark.parametrize("message", ["no nodes available to schedule pods", "binding rejected", "1/x"])
def test_a_message_without_a_number_of_nodes_is_quoted(message):
    pod = tried(make_pod("web"))
    pod["status"]["conditions"][0]["message"] = message
    chain = ask(scene(pod, journal=[past(Decided("default/web"), age=12)]), POD)
    assert [clause.text for clause in chain.clauses] == [f"The scheduler found no suitable node: {message}."]


__all__ = ["expected_phrases"]  # a fixture
PHRASES = {
    "test_pending_pod_says_what_it_needs[for another scheduler]": ["Remove schedulerName, or run that scheduler."],
}


def advice_for(*objects: Obj) -> list[str]:
    return [each.mismatch.advice for each in ask(scene(*objects), POD).clauses if each.mismatch]


@pytest.mark.parametrize(("cpu", "can_fit"), [("3300m", True), ("3301m", False)])
def test_pod_cannot_wait_for_the_share_of_a_daemonset(cpu: str, can_fit: bool) -> None:
    daemon_set = {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "agent", "uid": "uid-agent"}}
    objects = (
        tried(make_pod("web").asks(cpu=cpu), "1 Insufficient cpu"),
        NODE,
        make_pod("agent-1").asks(cpu="700m").on("worker-1").owned_by(daemon_set).obj(),
        make_pod("other").asks(cpu="1").on("worker-1").obj(),
    )
    text, _ = asked(scene(*objects), POD)
    assert ("It would fit if other Pods left worker-1" in text) == can_fit
    assert ("beside the DaemonSet agent, worker-1 has room for only 3.3 CPU" in text) != can_fit
    assert ("add a node that is large enough" in advice_for(*objects)[0]) != can_fit


def test_advice_never_creates_a_name_with_a_slash() -> None:
    pod = claiming(make_pod("web")).obj()
    pod["spec"]["volumes"][0]["persistentVolumeClaim"]["claimName"] = "storage/data"
    assert advice_for(pod) == ["Correct the name. It cannot contain a slash or specify a namespace."]
    assert "once you create" not in asked(scene(pod), POD)[0]


def test_empty_term_of_a_node_affinity_is_visible() -> None:
    pod = tried(make_pod("web").requires_node([]), "1 node(s) didn't match Pod's node affinity/selector")
    assert "It requires a node with {}, which rules out worker-1" in asked(scene(pod, NODE), POD)[0]
