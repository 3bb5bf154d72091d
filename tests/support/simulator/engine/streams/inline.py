"""Streams into a `World`, through the real client and relay but without Redis or a worker."""

import asyncio
import contextvars

from asgiref.sync import sync_to_async

from core.simulator.processes.streams.client import Bridge
from core.simulator.processes.streams.frames import Frame
from core.simulator.processes.streams.worker import Relay
from tests.support.world import World, played_once


class InlineBridge(Bridge):
    """Create it in the event loop. `drop` decides which frames Redis loses, in either direction."""

    def __init__(self, world):
        super().__init__()
        self.world = world
        self.drop = lambda frame: False
        self.relay = Relay(lambda frames: self.loop.call_soon_threadsafe(self._deliver_all, frames), self.loop.time)

    async def work(self, seconds=0.0, frames=()):
        """Do what the worker does when it wakes, after `seconds` of virtual time."""

        def drive():
            if seconds:
                self.world.run(seconds)
            self.world.host.refresh()
            is_busy = self.relay.serve(self.world.host, frames)
            while is_busy:
                is_busy = self.relay.serve(self.world.host)

        # A task that began during another `sync_to_async` call has its context, in which asgiref suspects a deadlock.
        await asyncio.create_task(sync_to_async(drive)(), context=contextvars.Context())

    async def _send_waiting(self):
        while self._outbox:
            waiting, self._outbox = self._outbox, {}
            await self.work(frames=self._carried(frame for frames in waiting.values() for frame in frames))

    async def _listen(self):
        """The relay delivers its frames itself."""

    async def settle(self):
        """Wait until no frame is under way."""
        await asyncio.sleep(0)
        while self._sender is not None and not self._sender.done():
            await self._sender
            await asyncio.sleep(0)

    def _deliver_all(self, frames):
        for frame in self._carried(frames):
            self.deliver(frame)

    def _carried(self, frames):
        return [Frame.decode(frame.encode()) for frame in frames if not self.drop(frame)]


def opener(world):
    """Return a replacement for `open_stream`."""
    bridges = {}

    async def open_stream(cluster_id, target):
        loop = asyncio.get_running_loop()
        if loop not in bridges:
            bridges[loop] = InlineBridge(world)
        return await bridges[loop].open(cluster_id, target)

    return open_stream


def pod(name, image, *command, spec=None, **container):
    containers = [{"name": "c", "image": image, **({"command": list(command)} if command else {}), **container}]
    meta = {"name": name, "namespace": "default", "labels": {"app": name}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": {"containers": containers, **(spec or {})}}


@played_once
def with_pods():
    """`box` idles, `web` is nginx behind a Service, `echo` and `once` copy their input, and `tty` is a shell."""
    world = World(workers=1, members=1)
    never = {"restartPolicy": "Never"}
    for each in (
        pod("box", "busybox:1.36", "sleep", "infinity"),
        pod("web", "nginx:1.27", ports=[{"containerPort": 80}]),
        pod("echo", "busybox:1.36", "cat", stdin=True),
        pod("once", "busybox:1.36", "cat", stdin=True, stdinOnce=True, spec=never),
        pod("tty", "busybox:1.36", "sh", stdin=True, tty=True, spec=never),
        pod("done", "busybox:1.36", "true", spec=never),
    ):
        world.create("pods", each)
    for name in ("web", "none"):
        spec = {"selector": {"app": name}, "ports": [{"name": "http", "port": 8080, "targetPort": 80}]}
        world.create("services", {"metadata": {"name": name, "namespace": "default"}, "spec": spec})
    world.run(5)
    return world
