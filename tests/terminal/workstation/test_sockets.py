"""The WebSockets: whose files a visitor gets, flow control, and the end of a permission."""

import asyncio
from base64 import b64encode

import pytest
from asgiref.sync import sync_to_async
from django.contrib.auth.models import User
from django.test import Client

from core.models import AssignmentWork, Home, HomeFile
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.registry import lab_named
from core.terminal.workstation.home import home_of_user
from core.terminal.workstation.terminal import Terminal
from core.terminal.workstation.workstation import _workstations
from core.web.dashboard import socket_guard as sockets
from core.web.dashboard.terminal import base, consumer
from core.web.dashboard.terminal.workstation import WINDOW
from tests.support.teaching.classroom.people import gather
from tests.support.teaching.classroom.rate_limits import nobody_was_here  # noqa: F401
from tests.support.terminal.workstation.sockets import connected, output, run_as
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@sync_to_async
def join(browser, classroom, name, word=""):
    browser.post("/join/", {"code": classroom.code, "name": name, "word": word})
    return AssignmentWork.objects.select_related("cluster", "enrollment").get(
        classroom=classroom, enrollment__name=name
    )


async def test_kubectl_edit_opens_a_panel_for_a_client_without_an_editor():
    await sync_to_async(World)("lab", members=1, workers=0)
    async with connected("lab", "terminal") as socket:
        await socket.send_json_to({"t": "run", "line": "kubectl edit service kubernetes", "draft": ""})
        assert await socket.receive_json_from(30) == {"t": "open", "subject": "edit/services/default/kubernetes"}
        assert await socket.receive_json_from(30) == {"t": "done"}
        line = "KUBE_EDITOR='sed -i s/apiserver/api/' kubectl edit service kubernetes; ls /tmp"
        assert await output(socket, line) == "service/kubernetes edited\n"


async def test_files_belong_to_one_learner_and_are_deleted_with_them(settings):
    settings.IS_SHARED = True
    people = await sync_to_async(gather)()
    ada, eve, grace = (people.browsers[name] for name in ("ada", "eve", "grace"))
    first = await AssignmentWork.objects.select_related("cluster", "enrollment").aget()
    await run_as(ada, "hers", "touch ada")
    await run_as(eve, first.cluster.name, "echo hello > eve")
    await sync_to_async(grace.post)(f"/class/{people.classroom.code}/runs/{first.pk}/changes", {"allow": ""})
    assert [await run_as(grace, name, "ls") for name in ("hers", first.cluster.name)] == ["", ""]

    next_week = await sync_to_async(lambda: roster.open_class(lab_named("why-three")))()
    second = await join(eve, next_week, "Eve")
    assert await run_as(eve, second.cluster.name, "ls") == "eve\n"
    await join(phone := Client(), next_week, "Eve", second.word)
    assert await run_as(phone, second.cluster.name, "ls") == "eve\n"
    exported = await sync_to_async(phone.get)("/me/?as=json")
    assert exported.json()["files"]["~/eve"] == b64encode(b"hello\n").decode()
    neighbor = await join(eve, next_week, "Mia")  # at the same computer
    assert await run_as(eve, neighbor.cluster.name, "ls") == ""

    await sync_to_async(roster.forget)(first.enrollment)
    assert await HomeFile.objects.filter(path="/eve").aexists()
    await sync_to_async(courses.delete)(next_week.course)
    await User.objects.filter(username="ada").adelete()
    assert [home.user.username async for home in Home.objects.select_related("user")] == ["grace"]


async def test_a_silent_job_ends_when_its_owner_logs_out(settings, monkeypatch):
    settings.IS_SHARED = True
    await sync_to_async(World)("lab", workers=0)
    browser = Client()
    await sync_to_async(lambda: browser.force_login(User.objects.create_superuser("grace")))()
    monkeypatch.setattr(base, "HEARTBEAT_SECONDS", 0.01)
    async with connected("lab", "terminal", browser) as socket:
        await output(socket, "sleep 1000 &")
        await sync_to_async(browser.logout)()
        monkeypatch.setattr(sockets, "RECHECK_SECONDS", 0)
        assert await socket.receive_json_from(30) == {"t": "shut"}
        assert (await socket.receive_output(30))["code"] == sockets.FORBIDDEN
    assert not _workstations


async def test_a_second_close_waits_for_the_first():
    world = await sync_to_async(World)("lab", workers=0)
    terminal = await Terminal.open(world.cluster, "", await sync_to_async(home_of_user)(None))
    first = asyncio.create_task(terminal.close())
    await asyncio.sleep(0)
    await terminal.close()
    left = dict(_workstations)
    await first
    assert not left


async def test_output_waits_for_the_page_and_bad_messages_are_ignored():
    await sync_to_async(World)("lab", workers=0)
    async with connected("lab", "workstation") as socket:
        assert (await socket.receive_json_from(30))["mode"] == "command"
        for bad in (
            "{",
            "[]",
            '{"t": "line", "text": 5}',
            '{"t": "shown"}',
            '{"t": "closed"}',
            '{"t": "keys", "text": "x"}',
        ):
            await socket.send_to(bad)
        await socket.send_json_to({"t": "line", "text": "yes"})
        assert [(await socket.receive_json_from(30))["t"] for _ in range(WINDOW)] == ["out"] * WINDOW
        await socket.send_json_to({"t": "interrupt"})
        await socket.send_json_to({"t": "save", "path": "/etc/passwd", "text": ""})
        assert await socket.receive_json_from(30) == {"t": "saved", "path": "/etc/passwd", "error": "Permission denied"}
        for _ in range(WINDOW):
            await socket.send_json_to({"t": "shown"})
        while (await socket.receive_json_from(30)).get("mode") != "command":
            pass


async def test_one_command_at_a_time_gets_the_draft_and_ends(monkeypatch):
    await sync_to_async(World)("lab", workers=0)
    monkeypatch.setattr(consumer, "OUTPUT_MAX", 1000)
    async with connected("lab", "terminal") as socket:
        draft = "apiVersion: v1\nkind: Namespace\nmetadata: {name: drafted}"
        assert await output(socket, "builtin kubectl apply -f -", draft) == "namespace/drafted created\n"
        assert "unexpected EOF" in await output(socket, "echo 'open")
        assert await output(socket, "yes") == "y\n" * 500 + consumer.TOO_MUCH
        await socket.send_json_to({"t": "complete", "line": "kubectl get ns dr"})
        assert (await socket.receive_json_from(30))["words"] == ["drafted"]
