"""*Be the control plane* as a live exercise, from the form to the download."""

import csv
import json
import re

import pytest
from django.urls import reverse

from core.lib.chaos_mesh.kinds import RESOURCES
from core.lib.instance.paths import STATIC
from core.models import ArchivedRun, AssignmentWork, ChallengeRun, Cluster, ClusterObject, LiveDrill
from core.simulator.engine.injection import chaos
from core.simulator.jobs.protocol import JobFailed
from core.teaching.challenges.counts import Counts
from core.teaching.classes.console import cluster_health
from core.teaching.classes.faults.choices import FaultChoice
from core.teaching.classes.live_drills import lifecycle, upkeep
from core.teaching.classes.live_drills.board import read_board
from core.teaching.classes.live_drills.debrief.steps import steps_of
from core.teaching.classes.live_drills.faults.scheduling import add_fault
from core.teaching.classes.live_drills.lookup import clusters_of
from core.teaching.scripts import jobs
from core.web.common.errors import BadRequest
from tests.support.lib.chaos_mesh.objects import delay
from tests.support.soak import in_soak
from tests.support.teaching.classroom.live_challenge import CHALLENGE, HTMX, ChallengeRoom

pytestmark = pytest.mark.django_db(transaction=True)
State = LiveDrill.State


@pytest.fixture
def room():
    """Student 1 has the ReplicaSets and the endpoints, and student 2 the scheduler and the nodes."""
    return ChallengeRoom(students=2)


def words(response):
    assert response.status_code == 200
    return " ".join(re.sub(r"<[^>]+>", " ", response.text).split())


def card(room, student, role):
    return room.students[student].get(reverse("part", args=[room.cluster(1).name]), {"name": f"by-hand/{role}"}).text


def first_action(html, verb):
    return re.search(rf'data-action="({verb} [^"]+)"', html)[1]


def times(room):
    return {cluster.clock_base - room.live.began for cluster in clusters_of(room.live)}


def test_the_form_offers_it_and_a_failed_simulation_changes_nothing(monkeypatch):
    room = ChallengeRoom(students=0, is_started=False)
    lifecycle.cancel(room.live)
    assert f'value="challenge/{CHALLENGE}"' in room.teacher.get("/live-drills/new").text
    fields = {"team_size": "2", "course": room.course.code}
    assert room.teacher.post("/live-drills/new", fields | {"exercise": "challenge/none"}).status_code == 400
    room.teacher.post("/live-drills/new", fields | {"exercise": f"challenge/{CHALLENGE}"})
    room.live = room.course.live_drills.get(kind="challenge", exercise=CHALLENGE)
    room.join(1)

    def fail(*arguments):
        raise JobFailed("no memory")

    monkeypatch.setattr(jobs, "call", fail)
    with pytest.raises(BadRequest, match="could not start: no memory"):
        lifecycle.start(room.live)
    assert (room.live.state, Cluster.objects.count()) == (State.WAITING, 0)


@pytest.mark.soak
def test_all_teams_wait_in_one_state_until_the_instructor_starts_the_clock(room):
    lifecycle.start(room.live)  # a double click
    upkeep.sync_all()
    runs = ChallengeRun.objects.values_list("seed", "began", "experiment")
    assert (len(runs), len(set(runs)), times(room)) == (2, 1, {0})
    assert all(cluster.paused for cluster in clusters_of(room.live))
    page = room.students[2].get(f"/me/live/{room.course.code}/", follow=True)
    assert "ReplicaSet controller: Student 1" in words(page)
    assert "Scheduler: You" in words(page)
    assert 'name="do"' not in page.text
    assert "Start the clock" in words(room.teacher.get(room.base, follow=True))
    assert "Kubernetes" in words(room.teacher.get(reverse("room-view", args=[room.course.code])))
    with pytest.raises(BadRequest, match="cannot add a fault to a challenge"):
        add_fault(room.live, FaultChoice("kill", "node/worker-1"), 30, is_hidden=False)

    lifecycle.resume(room.live)
    room.run(3)
    lifecycle.pause(room.live)
    assert all(cluster.paused for cluster in clusters_of(room.live))
    lifecycle.resume(room.live)
    assert {(each.paused, each.clock_stop) for each in clusters_of(room.live)} == {(False, room.live.began + 180)}
    cluster_health.examine_oldest([room.cluster(1).pk], now=1e12)
    assert cluster_health.health_of(room.cluster(1).pk) == ("", 0)


def test_a_student_does_only_the_own_roles(room):
    lifecycle.resume(room.live)
    room.run(30)
    own, other = card(room, 1, "replicaset"), card(room, 2, "replicaset")
    create = first_action(own, "create-pod")
    assert "hand-back" not in own
    assert "ReplicaSet controller: Student 1" in other
    assert "data-action" not in other
    advice = room.students[1].get(room.page("by-hand/advice"), {"role": "replicaset"})
    assert first_action(advice.text, "create-pod") == create

    refused = room.act(2, create)
    assert (refused.status_code, "a job of Student 1" in refused.text) == (409, True)
    assert room.students[2].post(room.page("by-hand/"), {"action": create}).status_code == 409
    assert room.act(1, create).status_code < 300
    assert room.act(2, first_action(card(room, 2, "scheduler"), "bind")).status_code < 300

    text_view = room.students[2].get(room.page("by-hand/")).text
    assert (text_view.count("/role"), "hand-back" in text_view) == (2, False)
    lifecycle.pause(room.live)
    assert room.take_over(2, "kubelet").status_code == 400
    assert [room.take_over(2, "replicaset").status_code for _ in range(2)] == [204, 204]
    assert room.roles() == {1: ["endpoint-slice"], 2: ["node", "replicaset", "scheduler"]}
    assert room.act(2, create).status_code == 409
    lifecycle.resume(room.live)
    assert (room.act(1, create).status_code, room.act(2, create).status_code < 300) == (409, True)


def test_a_student_controls_neither_the_clock_nor_the_faults(room):
    lifecycle.resume(room.live)
    actions = ("start", "pause", "resume", "explore", "same-seed", "new-seed")
    requests = [
        *(("challenge/do", {"do": action, "role": "node"}) for action in actions),
        ("do/hand-back", {}),
        ("by-hand/", {"hand-back": "all"}),
        ("by-hand/", {"hand-back": "replicaset"}),
        ("do/fault", {"verb": "hand-back", "target": "scheduler"}),
        ("do/fault", {"verb": "kill", "target": "node/worker-1"}),
        ("do/clock/pause", {}),
    ]
    journal = room.cluster(1).journal_seq
    for path, fields in requests:
        assert room.students[1].post(room.page(path), fields, headers=HTMX).status_code == 409, (path, fields)
    assert room.cluster(1).journal_seq == journal
    assert 'name="do"' not in room.students[1].get(room.page("challenge/panel")).text


def test_a_team_cannot_start_a_chaos_experiment(room):
    def apply(text):
        return room.students[1].post(room.page("do/apply"), {"text": text}, headers=HTMX)

    lifecycle.resume(room.live)
    assert apply((STATIC / "addons/chaos-mesh.yaml").read_text()).status_code < 300
    room.run(2)
    response = apply(json.dumps(delay()))
    assert not ClusterObject.objects.filter(resource=RESOURCES["NetworkChaos"]).exists()
    assert "cannot start a chaos experiment in a live drill" in response.text


def show(room, step, shown):
    address = reverse("live-debrief-step", args=[room.course.code, room.live.pk])
    room.teacher.post(address, {"step": step, "shown": shown})
    return words(room.teacher.get(reverse("room-view", args=[room.course.code])))


def download(room, form):
    return room.teacher.get(reverse("live-drill-download", args=[room.course.code, room.live.pk, form]))


def test_it_ends_by_itself_and_the_debrief_compares_the_teams_with_kubernetes(room):
    lifecycle.resume(room.live)
    room.run(30)
    room.act(1, first_action(card(room, 1, "replicaset"), "create-pod"))
    early = read_board(room.live)
    assert [row.name for row in early.all_rows] == ["Team 1", "Kubernetes", "Doing nothing"]
    assert [event.verb for event in early.events] == ["load", "kill", "scale"]
    assert max(early.kubernetes.counted, *early.kubernetes.changes) <= 30

    room.run(200, teams=[1])
    assert (room.live.state, room.cluster(1).paused) == (State.RUNNING, True)
    room.run(200, teams=[0])
    assert (room.live.state, room.live.seconds, times(room)) == (State.DEBRIEF, 180, {180})
    board = read_board(room.live)
    stored = sum(Counts(room.cluster(1).challenge_run.kubernetes).failed)
    assert board.kubernetes.failed == pytest.approx(stored, rel=0.05)
    assert board.doing_nothing.failed > 2 * stored
    assert "Kubernetes lost fewer requests" in words(room.students[1].get(room.page("challenge/")))
    assert room.take_over(1, "node").status_code == 409

    assert [step.key for step in steps_of(room.live, None)] == ["board", "events", "overview-1", "team-1", "kubernetes"]
    assert "lost power" in show(room, "events", "board")
    assert "Check passed" not in show(room, "overview-1", "events")
    team = show(room, "team-1", "overview-1")
    assert "0:30 Created Pod web-" in team
    assert "not comparable" not in team
    assert show(room, "kubernetes", "team-1").count("acted at") == 4

    lifecycle.finish(room.live)
    assert not AssignmentWork.objects.exists()
    assert not ArchivedRun.objects.exists()
    clusters_of(room.live).delete()
    file = words(download(room, "html"))
    assert all(text in file for text in ("lost power", "What Kubernetes did", "Created Pod web-"))
    assert "Student 1" not in file
    rows = list(csv.DictReader(download(room, "csv").text.lstrip("\ufeff").splitlines()))
    assert [row["team"] for row in rows] == ["Team 1", "Kubernetes", "Doing nothing"]


@pytest.mark.parametrize("seconds", [5, in_soak(30)], ids=["before the first event", "after it"])
def test_an_early_end_keeps_later_events_secret_and_reports_other_changes(room, seconds):
    lifecycle.resume(room.live)
    room.run(seconds)
    manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: extra}}"
    assert room.students[1].post(room.page("do/apply"), {"text": manifest}, headers=HTMX).status_code < 300
    room.run(1)
    lifecycle.end(room.live)
    file = words(download(room, "html"))
    assert "lost power" not in file
    assert "Node lifecycle controller did not act" in file
    assert "not comparable" in file


@pytest.mark.parametrize("avoids_events", [False, True])
def test_a_team_that_avoids_an_event_is_not_comparable(room, avoids_events):
    lifecycle.resume(room.live)
    room.run(5)
    if avoids_events:
        chaos.stop(room.cluster(1))
    room.run(55)
    lifecycle.end(room.live)
    assert ("not comparable" in words(download(room, "html"))) == avoids_events


@pytest.mark.soak
def test_it_can_end_before_the_clock_has_run(room):
    lifecycle.end(room.live)
    assert "Scheduler did not act" in words(download(room, "html"))
    assert "starts the clock" not in words(room.students[1].get(room.page("challenge/")))
