"""The migrations merge what a release stored for two worker roles, and give every running clock a limit."""

import lzma
import sqlite3
import time
from contextlib import closing

import pytest

from core.models import Cluster, JournalEntry, RoleState
from tests.support.upgrade.clusters import FIXTURES

pytestmark = pytest.mark.usefixtures("migrated_database")


def stored(release: str, query: str) -> list[tuple]:
    with closing(sqlite3.connect(":memory:")) as database:
        database.executescript(lzma.decompress((FIXTURES / f"{release}.sql.xz").read_bytes()).decode())
        return database.execute(query).fetchall()


@pytest.mark.parametrize("release", ["6d0b96d3", "7cd8a73a"])
def test_a_cluster_has_one_state_that_is_due_as_soon_as_either_role_was(release: str) -> None:
    query = "SELECT cluster_id, min(due_at), min(seen_revision), max(epoch), count(*) FROM core_rolestate GROUP BY 1"
    before = stored(release, query)
    assert 2 in {count for *_, count in before}
    after = RoleState.objects.order_by("cluster_id").values_list("cluster_id", "due_at", "seen_revision", "epoch")
    assert list(after) == [row[:-1] for row in before]


@pytest.mark.parametrize("release", ["7cd8a73a"])
def test_a_clock_keeps_its_limit(release: str) -> None:
    query = "SELECT id, min(control_plane_until, nodes_until) FROM core_cluster WHERE nodes_until IS NOT NULL"
    limits = dict(stored(release, query))
    assert limits
    assert dict(Cluster.objects.filter(pk__in=limits).values_list("pk", "worker_until")) == limits


@pytest.mark.parametrize("release", ["6d0b96d3"])
def test_downtime_passes_in_no_cluster_whose_clock_had_no_limit(release: str) -> None:
    running = Cluster.objects.filter(paused=False, asleep=None)
    assert running
    for cluster in running:
        last_entry = JournalEntry.objects.filter(cluster=cluster).latest("seq")
        assert last_entry.time <= cluster.virtual_time(time.time() + 10**9) < last_entry.time + 60
