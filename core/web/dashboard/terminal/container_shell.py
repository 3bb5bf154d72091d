"""The WebSocket of a shell in a container, which does what `kubectl exec -it POD -- sh` does.

The page sends `{"t": "input", "text": …}`. It gets `out` with text for its terminal, and at last `end` with an exit
code or an error. Output is passed on unchanged, because the terminal interprets it.
"""

import asyncio
import codecs
from functools import partial
from typing import Any

from core.lib.kube.errors import ApiError
from core.lib.kube.streams import End, Exec, connect_options
from core.lib.language import translate_noted
from core.models import Cluster
from core.simulator.processes.streams.attributed import open_stream_as
from core.terminal.kubectl.cli.verbs.pods import admit_client
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.threads import POOL
from core.terminal.workstation.screen import printable
from core.web.common.access.visitor import Visitor
from core.web.dashboard.feed.broadcast import in_thread
from core.web.dashboard.feed.consumers import UNKNOWN_CLUSTER
from core.web.dashboard.terminal.base import SessionConsumer

SHELL = ("sh",)
TYPED_MAX = 64  # messages that wait for the container; more are dropped


class ContainerShellConsumer(SessionConsumer):
    """`/ws/clusters/NAME/shell/NAMESPACE/POD/CONTAINER/`"""

    def __init__(self) -> None:
        super().__init__()
        self.typed: asyncio.Queue[bytes] = asyncio.Queue(TYPED_MAX)

    async def start_session(self) -> None:
        """Start the shell."""
        self.tasks = (asyncio.create_task(self.run(**self.scope["url_route"]["kwargs"])),)

    async def receive_json(self, message: dict[str, Any]) -> None:
        """Queue typed input, and ignore any other message."""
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
        await self.send_json(t="end", code=end.code, error=printable(translate_noted(end.error)))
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
                await self.send_json(t="out", text=decoder.decode(piece.data))
            return piece
        finally:
            writing.cancel()
            stream.close()


def _reach(name: str, login: str, command: Exec) -> Cluster:
    """Get the Pod and pass authorization and admission, as kubectl does, and return the cluster. Raises ApiError."""
    cluster = Cluster.objects.get(name=name)
    client = Client.of(cluster, login)
    pod = client.ask("get", "pods", command.namespace, command.pod)
    admit_client(client, "create", pod, "exec", connect_options(command))
    return cluster
