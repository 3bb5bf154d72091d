"""A limit in wall time that load has exceeded names the server, not the cluster."""

import asyncio
import sqlite3
import threading
from contextlib import closing

import pytest

from core.models.refusals import BUSY, refusal
from core.simulator.processes import load_monitor
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.running import within

pytestmark = pytest.mark.quick


def test_a_locked_database_is_a_busy_server(tmp_path):
    with (
        closing(sqlite3.connect(tmp_path / "db")) as one,
        closing(sqlite3.connect(tmp_path / "db", timeout=0)) as other,
    ):
        one.execute("BEGIN IMMEDIATE")
        with pytest.raises(sqlite3.OperationalError) as raised:
            other.execute("BEGIN IMMEDIATE")
    assert refusal(raised.value) == BUSY


async def test_a_command_that_exceeds_its_time_limit_mentions_an_overload(monkeypatch):
    monkeypatch.setattr(load_monitor, "overloaded", threading.Event())
    with pytest.raises(Failed, match=r"time limit exceeded\]$"):
        await within(0, asyncio.Event().wait())
    load_monitor.overloaded.set()
    with pytest.raises(Failed, match="the server is over capacity"):
        await within(0, asyncio.Event().wait())
