"""The WebSocket of a shell in a container, which does what `kubectl exec -it POD -- sh` does.

The page sends `{"t": "input", "text": …}`. It gets `out` with text for its terminal, and at last `end` with an exit
code or an error. Output is passed on unchanged, because the terminal interprets it.
"""

import asyncio
import codecs
from functools import partial
from typing import Any

import orjson
from channels.generic.websocket import AsyncWebsocketConsumer  # type: ignore[import-untyped]

from core.apiserver.admission.connections import needs_admission
from core.dashboard.access.visitor import Visitor
from core.dashboard.feed.broadcast import in_thread
from core.dashboard.feed.consumers import UNKNOWN_CLUSTER
from core.dashboard.terminal.base import OPEN_MAX, TOO_MANY
from core.kube.errors import ApiError
from core.kube.streams import End, Exec, connect_options
from core.kubectl.client import Client
from core.kubectl.threads import POOL
from core.language import retold
from core.models import Cluster
from core.processes.streams.attributed import open_stream_as
from core.workstation.screen import printable

SHELL = ("sh",)
TYPED_MAX = 64  # messages that wait for the container; more are dropped

_open: set["ContainerShellConsumer"] = set()


class ContainerShellConsumer(AsyncWebsocketConsumer):  # type: ignore[misc]
    """`/ws/clusters/NAME/shell/NAMESPACE/POD/CONTAINER/`"""

    running: asyncio.Task[None] | None = None

    async def connect(self) -> None:
        """Start the shell, if the process has room for another one."""
        self.typed: asyncio.Queue[bytes] = asyncio.Queue(TYPED_MAX)
        await self.accept()
        if len(_open) >= OPEN_MAX:
            await self.close(TOO_MANY)
            return
        _open.add(self)
        self.running = asyncio.create_task(self.run(**self.scope["url_route"]["kwargs"]))

    async def disconnect(self, code: int) -> None:
        """Hang up the shell's terminal."""
        _open.discard(self)
        if self.running is not None:
            self.running.cancel()
            await asyncio.gather(self.running, return_exceptions=True)

    async def receive(self, text_data: str | None = None, bytes_data: Any = None) -> None:
        """Queue typed input, and ignore any other message."""
        try:
            message = orjson.loads(text_data or "null")
        except orjson.JSONDecodeError:
            return
        match message:
            case {"t": "input", "text": str(text)} if not self.typed.full():
                self.typed.put_nowait(text.encode())

    async def run(self, name: str, namespace: str, pod: str, container: str) -> None:
        """Run the shell, report how it ended, and close the socket."""
        login = self.scope.get("visitor", Visitor()).name
        command = Exec(namespace, pod, container, SHELL, stdin=True, tty=True)
        try:
            cluster = await in_thread(partial(_reach, name, login, command), POOL)
            end = await self.relay(cluster, login, command)
        except Cluster.DoesNotExist:
            await self.close(UNKNOWN_CLUSTER)
            return
        except ApiError as error:
            end = End(None, error.message)
        await self.tell(t="end", code=end.code, error=printable(retold(end.error)))
        await self.close()

    async def relay(self, cluster: Cluster, login: str, command: Exec) -> End:
        """Pass input and output until the shell ends. Raises ApiError."""
        stream = await open_stream_as(cluster, login, command)
        decoder = codecs.getincrementaldecoder("utf-8")("replace")

        async def pass_input() -> None:
            while True:
                await stream.write(await self.typed.get())

        writing = asyncio.create_task(pass_input())
        try:
            while not isinstance(piece := await stream.read(), End):
                await self.tell(t="out", text=decoder.decode(piece.data))
            return piece
        finally:
            writing.cancel()
            stream.close()

    async def tell(self, **message: Any) -> None:
        """Send one message."""
        await self.send(text_data=orjson.dumps(message).decode())


def _reach(name: str, login: str, command: Exec) -> Cluster:
    """Get the Pod and pass admission, as kubectl does, and return the cluster. Raises ApiError."""
    cluster = Cluster.objects.get(name=name)
    client, pod = Client.of(cluster, login), (command.namespace, command.pod)
    client.ask("get", "pods", *pod)
    if needs_admission(client.entry.server.cache):
        client.ask("create", "pods", *pod, subresource="exec", connect_options=connect_options(command))
    return cluster
