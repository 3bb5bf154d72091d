"""The board against real clusters: what counts as failed, and how a series is continued."""

from contextlib import ExitStack

import pytest

from core.journal.events import RequestsCounted
from core.models import Cluster, JournalEntry, LabRun, Team
from core.teaching.classes.live_drills.board import Status, reading, store_series
from core.teaching.classes.live_drills.board.series import Series
from core.teaching.drills.steps import Repair
from tests.support.teaching.classroom.live import OUTAGE, LiveRoom
from tests.support.teaching.classroom.live_clusters import LiveClusters

pytestmark = pytest.mark.django_db(transaction=True)

ANNOTATE = "annotate service router --overwrite cluster-viz.dev/users"
RATE = 30  # requests a second in OUTAGE


@pytest.fixture
def start():
    with ExitStack() as stack:

        def start(exercise=OUTAGE, teams=1):
            clusters = LiveClusters(LiveRoom(exercise, students=teams, team_size=1))
            stack.callback(clusters.close)
            return clusters

        yield start


def pass_check(clusters, team):
    run = LabRun.objects.get(cluster=clusters.room.cluster(team))
    run.steps[Repair.kind] |= {"tries": 2, "passed": clusters.clusters[team].now()}
    run.save()


def test_a_repair_restores_the_service_and_the_totals_are_those_of_the_journal(start):
    clusters = start(teams=2)
    clusters.run_to(20)
    clusters.repair(1)
    for seconds in range(33, 160, 13):
        clusters.run_to(seconds)
        board = clusters.board()
    repaired, idle = board.rows
    assert (repaired.status, idle.status) == (Status.RESTORED, Status.FAILING)
    assert (repaired.changes, idle.changes) == ([20], [])
    assert idle.status_text == "All fail"
    for row in board.all_rows:
        assert row.failed == pytest.approx(clusters.journal_failures(row.team.number), abs=2 * RATE)
    assert repaired.failed < idle.failed / 1.5
    assert 20 < repaired.restored <= 120

    pass_check(clusters, 1)
    pass_check(clusters, 2)
    assert [row.status for row in clusters.board().rows] == [Status.LASTING, Status.FAILING]


def test_a_team_gains_nothing_by_changing_the_users(start):
    changes = [
        "delete service router",
        f"{ANNOTATE}-",
        f"{ANNOTATE}=1",
        f"{ANNOTATE}='30 /healthz'",
        f"{ANNOTATE}='30 /; 900 /healthz'",
        f"{ANNOTATE}='300 /'",
    ]
    clusters = start(teams=len(changes))
    clusters.run_to(30)
    for team, change in enumerate(changes, 1):
        clusters.kubectl(team, change)
    clusters.run_to(90)
    board = clusters.board()
    assert [row.status_text for row in board.rows] == ["All fail"] * len(changes)
    assert [row.failed for row in board.rows] == pytest.approx([board.doing_nothing.failed] * len(changes), abs=RATE)
    assert board.doing_nothing.failed > 50 * RATE


def test_the_requests_of_a_teams_own_clients_and_services_do_not_count(start):
    clusters = start(teams=2)
    clusters.kubectl(1, "run client --image=busybox -- sh -c 'while true; do wget -qO- router; sleep 1; done'")
    clusters.kubectl(1, "create service clusterip own --tcp=80")
    clusters.kubectl(1, "annotate service own cluster-viz.dev/users=500")
    clusters.run_to(90)
    busy, idle = clusters.board().rows
    assert clusters.journal_failures(1) > 2 * clusters.journal_failures(2)
    assert busy.failed == pytest.approx(idle.failed, abs=2 * RATE)


def test_totals_are_compared_at_the_slowest_clock(start):
    clusters = start(teams=2)
    clusters.run_to(45)
    clusters.run_to(120, teams=[0, 1])
    board = clusters.board()
    assert board.seconds == pytest.approx(45)
    assert [row.failed for row in board.rows] == pytest.approx([board.doing_nothing.failed] * 2, abs=2 * RATE)
    assert board.doing_nothing.failed < 45 * RATE


@pytest.mark.soak
def test_the_board_goes_on_after_the_cluster_of_one_team_is_deleted(start):
    clusters = start(teams=2)
    clusters.run_to(15)
    clusters.board()
    Team.objects.filter(number=2).update(cluster=None)
    clusters.run_to(60, teams=[0, 1])
    board = clusters.board()
    assert board.seconds == pytest.approx(60)
    assert board.rows[0].failed > 20 * RATE


@pytest.mark.soak
def test_late_counts_are_not_missing(start):
    clusters = start()
    clusters.repair(1)
    clusters.run_to(140)
    before = clusters.board().rows[0]
    clusters.run_to(155, teams=[0])
    late = clusters.room.cluster(1)
    Cluster.objects.filter(pk=late.pk).update(clock_base=late.clock_base + 15)
    after = clusters.board().rows[0]
    assert (after.status, after.failed) == (Status.RESTORED, before.failed)


def test_a_slow_process_neither_counts_twice_nor_replaces_a_newer_series(start):
    clusters = start()
    clusters.run_to(20)
    clusters.board()
    team = Team.objects.get(number=1)
    outdated = Series(**team.series)
    clusters.run_to(60)
    expected = clusters.board().rows[0].failed
    reading._store(team, outdated, is_final=False)
    assert Team.objects.get(number=1).series["clock"] == pytest.approx(60)

    Team.objects.filter(pk=team.pk).update(series=team.series)  # as if the server was killed before it stored more
    assert clusters.board().rows[0].failed == expected
    Team.objects.update(series={})  # as if the board was never open
    assert clusters.board().rows[0].failed == expected


def test_the_board_keeps_what_it_has_read_after_the_clusters_are_gone(start):
    clusters = start()
    clusters.run_to(40)
    clusters.board()
    clusters.kubectl(1, "label service router seen=yes")
    clusters.run_to(47)
    pass_check(clusters, 1)
    store_series(clusters.live)
    before = clusters.board()
    Team.objects.update(cluster=None)
    assert clusters.board() == before
    assert (before.rows[0].changes, before.rows[0].checks) == ([40], 2)


def test_counts_that_the_journal_has_deleted_count_for_no_team(start):
    clusters = start(teams=2)
    clusters.repair(1)
    clusters.repair(2)
    clusters.run_to(120)
    before = clusters.board().rows[0].failed
    clusters.run_to(500)
    counts = JournalEntry.objects.filter(cluster=clusters.room.cluster(1), kind=RequestsCounted.kind)
    counts.filter(time__lt=clusters.live.began + 400).delete()
    board = clusters.board()
    assert board.rows[0].failed == before
    assert board.rows[0].status == Status.RESTORED
    assert 120 * RATE < board.doing_nothing.failed < 250 * RATE


@pytest.mark.soak
def test_a_drill_that_has_no_failures_yet_is_not_restored(start):
    clusters = start("restarts-at-busy-times")
    clusters.run_to(60)
    assert clusters.board().rows[0].status == Status.HEALTHY
    pass_check(clusters, 1)
    assert clusters.board().rows[0].status_text == "Repaired at 1:00"


@pytest.mark.soak
def test_the_writes_of_an_exercises_own_workload_are_no_changes(start):
    clusters = start("sessions-no-longer-start")
    clusters.run_to(15)
    assert clusters.board().rows[0].changes == []


def test_a_drill_without_users_shows_progress(start):
    clusters = start("service-unreachable", teams=2)
    clusters.run_to(15)
    clusters.repair(1)
    clusters.run_to(70)
    pass_check(clusters, 1)
    board = clusters.board()
    assert not board.has_users
    assert [(row.status_text, row.checks, row.changes) for row in board.all_rows] == [
        ("Repaired at 1:10", 2, [15]),
        ("Working", 0, []),
    ]
