"""A node: who is silent, who has noticed, and what becomes of its pods."""

from typing import Any

import pytest

from core.journal.events import Intervened
from core.lib.kube.objects import Obj
from core.lib.kube.taints import UNREACHABLE
from tests.support.analysis.why.asked import asked
from tests.support.analysis.why.leases import lease
from tests.support.builders import DEFAULT_TOLERATIONS, make_node, make_pod
from tests.support.web.dashboard.scene import past, scene, stamp

pytestmark = pytest.mark.quick

NODE = "node/worker-1"
OFF = {"states": {NODE: "stopped"}}
NO_MANAGER = {"states": {NODE: "stopped", "controller-manager": "stopped"}}


def node(ready: str = "True", **pressure: str) -> Obj:
    found = make_node("worker-1").obj()
    found["status"]["conditions"][0]["status"] = ready
    found["status"]["conditions"] += [{"type": kind, "status": status} for kind, status in pressure.items()]
    return found


def unreachable(age: float) -> Obj:
    """A node that the node controller has given up."""
    found = node("Unknown")
    found["spec"]["taints"] = [{"key": UNREACHABLE, "effect": "NoExecute", "timeAdded": stamp(age)}]
    return found


def on_it(name: str) -> Obj:
    pod = make_pod(name).on("worker-1").created(stamp(500)).obj()
    return pod | {"spec": pod["spec"] | {"tolerations": DEFAULT_TOLERATIONS}}


LEAVING = make_pod("b").on("worker-1").terminating().obj()
LEAVING["status"] = {"conditions": [{"type": "DisruptionTarget", "status": "True"}]}
ROWS: dict[str, tuple[list[Obj], dict[str, Any], tuple[str, ...]]] = {
    "nobody has noticed": (
        [node(), lease(15)],
        OFF | {"journal": [past(Intervened("kill", NODE, by="ann"), age=12)]},
        (
            "Why is it not responding? [fails] The machine worker-1 has been stopped for 1 min.",
            "node/worker-1 was killed by ann, 12 s ago.",
            (
                "[waits] The node controller has not detected this yet: it waits 50 s for a heartbeat, and the last "
                "one arrived 15 s ago."
            ),
            "→ In 35 s: the node controller marks it as not ready.",
        ),
    ),
    "it has no Lease": (
        [node()],
        OFF,
        (
            "Why is it not responding? [fails] The machine worker-1 has been stopped for 1 min.",
            "[waits] The node controller has not detected this yet.",
        ),
    ),
    "nobody will notice": (
        [node()],
        NO_MANAGER,
        ("The node controller cannot detect this: the controller manager has been stopped for 1 min.",),
    ),
    "its pods wait": (
        [unreachable(12), on_it("a")],
        OFF,
        (
            "Why is it not ready?",
            "After 50 s without a heartbeat, the node controller marked it as not ready.",
            "→ In 4 min 48 s: the next Pod is evicted from the node.",
        ),
    ),
    "its pods stay": ([unreachable(12)], NO_MANAGER, ("Its Pods are not being evicted: that takes a controller",)),
    "a pod is on its way": (
        [unreachable(400), LEAVING],
        OFF,
        (
            "1 of its Pods was evicted, and stays Terminating until the kubelet confirms that it has stopped.",
            "→ This does not resolve on its own: restore the node's heartbeats or delete it.",
        ),
    ),
    "cut off": (
        [node(), lease(3)],
        {"cuts": [(NODE, "apiserver")]},
        ("The network link between worker-1 and the API server has been partitioned",),
    ),
    "of old": (
        [node()],
        {"states": {"apiserver": "stopped"}},
        ("Why is its status stale? [waits] The last status stored for it is Ready.", "The API server has been stopped"),
    ),
    "no machine": (
        [node()],
        {"machines": ()},
        ("It is only a Node object: no machine has this name, so no kubelet reports its status.",),
    ),
    "not registered": (
        [make_node("worker-1").obj() | {"status": {}}],
        {},
        ("The machine is running, but its kubelet has not registered the node with the API server yet.",),
    ),
    "by its own word": ([node("False")], {}, ("Its kubelet reports: kubelet is posting ready status.",)),
    "short of two things": (
        [node(MemoryPressure="True", PIDPressure="True")],
        {},
        (
            "Why is it under pressure? [fails] The node is low on memory: the kubelet evicts Pods, starting with "
            "those that exceed their requests. It is also low on process IDs: the kubelet evicts Pods, starting "
            "with the lowest priority.",
            "→ The condition and its taint are cleared 5 min after the pressure ends.",
        ),
    ),
    "short of room": ([node(DiskPressure="True")], {}, ("disk space: the kubelet deletes unused images",)),
    "cordoned": (
        [make_node("worker-1").cordoned().obj()],
        {},
        (
            (
                "Why are no new Pods scheduled here? [holds] A cordon marks it as unschedulable. → New Pods "
                "can be scheduled here once you uncordon the node."
            ),
        ),
    ),
}


@pytest.mark.parametrize(("objects", "around", "says"), ROWS.values(), ids=ROWS)
def test_node_says_who_is_silent_and_what_follows(
    objects: list[Obj], around: dict[str, Any], says: tuple[str, ...]
) -> None:
    text, _ = asked(scene(*objects, **around), NODE)
    assert [part for part in says if part not in text] == [], text


def test_node_that_is_ready_raises_no_question() -> None:
    assert asked(scene(node()), NODE) == ("", "")
