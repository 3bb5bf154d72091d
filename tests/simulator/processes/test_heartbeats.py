"""A worker sends heartbeats only while it reaches its database."""

import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import psycopg
import pytest
from django.db.utils import ConnectionHandler

from core.lib.instance.environment import database_url
from core.simulator.processes import heartbeats
from core.simulator.processes.placement import ALIVE, own_queue
from core.simulator.processes.wakeups import Wakeups
from tests.support.machine import eventually
from tests.support.scaleout import postgres, redis_server
from tests.support.simulator.processes.wakeups import answers

pytestmark = pytest.mark.system


class Steps(threading.Event):
    """Lets the loop go around once for each call of `step`."""

    def __init__(self):
        super().__init__()
        self.barrier = threading.Barrier(2, timeout=60)

    def wait(self, timeout=None):
        self.barrier.wait()
        self.barrier.wait()

    def step(self):
        self.barrier.wait()
        self.barrier.wait()


def test_a_worker_that_is_cut_off_from_postgresql_stops_its_heartbeats_until_it_is_back(
    settings, monkeypatch, django_db_blocker
):
    with ExitStack() as stack:
        url = stack.enter_context(postgres(Path(stack.enter_context(tempfile.TemporaryDirectory()))))
        settings.REDIS_URL = stack.enter_context(redis_server())
        line, key, steps = Wakeups(settings.REDIS_URL), ALIVE + own_queue(), Steps()
        eventually(lambda: answers(line))
        admin = stack.enter_context(psycopg.connect(url, autocommit=True))
        admin.execute("CREATE ROLE worker LOGIN")
        database = database_url(url) | {"USER": "worker"}
        monkeypatch.setattr(heartbeats, "connections", ConnectionHandler({"default": database}))
        stack.enter_context(django_db_blocker.unblock())
        stack.enter_context(ThreadPoolExecutor(1)).submit(heartbeats.send_heartbeats, 0, steps)
        stack.callback(steps.barrier.abort)
        steps.barrier.wait()
        assert line.redis.delete(key) == 1

        admin.execute("ALTER ROLE worker NOLOGIN")
        admin.execute("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE usename = 'worker'")
        for _ in range(2):  # with the closed connection, and then without one
            steps.step()
            assert not line.redis.exists(key)

        admin.execute("ALTER ROLE worker LOGIN")
        steps.step()
        assert line.redis.exists(key)
        steps.set()
        steps.barrier.wait()
        eventually(lambda: not line.redis.exists(key))
