"""A cluster that is left running stops growing. `make bench NAME=week` measures the same with the real retention."""

import pytest

from core.models import Fault, JournalEntry, Revision
from core.simulator.engine.history import checkpoints, retention
from core.simulator.engine.history.past import earliest, position_at, status_then
from core.simulator.faults import act
from tests.support.long_running import long_running_world, row_counts
from tests.support.world import World

pytestmark = pytest.mark.django_db

PERIOD = 300  # seconds; every timer of the cluster repeats within it, also the longest back-off of the crashing Pod


@pytest.fixture(autouse=True)
def short_retention(monkeypatch):
    for name, value in {"EVENT_TTL": 60, "LOOK_BACK": 60, "EVERY": 60, "REVISIONS_KEPT": 20, "ROUTINE_KEPT": 5}.items():
        monkeypatch.setattr(retention, name, value)


def test_no_table_grows_once_its_retention_is_reached(monkeypatch):
    monkeypatch.setattr(checkpoints, "EVERY", 1e9)  # they have a limit in bytes
    world = long_running_world("* * * * *", request_every=20)
    world.run(3 * PERIOD + 30)
    before, revision = row_counts(), world.host.cluster.revision
    world.run(2 * PERIOD)
    assert world.host.cluster.revision > revision + 300
    grown = {table: count - before.get(table, 0) for table, count in row_counts().items()}
    assert {table: rows for table, rows in grown.items() if rows > 0 and table != "LogChunk"} == {}  # logs rotate later


def test_ended_faults_and_elections_are_deleted_with_their_part_of_the_timeline():
    world = World(workers=1)

    def inject(verb, target, peer=""):
        act(world.cluster, verb, target, peer, now=world.clock.now)
        world.run(5)

    inject("partition", "etcd-0", "etcd-1")
    inject("heal", "etcd-0", "etcd-1")
    inject("partition", "etcd-0", "etcd-2")
    faults, empty_entries = Fault.objects.values_list("peer", "healed"), Revision.objects.filter(key="")
    assert len(faults.all()) == 2
    assert empty_entries.exists()
    world.run(600)
    assert list(faults.all()) == [("etcd-2", None)]
    assert not empty_entries.exists()
    assert JournalEntry.objects.filter(kind="fault").count() == 3
    world.cluster.refresh_from_db()
    assert len(status_then(world.cluster, position_at(world.cluster, earliest(world.cluster)))["faults"]) == 1
