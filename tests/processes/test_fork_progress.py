"""A child of a fork server is waited for as long as it gets CPU time. Connections and clocks are fakes."""

from contextlib import nullcontext
from types import SimpleNamespace

import pytest

from core.simulator.processes import fork_client, fork_server
from core.simulator.processes.fork_client import ForkClient, NoProgress
from core.simulator.processes.fork_server import WORKING


def results(monkeypatch, *messages):
    """Return what a client with a timeout of 30 s gets, if each message arrives at the given second."""
    waiting, clock = list(messages), SimpleNamespace(now=0.0)

    def poll(seconds):
        clock.now += seconds
        return waiting[0][0] <= clock.now

    connection = SimpleNamespace(send=lambda request: None, poll=poll, recv=lambda: waiting.pop(0)[1])
    monkeypatch.setattr(fork_client, "time", SimpleNamespace(monotonic=lambda: clock.now))
    monkeypatch.setattr(ForkClient, "connect", lambda self: nullcontext(connection))
    return list(ForkClient("unused").results((), 30))


def test_a_slow_child_is_waited_for(monkeypatch):
    assert results(monkeypatch, (25, WORKING), (50, WORKING), (75, "passed"), (76, None)) == ["passed"]


def test_a_silent_child_is_given_up(monkeypatch):
    with pytest.raises(NoProgress):
        results(monkeypatch, (25, WORKING), (60, "passed"), (61, None))


def test_a_child_reports_only_intervals_in_which_it_worked(monkeypatch):
    used, is_closed, sent = iter([0.0, 0.5, 0.501, 0.502, 0.6]), iter([False] * 4 + [True]), []
    monkeypatch.setattr(fork_server, "time", SimpleNamespace(process_time=lambda: next(used)))
    fork_server.report_progress(SimpleNamespace(poll=lambda seconds: next(is_closed)), sent.append)
    assert sent == [WORKING, WORKING]
