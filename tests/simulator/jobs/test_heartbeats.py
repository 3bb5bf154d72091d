"""A client waits for a job as long as the job gets CPU time. Connections and clocks are fakes."""

from contextlib import nullcontext
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from django.core.management import CommandError, call_command

from core.simulator.jobs import child, client, launcher
from core.simulator.jobs.protocol import TIMEOUT, JobStalled, Reply

pytestmark = pytest.mark.quick


def results(monkeypatch, interval):
    clock = SimpleNamespace(now=0)
    messages = iter([*[(Reply.POSITION, 0)] * 5, (Reply.RESULT, "result"), (Reply.DONE, None)])

    def poll(seconds):
        clock.now += 1
        return clock.now % interval == 0

    connection = SimpleNamespace(poll=poll, recv=lambda: next(messages), send=lambda _: None)
    monkeypatch.setattr(client, "monotonic", lambda: clock.now)
    monkeypatch.setattr(launcher, "connect", lambda _: nullcontext(connection))
    return list(client.JobClient("check").results(tuple))


def test_heartbeats_extend_the_timeout(monkeypatch):
    assert results(monkeypatch, TIMEOUT - 5) == ["result"]


def test_a_silent_job_stalls(monkeypatch):
    with pytest.raises(JobStalled):
        results(monkeypatch, TIMEOUT + 5)


def test_a_job_sends_heartbeats_only_while_it_works(monkeypatch):
    used, is_closed, sent = iter([0, 1, 1.001, 2]), iter([False, False, False, True]), []
    monkeypatch.setattr(child, "time", SimpleNamespace(process_time=lambda: next(used)))
    child.report_progress(SimpleNamespace(poll=lambda _: next(is_closed)), lambda *message: sent.append(message))
    assert sent == [(Reply.POSITION, 0)] * 2


@pytest.mark.django_db
@pytest.mark.parametrize(("command", "name"), [("drill", "service-unreachable"), ("lab", "why-three")])
def test_a_stalled_job_is_not_the_authors_error(monkeypatch, command, name):
    def connect(_):
        raise OSError

    monkeypatch.setattr(launcher, "connect", connect)
    with pytest.raises(CommandError, match="the server is too busy"):
        call_command(command, "check", name)


@pytest.mark.django_db
def test_a_stalled_set_up_asks_the_learner_to_try_again(monkeypatch, client):
    monkeypatch.setattr(launcher, "connect", Mock(side_effect=OSError))
    assert "the server is too busy" in client.post("/drills/service-unreachable/", {"seed": "48213"}).text.lower()
