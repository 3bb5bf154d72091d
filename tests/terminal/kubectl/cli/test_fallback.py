"""One student's watches do not block the commands of another."""

import asyncio
from contextlib import asynccontextmanager

from core.terminal.kubectl.cli import sandbox
from tests.support.terminal.kubectl.process import HOME, FakeProcess
from tests.support.terminal.kubectl.programs import CHART, PROGRAMS, run

KUSTOMIZATION = {f"{HOME}/kustomization.yaml": b"configMapGenerator: [{name: settings, literals: [a=b]}]"}


@asynccontextmanager
async def watching(cluster, line, count):
    """Start the command for `count` users, and provide the number that still run after their first output."""
    processes = [FakeProcess(cluster, line.split(), login=f"student-{number}") for number in range(count)]
    tasks = [asyncio.create_task(PROGRAMS["kubectl"](process)) for process in processes]
    try:
        for process, task in zip(processes, tasks, strict=True):
            while not (process.stdout or task.done()):
                await asyncio.sleep(0.01)
        yield sum(not task.done() for task in tasks)
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


async def test_a_hundred_watches_leave_sandboxes_and_threads_for_other_commands(cluster, recorder, monkeypatch):
    monkeypatch.setattr(sandbox, "RUNNING_MAX", 6)
    sandbox.cache_directory(cluster.pk)  # parallel first commands would each create one
    await run(cluster, "builtin create deployment web --image=nginx")
    async with (
        watching(cluster, "get namespaces -w", 100) as common,
        watching(cluster, "get namespaces -w --subresource=status", 6) as not_built_in,
    ):
        assert (common, not_built_in) == (100, 2)
        process, _ = await run(cluster, "kubectl scale deployment web --replicas=3")
        assert process.stdout == b"deployment.apps/web scaled\n"
        recorder.calls()
        for line in ("helm install demo .", "kubectl kustomize", "kubectl get pods --chunk-size=1"):
            await run(cluster, line, KUSTOMIZATION | {f"{HOME}/Chart.yaml": CHART})
        assert [call.args[0] for call in recorder.calls()] == ["install", "kustomize", "get"]


async def test_without_a_sandbox_the_built_in_kubectl_runs_what_it_can(cluster, recorder, monkeypatch):
    monkeypatch.setattr(sandbox, "RUNNING_MAX", 0)
    for line, expected in (("kubectl apply -k .", b"configmap/settings-"), ("kubectl scale --help", b"--replicas")):
        process, _ = await run(cluster, line, KUSTOMIZATION)
        assert expected in process.stdout
    process, _ = await run(cluster, "kubectl get pods --chunk-size=1")
    assert b"wait for one to finish" in process.stderr
    assert recorder.calls() == []
