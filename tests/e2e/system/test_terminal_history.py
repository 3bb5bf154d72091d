"""A server that stops cleanly stores the commands that wait for their batch."""

import sqlite3
from contextlib import closing

import orjson
import pytest
from websockets.sync.client import connect

from core.lib.instance.environment import DATABASE
from tests.support.machine import Machine

pytestmark = pytest.mark.timeout(180)


def test_a_clean_stop_loses_no_command() -> None:
    with Machine("--no-demo") as machine:
        machine.create_cluster("typed")
        address = f"127.0.0.1:{machine.port}"
        with connect(f"ws://{address}/ws/clusters/typed/workstation/", origin=f"http://{address}") as socket:
            socket.recv(60)
            socket.send(orjson.dumps({"t": "line", "text": "echo last"}).decode())
            while orjson.loads(socket.recv(60))["t"] != "out":
                pass
            machine.stop()
        with closing(sqlite3.connect(machine.data / DATABASE)) as database:
            (content,) = database.execute("SELECT content FROM core_homefile WHERE path = '/.bash_history'").fetchone()
        assert content.endswith(b"echo last\n")
        assert "Traceback" not in machine.log()
