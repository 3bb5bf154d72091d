"""Entries come back as what was recorded; what cannot is left out."""

import pytest

from core.journal.events import RequestAnswered, RoleChanged
from core.journal.reading import Entry, after, newest
from core.models import Cluster, JournalEntry

pytestmark = [pytest.mark.quick, pytest.mark.django_db]


@pytest.fixture
def cluster() -> Cluster:
    cluster = Cluster.objects.create(name="lab", clock_base=0, clock_anchor=0)
    rows = [
        ("raft.role", {"member": "etcd-0", "role": "candidate", "term": 2}),
        ("raft.role", {"member": "etcd-0", "role": "leader", "term": 2}),
        ("packet", {"source": "a kind that was"}),
        ("request", {"verb": "get", "resource": "a request of before it named its author"}),
    ]
    for seq, (kind, data) in enumerate(rows, 1):
        JournalEntry.objects.create(cluster=cluster, seq=seq, time=seq, revision=1, kind=kind, data=data)
    return cluster


def test_what_another_version_told_otherwise_is_left_out(cluster: Cluster) -> None:
    assert after(cluster.pk, 0) == [
        Entry(1, 1.0, RoleChanged("etcd-0", "candidate", 2)),
        Entry(2, 2.0, RoleChanged("etcd-0", "leader", 2)),
    ]
    assert newest(cluster.pk, [RequestAnswered], 10) == []


def test_the_newest_are_found_by_what_they_say(cluster: Cluster) -> None:
    assert [entry.seq for entry in newest(cluster.pk, [RoleChanged], 10)] == [2, 1]
    assert [entry.seq for entry in newest(cluster.pk, [RoleChanged], 10, role="candidate")] == [1]
    assert newest(cluster.pk, [RoleChanged], 10, since=3.0) == []
