"""However many desks wait for their verdict, other pages are answered."""

import asyncio
from threading import Barrier, Event

import pytest
from django.http import HttpRequest, HttpResponse
from django.test import RequestFactory
from django.urls import reverse

from core.web.common.pages import THREADS, Pages, is_connected
from tests.support.machine import eventually

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("busy", "other"),
    [
        (reverse("lab-step", args=["ada"]), "/me/"),
        ("/join/", "/me/"),
        ("/me/assignments/1/wait", "/me/"),
        ("/me/", "/class/"),
        ("/me/", "/class/ABCDE/do/admit"),
        ("/me/", "/login/"),
    ],
)
def test_a_page_does_not_wait_behind_the_class(
    rf: RequestFactory, monkeypatch: pytest.MonkeyPatch, busy, other
) -> None:
    pages, judged = Pages(), Event()

    def slowly(request: HttpRequest, queued: float) -> HttpResponse:
        if request.path == busy:
            judged.wait()
        return HttpResponse(request.path)

    async def lesson() -> None:
        desks = [asyncio.create_task(pages.get_response_async(rf.get(busy))) for _ in range(2 * THREADS)]
        try:
            await asyncio.wait_for(asyncio.create_task(pages.get_response_async(rf.get(other))), 20)
            assert not any(desk.done() for desk in desks)
        finally:
            judged.set()
            await asyncio.gather(*desks)

    monkeypatch.setattr(pages, "_answer", slowly)
    asyncio.run(lesson())


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(
    ("method", "path"), [("POST", "/api/clusters/ada/predictions"), ("GET", "/resilience/replay.html")]
)
def test_requests_wait_for_jobs_in_their_own_threads_until_they_disconnect(monkeypatch, method, path):
    pages, count, canceled = Pages(), THREADS + 1, []
    all_wait = Barrier(count + 1, timeout=20)

    def wait_for_job(request, queued):
        was_connected = is_connected()
        all_wait.wait()
        eventually(lambda: not is_connected())
        canceled.append(was_connected)

    async def visit(left):
        messages = [{"type": "http.request"}]

        async def receive():
            if messages:
                return messages.pop()
            await left
            return {"type": "http.disconnect"}

        await pages({"type": "http", "method": method, "path": path, "headers": []}, receive, None)

    async def lesson():
        left = asyncio.create_task(asyncio.to_thread(all_wait.wait))
        await asyncio.gather(*(visit(left) for _ in range(count)))

    monkeypatch.setattr(pages, "_answer", wait_for_job)
    asyncio.run(lesson())
    eventually(lambda: canceled == [True] * count)
