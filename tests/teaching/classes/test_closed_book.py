"""A class exam closes the student's other work while it runs, and no longer."""

import asyncio
import re

import pytest
from asgiref.sync import sync_to_async
from channels.testing import WebsocketCommunicator
from django.contrib.auth.models import AnonymousUser
from django.test import Client
from django.urls import reverse

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http import application
from core.models import Assignment, Cluster, Course, Exam
from core.models.running_exams import is_closed_by_exam
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.student_work import runs
from core.teaching.drills import jobs
from core.teaching.drills.verdict import Verdict
from core.teaching.runs.activities import assign_cluster
from core.teaching.topics.topics import subjects_of
from core.terminal.workstation.home import home_of_student
from core.web.common.guards import paused_input, rate_limits
from core.web.common.guards.closed_book import CLOSED
from core.web.common.guards.middleware import visitor_with
from core.web.dashboard import socket_guard
from core.web.dashboard.routing import SOCKETS, websocket_application
from tests.support.kubernetes.apiserver.http.fixtures import WALL, threads
from tests.support.simulator.engine.streams.api import PODS, WebSocket, api, live
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.exam_tasks import TASK, choose
from tests.support.teaching.classroom.people import allow_embedding, student_in
from tests.support.teaching.classroom.staff import shared
from tests.support.teaching.labs.drills.exams import outcomes
from tests.support.terminal.workstation.sockets import connected, output
from tests.support.web.dashboard.routes.decisions import Site
from tests.support.web.dashboard.routes.policies import HTTP_ROUTES
from tests.support.world import World

__all__ = ["api", "live", "shared", "threads"]

pytestmark = pytest.mark.django_db(transaction=True)

EXEC = "box/exec?command=cat&stdin=true&stdout=true"
OPEN_ROUTES = {
    *("login", "logout", "admin-login", "join", "join-class", "campus-enter", "oidc-login", "oidc-callback"),
    *("lti-login", "lti-launch", "lti-keys", "home", "my-labs", "ballot", "word", "trouble", "job-position"),
    *("manual", "manual-page", "glossary", "api-docs", "api-openapi", "check", "kinds", "schema"),
    *("live-invitation", "live-team", "watching-status", "watching-notice", "wait-for-approval"),
}


def start_exam(enrollment):
    work = enrollment.course.assignments.create(kind="exam", lab="cka").students.create(enrollment=enrollment)
    return Exam.objects.create(name="cka", seed=1, student=work, started=0, deadline=2**40)


class Term(Assigned):
    """Ada has an exam to start, and homework in the cluster `test`."""

    def __init__(self):
        super().__init__("exam/cka")
        self.course = Course.objects.get()
        self.ada, self.cluster = self.course.enrollments.get(), World(workers=0).cluster
        self.homework = assignments.add(self.course, "cluster", "managed", assignments.Schedule())
        assign_cluster(runs.work_in(self.homework, self.ada), self.cluster)

    def is_closed(self):
        is_closed = is_closed_by_exam(self.cluster.pk, WallClock().wall())
        assert self.browser.get("/api/clusters/test").status_code == (403 if is_closed else 200)
        return is_closed


@pytest.fixture
def term():
    return Term()


@pytest.fixture
def running(term, monkeypatch, wall_clock):
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    choose(term, TASK, minutes="10")
    assert not term.is_closed()
    term.exam_page = term.open()
    assert term.is_closed()
    return term


@pytest.fixture
def quick_checks(monkeypatch):
    monkeypatch.setattr(socket_guard, "RECHECK_SECONDS", -1)
    monkeypatch.setattr(socket_guard, "WAIT_SECONDS", 0.05)
    monkeypatch.setattr(paused_input, "RECHECK_SECONDS", 0.05)
    monkeypatch.setattr(application, "EXAM_CHECK_SECONDS", 0.05)


def test_every_other_route_explains_and_links_to_the_exam(settings, monkeypatch):
    allow_embedding(settings)
    monkeypatch.setattr(rate_limits.rates, "allow", lambda *_: True)
    site = Site()
    exam, browser, paths = start_exam(site.student.enrollment), site.browsers["student"], site.http_paths()
    for name in {route.name for route in HTTP_ROUTES} - OPEN_ROUTES:
        for response in (browser.get(paths[name]), browser.post(paths[name])):
            assert response.status_code == 403, name
            assert CLOSED in response.text.lower(), name
            assert f"/exams/{exam.pk}/" in response.text, name
    assert [decision for _, _, decision in site.ask_sockets("student")] == ["denied"] * len(SOCKETS)


def test_the_exam_works_in_a_second_browser_and_staff_keep_their_access(running):
    running.browser = Client()
    running.browser.post("/join/", {"code": running.course.code, "name": "Ada", "word": running.ada.word})
    assert running.is_closed()
    assert running.open() == running.exam_page
    assert running.browser.post(f"{running.exam_page}tasks/1", follow=True).status_code == 200
    assert not is_closed_by_exam(Cluster.objects.get(name__contains="task").pk, WallClock().wall())
    assert running.teacher.get("/clusters/test/").status_code == 200
    assert running.browser.get("/me/?as=json").status_code == 403
    assert "cannot be saved" not in running.browser.get("/me/").text
    assert running.browser.post("/me/", {"deed": "leave"}).url == "/"


def test_the_timer_alone_opens_the_work_and_extra_time_counts(running, wall_clock):
    running.change("time", minutes="5")
    Exam.objects.update(heartbeat=None)
    wall_clock.advance(14 * 60)
    assert running.is_closed()
    wall_clock.advance(3 * 60)
    assert not running.is_closed()
    assert Exam.objects.get().ended is None


def test_the_work_opens_before_grading_and_closes_on_reopening(running):
    running.browser.post(f"{running.exam_page}end")
    assert not running.is_closed()
    outcomes()
    running.change("reopen", minutes="5", note="power cut")
    assert running.is_closed()
    assignments.delete(Assignment.objects.get(kind="exam"))
    assert not running.is_closed()


def test_a_pause_keeps_the_work_closed_until_the_class_ends(running, wall_clock):
    Exam.objects.update(is_paused=True, heartbeat=WallClock().wall())
    wall_clock.advance(3600)
    assert running.is_closed()
    courses.close(running.course)
    assert not running.is_closed()


@pytest.mark.soak
def test_an_open_book_exam_leaves_the_lessons_open(running):
    subject = next(each for each in subjects_of("why-three") if each.lab == "why-three")
    lesson = f"/learn/steps/why-three/{subject.step}/"
    running.configure("open-book", is_open_book="on")
    assert (running.is_closed(), running.browser.get(lesson).status_code) == (False, 200)
    running.configure("open-book")
    assert running.is_closed()
    running.number = running.homework.pk
    assert "an exam can be open-book" in running.configure("open-book")


def test_the_history_has_each_change_of_the_rule_once(term):
    for value in ("", "on", "on", ""):
        page = term.configure("open-book", is_open_book=value)
    changes = Assignment.objects.get(kind="exam").changes.order_by("pk")
    assert [each.action for each in changes] == ["open-book", "closed"]
    assert "Closed-book exam" in page


def test_only_the_same_person_is_affected_also_in_another_class(term):
    start_exam(term.course.enrollments.create(name="Bob"))
    elsewhere = courses.create().enrollments.create(name="Ada")
    start_exam(elsewhere)
    assert not term.is_closed()
    home_of_student(term.ada)
    home_of_student(elsewhere, [term.ada])
    assert term.is_closed()


def test_joining_another_class_starts_no_cluster(term):
    start_exam(term.ada)
    lab = assignments.add(courses.create(), "lab", "why-three", assignments.Schedule())
    assert term.browser.post("/join/", {"code": lab.code, "name": "Eve"}).status_code == 403
    assert Cluster.objects.count() == 1


def test_two_running_exams_do_not_close_each_other(term):
    for exam in [start_exam(term.ada), start_exam(term.ada)]:
        assert term.browser.get(f"/exams/{exam.pk}/timer").status_code == 200


def test_a_visitor_outside_classes_costs_no_query(django_assert_num_queries):
    with django_assert_num_queries(0):
        visitor_with({}, AnonymousUser(), "test").rights("test")


def test_the_form_marks_homework(term):
    assignments.add(term.course, "drill", TASK, assignments.Schedule())
    assignments.add(courses.create(), "drill", "service-unreachable", assignments.Schedule())
    (marked,) = (each for each in re.findall("<label>.*?</label>", choose(term), re.S) if "Homework in" in each)
    assert f'"{TASK}"' in marked


async def test_an_open_terminal_waits_and_keeps_its_shell(term, quick_checks):
    async with connected("test", "terminal", term.browser) as socket:
        await output(socket, "NOTE=kept")
        exam = await sync_to_async(start_exam)(term.ada)
        await socket.send_json_to({"t": "run", "line": "echo $NOTE", "draft": ""})
        assert await socket.receive_nothing(0.5)
        await exam.adelete()
        assert (await socket.receive_json_from(30))["text"].strip() == "kept"


def feed_of(term, since="0.0", origin=b"http://localhost"):
    cookies = "; ".join(f"{name}={each.value}" for name, each in term.browser.cookies.items())
    headers = [(b"host", b"localhost"), (b"origin", origin), (b"cookie", cookies.encode())]
    return WebsocketCommunicator(
        socket_guard.guarded(websocket_application), f"/ws/clusters/test/?since={since}", headers
    )


async def test_a_feed_that_reconnects_gets_only_the_notice(term):
    exam = await sync_to_async(start_exam)(term.ada)
    feed = feed_of(term)
    assert (await feed.connect(30))[0]
    assert await feed.receive_json_from(30) == {"t": "shut", "exam": f"/exams/{exam.pk}/"}
    assert (await feed.receive_output(30))["code"] == socket_guard.FORBIDDEN
    assert not (await feed_of(term, origin=b"http://other.example").connect(30))[0]


async def test_an_open_feed_closes_and_names_the_exam(term, quick_checks):
    snapshot = await sync_to_async(term.browser.get)(reverse("snapshot", args=["test"]))
    since = ".".join(map(str, snapshot.json()["at"]))
    feed = feed_of(term, since)
    assert (await feed.connect(30))[0]
    exam = await sync_to_async(start_exam)(term.ada)
    async with asyncio.timeout(30):
        while (message := await feed.receive_json_from(30))["t"] != "shut":
            pass
    assert message["exam"] == f"/exams/{exam.pk}/"
    assert (await feed.receive_output(30))["code"] == socket_guard.FORBIDDEN
    await feed.disconnect()


async def test_the_exams_terminal_cannot_use_the_token_of_other_work(running):
    token = await sync_to_async(issue_token)(running.cluster, "admin", ["system:masters"], WallClock().wall())
    task = await Cluster.objects.aget(name__contains="task")
    async with connected(task.name, "terminal", running.browser) as socket:
        assert "Active" in await output(socket, "kubectl get namespace default")
        assert "logged in" in await output(socket, f"kubectl get namespace default --token={token}")


@pytest.fixture
def owner(live):
    work = student_in(live.cluster, "Ada")
    assign_cluster(work, live.cluster)
    return work.enrollment


async def watch_pods(api, token):
    """Return the status of a watch, and the task that serves it."""
    sent, received = asyncio.Queue(), asyncio.Queue()
    sent.put_nowait({"type": "http.request"})
    scope = {"type": "http", "method": "GET", "path": api.base + PODS, "query_string": b"watch=true"}
    scope["headers"] = [(b"authorization", f"Bearer {token}".encode())]
    task = asyncio.create_task(api.application(scope, sent.get, received.put))
    return (await received.get())["status"], task


async def test_a_kubeconfig_and_its_streams_stop_during_the_exam(live, owner, api, quick_checks):
    staff_token = await sync_to_async(issue_token)(live.cluster, "admin", ["system:masters"], WALL, is_instructor=True)
    (status, watch), (_, staff_watch) = await watch_pods(api, api.token), await watch_pods(api, staff_token)
    async with WebSocket(api, EXEC, "v5.channel.k8s.io") as shell:
        assert (status, shell.first["type"]) == (200, "websocket.accept")
        assert not (await asyncio.wait([watch, shell.task], timeout=0.2))[0]
        exam = await sync_to_async(start_exam)(owner)
        await asyncio.wait_for(asyncio.gather(watch, shell.task), 30)
    async with WebSocket(api, EXEC, "v5.channel.k8s.io") as shell:
        assert CLOSED in (await shell.refusal())[1]
    assert (await watch_pods(api, api.token))[0] == 403
    assert not (await asyncio.wait([staff_watch], timeout=0.2))[0]
    await exam.adelete()
    status, watch = await watch_pods(api, api.token)
    assert status == 200
    for task in (watch, staff_watch):
        task.cancel()
    await asyncio.wait([watch, staff_watch])


@pytest.mark.soak
def test_the_list_of_assignments_offers_only_what_opens(running):
    def offered():
        return set(map(int, re.findall(r"/me/assignments/(\d+)/", running.browser.get("/me/labs/").text)))

    assert offered() == {running.number}
    Assignment.objects.filter(kind="exam").update(is_open_book=True)
    assert offered() == {running.number, running.homework.pk}
