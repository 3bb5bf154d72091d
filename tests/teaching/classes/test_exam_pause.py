"""While an exam's timer is paused, its student cannot work."""

import asyncio

import pytest
from asgiref.sync import async_to_sync, sync_to_async
from django.urls import reverse

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.models import Cluster, Exam
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.servers import server_by_name
from core.teaching.exams import ending
from core.teaching.scripts import checks
from core.web.dashboard.socket_guard import guarded
from tests.support.kubernetes.apiserver.http.client import Client as KubernetesClient
from tests.support.teaching.classroom.assignments import Assigned

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def work():
    return Assigned("exam/ckad-short")


def test_exam_cannot_start_during_a_pause(work):
    work.teacher.post(f"{work.base}do/freeze")
    assert "has paused all clusters" in work.open()


def test_pause_closes_the_panels_the_other_tasks_and_the_api(work):
    page, cluster = work.open(), Cluster.objects.get()
    token = issue_token(cluster, "kubernetes-admin", ["system:masters"], WallClock().wall())
    api = KubernetesClient(KubernetesApplication(server_by_name, WallClock().wall), f"/clusters/{cluster.name}", token)

    def statuses():
        return (
            work.browser.get(reverse("inspect", args=[cluster.name, "everything"])).status_code,
            work.browser.post(reverse("do-keep", args=[cluster.name]), headers={"HX-Request": "true"}).status_code
            == 409,
            api.request("GET", "/version").code,
        )

    work.teacher.post(f"{work.base}do/freeze")
    assert statuses() == (409, True, 403)
    assert "has paused all clusters" in work.browser.post(f"{page}tasks/2", follow=True).text
    assert Cluster.objects.count() == 1
    work.teacher.post(f"{work.base}do/thaw")
    assert statuses() == (200, False, 200)


def test_terminal_reads_its_input_only_after_the_pause(work):
    work.open()
    work.teacher.post(f"{work.base}do/freeze")
    cookies = "; ".join(f"{name}={each.value}" for name, each in work.browser.cookies.items())
    scope = {
        "path": f"/ws/clusters/{Cluster.objects.get().name}/workstation/",
        "headers": [(b"cookie", cookies.encode())],
    }
    typed, events, drained = ["one", "two"], [], asyncio.Event()

    async def keyboard():
        if not typed:
            drained.set()
            await asyncio.Future()
        return {"type": "websocket.receive", "text": typed.pop(0)}

    async def terminal(scope, receive, send):
        events.append((await receive())["text"])
        events.append((await receive())["text"])
        drained.set()

    async def resume_after_the_input():
        socket = asyncio.create_task(guarded(terminal)(scope, keyboard, None))
        await asyncio.wait_for(drained.wait(), 60)
        events.append("resumed")
        await sync_to_async(work.teacher.post)(f"{work.base}do/thaw")
        await asyncio.wait_for(socket, 60)

    async_to_sync(resume_after_the_input)()
    assert events == ["resumed", "one", "two"]


def test_the_api_is_closed_between_the_end_and_the_copy_of_the_work(work, monkeypatch):
    monkeypatch.setattr(checks, "submit", lambda *_, **options: None)
    work.open()
    cluster = Cluster.objects.get()
    token = issue_token(cluster, "kubernetes-admin", ["system:masters"], WallClock().wall())
    api = KubernetesClient(KubernetesApplication(server_by_name, WallClock().wall), f"/clusters/{cluster.name}", token)
    Exam.objects.update(ended=WallClock().wall())
    assert api.request("GET", "/version").code == 403
    ending.end_due_exams()
    assert api.request("GET", "/version").code == 200
