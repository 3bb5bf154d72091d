"""The feed tells a lab page which parts to request again. The tests run the watcher's rounds themselves."""

import asyncio
from contextlib import asynccontextmanager
from math import inf

import pytest
from asgiref.sync import sync_to_async
from channels.testing import WebsocketCommunicator
from django.contrib.sessions.models import Session
from django.db import transaction

from core.models import Assignment, AssignmentWork, Cluster, Course, Enrollment, Exam, LabRun, changes
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.room import own_polls
from core.teaching.classes.student_work.notices import watcher
from core.teaching.classes.student_work.notices.versions import PageKey, read_versions
from core.teaching.exams import timing
from core.web.common import trouble
from core.web.dashboard import socket_guard
from core.web.dashboard.routing import websocket_application
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.staff import shared
from tests.support.web.dashboard.sockets import HEADERS, told

__all__ = ["shared"]

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.usefixtures("shared")]


@pytest.fixture
def work(monkeypatch):
    monkeypatch.setattr(watcher, "_repeat", lambda *_: asyncio.sleep(0))
    monkeypatch.setattr(watcher, "COMPARE_SECONDS", inf)
    monkeypatch.setattr(socket_guard, "RECHECK_SECONDS", 3600)
    assigned = Assigned("lab/why-three")
    assigned.path = assigned.open()
    return assigned


@asynccontextmanager
async def feed(work, query="&notices=1"):
    cluster = await Cluster.objects.aget(student__isnull=False)
    path = f"/ws/clusters/{cluster.name}/?since={cluster.revision}.{cluster.journal_seq}{query}"
    cookies = "; ".join(f"{name}={each.value}" for name, each in work.browser.cookies.items())
    headers = [*HEADERS, (b"cookie", cookies.encode())]
    socket = WebsocketCommunicator(socket_guard.guarded(websocket_application), path, headers)
    await socket.connect(30)
    try:
        await send(socket, "ignored")
        yield socket
    finally:
        await socket.disconnect(timeout=30)


async def send(socket, text):
    """The consumer takes a message only after it has handled the one before."""
    for each in (text, "ignored"):
        await socket.send_to(each)
    while not socket.input_queue.empty():
        await asyncio.sleep(0.01)


async def notices(socket, run_round=watcher.Watcher.compare):
    (running,) = watcher._watchers.values()
    await run_round(running)
    await asyncio.sleep(watcher.SPACING)
    next(iter(running.pages)).notify()  # marks the end
    found = set()
    while parts := (await told(socket, lambda message: message["t"] == "notice", 30))["parts"]:
        found.update(parts)
    return found


def open_poll(course):
    own_polls.set_phase(course.own_polls.create(question="Why?", choices=["a", "b"]), "open")


def start_exam():
    person = Enrollment.objects.get()
    exam_work = person.course.assignments.create(kind="exam", lab="cka").students.create(enrollment=person)
    return Exam.objects.create(name="cka", seed=1, student=exam_work, started=0, deadline=2**32)


async def test_each_connection_that_asks_starts_with_a_notice_of_every_part(work):
    for _ in range(2):
        async with feed(work) as socket:
            assert await notices(socket) == {"step", "word", "ballot", "watching"}
    async with feed(work, query=""):
        assert not watcher._watchers


async def test_a_change_names_only_its_parts_and_reaches_only_its_class(work):
    course = await Course.objects.aget()
    async with feed(work) as socket:
        await notices(socket)
        for change, parts in (
            (lambda: open_poll(course), {"ballot"}),
            (lambda: own_polls.set_phase(course.own_polls.get(), "answer"), {"ballot"}),
            (lambda: own_polls.project_step(course, ""), {"ballot"}),
            (lambda: open_poll(courses.create("Other", "UTC", None)), set()),
            (course.save, set()),
        ):
            await sync_to_async(change)()
            assert await notices(socket) == parts
        await sync_to_async(assignments.freeze)(await Assignment.objects.aget(), frozen=True)
        assert "word" in await notices(socket)


async def test_the_periodic_comparison_finds_changes_that_were_not_announced(work, monkeypatch):
    async with feed(work) as socket:
        await notices(socket)
        await Assignment.objects.aupdate(mirrored=await AssignmentWork.objects.aget())
        await AssignmentWork.objects.aupdate(override=3)
        assert await notices(socket) == set()
        monkeypatch.setattr(watcher, "COMPARE_SECONDS", 0)
        assert await notices(socket) == {"step", "word"}
        await AssignmentWork.objects.aupdate(seen=1)
        assert await notices(socket) == set()


async def test_the_server_judges_a_volatile_step_while_its_page_is_visible(work, monkeypatch):
    monkeypatch.setattr(watcher, "QUIET_STEP_SECONDS", 0)
    monkeypatch.setattr(watcher, "BUSY_STEP_SECONDS", 0)
    digest = (await sync_to_async(work.browser.get)(f"{work.path}step"))["Step-Digest"]
    async with feed(work) as socket:
        await send(socket, f"step volatile {digest}")
        assert await notices(socket, watcher.Watcher.judge) == set()
        await sync_to_async(work.do)("on")
        for message, parts in (("hidden", set()), ("here", {"step"}), (f"step tracked {digest}", set())):
            await send(socket, message)
            assert await notices(socket, watcher.Watcher.judge) == parts


async def test_a_database_that_refuses_writes_causes_a_notice(work, monkeypatch):
    async with feed(work) as socket:
        assert await notices(socket, watcher.Watcher.check_storage) == set()
        monkeypatch.setattr(trouble, "_of_disk", lambda: trouble.FULL)
        assert await notices(socket, watcher.Watcher.check_storage) == {"trouble"}


@pytest.mark.parametrize(
    "revoke",
    [lambda: Session.objects.all().delete(), lambda: Enrollment.objects.all().delete(), start_exam],
    ids=["logout", "removal", "exam"],
)
async def test_an_announcement_closes_a_socket_before_its_periodic_check(work, revoke):
    async with feed(work) as socket:
        await sync_to_async(revoke)()
        await told(socket, lambda message: message["t"] == "shut", 30)


def test_a_change_is_announced_only_after_its_commit(monkeypatch):
    course, sent = courses.create("Cloud", "UTC", None), []
    monkeypatch.setattr(changes, "publishers", [sent.append])
    with transaction.atomic():
        course.save()
        assert sent == []
    assert sent == [f"class/{course.pk}"]


def test_a_timer_changes_with_a_pause_but_not_with_its_heartbeats(work):
    run, exams = LabRun.objects.get(), Exam.objects.all()
    start_exam().tasks.create(number=1, seed=1, run=run)
    key = PageKey(run.cluster_id, None)
    running = read_versions([key], 0)[key]["timer"]
    timing.set_paused(exams, is_paused=True)
    paused = read_versions([key], 0)[key]["timer"]
    exams.update(heartbeat=exams.get().heartbeat - 10)
    timing.beat(exams)
    assert running != paused == read_versions([key], 0)[key]["timer"]


def test_a_step_changes_with_the_flag_of_another_task(work):
    run, tasks = LabRun.objects.get(), start_exam().tasks
    tasks.create(number=1, seed=1, run=run)
    tasks.create(number=2, seed=1)
    key = PageKey(run.cluster_id, None)
    before = read_versions([key], 0)[key]["step"]
    tasks.filter(number=2).update(is_flagged=True)
    assert read_versions([key], 0)[key]["step"] != before


async def test_ending_the_class_removes_its_ballot(work):
    course = await Course.objects.aget()
    await sync_to_async(open_poll)(course)
    async with feed(work) as socket:
        await notices(socket)
        await sync_to_async(courses.close)(course)
        assert "ballot" in await notices(socket)
