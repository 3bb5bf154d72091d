"""A cluster where nobody is takes nothing of the machine, and is found as it was left."""

import time
from io import StringIO

import pytest
from django.core.management import call_command
from django.db import connection
from django.test.utils import CaptureQueriesContext

from core.journal.events import ClockSet
from core.journal.reading import newest
from core.lib.instance.environment import seconds_of
from core.models import ChaosExperiment, Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation import clusters
from core.simulator.engine.injection import chaos
from core.simulator.engine.lifecycle import checkpoint, servers, suspension
from core.simulator.engine.loop import control
from core.simulator.faults.experiments import text_of
from core.simulator.processes import tasks

pytestmark = pytest.mark.django_db(transaction=True)
HOUR = 3600.0


@pytest.fixture
def cluster(monkeypatch):
    for module, name in ((servers, "_servers"), (control, "_steppers")):
        monkeypatch.setattr(module, name, {})
    tasks.drivers.clear()
    made = clusters.create("mine", members=1, workers=0, profile="instant", seed=1)
    Cluster.objects.filter(pk=made.pk).update(guest=True)
    made.refresh_from_db()
    yield made
    tasks.drivers.clear()


def left_alone(cluster, seconds):
    """Nobody was there for so long."""
    wall = time.time() - seconds
    Cluster.objects.filter(pk=cluster.pk).update(clock_anchor=wall, touched=wall)
    suspension.suspend_idle()
    cluster.refresh_from_db()
    return cluster


def now(cluster):
    return WallClock().now(cluster)


def test_a_web_process_defers_the_write_unless_the_cluster_is_nearly_idle(cluster, monkeypatch):
    monkeypatch.setattr(suspension.peers, "instance", "web")
    before = left_alone(cluster, 60).touched
    servers.server_by_name("mine")
    assert Cluster.read(cluster.pk).touched == before
    suspension.store_activity()
    assert Cluster.read(cluster.pk).touched > before
    before = left_alone(cluster, suspension.GUESTS_SLEEP - 60).touched
    servers.server_by_name("mine")
    assert Cluster.read(cluster.pk).touched > before


def test_status_waits_for_no_write_unless_the_cluster_is_nearly_idle(cluster):
    left_alone(cluster, 60)
    with CaptureQueriesContext(connection) as queries:
        call_command("status", "mine", stdout=StringIO())
    assert {query["sql"].split()[0] for query in queries} == {"SELECT"}
    before = left_alone(cluster, suspension.GUESTS_SLEEP - 60).touched
    call_command("status", "mine", stdout=StringIO())
    assert Cluster.read(cluster.pk).touched > before


def test_guest_that_nobody_visits_sleeps_and_its_time_stands(cluster):
    assert left_alone(cluster, suspension.GUESTS_SLEEP - 5).asleep is None
    asleep = left_alone(cluster, suspension.GUESTS_SLEEP + 5)
    then = now(asleep)
    Cluster.objects.filter(pk=cluster.pk).update(clock_anchor=time.time() - HOUR, asleep=time.time() - HOUR)
    asleep.refresh_from_db()
    assert now(asleep) == then
    servers.server_by_name("mine")  # kubectl, a page, a socket
    asleep.refresh_from_db()
    assert asleep.asleep is None
    assert now(asleep) == pytest.approx(then, abs=5)
    assert [entry.event.asleep for entry in newest(cluster.pk, [ClockSet], 2)] == [False, True]


def test_other_clusters_sleep_only_where_the_setting_says_so(cluster, settings):
    Cluster.objects.filter(pk=cluster.pk).update(guest=False)
    assert left_alone(cluster, 24 * HOUR).asleep is None
    settings.SLEEP_AFTER = HOUR
    assert left_alone(cluster, 2 * HOUR).asleep is not None


def test_setting_is_minutes(monkeypatch):
    assert seconds_of("CLUSTER_VIZ_SLEEP", "minutes") == float("inf")
    monkeypatch.setenv("CLUSTER_VIZ_SLEEP", "30")
    assert seconds_of("CLUSTER_VIZ_SLEEP", "minutes") == 1800
    monkeypatch.setenv("CLUSTER_VIZ_SLEEP", "soon")
    with pytest.raises(SystemExit, match="'soon' is not a positive number of minutes"):
        seconds_of("CLUSTER_VIZ_SLEEP", "minutes")


def test_whoever_is_there_keeps_it_awake(cluster):
    Cluster.objects.filter(pk=cluster.pk).update(clock_anchor=0.0)
    suspension.keep_awake(cluster.pk)
    suspension.suspend_idle()
    cluster.refresh_from_db()
    assert cluster.asleep is None


def test_nobody_has_a_sleeping_cluster_in_memory(cluster):
    servers.server_of(cluster.pk)
    tasks.driver_of(cluster.pk)
    suspension.suspend(cluster)
    assert cluster.pk not in servers._servers
    assert tasks.driver_of(cluster.pk) is None  # it is woken once more, and lets go
    assert not tasks.drivers


def test_paused_cluster_is_still_paused_when_it_wakes(cluster):
    control.pause(cluster)
    suspension.suspend(cluster)
    suspension.touch(cluster)
    assert (cluster.paused, cluster.asleep) == (True, None)


def test_chaos_programme_waits_with_its_cluster(cluster):
    chaos.start(cluster, text_of("rolling-members"))
    due = ChaosExperiment.objects.get().agenda
    suspension.suspend(cluster)
    suspension.touch(cluster)
    assert ChaosExperiment.objects.get().agenda == due


def test_copy_of_a_sleeping_cluster_is_awake(cluster):
    suspension.suspend(cluster)
    assert checkpoint.put(checkpoint.take(cluster), "copy").asleep is None


def test_a_closed_lid_costs_a_cluster_fifteen_seconds_at_most(cluster):
    assert cluster.virtual_time(time.time() + HOUR) - now(cluster) <= 15


def test_a_command_puts_it_to_sleep_and_the_list_says_so(cluster):
    said = StringIO()
    call_command("cluster", "sleep", "mine", stdout=said)
    call_command("cluster", "list", stdout=said)
    assert "cluster mine suspended until its next request" in said.getvalue()
    assert said.getvalue().rstrip().endswith("\tasleep")
    call_command("cluster", "speed", "mine", "2", stdout=said)  # who does something with it is there
    cluster.refresh_from_db()
    assert cluster.asleep is None
