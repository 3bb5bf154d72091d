"""Runs a command as a class's terminal does and with the real kubectl, against one cluster whose clock is stopped."""

import asyncio
import shlex
import shutil
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from copy import copy
from difflib import unified_diff
from pathlib import Path

from django.conf import settings
from django.test import override_settings

from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.http.serve import create_listener, listen, tls_context
from core.models import Cluster
from core.simulator.engine.clock import wall_time
from core.simulator.engine.lifecycle.servers import server_by_name
from core.simulator.processes.web import prepare_certificate
from core.terminal.kubectl.cli.main import kubectl
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.threads import in_thread
from tests.support.kinds import examples, row_of
from tests.support.terminal.kubectl.process import FakeProcess
from tests.support.world import World, played_once

AGE = 10.25 * 3600  # kubectl prints such ages in whole hours, so its own clock does not show in the output


@played_once
def varied_world() -> World:
    world = World("lab", workers=2)
    for obj in examples():
        world.create(row_of(obj).name, obj)
        world.run()
    world.apply(Path(__file__).with_name("varied.yaml"))
    world.run(20)
    for turn in "12":
        world.patch("deployments.apps", "default", "idle", {"spec": {"template": {"spec": {"hostname": f"h{turn}"}}}})
        world.patch("deployments.apps", "default", "whole", {"spec": {"replicas": 2 + int(turn)}})
        world.run(25)
    world.api("delete", "pods", "default", "leaving")
    world.run(1)
    return world


class Comparison:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = copy(cluster)
        self.cluster.guest = True  # not in the database, so the real kubectl meets no rate limit
        self.files: dict[str, bytes] = {}
        self.stdin = b""

    async def run(self, line: str, **changed: object) -> str:
        process = FakeProcess(self.cluster, shlex.split(line), files=self.files, stdin=self.stdin)
        with override_settings(**changed):
            status = await kubectl(process)
        stdout, stderr = (data.decode(errors="backslashreplace") for data in (process.stdout, process.stderr))
        return f"{stdout}\n[stderr]\n{stderr}\n[exit {status}]"

    async def built_in(self, line: str, **changed: object) -> str | None:
        """Return None if the terminal starts the server's kubectl, for which `false` stands in."""
        result = await self.run(line, KUBECTL=shutil.which("false"), **changed)
        return None if result == "\n[stderr]\n\n[exit 1]" else result

    async def difference(self, line: str) -> str:
        ours = await self.built_in(line)
        if ours is None:
            return f"$ {line}\nnot answered by the built-in kubectl\n"
        real = await self.run(line, BUILT_IN_READS=False)
        changes = list(unified_diff(real.split("\n"), ours.split("\n"), n=0, lineterm=""))[2:]
        return "\n".join([f"$ {line}", *changes[:200], ""]) if changes else ""

    async def assert_same(self, lines: list[str]) -> None:
        differences = "".join([await self.difference(line) for line in lines])
        print(differences)
        assert not differences, "see the captured output: - is the real kubectl, + the built-in one"


@asynccontextmanager
async def comparing(world: World) -> AsyncIterator[Comparison]:
    """Serve the world's Kubernetes API on loopback. Requests do not wait for an etcd leader."""
    assert shutil.which("kubectl"), "without it, both sides would be the built-in kubectl"
    application = KubernetesApplication(server_by_name, wall_time)

    def stop_clock() -> None:
        Cluster.objects.filter(pk=world.cluster.pk).update(paused=True, clock_base=world.now + AGE)
        for entry in (application.router.directory.find(world.cluster.name), Client.of(world.cluster).entry):
            entry.batcher.timeout = 0

    await in_thread(stop_clock)
    socket = listen(settings.HOST, 0)
    socket.listen()
    server = create_listener(application, tls=tls_context(prepare_certificate()))
    serving = asyncio.create_task(server.serve([socket]))
    try:
        with override_settings(API_PORT=socket.getsockname()[1], KUBECTL=shutil.which("kubectl")):
            yield Comparison(world.cluster)
    finally:
        server.stop()
        await serving
