"""Raft messages and commits share rows, and every reader still gets single entries."""

from dataclasses import replace

import orjson
import pytest

from core.journal.events import Committed, RaftMessage, RoleChanged
from core.journal.reading import Entry, after, newest, of_kinds, since
from core.kubernetes.etcd.journal_writer import JournalWriter
from core.models import Cluster, JournalEntry
from core.simulator.engine.history.clusterfile import writing
from core.simulator.engine.lifecycle import checkpoint

pytestmark = [pytest.mark.quick, pytest.mark.django_db]

APPEND = RaftMessage("MsgApp", "etcd-0", "etcd-1", 2)
ENTRIES = [
    Entry(1, 1.0, replace(APPEND, index=1)),
    Entry(2, 1.0, replace(APPEND, index=2, from_="etcd-2")),
    Entry(3, 1.0, replace(APPEND, index=3)),
    Entry(4, 1.0, RoleChanged("etcd-1", "follower", 2)),
    Entry(5, 1.0, replace(APPEND, index=4)),
    Entry(6, 2.0, replace(APPEND, index=5)),
    Entry(7, 2.0, Committed("etcd-0", 5, 2)),
    Entry(8, 2.0, Committed("etcd-1", 5, 2)),
]


def recorded() -> Cluster:
    cluster = Cluster.objects.create(name="lab", clock_base=0, clock_anchor=0)
    minutes = JournalWriter(cluster, 0.0)
    for _, minutes.time, event in ENTRIES:
        minutes.record(event)
    minutes.save()
    return cluster


def test_entries_share_a_row_until_the_kind_or_the_time_changes() -> None:
    assert list(recorded().journal.values_list("seq", flat=True)) == [3, 4, 5, 6, 8]


def test_entries_of_different_revisions_share_no_row() -> None:
    cluster = Cluster.objects.create(name="lab", clock_base=0, clock_anchor=0)
    minutes = JournalWriter(cluster, 0.0)
    for cluster.revision in (1, 1, 2):
        minutes.record(APPEND)
    assert minutes
    minutes.save()
    assert list(cluster.journal.values_list("seq", "revision")) == [(2, 1), (3, 2)]


def test_a_reader_can_begin_and_end_inside_a_row() -> None:
    pk = recorded().pk
    for seq in range(len(ENTRIES) + 1):
        assert after(pk, seq) == ENTRIES[seq:]
        assert after(pk, seq, most=2) == ENTRIES[seq : seq + 2]
    assert of_kinds(pk, 2, [Committed.kind, RaftMessage.kind]) == [ENTRIES[2], *ENTRIES[4:]]
    assert since(pk, 1.0, 2.0, [RaftMessage], 2) == ENTRIES[:2]
    assert newest(pk, [RaftMessage], 4) == [ENTRIES[5], ENTRIES[4], ENTRIES[2], ENTRIES[1]]


def test_a_cluster_file_has_one_row_for_each_entry() -> None:
    single = Cluster.objects.create(name="single", clock_base=0, clock_anchor=0)
    for seq, time, event in ENTRIES:
        JournalEntry.objects.create(
            cluster=single, seq=seq, time=time, revision=0, kind=event.kind, actor=event.who, data=event.to_wire()
        )
    packed, plain = (
        [orjson.loads(line) for line in writing.parts(checkpoint.take(one))] for one in (recorded(), single)
    )
    assert packed == plain
    assert sum(isinstance(line, list) for line in packed) == len(ENTRIES)
