"""The members that a process keeps between transactions are always the ones that their rows describe."""

from collections.abc import Callable
from itertools import combinations, cycle

import pytest
from django.db import connection
from django.db.transaction import atomic, set_rollback
from django.test.utils import CaptureQueriesContext

from core.journal.events import Committed, RaftMessage
from core.journal.packing import unpack
from core.kubernetes.etcd import Change, Failure, Group
from core.kubernetes.etcd.member_store import read_rows
from core.models import PARTITION, Cluster, Fault, JournalEntry
from tests.support.kubernetes.etcd.store import Store, put

pytestmark = pytest.mark.django_db(transaction=True)


def process(store: Store) -> Group:
    return Group(store.cluster.pk, lambda cluster: store.now, watched=lambda cluster: True)


def write(group: Group, key: str, expected: int | None = None) -> int:
    """Return the index of the new entry."""
    with group.transaction() as transaction:
        transaction.propose([put(key, expected=expected)])
        return transaction.log_end[1]


def play(processes: Callable[[Store], Callable[[], Group]]) -> list[object]:
    """Return the members' rows after each write, and the journal."""
    store = Store()
    next_process, leader, follower = processes(store), store.leader, store.others[0]
    faults = [("pause", follower), ("resume", follower), ("kill", leader), ("restart", leader), ("pause", leader)]
    seen: list[object] = []
    for verb, target in faults:
        for expected in (None, None, 0, None, 0, 0, None):
            store.now += 0.5
            write(next_process(), "key", expected)
            seen.append([row[1:] for row in read_rows(store.cluster.pk)])
        store.fault(verb, target)
    seen += store.cluster.journal.values_list("seq", "time", "kind", "data")
    store.cluster.delete()
    return seen


def test_it_makes_no_difference_which_process_writes() -> None:
    always_new = play(lambda store: lambda: process(store))
    assert play(lambda store: cycle([process(store)]).__next__) == always_new
    assert play(lambda store: cycle([process(store), process(store)]).__next__) == always_new


def test_a_write_takes_six_statements_if_no_other_process_wrote(store: Store) -> None:
    store.write("a")
    with CaptureQueriesContext(connection) as captured:
        store.write("b")
    statements = [query["sql"] for query in captured if "core_" in query["sql"]]
    assert len(statements) == 6
    assert not any("FROM core_etcdmember" in sql for sql in statements)


def test_an_entry_without_a_revision_is_noticed(store: Store) -> None:
    index = write(store.group, "a")
    with Group(store.cluster.pk, lambda cluster: store.now).transaction() as transaction:
        assert transaction.propose([put("a", expected=0)]) == [Failure.COMPARE]
    assert write(store.group, "b") == index + 2


def test_a_transaction_that_fails_leaves_nothing_behind(store: Store) -> None:
    def fail() -> None:
        with store.group.transaction() as transaction:
            transaction.propose([put("b")])
            raise LookupError

    index = write(store.group, "a")
    with pytest.raises(LookupError):
        fail()
    assert write(store.group, "c") == index + 1


def test_an_outer_rollback_is_noticed_although_the_revision_returns(store: Store) -> None:
    index = write(store.group, "a")
    with atomic():
        store.write("b")
        set_rollback(True)
    with Group(store.cluster.pk, lambda cluster: store.now).transaction() as transaction:
        outcomes = transaction.propose([put("a", expected=0), put("c")])
    assert isinstance(outcomes[1], Change)
    assert write(store.group, "d") == index + 3


def test_a_fault_that_the_last_transaction_stored_unsettles_the_next(store: Store) -> None:
    with store.group.transaction() as transaction:
        for one, other in combinations(transaction.members, 2):
            Fault.objects.create(
                cluster=store.cluster, kind=PARTITION, target=one.name, peer=other.name, since=store.now
            )
        transaction.cluster.topology += 1
        Cluster.objects.update(topology=transaction.cluster.topology)
    with store.group.transaction() as transaction:
        assert not transaction._was_settled


@pytest.mark.parametrize("kind", [RaftMessage, Committed])
def test_packed_events_have_the_form_of_their_class(store: Store, kind: type[RaftMessage | Committed]) -> None:
    write(process(store), "a")
    rows = JournalEntry.objects.filter(kind=kind.kind).values_list("seq", "time", "kind", "data")
    stored = [data for *_, data in unpack(rows)]
    assert stored
    assert stored == [kind.from_wire(data).to_wire() for data in stored]
