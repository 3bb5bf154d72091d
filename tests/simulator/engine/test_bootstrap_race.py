"""A worker that is woken for a new cluster sees all of its first objects, or no cluster."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from django.db import connection

from core.journal import on_commit
from core.models import Cluster, ClusterObject
from core.simulator.engine.creation import clusters

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


def visible_objects():
    try:
        return ClusterObject.objects.count() if Cluster.objects.exists() else None
    finally:
        connection.close()


def test_other_processes_never_see_a_half_created_cluster_and_are_woken_for_the_whole_one():
    seen = []
    with ThreadPoolExecutor(1) as worker:
        unsubscribe = on_commit(lambda _: seen.append(worker.submit(visible_objects).result()))
        try:
            clusters.create("new")
        finally:
            unsubscribe()
    assert set(seen) - {None} == {ClusterObject.objects.count()}
    assert seen[-1] is not None
