"""An instructor adds a fault to all teams of a live drill."""

import re

import orjson
import pytest

from core.journal.events import Intervened
from core.journal.reading import newest
from core.models import Fault, TimedFault
from core.simulator.engine.injection import timed_faults
from core.simulator.engine.lifecycle.servers import server_of
from core.teaching.classes.live_drills import lifecycle
from core.teaching.classes.live_drills.faults import added_faults, announced
from core.teaching.drills.session import DrillSession
from core.teaching.runs.result import lab_of
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.reader import FeedReader
from tests.support.soak import sweep
from tests.support.teaching.classroom.live import LiveRoom
from tests.support.teaching.classroom.live_clusters import LiveClusters
from tests.support.teaching.classroom.live_set_ups import set_ups  # noqa: F401

pytestmark = pytest.mark.django_db(transaction=True)

KILL, PARTITION = "kill node/worker-3", "partition node/worker-3"
DELAY, LOAD = "delay service/router", "load service/router 1500"


@pytest.fixture
def room():
    return LiveRoom(students=2, team_size=1)


@pytest.fixture
def clusters(room):
    running = LiveClusters(room)
    yield running
    running.close()


def add(room, fault, duration=60, **more):
    response = room.teacher.post(f"{room.base}live/faults/add", {"fault": fault, "duration": duration, **more})
    room.live.refresh_from_db()
    return room.teacher.get(response.url).text


def status(room):
    return " ".join(room.teacher.get(f"{room.base}live/faults/status").text.split())


def fault_times(room, team):
    entries = newest(room.cluster(team).pk, [Intervened], 20, since=room.live.began + 0.001)
    return [(entry.event.verb, round(entry.time - room.live.began, 2)) for entry in reversed(entries)]


def pages_of(room, team):
    """Return what a member of the team and the projector can read."""
    cluster = room.cluster(team)
    base = f"/clusters/{cluster.name}"
    paths = ("lab/step", "snapshot.json", "timeline.json", "text/", "inspect/node/worker-3", "application.json")
    api = (f"/api/clusters/{cluster.name}/{path}" for path in ("faults", "status"))
    responses = {url: room.students[team].get(url) for url in (*(f"{base}/{path}" for path in paths), *api)}
    responses["room"] = room.teacher.get(f"{room.base}room/")
    assert {url: each.status_code for url, each in responses.items() if each.status_code != 200} == {}
    feed = FeedReader(server_of(cluster.pk)).catch_up(Position(cluster.revision, 0))
    return {url: each.text for url, each in responses.items()} | {"feed": orjson.dumps(feed, default=list).decode()}


def test_the_list_has_the_targets_that_affect_users_first(room):
    values = re.findall(r'<option value="([a-z][^"]+ [^"]+)"', room.teacher.get(f"{room.base}live/faults/form").text)
    assert values[0] == KILL
    assert values[3] == PARTITION
    assert values[6:] == [DELAY, "delay service/catalog", "load service/router 300", LOAD]


def test_a_fault_starts_and_ends_at_one_cluster_time_although_the_clocks_differ(room, clusters):
    clusters.run_to(4)
    clusters.run_to(9.5, teams=[1])
    add(room, KILL)
    assert "Scheduled." in status(room)
    assert announced(room.live, room.live.began + 12) == []
    clusters.run_to(20)
    assert "Active in 3 clusters." in status(room)
    assert "<li>node/worker-3 was killed</li>" in pages_of(room, 2)[f"/clusters/{room.cluster(2).name}/lab/step"]
    assert [fault.title for fault in announced(room.live, room.live.began + 13)] == ["Kill the node worker-3"]
    clusters.run_to(75)
    assert [fault_times(room, team) for team in range(3)] == [[("kill", 13), ("restart", 73)]] * 3
    assert "Ended in 3 clusters." in status(room)


@pytest.mark.soak
def test_a_fault_that_is_added_during_a_pause_waits_for_the_clock(room, clusters):
    lifecycle.pause(room.live)
    add(room, DELAY)
    assert fault_times(room, 1) == []
    lifecycle.resume(room.live)
    clusters.run_to(10)
    assert fault_times(room, 0) == fault_times(room, 1) == [("delay", added_faults(room.live)[0].seconds)]


def test_a_crash_between_two_clusters_leaves_no_team_with_the_fault(room, monkeypatch):
    schedule = timed_faults.schedule

    def crash_at_the_second(fault, now):
        if TimedFault.objects.exists():
            raise SystemError
        schedule(fault, now)

    monkeypatch.setattr(timed_faults, "schedule", crash_at_the_second)
    with pytest.raises(SystemError):
        add(room, KILL)
    room.live.refresh_from_db()
    assert (added_faults(room.live), TimedFault.objects.count()) == ([], 0)


@pytest.mark.soak
def test_a_driver_that_starts_later_finds_the_fault(room):
    add(room, KILL)
    clusters = LiveClusters(room)
    clusters.run_to(30, teams=[1])
    clusters.close()
    assert fault_times(room, 1) == [("kill", added_faults(room.live)[0].seconds)]


def test_the_console_names_a_team_that_lacks_the_target(room, clusters):
    clusters.kubectl(2, "delete service router")
    add(room, LOAD)
    clusters.run_to(5)
    assert "Active in 2 clusters." in status(room)
    assert "Skipped Team 2: the target does not exist." in status(room)


def test_a_fault_does_not_move_to_a_teams_service_of_the_same_name(room, clusters):
    clusters.kubectl(2, "create service clusterip router --tcp=80 --namespace=default")
    clusters.kubectl(2, "delete service router")
    add(room, DELAY)
    clusters.run_to(5)
    assert "Skipped Team 2: the target does not exist." in status(room)


def test_load_ends_although_the_team_has_deleted_its_service(room, clusters):
    add(room, LOAD)
    clusters.run_to(5, teams=[1])
    clusters.kubectl(1, "delete service router")
    clusters.run_to(65, teams=[1])
    assert list(Fault.open(room.cluster(1).pk)) == []


@pytest.mark.soak
def test_faults_can_overlap_unless_they_are_the_same(room, clusters):
    add(room, PARTITION)
    assert "“Partition the node worker-3” has not ended yet" in add(room, "partition node/worker-1")
    add(room, DELAY, 120)
    assert "has not ended yet" in add(room, DELAY)
    clusters.run_to(65, teams=[1])
    assert [fault.kind for fault in Fault.open(room.cluster(1).pk)] == ["delay"]
    add(room, PARTITION)
    assert [fault.verb for fault in added_faults(room.live)] == ["partition", "delay", "partition"]


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"fault": "terminate node/worker-1"}, "choose a fault from the list"),
        ({"fault": "kill scheduler"}, "choose a fault from the list"),
        ({"fault": "load service/router"}, "choose a fault from the list"),
        ({"fault": KILL, "duration": ""}, "choose a duration from the list"),
        ({"fault": KILL, "duration": "99999"}, "choose a duration from the list"),
    ],
)
def test_bad_input_adds_nothing(room, fields, message):
    assert message in add(room, **fields)
    assert not TimedFault.objects.exists()


def test_a_fault_that_has_not_started_by_the_end_is_not_part_of_the_debrief(room, clusters):
    add(room, KILL)
    lifecycle.end(room.live)
    assert "only while a drill is running or paused" in add(room, DELAY)
    assert added_faults(room.live) == []


def test_hidden_faults_appear_on_no_page(room, clusters):
    words = re.compile(
        r'was killed|was restarted|partitioned|reconnected|delay of|simulated traffic|is_hidden|"stopped"'
    )

    def mentions():
        return {url: words.findall(text) for url, text in pages_of(room, 1).items()}

    before = mentions()
    for fault in (KILL, "partition node/worker-1", DELAY, LOAD):
        add(room, fault, is_hidden="on")
    for seconds in (58, 70):
        clusters.run_to(seconds)
        assert mentions() == before
        assert "teacher-faults" not in "".join(pages_of(room, 1).values())
        assert "Kill the node" not in pages_of(room, 1)["room"]
        if seconds == 58:
            assert "NotReady" in clusters.clusters[1].shell("kubectl get node worker-3").output
    assert len(fault_times(room, 1)) > 8
    assert announced(room.live, room.live.began + 70) == []


@pytest.mark.parametrize("fault", sweep([KILL, PARTITION, DELAY, LOAD], [KILL]))
def test_each_fault_fails_requests_of_a_repaired_cluster(room, clusters, fault):
    clusters.repair(1)
    clusters.run_to(80, teams=[1])
    before = clusters.journal_failures(1)
    clusters.run_to(90, teams=[1])
    assert clusters.journal_failures(1) == before
    add(room, fault)
    clusters.run_to(120, teams=[1])
    assert clusters.journal_failures(1) > before + 200


@pytest.mark.parametrize(("is_repaired", "stage"), [(True, ""), (False, "now")])
def test_the_check_judges_the_ticket_although_the_team_has_cordoned_the_dead_node(room, clusters, is_repaired, stage):
    if is_repaired:
        clusters.repair(1)
    clusters.run_to(80, teams=[1])
    add(room, KILL, 600, is_hidden="on")
    clusters.run_to(140, teams=[1])
    clusters.kubectl(1, "cordon worker-3")
    clusters.kubectl(1, "taint node worker-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute")
    clusters.kubectl(1, "scale deployment router --replicas=4")
    run = room.cluster(1).run
    assert DrillSession(run, lab_of(run)).evaluate(clusters.clusters[1].state()).stage == stage


def test_a_hidden_fault_leaves_no_event_about_the_components_of_a_kubeadm_node():
    room = LiveRoom("backend-not-found", students=1)
    clusters, seq = LiveClusters(room), room.cluster(1).journal_seq
    add(room, "kill node/worker-1", is_hidden="on")
    add(room, "partition node/worker-2", is_hidden="on")
    clusters.run_to(100, teams=[1])
    clusters.close()
    timeline = room.students[1].get(f"/clusters/{room.cluster(1).name}/timeline.json").json()
    assert ("restart", added_faults(room.live)[0].seconds + 60) in fault_times(room, 1)
    assert [mark["say"] for mark in timeline["journal"] if mark["s"] > seq] == []
