"""However many desks wait for their verdict, other pages are answered."""

import asyncio
from threading import Event

import pytest
from django.http import HttpRequest, HttpResponse
from django.test import RequestFactory
from django.urls import reverse

from core.web.common.pages import THREADS, Pages


def test_the_teacher_does_not_wait_behind_the_class(rf: RequestFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    pages, judged, step = Pages(), Event(), reverse("lab-step", args=["ada"])

    def slowly(request: HttpRequest, queued: float) -> HttpResponse:
        if request.path == step:
            judged.wait()
        return HttpResponse(request.path)

    async def lesson() -> None:
        desks = [asyncio.create_task(pages.get_response_async(rf.get(step))) for _ in range(2 * THREADS)]
        try:
            await asyncio.wait_for(asyncio.create_task(pages.get_response_async(rf.get("/class/"))), 20)
            assert not any(desk.done() for desk in desks)
        finally:
            judged.set()
            await asyncio.gather(*desks)

    monkeypatch.setattr(pages, "_answer", slowly)
    asyncio.run(lesson())
