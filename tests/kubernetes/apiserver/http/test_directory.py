"""An expired entry is renewed with one query, unless a change was not announced."""

import pytest
from django.db.models import F

from core.kubernetes.apiserver.http import directory
from core.kubernetes.apiserver.http.directory import Directory
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.errors import NotFound
from core.models import Cluster, EtcdMember, State

pytestmark = pytest.mark.quick


@pytest.fixture
def expired(cluster, clock, monkeypatch):
    monkeypatch.setattr(directory, "REMEMBERED", -1.0)
    monkeypatch.setattr(directory, "LOOKUP_EVERY", 3600.0)
    found = Directory(lambda name: ApiServer(Cluster.named(name).pk, clock.now))
    assert found.find("test").is_whole
    return found


def test_an_unchanged_cluster_costs_one_query(expired, django_assert_num_queries):
    Cluster.objects.update(guest=True)
    with django_assert_num_queries(1):
        assert expired.find("test").cluster.guest


def test_a_new_topology_is_looked_up_in_full(expired):
    EtcdMember.objects.update(state=State.STOPPED)
    Cluster.objects.update(topology=F("topology") + 1)
    assert not expired.find("test").is_whole


def test_a_deleted_cluster_is_not_found(expired):
    Cluster.objects.all().delete()
    with pytest.raises(NotFound):
        expired.find("test")
