"""A second web process serves a watch that began at the first."""

import pytest

from core.kubernetes.apiserver.store import earlier_changes
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube.errors import Expired
from core.models import Cluster, Revision
from core.simulator.engine.lifecycle import servers
from tests.support.builders import make_pod
from tests.support.world import World

pytestmark = pytest.mark.django_db


@pytest.fixture
def first(settings):
    """The cache of a process that saw a Pod start and end."""
    settings.WEB_PROCESSES = 2
    world = World()
    cache = WatchCache(world.cluster.pk)
    world.create("pods", make_pod().obj())
    world.run(10)
    world.api("delete", "pods", "default", "pod")
    world.run(35)
    cache.catch_up()
    servers.forget(cache.cluster_id)
    yield cache
    servers.forget(cache.cluster_id)


def changes(cache, since):
    return [event._replace(now=event.object, then=event.old) for event in cache.since(since)]


def test_both_processes_report_the_same_changes(first):
    expected = changes(first, first.loaded_at)
    assert {event.type for event in expected} == {"ADDED", "MODIFIED", "DELETED"}
    assert changes(servers.server_of(first.cluster_id).cache, first.loaded_at) == expected


@pytest.mark.parametrize("cause", ["compaction", "missing version", "size"])
def test_the_window_ends_where_it_would_be_incomplete_or_too_large(first, cause, monkeypatch):
    created = first.loaded_at + 1
    if cause == "compaction":
        Cluster.objects.filter(pk=first.cluster_id).update(compacted=created)
    elif cause == "missing version":
        Revision.objects.filter(cluster=first.cluster_id, revision=created).delete()
    else:
        monkeypatch.setattr(earlier_changes, "BYTES_MAX", 1000)
    second = servers.server_of(first.cluster_id).cache
    assert changes(second, second.window_start) == changes(first, second.window_start) != []
    with pytest.raises(Expired):
        second.since(first.loaded_at)
