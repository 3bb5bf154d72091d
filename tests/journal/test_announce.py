"""What a commit announces."""

from types import SimpleNamespace
from typing import Any

import pytest

from core.journal import Announcement, announce, announce_end, on_announcement, on_commit
from core.models import Cluster

pytestmark = pytest.mark.quick


def transaction(*keys: str) -> Any:
    cluster = Cluster(pk=7, revision=12, journal_seq=34)
    return SimpleNamespace(cluster=cluster, changes=[SimpleNamespace(key=key) for key in keys])


def test_a_transaction_announces_what_it_changed_by_the_names_that_watches_have() -> None:
    heard: list[Announcement] = []
    unlisten = on_announcement(heard.append)
    announce(
        transaction("/registry/minions/worker-1", "/registry/services/specs/default/web", "/registry/pods/default/a")
    )
    unlisten()
    assert heard == [Announcement(7, 12, 34, frozenset({"nodes", "services", "pods"}))]


def test_the_end_of_a_cluster_is_told_to_other_processes_too() -> None:
    heard: list[Announcement] = []
    unlisten = on_commit(heard.append)
    announce_end(7)
    unlisten()
    assert [said.is_deletion for said in heard] == [True]
