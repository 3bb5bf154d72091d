"""A rollout on the scripted clock stays within its number of SQL statements."""

import pytest
from django.db import transaction

from bench.database_meter import DatabaseMeter
from bench.scripted_class import measure
from core.models import Cluster

pytestmark = pytest.mark.django_db(transaction=True)

STATEMENTS_MAX = 175


@pytest.mark.soak
def test_a_rollout_stays_within_its_statements():
    figures = measure(rounds=3)
    assert figures["rollout_revisions"] == pytest.approx(200, abs=10)
    assert figures["rollout_statements"] <= STATEMENTS_MAX


def test_the_meter_counts_the_write_lock_only_for_writes():
    meter = DatabaseMeter()
    with meter.measuring():
        Cluster.objects.count()
        assert (meter.statements, meter.commits, meter.locked_seconds) == (1, 0, 0)
        Cluster.objects.update(paused=True)
        assert (meter.statements, meter.commits) == (2, 1)
        with transaction.atomic():
            Cluster.objects.update(paused=True)
            Cluster.objects.update(paused=False)
        assert (meter.statements, meter.commits) == (5, 2)
