"""The consoles name the incident that matters most to a cluster's users."""

import pytest

from core.journal.actors import STUDENT, TEACHER
from core.simulator.faults import act
from core.teaching.classes.console import cluster_health
from tests.support.analysis.why.outlook import web_cluster
from tests.support.web.dashboard.recorded_site import in_virtual_time

pytestmark = pytest.mark.django_db(transaction=True)


def test_failing_requests_come_before_a_students_harmless_incident():
    world = web_cluster()
    act(world.cluster, "kill", "scheduler", by=STUDENT, now=world.clock.now)
    act(world.cluster, "fail-http", "service/default/web", "100%", by=TEACHER, now=world.clock.now)
    world.run(12)
    cluster_health._result_of.cache_clear()
    with in_virtual_time(world):
        cluster_health.examine_oldest([world.cluster.pk], now=0)
    health = cluster_health.health_of(world.cluster.pk)
    cluster_health._result_of.cache_clear()
    assert health == ("Service default/web: 100 % of requests fail (caused by an instructor)", 100)
