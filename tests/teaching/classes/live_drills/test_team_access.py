"""What a team and the staff can do in a team's cluster, beyond the routes in `test_every_route.py`."""

import asyncio
from dataclasses import replace

import pytest
from asgiref.sync import sync_to_async
from channels.testing import WebsocketCommunicator
from django.contrib.auth import get_user

from core.analysis.readmodel.secrecy import EXPLANATIONS, INTERNALS, UNTIL_DEBRIEF
from core.journal.actors import TEACHER, author
from core.kubernetes.apiserver.access import command_tokens
from core.kubernetes.apiserver.http import router
from core.kubernetes.apiserver.http.incoming import Incoming
from core.lib.kube.requests import User
from core.linux.kernel.inodes import FILE, Inode
from core.models import ArchivedRun, Exam, LabRun, StoredKit, Team, limits
from core.models.cluster_ownership import UNCLAIMED, ownership_named, ownership_of
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import forks
from core.simulator.jobs.requesters import requester_of
from core.teaching.classes.enrollment import roster
from core.teaching.classes.live_drills import lifecycle, teams
from core.teaching.drills.session import DrillSession
from core.teaching.drills.verdict import Verdict
from core.teaching.exercise_format.answer_types import BadAnswer
from core.teaching.runs.attempts import attempts_of
from core.teaching.runs.policy import policy_of_cluster
from core.teaching.runs.result import lab_of
from core.teaching.scripts.virtual_cluster import state_of
from core.terminal.kits import attachment
from core.terminal.workstation import task_files
from core.terminal.workstation.home import HomeDirectory, home_of_student, home_of_user
from core.web.common.access.visitor import Visitor
from core.web.common.guards import paused_input
from core.web.dashboard import socket_guard
from core.web.dashboard.routing import websocket_application
from tests.support.teaching.classroom.live_visitors import VisitedRoom
from tests.support.teaching.classroom.staff import shared
from tests.support.terminal.workstation.sockets import connected, output

__all__ = ["shared"]

pytestmark = pytest.mark.django_db(transaction=True)

CONFIGMAPS = "/api/v1/namespaces/default/configmaps"


@pytest.fixture
def room():
    return VisitedRoom()


def session_of(cluster):
    run = LabRun.objects.get(cluster=cluster)
    return DrillSession(run, lab_of(run))


def response_to(kubectl):
    """Return the status and the message of a read. A new application has cached nothing."""
    reply = kubectl.request("GET", CONFIGMAPS)
    return reply.code, reply.json.get("message", "")


def test_the_lookup_finds_the_team_and_refuses_once_it_is_gone(room):
    cluster = room.cluster(1)
    fork = forks.fork(cluster, "copy", by="teacher")
    ownership = ownership_of(cluster.pk)
    assert (ownership.course, ownership.live_drill, ownership.team.number) == (room.course, room.live, 1)
    assert ownership_named(cluster.name) == ownership
    assert (author(cluster, "student"), author(cluster, "grace")) == ("student", TEACHER)
    assert requester_of(cluster).is_limited
    assert requester_of(cluster) != requester_of(room.cluster(2))
    opens_fork = {who for who, browser in room.browsers.items() if browser.get("/clusters/copy/").status_code == 200}
    assert opens_fork == {"instructor", "assistant"}
    assert author(fork, "grace") == "grace"

    page = room.page()
    Team.objects.update(cluster=None)
    assert ownership_of(cluster.pk) == UNCLAIMED
    assert [who for who, browser in room.browsers.items() if browser.get(page).status_code == 200] == []
    assert cluster not in Visitor(get_user(room.teacher)).clusters()
    assert policy_of_cluster(cluster).is_closed(WallClock().wall())
    room.course.forks.clear()
    assert ownership_of(fork.pk) is None, "like an imported file, it is a guest without a run"


def test_a_passed_check_reveals_nothing_and_is_no_progress(room, settings):
    cluster = room.cluster(1)
    session = session_of(cluster)
    session.store(Verdict(), state_of(cluster), counts=True)
    assert session.result.is_repaired
    for action in (session.open_debrief, session.abandon_repair, session.start_over, lambda: session.diagnose("0 x")):
        with pytest.raises(BadAnswer):
            action()
    assert LabRun.objects.get(cluster=cluster).fog == {EXPLANATIONS: UNTIL_DEBRIEF, INTERNALS: UNTIL_DEBRIEF}
    assert room.students[1].post(room.page("lab/do/hint")).status_code == 302
    assert session_of(cluster).result.hints == 1
    assert room.students[1].get(f"/api/clusters/{cluster.name}").json()["seed"] is None

    lifecycle.end(room.live)
    assert room.students[1].post(room.page("lab/do/debrief")).status_code == 400, "the room votes on the cause first"
    assert [*attempts_of(Visitor()), *attempts_of(Visitor(enrollment=room.enrollment(1)))] == []
    clusters.delete(cluster)
    assert not ArchivedRun.objects.exists()


def test_each_teammate_has_a_page_rate_of_their_own(room, monkeypatch):
    monkeypatch.setattr(limits, "GUEST", replace(limits.GUEST, requests=0.001, burst=2))
    path = room.page("kubeconfig")
    assert [room.students[number].get(path).status_code for number in (1, 1, 1, 2)] == [200, 200, 429, 200]


def test_the_api_port_is_held_in_a_pause_and_closed_at_the_end(room):
    lifecycle.pause(room.live)
    assert response_to(room.kubectl()) == (403, router.LIVE_DRILL_PAUSED)
    assert response_to(room.kubectl(is_instructor=True))[0] == 200
    lifecycle.resume(room.live)
    assert response_to(room.kubectl())[0] == 200
    lifecycle.end(room.live)
    assert response_to(room.kubectl()) == (403, router.LIVE_DRILL_ENDED)
    staff = room.kubectl(is_instructor=True)
    assert response_to(staff)[0] == 200
    assert staff.request("POST", CONFIGMAPS, {"metadata": {"name": "late"}}).code == 403


def test_an_exam_closes_the_cluster_to_one_member_and_to_every_kubeconfig(room):
    assignment = room.course.assignments.create(kind="exam", lab="cka")
    work = assignment.students.create(enrollment=room.enrollment(2))
    Exam.objects.create(name="cka", seed=1, student=work, started=0, deadline=2**40)
    assert [room.students[number].get(room.page("lab/")).status_code for number in (1, 2)] == [200, 403]
    assert room.sockets("teammate") == set()
    assert response_to(room.kubectl()) == (403, router.TEAMMATE_IN_EXAM)
    assert response_to(room.kubectl(2))[0] == 200
    student = User("student", ("system:masters",))
    with command_tokens.issue(room.cluster(1).pk, student, WallClock().wall(), is_instructor=False) as token:
        assert response_to(room.kubectl(token=token))[0] == 200


def move(room):
    teams.move(room.live.members.get(enrollment=room.enrollment(2)), room.cluster(2).team)


def remove(room):
    roster.forget(room.enrollment(2))


def reset_word(room):
    room.course.enrollments.update(is_on_roster=True)
    roster.reset_word(room.enrollment(2))


@pytest.mark.parametrize("leave", [move, remove, reset_word])
def test_leaving_ends_the_kubeconfigs_and_streams_of_that_team(room, leave):
    old, other = room.kubectl(), room.kubectl(2)
    watch = Incoming("GET", CONFIGMAPS.encode(), b"", [], student_cluster=room.cluster(1).pk)
    room.live.members.get(enrollment=room.enrollment(2)).save()
    assert not old.application.router.must_end(watch)
    leave(room)
    assert response_to(room.kubectl(token=old.token))[0] == 401
    assert old.application.router.must_end(watch)
    assert (response_to(other)[0], response_to(room.kubectl())[0]) == (200, 200)


def test_each_member_gets_the_files_once_and_the_kit(room, monkeypatch):
    for run in LabRun.objects.all():
        run.steps["ticket"]["files"] = task_files.encode_files({"/app.yaml": Inode(FILE, "broken")})
        run.save()
    room.join(4)
    homes = {number: home_of_student(room.enrollment(number)) for number in (1, 2, 4)}
    homes["instructor"] = home_of_user(get_user(room.teacher))

    def open_terminal(who, team):
        task_files.attach_home(room.cluster(team), homes[who])
        home = HomeDirectory(homes[who])
        home.reload()
        return home

    own = HomeDirectory(homes[1])
    own.reload()
    own.add({"/app.yaml": Inode(FILE, "homework")})
    own.save()
    assert "/app.yaml" not in open_terminal("instructor", 1).files()
    assert [open_terminal(*each).files()["/app.yaml"].data for each in ((1, 1), (2, 1), (4, 2))] == ["broken"] * 3
    assert open_terminal(1, 1).files()["/backup-1/app.yaml"].data == "homework"
    assert [room.cluster(team).run.steps["ticket"]["backups"] for team in (1, 2)] == [["/backup-1/app.yaml"], []]
    home = open_terminal(2, 1)
    home.add({"/app.yaml": Inode(FILE, "repaired", mtime=5)})
    home.save()
    assert task_files.learner_files(room.cluster(1).run)["/app.yaml"].data == "repaired"
    move(room)
    assert open_terminal(2, 2).files()["/app.yaml"].data == "repaired"

    attachment.attach_to_class(room.course, StoredKit.objects.create(pk="abc", created=0, used=0).pk)
    monkeypatch.setattr(attachment, "find", lambda digest: digest)
    assert attachment.current_kit(room.cluster(1)) == "abc"


async def closing_code(socket):
    async with asyncio.timeout(30):
        while (message := await socket.receive_output(30))["type"] != "websocket.close":
            pass
    return message["code"]


async def test_terminals_follow_the_pause_a_change_of_team_and_the_end(room, monkeypatch):
    monkeypatch.setattr(paused_input, "RECHECK_SECONDS", 0)
    monkeypatch.setattr(socket_guard, "RECHECK_SECONDS", 600)  # so that only an announcement triggers a check
    name = (await sync_to_async(room.cluster)(1)).name
    echo = {"t": "run", "line": "echo $NOTE", "draft": ""}
    async with (
        connected(name, "terminal", room.students[1]) as first,
        connected(name, "terminal", room.students[2]) as second,
    ):
        assert "student" in await output(first, "NOTE=kept; touch mine; kubectl auth whoami")
        assert "mine" not in await output(second, "ls")
        await sync_to_async(move)(room)
        await second.send_json_to(echo)
        assert await closing_code(second) == socket_guard.FORBIDDEN
        assert "Active" in await output(first, "kubectl get namespace default")

        monkeypatch.setattr(paused_input, "RECHECK_SECONDS", 0.05)
        await sync_to_async(lifecycle.pause)(room.live)
        await first.send_json_to(echo)
        assert await first.receive_nothing(0.5)
        await sync_to_async(lifecycle.resume)(room.live)
        assert (await first.receive_json_from(30))["text"].strip() == "kept"
        assert (await first.receive_json_from(30))["t"] == "done"

        await sync_to_async(lifecycle.end)(room.live)
        await first.send_json_to(echo)
        assert await closing_code(first) == socket_guard.LIVE_DRILL_ENDED
    again = WebsocketCommunicator(
        socket_guard.guarded(websocket_application), first.scope["path"], first.scope["headers"]
    )
    assert (await again.connect(30))[0]
    assert await closing_code(again) == socket_guard.LIVE_DRILL_ENDED


async def test_a_script_waits_during_a_pause(room, monkeypatch):
    monkeypatch.setattr(
        socket_guard, "is_in_paused_live_drill", lambda name: False
    )  # the script began before the pause
    name = (await sync_to_async(room.cluster)(1)).name
    async with connected(name, "terminal", room.students[1]) as socket:
        await sync_to_async(lifecycle.pause)(room.live)
        await socket.send_json_to({"t": "run", "line": "kubectl get namespace default", "draft": ""})
        assert "waits until your instructor resumes" in (await socket.receive_json_from(30))["text"]
        await sync_to_async(lifecycle.resume)(room.live)
        assert "NAME" in (await socket.receive_json_from(30))["text"]
