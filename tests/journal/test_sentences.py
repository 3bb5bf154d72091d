"""Each thing that happens is told in one plain sentence."""

import pytest

from core.journal.events import (
    AdmissionSwitched,
    Bound,
    CacheRepaired,
    ClockSet,
    ComponentChanged,
    Decided,
    Dropped,
    Elected,
    EventLost,
    Intervened,
    LeaseLost,
    LoopChanged,
    QuorumChanged,
    Reported,
    RequestAnswered,
    RoleChanged,
    VoteCast,
    Waited,
    Written,
)
from core.journal.events.base import JournalEvent
from core.journal.sentences import reason, sentence

SAID: list[tuple[JournalEvent, str]] = [
    (RoleChanged("etcd-1", "leader", 5), "etcd-1 became the leader in term 5"),
    (RoleChanged("etcd-1", "candidate", 5), "etcd-1 reached its election timeout and started an election for term 5"),
    (
        RoleChanged("etcd-1", "pre-candidate", 4),
        "etcd-1 started a pre-vote to check whether it could win an election (term 4)",
    ),
    (RoleChanged("etcd-1", "follower", 5, "etcd-0"), "etcd-1 follows etcd-0 in term 5"),
    (RoleChanged("etcd-1", "follower", 5), "etcd-1 is a follower in term 5"),
    (VoteCast("etcd-2", "etcd-1", 5, granted=True), "etcd-2 voted for etcd-1 in term 5"),
    (VoteCast("etcd-2", "etcd-1", 5, granted=False, pre=True), "etcd-2 would not vote for etcd-1 in term 5"),
    (Elected("etcd-1", 1, 3, ("etcd-0", "etcd-1")), "etcd-1 won the election for term 1 with 2 of 3 votes"),
    (
        Elected("etcd-1", 5, 3, ("etcd-0", "etcd-1"), silence=1.04),
        "etcd-1 won the election for term 5 with 2 of 3 votes, after 1.0 s without a leader",
    ),
    (
        QuorumChanged(has=False, alive=1, needed=2),
        "etcd lost quorum: 1 member running, 2 needed; writes are blocked",
    ),
    (
        QuorumChanged(has=False, alive=2, needed=2, but=", 1 without a vote"),
        "etcd lost quorum: 2 members running, 1 without a vote, 2 needed; writes are blocked",
    ),
    (QuorumChanged(has=True, alive=2, needed=2), "etcd regained quorum: 2 members running, 2 needed"),
    (Decided("default/a", "worker-1"), "the scheduler chose worker-1 for default/a"),
    (Decided("default/a", message="no room"), "the scheduler found no node for default/a: no room"),
    (Bound("default/a", "worker-1"), "default/a was bound to worker-1"),
    (Intervened("kill", "etcd-0"), "etcd-0 was killed"),
    (Intervened("partition", "etcd-0", "etcd-1"), "etcd-0 was partitioned from etcd-1"),
    (Intervened("heal", "etcd-0", by="root"), "all network links of etcd-0 were reconnected by root"),
    (Intervened("kill", "pod/default/web", by="root"), "the processes of default/web were killed by root"),
    (ComponentChanged("scheduler", "stopped"), "scheduler is stopped"),
    (
        LoopChanged("controller-manager", "job", fails=False),
        "the job control loop of controller-manager is running again",
    ),
    (
        LoopChanged("controller-manager", "job", fails=True, error="KeyError", key="default/a"),
        "the job control loop of controller-manager failed on default/a: KeyError",
    ),
    (LeaseLost("scheduler"), "scheduler could not renew its Lease: it restarted and is waiting to become the leader"),
    (LoopChanged("nodes", "", fails=True, error="KeyError"), "the nodes process failed: KeyError"),
    (ClockSet(paused=True, speed=1), "the clock was paused"),
    (ClockSet(paused=True, speed=1, by="grace"), "the clock was paused (by grace)"),
    (ClockSet(paused=True, speed=1, stepped=True), "the clock advanced one step"),
    (ClockSet(paused=False, speed=0.5), "the clock was set to 0.5× speed"),
    (Dropped("event", 3), "3 more Events; see the panels of their objects"),
    (Dropped("raft.message", 3), ""),
    (Written("root", "created", "Pod", "pods", "default/web"), "root created Pod web"),
    (
        Reported("", False, "Started", "Started container a", "", "pods", "Pod", "default", "web"),
        "pod default/web: Started container a",
    ),
    (Reported("", False, "Odd", "", "", "nodes", "Node", "", "worker-1"), "node worker-1: Odd"),
    (RequestAnswered("root", "get", "pods"), ""),
    (Decided("a/b", "w1", equals=3), "the scheduler chose w1 for a/b, one of 3 nodes tied for the best score"),
    (
        Decided("a/b", message="0/1 nodes are available.", promised="w1", victims=("a/c", "a/d")),
        "the scheduler found no node for a/b and is preempting a/c, a/d on w1: 0/1 nodes are available.",
    ),
    (EventLost("scheduler", "pods", "a/b", 7, 5), "scheduler missed a watch event for pods a/b: its cache is stale"),
    (
        CacheRepaired("scheduler", "pods", "a/b", "a list"),
        "the cache of scheduler has the current pods a/b again, after a list",
    ),
    (
        AdmissionSwitched("AlwaysPullImages", on=False, by="alice"),
        "the admission plugin AlwaysPullImages was disabled by alice",
    ),
]


@pytest.mark.parametrize(("happening", "said"), SAID, ids=lambda value: value if isinstance(value, str) else "")
def test_it_is_told_in_one_sentence(happening: JournalEvent, said: str) -> None:
    assert sentence(happening) == said


WAITED = [
    ([1.0], "etcd-0 waited 1.0 s"),
    ([1.0, 1.4], "etcd-0 waited 1.0 s, etcd-1 would have waited 1.4 s"),
    ([1.0, 1.2, 1.4, 1.9], "etcd-0 waited 1.0 s, the others would have waited 1.2 to 1.9 s"),
]


@pytest.mark.parametrize(("seconds", "said"), WAITED, ids=lambda value: value if isinstance(value, str) else "")
def test_why_it_was_this_member_is_told_by_how_long_each_waited(seconds: list[float], said: str) -> None:
    waits = tuple(Waited(f"etcd-{i}", one) for i, one in enumerate(seconds))
    assert reason(Elected("etcd-0", 2, len(waits), ("etcd-0",), waits)) == said


def test_what_needs_no_reason_has_none() -> None:
    assert reason(VoteCast("etcd-2", "etcd-1", 5, granted=True)) == ""
