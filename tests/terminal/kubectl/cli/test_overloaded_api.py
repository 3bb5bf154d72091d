"""Programs that wait for an overloaded API server leave sandboxes for other clusters."""

import asyncio
from contextlib import asynccontextmanager

import pytest

from core.kubernetes.apiserver.http import directory
from core.terminal.kubectl.cli import main, sandbox
from tests.support.terminal.kubectl.process import FakeProcess
from tests.support.terminal.kubectl.programs import PROGRAMS, run
from tests.support.world import World


@pytest.fixture
def flooded(cluster, monkeypatch):
    monkeypatch.setattr(directory, "queue_wait", lambda each: 0.1 if each.name == "flooded" else 0.0)
    return World("flooded", layout="kubeadm", members=1, workers=0).cluster


@asynccontextmanager
async def waiting_kubectl(cluster):
    process = FakeProcess(cluster, ["get", "forever"])
    task = asyncio.create_task(PROGRAMS["kubectl"](process))
    while not (process.stdout or task.done()):
        await asyncio.sleep(0.01)
    try:
        yield
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)


async def test_a_flood_takes_only_its_share_of_the_sandboxes(cluster, flooded, recorder, monkeypatch):
    monkeypatch.setattr(sandbox, "RUNNING_MAX", 2)
    monkeypatch.setattr(sandbox, "DELAYED_MAX", 1)
    async with waiting_kubectl(flooded), waiting_kubectl(flooded):
        process, _ = await run(cluster, "kubectl get failure")
        assert process.stdout == b"out\n"
        process, _ = await run(flooded, "kubectl get namespace default -o name")
        assert process.stdout == b"namespace/default\n"
        for line in ("helm list", "kubectl get pods --chunk-size=1"):
            process, _ = await run(flooded, line)
            assert b"wait for one to finish" in process.stderr
    process, _ = await run(flooded, "kubectl get failure")
    assert process.stdout == b"out\n"


async def test_a_slow_api_server_does_not_use_up_the_time_of_a_command(flooded, recorder, monkeypatch):
    monkeypatch.setattr(main, "SECONDS", 0)
    _, status = await run(flooded, "kubectl describe pods -A")
    assert status == 0
