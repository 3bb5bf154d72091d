"""What is deleted by itself, and what is not."""

from dataclasses import replace

import pytest

from core.kubernetes.etcd import changes_since
from core.kubernetes.etcd.history import range_at
from core.kubernetes.etcd.mvcc import CompactedError
from core.lib.kube.errors import Forbidden
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster, JournalEntry, Revision, limits
from core.simulator.engine.history import retention
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def event(name: str) -> dict:
    involved = {"kind": "Pod", "namespace": "default", "name": "web"}
    return {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": name, "namespace": "default"},
        "involvedObject": involved,
    }


def test_events_die_after_an_hour():
    world = World(workers=0)
    world.create("events", event("old"))
    world.run(3000)
    world.create("events", event("young"))
    world.run(1000)
    assert [item["metadata"]["name"] for item in world.all("events", "default")] == ["young"]


@pytest.mark.soak
def test_an_event_that_happens_again_lives_on():
    world = World(workers=0)
    world.create("events", event("often"))
    world.run(3000)
    world.patch("events", "default", "often", {"count": 2})
    world.run(1000)
    assert world.all("events", "default")
    world.run(3000)
    assert not world.all("events", "default")


@pytest.mark.soak
def test_an_event_that_a_client_dates_by_its_own_clock_dies_as_others_do():
    world = World(workers=0)
    world.create("events", event("ahead") | {"lastTimestamp": "2026-01-31T00:00:00Z"})
    world.run(4000)
    assert not world.all("events", "default")


def create_events(world, count):
    requests = [Request("create", "events", "default", body=event(f"e-{n:04}"), user=ADMIN) for n in range(count)]
    assert all(isinstance(answer, dict) for answer in world.host.transport.execute(requests))


def test_any_number_of_events_expires_within_a_minute_of_their_time_to_live(monkeypatch):
    monkeypatch.setattr(retention, "EVENT_TTL", 100.0)
    monkeypatch.setattr(retention, "EVENTS_AT_ONCE", 20)
    world = World(workers=0)
    create_events(world, 110)
    world.run(99)
    assert len(world.all("events", "default")) == 110
    world.run(62)
    assert not world.all("events", "default")


def test_events_never_use_up_the_limits_of_a_students_cluster(monkeypatch):
    world = World(workers=0)
    Cluster.objects.filter(pk=world.cluster.pk).update(guest=True)
    cache = world.host.server.cache
    others = sum(len(table) for resource, table in cache.objects.items() if resource != "events")
    tight = replace(limits.GUEST, objects=others + 1, stored=cache.stored + 2_000, events=20_000)
    monkeypatch.setattr(limits, "GUEST", tight)
    world.create("events", event("repeated"))
    create_events(world, 20)
    world.patch("events", "default", "repeated", {"count": 2})
    for number in range(200):
        world.create("events", event(f"later-{number:03}"))
        if len(world.all("events", "default")) == number + 2:
            break
    names = [item["metadata"]["name"] for item in world.all("events", "default")]
    assert names == [*(f"later-{each:03}" for each in range(number + 1)), "repeated"]  # the oldest writes went first
    assert 19_000 < sum(one.size for one in cache.objects["events"].values()) == cache.event_bytes <= 20_000

    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "one", "namespace": "default"}}
    world.create("configmaps", config_map)
    with pytest.raises(Forbidden, match="objects"):
        world.create("configmaps", config_map | {"metadata": {"name": "two", "namespace": "default"}})


@pytest.fixture
def written(monkeypatch):
    """A world in which an object was written sixty times, and clients may read twenty revisions."""
    monkeypatch.setattr(retention, "REVISIONS_KEPT", 20)
    monkeypatch.setattr(retention, "JOURNAL_KEPT", 5)
    world = World(workers=0)
    kept = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kept", "namespace": "default"}}
    world.create("configmaps", kept)
    for number in range(60):
        world.patch("configmaps", "default", "kept", {"data": {"n": str(number)}})
    return world


def versions(world):
    return Revision.objects.filter(cluster=world.cluster, key__endswith="/kept").count()


def test_what_clients_cannot_read_any_more_is_kept_to_look_back(written):
    written.run(retention.EVERY + 1)
    written.cluster.refresh_from_db()
    assert written.cluster.revision - written.cluster.compacted <= 20 * retention.SLACK
    assert versions(written) == 61
    with pytest.raises(CompactedError):
        range_at(written.cluster, "/registry/configmaps/", written.cluster.compacted - 1)
    assert changes_since(written.cluster.pk, 1)[0].revision == written.cluster.compacted


def test_the_past_goes_after_a_while_and_current_objects_stay(written, monkeypatch):
    monkeypatch.setattr(retention, "LOOK_BACK", 400.0)
    written.run(2 * retention.EVERY + 1)
    assert versions(written) <= 22
    assert not JournalEntry.objects.filter(cluster=written.cluster, seq=1).exists()
    assert written.get("configmaps", "default", "kept")["data"]["n"] == "59"


def test_the_past_goes_earlier_when_it_takes_too_much_room(written, monkeypatch):
    monkeypatch.setattr(retention, "BYTES_MAX", 30 * 500)
    written.run(2 * retention.EVERY + 1)
    assert versions(written) < 61
