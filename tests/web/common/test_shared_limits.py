"""Limits and periodic jobs in two web processes. Each `Peers` object stands for one process."""

from itertools import cycle

import pytest
from django.http import HttpResponse

from core.kubernetes.apiserver.http.rates import Rates
from core.lib.instance import usage
from core.lib.instance.peers import COUNTS, ROW_KEYS, ROWS, TIMES, Peers
from core.models import Cluster
from core.models.limits import GUEST
from core.simulator import periodic
from core.web.common.guards.rate_limits import BURST, Allowances
from core.web.common.read_shares import Postponed, Read, ReadShares


@pytest.fixture
def processes(tmp_path):
    both = [Peers(), Peers()]
    for each in both:
        each.join(tmp_path)
    both[0].refresh()
    return both


@pytest.fixture
def call_in(processes, monkeypatch):
    def call(index, function, *arguments):
        with monkeypatch.context() as patch:
            patch.setattr(usage, "peers", processes[index])
            patch.setattr(periodic, "peers", processes[index])
            return function(*arguments)

    return call


@pytest.mark.parametrize("order", [[0], [0, 1]])
def test_a_client_gets_the_same_rate_from_one_process_and_from_two(call_in, order):
    now, cluster = 1e7, Cluster(pk=1, guest=True)
    rates = [Rates(lambda: now), Rates(lambda: now)]

    def allowed():
        return sum(call_in(i, rates[i].allow, cluster) for i, _ in zip(cycle(order), range(200), strict=False))

    assert allowed() == GUEST.burst
    now += 1
    assert allowed() == GUEST.requests


def test_a_costly_request_uses_the_allowance_in_both(call_in):
    assert call_in(0, Allowances(lambda: 0).take, "eve", BURST + 3) == 0
    assert call_in(1, Allowances(lambda: 0).take, "eve", 1) == 3
    assert call_in(1, Allowances(lambda: 0).take, "ada", 1) == 0


@pytest.mark.parametrize(("cpu_seconds", "status"), [(0.001, 200), (10, 429)])
def test_reads_run_one_at_a_time_and_use_one_share(call_in, cpu_seconds, status):
    read, shares = Read("eve", "history"), ReadShares(lambda: 0, iter([0, cpu_seconds]).__next__)

    def read_elsewhere():
        return call_in(1, ReadShares(lambda: 0).run, read, HttpResponse)

    assert isinstance(call_in(0, shares.run, read, read_elsewhere), Postponed)
    assert read_elsewhere().status_code == status


def test_a_count_survives_many_other_keys_and_ends_with_its_process(processes, tmp_path):
    processes[1].publish(COUNTS, "open", 3)
    for key in range(2 * ROWS * ROW_KEYS):
        processes[1].publish(COUNTS, key, 0)
        processes[1].publish(TIMES, key, 1000 + key)
    other_instance = Peers()
    other_instance.join(tmp_path / "other")
    assert other_instance.read(COUNTS, "open") == []
    assert processes[0].read(COUNTS, "open") == [3]
    del processes[1]
    processes[0].refresh()
    assert processes[0].read(COUNTS, "open") == []
    assert processes[0].is_leader


def run_when_due(name, function):
    thread = periodic.JobThread(name, periodic.JOBS[name])
    thread._run_once, thread._wait_until_due = function, iter([True, False]).__next__
    thread.run()


@pytest.mark.parametrize(("job", "count"), [("step-checks", 1), ("exam-timer", 2)])
def test_only_the_leader_runs_some_jobs(call_in, job, count):
    runs = []
    for index in (0, 1):
        call_in(index, run_when_due, job, lambda: runs.append(job))
    assert len(runs) == count


def test_two_processes_do_not_collect_exams_at_once(call_in):
    runs = []

    def collect():
        runs.append("first")
        call_in(1, run_when_due, "exam-timer", lambda: runs.append("second"))

    call_in(0, run_when_due, "exam-timer", collect)
    assert runs == ["first"]
