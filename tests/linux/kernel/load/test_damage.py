"""Damaged flows, queues and traces cannot stop the nodes."""

from functools import cache

import orjson
import pytest

from core.linux.kernel.load.runner import FAILED
from core.linux.kernel.state import TaskState
from core.simulator.engine.history.clusterfile.tasks import is_valid_task
from core.simulator.engine.history.clusterfile.type_checks import fits
from tests.support.linux.kernel.load.servers import call, measure, new_node, send, serve, tools

pytestmark = pytest.mark.quick


@cache
def stored():
    """An overloaded server that also sends load, in the middle of a request that has made a call."""
    node = new_node()
    settings = 'load = [{ url = "http://localhost/", rate = "200-300/1m", connections = 2 }]'
    server = serve(node, 'cpu = "10ms"\ndelay = 9\n' + call(serve(node)), settings, cpu_limit=1000)
    tools(node).command("curl", server.address)
    node.run(3)
    return orjson.dumps(server.task.state)


def parts_of(row):
    ((pid, flows),) = row["flows"].items()
    spans = (span for each in row["processes"] if each["trace"] for span in each["trace"]["spans"])
    return {
        "load": row["load"],
        "kept": next(iter(row["pools"].values()))["kept"][0],
        "flow": flows[0],
        "call": flows[0]["calls"][0],
        "sender": next(each for each in row["processes"] if each["pid"] == int(pid)),
        "span": next(detail for kind, _, _, detail in spans if kind == "call"),
        "connection": next(each["connection"] for each in row["open_files"].values() if each["connection"]),
    }


def is_accepted(row):
    state = TaskState.from_row(row)
    return fits(state, TaskState) and is_valid_task(state)


@pytest.mark.parametrize(
    ("part", "damage"),
    [
        ("load", {"capacity": 1e-320}),
        ("load", {"waiting": 1e18}),
        ("load", {"growth": -1, "cpu": -1}),
        ("load", {"refused": 2}),
        ("flow", {"calls": []}),
        ("flow", {"clients": 1e-320}),
        ("flow", {"stages": [[1e18, 1e18, 0]]}),
        ("flow", {"stages": [[1]]}),
        ("call", {"address": "web"}),
        ("call", {"retries": 1000}),
        ("call", {"connections": -1}),
        ("kept", {"count": -1}),
        ("kept", {"address": "web"}),
        ("kept", {"handshake": 1e18}),
        ("sender", {"status": 0, "fds": {}, "wake": None}),
        ("span", {"service": 1}),
        ("span", {"spans": [["call", 0, 0, {}]]}),
        ("connection", {"remote": "web"}),
    ],
)
def test_an_import_refuses_damage(part, damage):
    row = orjson.loads(stored())
    assert is_accepted(row)
    parts_of(row)[part].update(damage)
    assert not is_accepted(row)


def test_processes_go_on_after_an_error_in_steady_load(caplog):
    node = new_node()
    server = serve(node, 'body = "hello"')
    damaged = send(node, server, "rate = 10")
    send(node, server, "rate = 5")
    next(iter(damaged.task.state.flows.values()))[0].stages = [[1]]
    node.run(10)
    assert caplog.text.count("Steady load failed") == 1
    assert FAILED in server.task.state.notices
    assert "hello" in tools(node).sh(f"curl -s {server.address}").out
    node.tasks.kill(damaged.record, node.now)
    node.run(30)
    assert measure(node, server).outcomes == {200: 100}
