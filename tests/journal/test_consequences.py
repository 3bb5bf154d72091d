"""What follows from what: by the causes that rows name, and by nothing else."""

from typing import Any

import pytest

from core.journal.consequences import Change, Round, Span, consequences, tree
from core.journal.events import (
    Considered,
    Decided,
    RaftMessage,
    Reconciled,
    RequestAnswered,
    RuntimeCalled,
    WatchDelivered,
)
from core.journal.events.base import JournalEvent
from core.journal.reading import Entry

pytestmark = pytest.mark.quick

ADMIN, MANAGER, KUBELET = "kubernetes-admin", "system:manager", "system:node:worker-1"


def change(revision: int, cause: int = 0, actor: str = MANAGER, *, time: float = 0.0, **more: Any) -> Change:
    """Entry `revision` + 1 of the log, as in life: the leader's own opened its term."""
    usual = {"resource": "pods", "name": "default/web", "version": 1, "log_index": revision + 1, "term": 2}
    return Change(revision=revision, cause=cause, time=time, actor=actor, **usual | more)


def journal(*events: JournalEvent, time: float = 0.0) -> list[Entry[Any]]:
    return [Entry(number, time, event) for number, event in enumerate(events, 1)]


def asked(revision: int, cause: int = 0, actor: str = MANAGER, **more: Any) -> RequestAnswered:
    return RequestAnswered(actor, "create", "pods", revision=revision, cause=cause, **more)


def has(member: str, index: int, term: int = 2) -> RaftMessage:
    return RaftMessage("MsgAppResp", member, "etcd-0", term, index=index)


def shape(span: Span) -> Any:
    return {span.id: [shape(each) for each in span.after]}


WROTE = change(10, actor=ADMIN)


def test_only_what_names_a_cause_follows_from_it() -> None:
    rows = [WROTE, change(11, 10), change(12), change(13, 11), change(14, 9)]
    assert [one.revision for one in consequences(10, rows)] == [10, 11, 13]


def test_a_change_stands_under_its_cause() -> None:
    assert shape(tree([WROTE, change(11, 10), change(12, 11), change(13, 10)], ())) == {
        "r10": [{"r11": [{"r12": []}]}, {"r13": []}]
    }


def test_a_chain_may_be_longer_than_python_s_stack() -> None:
    chain = [WROTE, *(change(number, number - 1) for number in range(11, 3000))]
    assert len(list(tree(chain, ()).every())) == len(chain)


def test_nodes_work_that_no_object_tells_of_follows_too() -> None:
    entries = journal(
        RuntimeCalled("worker-1", "PullImage", "nginx", key="default/web", cause=10, took=2.0),
        Reconciled("kube-proxy/worker-1", "kube-proxy", "worker-1", note="wrote 4 rules", cause=10),
        RuntimeCalled("worker-1", "PullImage", "redis", key="default/db", cause=7),
    )
    assert [(one.id, one.end) for one in tree([WROTE], entries).after] == [("s1", 2.0), ("s2", 0.0)]


@pytest.mark.parametrize(
    "event",
    [
        Reconciled("controller-manager", "deployment", "default/web", note="until the deadline", cause=10),
        Reconciled("kubelet/worker-1", "pod-workers", "default/web", writes=1, cause=10),
        Decided("default/web", "worker-1", cause=10),
    ],
    ids=["it only waits", "its write tells it", "its binding tells it"],
)
def test_what_another_row_tells_is_no_deed_of_its_own(event: JournalEvent) -> None:
    assert tree([WROTE], journal(event)).after == ()


def test_a_search_for_a_node_that_found_none_is_a_deed() -> None:
    assert len(tree([WROTE], journal(Decided("default/web", message="0/3 nodes", cause=10))).after) == 1


def test_who_has_two_things_to_do_for_one_cause_does_one_after_the_other() -> None:
    pull = Entry(1, 1.0, RuntimeCalled("worker-1", "PullImage", "nginx", key="default/web", cause=10, took=2.0))
    root = tree([WROTE, change(11, 10, KUBELET, time=3.5)], [pull])
    assert [(one.since, one.begun, one.end) for one in root.after] == [(0.0, 1.0, 3.0), (3.0, 3.5, 3.5)]


def test_a_write_has_its_steps_from_the_journal() -> None:
    decided = Decided("default/web", "worker-1", nodes=(Considered("worker-1", None, ""),), cause=10)
    work = Reconciled("scheduler", "scheduler", "default/web", 1, "bound", 10, user=MANAGER)
    told = WatchDelivered(12, "pods", ("scheduler",), also=(11,))
    entries = journal(decided, has("etcd-1", 12), has("etcd-2", 12), asked(11, 10), work, told)
    (bound,) = tree([WROTE, change(11, 10)], entries).after
    steps = bound.steps
    assert (steps.decision, steps.work, steps.delivery) == (decided, work, told)
    assert steps.round == Round("etcd-0", 12, ("etcd-1", "etcd-2"))


def test_who_acknowledged_it_later_had_no_part_in_the_quorum() -> None:
    root = tree([WROTE], journal(has("etcd-1", 11), asked(10, actor=ADMIN), has("etcd-2", 90)))
    assert root.steps.round == Round("etcd-0", 11, ("etcd-1",))


def test_word_of_an_older_term_was_about_another_entry() -> None:
    root = tree([WROTE], journal(has("etcd-1", 11, term=1), has("etcd-2", 11), asked(10, actor=ADMIN)))
    assert root.steps.round == Round("etcd-0", 11, ("etcd-2",))


def test_a_write_that_waited_for_etcd_took_as_long() -> None:
    root = tree([WROTE], journal(asked(10, actor=ADMIN, waited=3.0), time=5.0))
    assert (root.begun, root.end) == (2.0, 5.0)


def test_what_nobody_looked_at_has_no_steps() -> None:
    root = tree([WROTE, change(11, 10)], journal(asked(10, actor=ADMIN)))
    assert [bool(one.steps) for one in root.every()] == [True, False]
