"""A test that runs a command or a worker's task leaves nothing behind that calls Redis during later tests."""

from unittest.mock import Mock

import pytest

from core.journal import announce_end
from core.simulator.processes import tasks
from core.simulator.processes.publisher import Publisher
from core.simulator.processes.wakeups import line

pytestmark = pytest.mark.quick


def test_commits_of_the_test_process_are_not_published(monkeypatch):
    put = Mock()
    monkeypatch.setattr(Publisher, "put", put)
    line()
    announce_end(0)
    put.assert_not_called()


def test_a_timer_of_the_worker_starts_no_thread(monkeypatch):
    thread = Mock()
    monkeypatch.setattr("core.simulator.processes.timers.threading", Mock(Thread=thread))
    tasks.timers.set(0, 1)
    thread.assert_not_called()
