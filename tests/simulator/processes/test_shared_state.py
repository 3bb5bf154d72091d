"""What one web process knows of another, through a real Redis."""

import gc
import threading
from math import inf
from types import SimpleNamespace

import pytest

from core.analysis.incidents.predictions import prediction_requests
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.requests import Request
from core.models import Cluster
from core.simulator import periodic
from core.simulator.processes import shared_state
from core.simulator.processes.request_totals import RequestTotals
from core.simulator.processes.shared_state import SharedState
from core.simulator.processes.wakeups import Wakeups
from core.teaching.scripts import checks
from core.web.common.guards import attempts
from core.web.common.guards.attempts import Tries
from tests.support.machine import eventually
from tests.support.scaleout import redis_server
from tests.support.simulator.processes.wakeups import answers


@pytest.fixture
def other(monkeypatch):
    """The state as another process sees it. Nothing expires during a test."""
    monkeypatch.setattr(shared_state, "CLAIM_SECONDS", 600)
    monkeypatch.setattr(shared_state, "TIMEOUT", 60)
    monkeypatch.setattr(prediction_requests, "ABANDONED_AFTER", 600)
    monkeypatch.setattr(shared_state, "_claimants", set())
    monkeypatch.setattr(periodic, "_threads", {})
    with redis_server() as url:
        line, own, other = Wakeups(url), SharedState(url), SharedState(url)
        eventually(lambda: answers(line))
        for module in (attempts, checks, prediction_requests):
            monkeypatch.setattr(module, "shared", lambda: own)
        yield other
        for thread in periodic._threads.values():
            thread.stop()
        for state in (own, other):
            with state._lock:  # closing its connection during a renewal can block the thread for the whole timeout
                state._claims.clear()
        for server in (line.redis, own._server, other._server):
            server.close()


def test_attempts_at_two_processes_count_together(other):
    first, second = Tries(2, 600, name="login"), Tries(2, 600, name="login")
    first.note("ada")
    assert not second.are_spent("ada")
    second.note("ada")
    assert (first.are_spent("ada"), second.are_spent("ada"), first.are_spent("ben")) == (True, True, False)
    assert not Tries(2, name="join").are_spent("ada")


def test_a_run_has_one_check_in_all_processes(other):
    done = threading.Event()
    assert other.claim("check:7")
    checks.submit(7, done.set)
    checks.wait(7)
    assert (checks.position(7), done.is_set()) == (0, False)
    other.release("check:7")
    assert checks.position(7) is None

    checks.submit(7, done.wait)
    is_claimed = not other.claim("check:7")
    done.set()
    checks.wait(7)
    assert is_claimed
    assert other.claim("check:7")


def test_a_poll_at_another_process_keeps_a_prediction_running(other, monkeypatch):
    monkeypatch.setattr(prediction_requests, "_polled", {})
    assert not prediction_requests.is_running(3)
    assert other.claim("prediction:3")
    prediction_requests.begin(SimpleNamespace(pk=3))
    assert (prediction_requests.is_running(3), prediction_requests._polled) == (True, {})
    prediction_requests._polled.update({3: float("-inf"), 4: float("-inf")})  # as the process that computes them
    assert (prediction_requests._is_wanted(3), prediction_requests._is_wanted(4)) == (True, False)


def test_a_claim_is_renewed_after_redis_has_lost_it(other):
    assert other.claim("check:7")
    other._server.flushall()
    eventually(lambda: other.get("check:7"))


def test_without_redis_a_process_works_alone(tmp_path):
    state = SharedState(f"unix://{tmp_path}/none")
    state.increment("counter", 60)
    assert (state.get("counter"), state.claim("job")) == (0, True)
    state.release("job")


def count_a_request(totals: RequestTotals, name: str) -> ApiServer:
    cluster, _ = Cluster.objects.get_or_create(name=name, clock_base=0, clock_anchor=0)
    server = ApiServer(cluster.pk, lambda _: 0.0)
    totals.include(server)
    server.counts.add(Request("list", "pods"), {})
    return server


def test_requests_of_all_processes_are_counted_once_and_outlive_their_server(other, db):
    web, worker = RequestTotals(other), RequestTotals(other)
    server, _elsewhere = count_a_request(web, "a"), count_a_request(web, "b")
    count_a_request(worker, "a")
    gc.collect()
    worker.send()
    worker.send()
    assert server.counts.totals() == server.counts.totals() == {("LIST", "pods", "", "", "cluster", False, 200): 2}


def test_request_counts_wait_while_redis_is_unavailable(other, db):
    server = count_a_request(RequestTotals(other), "a")
    other._retry_at = inf
    assert server.counts.totals() == {}
    other._retry_at = 0.0
    assert list(server.counts.totals().values()) == [1]
