"""A pod that has no node: what it needs, and which node could have it."""

from typing import Any

import pytest

from core.journal.events import BackedOff, Decided, Intervened
from core.kube.objects import Obj
from core.kube.taints import DISK_PRESSURE, UNREACHABLE
from tests.builders import PodBuilder, make_node, make_pod
from tests.dashboard.scene import NOW, past, scene
from tests.volumes import claiming, make_claim, make_class
from tests.why.asked import asked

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
            "Why is it Pending? [fails] It asks for 64 CPU; the node with most room has 3.8 free.",
            "Waiting does not help: no node has more than 4 CPU, even empty.",
            "12 s ago the scheduler looked at 1 node, and none would do.",
            "→ In 4 min 48 s: the scheduler tries it again, or sooner, when a change may help.",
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
            "It asks for 6Gi of memory; the node with most room has 5Gi free.",
            "It would fit if pods left worker-1, which has 8Gi of memory in all.",
            "→ In 3 s: the scheduler tries it again.",
        ),
        "fails",
    ),
    "what there is by now": (
        [tried(make_pod("web").asks(cpu="2"), "1 Insufficient cpu"), NODE],
        {},
        ("It asks for 2 CPU, and no node had as much free when it was tried; worker-1 has it now.",),
        "waits",
    ),
    "without a node": (
        [tried(make_pod("web").asks(cpu="2"), "1 Insufficient cpu")],
        {},
        ("and there is no node",),
        "fails",
    ),
    "by a label": (
        [tried(make_pod("web").selects(disk="ssd"), "1 node(s) didn't match Pod's node affinity/selector"), NODE],
        {},
        ("It wants a node with disk=ssd, which no node has.",),
        "fails",
    ),
    "by a taint of its own": (
        [
            tried(make_pod("web"), "1 node(s) had untolerated taint {team: a}"),
            make_node("worker-1").taint("team", "a").obj(),
        ],
        {},
        ("No new pods on worker-1: tainted with team, which it does not tolerate.",),
        "fails",
    ),
    "by a dead node": (
        [
            tried(make_pod("web"), "1 node(s) had untolerated taint {node.kubernetes.io/unreachable: }"),
            make_node("worker-1").taint(UNREACHABLE).obj(),
        ],
        {"states": {"node/worker-1": "stopped"}},
        ("No new pods on worker-1: not heard of.", "The machine worker-1 has been stopped for 1 min."),
        "fails",
    ),
    "by a cordon": (
        [tried(make_pod("web"), "1 node(s) were unschedulable"), make_node("worker-1").cordoned().obj()],
        {},
        ("No new pods on worker-1: cordoned.",),
        "fails",
    ),
    "by pressure": (
        [
            tried(make_pod("web"), "1 node(s) had untolerated taint {x: }"),
            make_node("worker-1").taint(DISK_PRESSURE).obj(),
        ],
        {},
        ("No new pods on worker-1: short of room on the disk.",),
        "fails",
    ),
    "by a port": (
        [tried(make_pod("web").host_port(80), "1 node(s) didn't have free ports for the requested pod ports"), NODE],
        {},
        ("It wants port 80 of its node, where another pod has it.",),
        "fails",
    ),
    "by numbers": (
        [tried(make_pod("web"), "1 Too many pods"), NODE],
        {},
        ("Nodes run as many pods as they may.",),
        "fails",
    ),
    "by its neighbours": (
        [tried(make_pod("web"), "1 node(s) didn't match pod anti-affinity rules"), NODE],
        {},
        ("It keeps away from pods that every node has.",),
        "fails",
    ),
    "by its friends": (
        [tried(make_pod("web"), "1 node(s) didn't match pod affinity rules"), NODE],
        {},
        ("It wants to be near pods that no node has.",),
        "fails",
    ),
    "by rules of others": (
        [tried(make_pod("web"), "1 node(s) didn't satisfy existing pods anti-affinity rules"), NODE],
        {},
        ("It is kept away by pods that every node has.",),
        "fails",
    ),
    "by spreading": (
        [tried(make_pod("web").spread("zone"), "1 node(s) didn't match pod topology spread constraints"), NODE],
        {},
        ("It would make its kind too uneven over zone.",),
        "fails",
    ),
    "by its data": (
        [tried(make_pod("web"), "1 node(s) didn't match PersistentVolume's node affinity"), NODE],
        {},
        ("It has its data on a volume that cannot be reached from there.",),
        "fails",
    ),
    "by what is rare": (
        [tried(make_pod("web"), "1 node(s) had no available volume zone"), NODE],
        {},
        ("1 node will not do: had no available volume zone.",),
        "fails",
    ),
    "to make room": (
        [
            tried(make_pod("web").asks(cpu="4"), "1 Insufficient cpu"),
            NODE,
            make_pod("a").asks(cpu="1").on("worker-1").obj(),
        ],
        {"journal": [past(Decided("default/web", promised="worker-1", victims=("default/a",)))]},
        ("1 pod of lower priority must leave worker-1 for it.",),
        "fails",
    ),
    "in the queue": (
        [WEB.obj()],
        {},
        ("No node has been chosen for it yet: it stands in the scheduler's queue.",),
        "waits",
    ),
    "gated": (
        [make_pod("web").gated("a", "b").obj()],
        {},
        (
            "It is not to be tried yet: a, b holds it back.",
            "→ It is tried as soon as its scheduling gates are removed.",
        ),
        "waits",
    ),
    "for another scheduler": (
        [make_pod("web").obj() | {"spec": {"containers": [], "schedulerName": "mine"}}],
        {},
        ("It asks for the scheduler mine; the one that runs here leaves it alone.",),
        "fails",
    ),
    "without a scheduler": (
        [WEB.obj()],
        {"states": {"scheduler": "stopped"}, "journal": [past(Intervened("kill", "scheduler", by="ann"), age=60)]},
        (
            "Nobody chooses a node for it: the scheduler has been stopped for 1 min.",
            "scheduler was killed by ann, 1 min ago.",
            "→ Nothing by itself: it stays so until somebody restarts it.",
        ),
        "fails",
    ),
    "without its claim": (
        [claiming(make_pod("web")).obj()],
        {},
        ("It needs the claim data, which does not exist.", "→ It is tried again when data is made."),
        "fails",
    ),
    "for its claim": (
        [claiming(make_pod("web")).obj(), make_claim(storageClassName="fast")],
        {},
        ("It needs the claim data, which has no volume yet.", "Its storage class fast does not exist"),
        "fails",
    ),
    "in words we do not know": (
        [tried(make_pod("web")), NODE],
        {},
        ("The scheduler found no node: 0/0 nodes are available",),
        "fails",
    ),
}

TAINTS = {
    "node.kubernetes.io/not-ready": "not ready.",
    "node.kubernetes.io/memory-pressure": "short of memory.",
    "node.kubernetes.io/pid-pressure": "short of process numbers.",
    "node.kubernetes.io/network-unavailable": "its network is not set up.",
    "node.cloudprovider.kubernetes.io/uninitialized": "the cloud has not introduced it yet.",
    "node.cloudprovider.kubernetes.io/shutdown": "shut down at the cloud.",
}


@pytest.mark.parametrize(("taint", "says"), TAINTS.items())
def test_kubernetes_own_taints_are_said_by_what_they_mean(taint: str, says: str) -> None:
    pod = tried(make_pod("web"), f"1 node(s) had untolerated taint {{{taint}: }}")
    assert f"No new pods on worker-1: {says}" in asked(scene(pod, make_node("worker-1").taint(taint).obj()), POD)[0]


@pytest.mark.parametrize(("objects", "around", "says", "verdict"), PENDING.values(), ids=PENDING)
def test_pending_pod_says_what_it_needs(
    objects: list[Obj], around: dict[str, Any], says: tuple[str, ...], verdict: str
) -> None:
    text, worst = asked(scene(*objects, **around), POD)
    assert text.startswith("Why is it Pending?")
    assert [part for part in says if part not in text] == [], text
    assert worst == verdict


def test_claim_that_waits_for_the_pod_is_no_reason() -> None:
    """The scheduler has to choose first, so the reason is with the nodes."""
    waiting = make_claim(storageClassName="standard"), make_class("standard", "WaitForFirstConsumer")
    pod = tried(claiming(make_pod("web").asks(cpu="64")), "1 Insufficient cpu")
    assert "the node with most room has 4 free" in asked(scene(pod, NODE, *waiting), POD)[0]


def waiting(reason: str, message: str = "") -> dict[str, Any]:
    return {"waiting": {"reason": reason, "message": message}}
