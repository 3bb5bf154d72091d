"""The scheduler: why pods wait, and its decisions as tables."""

import pytest

from core.journal.events import BackedOff, Decided
from core.web.dashboard.inspect.failing import Failure
from core.web.dashboard.inspect.scheduler import facts, words
from core.web.dashboard.inspect.scheduler.facts import Scheduler
from core.web.dashboard.inspect.scheduler.panel import scheduler
from core.web.dashboard.inspect.silence import FailurePoint, Unavailability
from tests.support.builders import make_pod
from tests.support.web.dashboard.scene import NOW, past, scene

pytestmark = pytest.mark.quick

REFUSED = Decided("default/giant", message="0/3 nodes are available: 3 Insufficient cpu.")
FAILURE = Failure("scheduler", "", "scheduler", "", 0, "KeyError", 7, 95, 33)

WHYS = {
    "nothing to do": (
        Scheduler("running"),
        (
            "For each unscheduled Pod, the scheduler filters out the nodes that cannot run it, scores the "
            "remaining nodes, and binds the Pod to the node with the highest score."
        ),
        False,
    ),
    "no node fits": (
        Scheduler("running", waiting=("default/giant",), tried=REFUSED),
        (
            "Why is a Pod waiting? No node fits default/giant: 0/3 nodes are available: 3 Insufficient cpu. The "
            "scheduler retries when the cluster changes."
        ),
        True,
    ),
    "not tried yet": (
        Scheduler("running", waiting=("a/b", "a/c")),
        "Why are 2 Pods waiting? a/b is in the scheduling queue, and the scheduler has not tried it yet.",
        True,
    ),
    "stopped": (
        Scheduler("stopped", Unavailability(FailurePoint.PROCESS, "the scheduler", "stopped", 4)),
        ("Why do new Pods stay Pending? The scheduler has been stopped for 4 s, so they are not assigned to nodes."),
        True,
    ),
    "failed": (
        Scheduler("running", failures=(FAILURE,)),
        "The scheduler loop has not run for 1 min 35 s, although the other loops are running: KeyError.",
        True,
    ),
    "unheard": (
        Scheduler("running", Unavailability(FailurePoint.STORE, "the etcd group", "without a quorum", 4)),
        "The process is running, but the etcd group has been without a quorum for 4 s.",
        True,
    ),
}


@pytest.mark.parametrize(("found", "says", "is_wrong"), WHYS.values(), ids=WHYS)
def test_scheduler_says_why_pods_wait(found: Scheduler, says: str, is_wrong: bool) -> None:
    assert says in words.why(found).text
    assert words.why(found).is_wrong is is_wrong


def test_each_pod_that_waits_is_in_a_queue_that_says_for_what() -> None:
    reasons = {"failed": "Unschedulable", "gated": "SchedulingGated", "new": "", "resting": "Unschedulable"}
    pods = [make_pod(name).obj() for name in reasons]
    for pod, reason in zip(pods, reasons.values(), strict=True):
        pod["status"] = {
            "conditions": [{"type": "PodScheduled", "status": "False", "reason": reason}] if reason else []
        }
    journal = [past(BackedOff("default/resting", NOW + 2.5, 3)), past(BackedOff("default/failed", NOW - 1, 1), 9)]
    lanes = {lane.name: lane for lane in scheduler(scene(*pods, journal=journal), "").rows["lanes"]}
    assert {name: [pod for pod, *_ in lane.pods] for name, lane in lanes.items()} == {
        "active": ["default/new"],
        "unschedulable": ["default/failed"],
        "back-off": ["default/resting"],
        "gated": ["default/gated"],
    }
    assert lanes["back-off"].pods == (("default/resting", "3 s", 25.0),)
    assert lanes["active"].about == "waiting for the next scheduling cycle"
    assert lanes["back-off"].about == "retried when the back-off from the last failed attempt expires"
    assert lanes["gated"].about == "not scheduled until its scheduling gates are removed"


def test_queues_are_there_when_they_are_empty_but_for_the_unusual_ones() -> None:
    assert [(lane.name, lane.depth) for lane in scheduler(scene(), "").rows["lanes"]] == [
        ("active", 0),
        ("unschedulable", 0),
        ("back-off", 0),
    ]
    others = make_pod("theirs").obj()
    others["spec"]["schedulerName"] = "another"
    lane = scheduler(scene(others), "").rows["lanes"][-1]
    assert (lane.name, lane.about) == ("other scheduler", "spec.schedulerName names a different scheduler")


def test_of_very_many_all_are_counted_and_some_are_named() -> None:
    panel = scheduler(scene(*(make_pod(f"p{number}").obj() for number in range(50))), "")
    active = panel.rows["lanes"][0]
    assert (active.depth, len(active.pods), panel.rows["more"]) == (50, facts.WAITING_SHOWN, 30)


def test_it_speaks_of_the_pod_that_waits_not_of_the_last_that_was_decided_on() -> None:
    journal = [past(REFUSED, 9), past(Decided("default/small", "worker-1"), 1)]
    found = facts.read(scene(make_pod("giant").obj(), make_pod("small").on("worker-1").obj(), journal=journal))
    assert (found.waiting, found.tried) == (("default/giant",), REFUSED)
    assert [decision.event.pod for decision in found.decisions] == ["default/small", "default/giant"]


def test_the_last_decision_is_drawn_and_the_others_lead_to_theirs() -> None:
    journal = [past(Decided("default/b", "worker-1"), 1, seq=9), past(Decided("default/a", "worker-2"), 5, seq=4)]
    rows = scheduler(scene(journal=journal), "").rows
    assert (rows["last"].event.pod, [one.seq for one in rows["decisions"]]) == ("default/b", [4])
