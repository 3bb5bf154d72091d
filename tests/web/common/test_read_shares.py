"""The pages that one student reads use only that student's share of the web process."""

import asyncio

import pytest
from django.db import connections
from django.http import HttpResponse
from django.test import RequestFactory

from core.kubernetes.apiserver.http.rates import Rates
from core.models import AssignmentWork, ViewLink
from core.simulator.processes.cpu_shares import BURST, SHARE
from core.web.common import read_shares
from core.web.common.guards import rate_limits
from core.web.common.pages import Pages
from core.web.common.read_shares import Read, ReadShares
from tests.support.teaching.classroom.people import gather

pytestmark = pytest.mark.django_db(transaction=True)

COST = BURST + 1  # CPU seconds of every request
READS = ("history.json", "recording.html", "record/", "replay.json", "snapshot.json", "text/", "find", "inspect/etcd/")


class Server(Pages):
    """Its clock moves only when the test sets `now`."""

    def __init__(self):
        super().__init__()
        self.now = self.cpu = 0.0
        self.shares = ReadShares(lambda: self.now, self.cpu_time)

    def cpu_time(self):
        self.cpu += COST
        return self.cpu

    def get_response(self, request):
        try:
            return super().get_response(request)
        finally:
            connections.close_all()

    def get(self, browser, path):
        factory = RequestFactory()
        factory.cookies = browser.cookies
        return asyncio.create_task(self.get_response_async(factory.get(path)))

    async def settled(self, requests):
        """Return the statuses of the requests that have ended, once all others wait."""
        while self.shares.waiting.total() + sum(each.done() for each in requests) < len(requests):
            await asyncio.wait(requests, timeout=0.01)
        return sorted(each.result().status_code for each in requests if each.done())


@pytest.fixture
def browsers(settings):
    settings.IS_SHARED = True
    return gather().browsers


def test_a_student_who_has_used_the_share_waits_alone(browsers, monkeypatch):
    monkeypatch.setattr(read_shares, "WAITING_MAX", 38)
    monkeypatch.setattr(rate_limits, "rates", Rates(lambda: 0.0))  # its burst allows each request only once
    server, own = Server(), f"/clusters/{AssignmentWork.objects.get().cluster.name}/"

    async def scenario():
        requests = [server.get(browsers["eve"], own + READS[0]) for _ in range(40)]
        assert await server.settled(requests) == [200, 429]
        first_reads = [server.get(browsers["eve"], own + path) for path in READS[1:]]
        assert await server.settled(requests + first_reads) == [200] * len(READS) + [429]
        requests += [server.get(browsers["eve"], own + path) for path in READS[1:]]
        assert await server.settled(requests) == [200, 429]
        for other in ("ada", "grace", "grace"):
            assert (await server.get(browsers[other], "/clusters/hers/history.json")).status_code == 200
        while server.shares.waiting.total():
            server.now += COST / SHARE
            await asyncio.wait(requests, timeout=0.01)
        assert await server.settled(requests) == [200] * (len(requests) - 1) + [429]

    asyncio.run(scenario())


def test_only_the_history_of_a_share_link_waits(browsers):
    server, link = Server(), f"/shared/{ViewLink.objects.get().door}/clusters/his/"

    async def scenario():
        requests = [server.get(browsers["vic"], link + "history.json") for _ in range(3)]
        assert await server.settled(requests) == [200]
        assert (await server.get(browsers["vic"], link + "snapshot.json")).status_code == 200

    asyncio.run(scenario())


def test_one_slow_recording_does_not_stop_the_lab_page():
    server = Server()
    shares = ReadShares(lambda: server.now, lambda: server.cpu)

    def status_of(route, cost):
        def view():
            server.cpu += cost
            return HttpResponse()

        server.now += 1
        return shares.run(Read("student", route), view).status_code

    assert status_of("recording", 4 * BURST) == 200
    assert {status_of("lab-step", 0.03) for _ in range(20)} == {200}
    assert status_of("recording", 0) == 429
