"""How one round reads the feeds of many clusters."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from unittest.mock import Mock

import pytest

from core.web.dashboard.feed import broadcast, pacing
from core.web.dashboard.feed.batches import FULL

pytestmark = pytest.mark.quick


def read_round(monkeypatch, vendor, due):
    async def read():
        return await broadcast.Dispatcher()._read_round(due, 2, FULL)

    monkeypatch.setattr(broadcast, "connection", Mock(vendor=vendor))
    with ThreadPoolExecutor(broadcast.POSTGRESQL_THREADS + 1) as threads:
        monkeypatch.setattr(broadcast, "in_thread", partial(broadcast.in_thread, threads=threads))
        return threads.submit(asyncio.run, read()).result()


def test_on_postgresql_several_threads_read_at_once(monkeypatch):
    together = threading.Barrier(broadcast.POSTGRESQL_THREADS, timeout=30)
    due = [Mock(read=lambda *_: str(together.wait())) for _ in range(2 * together.parties)]
    costs, has_sent = read_round(monkeypatch, "postgresql", due)
    assert (len(costs), has_sent) == (len(due), True)
    assert [each.send.call_count for each in due] == [1] * len(due)


def test_a_late_round_polls_less_often(monkeypatch):
    slowdowns = []
    clock = Mock(monotonic=lambda: len(slowdowns) * pacing.LATE_AFTER, thread_time=float)
    monkeypatch.setattr(broadcast, "time", clock)
    read_round(monkeypatch, "sqlite", [Mock(read=lambda slowdown, _: slowdowns.append(slowdown))] * 3)
    assert slowdowns == [2, 2, 2 * pacing.LATE_SLOWDOWN]


def test_web_processes_divide_the_share_only_in_a_class():
    cases = [(50, 1), (3, 2), (50, 2), (50, 6)]
    assert [pacing.sharing_processes(*case) for case in cases] == [1, 1, 2, 2]
