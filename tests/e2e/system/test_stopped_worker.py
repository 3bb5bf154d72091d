"""SIGSTOP of a worker process: cluster time waits for it, and the cluster stays healthy."""

import os
import signal

import pytest
import requests

from core.lib.kube.objects import is_true
from tests.support.machine import Machine, eventually

pytestmark = pytest.mark.timeout(300)


def test_a_stopped_worker_holds_the_clock_and_no_node_becomes_not_ready(machine: Machine):
    api = f"http://127.0.0.1:{machine.port}/api/clusters"
    requests.post(api, json={"name": "stopped", "workers": 2, "profile": "instant"}, timeout=60).raise_for_status()
    cluster, times = machine.cluster("stopped"), []

    def clock():
        found = cluster.status()["clock"]
        times.append(found["now"])
        return found

    eventually(lambda: sum(is_true(node, "Ready") for node in cluster.get("/api/v1/nodes")["items"]) == 2)
    requests.post(f"{api}/stopped/clock/speed", json={"speed": 100}, timeout=60).raise_for_status()
    worker = machine.children()["worker"]
    os.kill(worker, signal.SIGSTOP)
    try:
        eventually(lambda: clock()["actual_speed"] == 0)  # after one second: twice the grace period at this speed
        held = times[-1]
        assert "clock: stopped, waiting for the worker" in machine.manage("status", "stopped")
        assert clock()["now"] == held
    finally:
        os.kill(worker, signal.SIGCONT)
    eventually(lambda: clock()["now"] > held + 100)

    assert times == sorted(times)
    assert not [event for event in cluster.get("/api/v1/events")["items"] if event["reason"] == "NodeNotReady"]
    requests.delete(f"{api}/stopped", timeout=60).raise_for_status()
