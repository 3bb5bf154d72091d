"""SQLite's log is long only while students' clusters run, or with many nodes."""

import threading

import pytest
from django.db import connection

from core.models import Cluster, Component, write_ahead_log
from core.models.store import store

pytestmark = pytest.mark.quick


@pytest.mark.django_db
@pytest.mark.parametrize(("running", "nodes", "mib"), [(0, 3, 2), (3, 0, 5), (40, 0, 32), (0, 100, 5)])
def test_the_log_grows_with_the_class(monkeypatch, running, nodes, mib):
    monkeypatch.setattr(write_ahead_log, "_thread", threading.local())
    for number in range(40):
        asleep = None if number < running else 1
        cluster = Cluster.objects.create(name=f"c{number}", guest=True, asleep=asleep, clock_base=0, clock_anchor=0)
    for number in range(nodes):
        Component.objects.bulk_create(Component.on_node(cluster, f"worker-{number}", 0))
    with store.transaction(cluster.pk), connection.cursor() as cursor:
        assert cursor.execute("PRAGMA page_size").fetchone() == (1024,)
        assert cursor.execute("PRAGMA wal_autocheckpoint").fetchone() == (mib * 1024,)
