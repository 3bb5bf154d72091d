"""The API of a cluster with running Pods, and a WebSocket client for it."""

import asyncio

import orjson
import pytest

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.server import ApiServer
from core.simulator.engine.nodes.kubelets import Kubelets
from tests.support.kubernetes.apiserver.http.client import Client
from tests.support.kubernetes.apiserver.http.fixtures import WALL
from tests.support.simulator.engine.streams.inline import opener, with_pods

PODS = "/api/v1/namespaces/default/pods"


@pytest.fixture
def live(transactional_db):
    return with_pods()


@pytest.fixture
def api(live, threads):
    server = ApiServer(live.cluster.pk, live.clock.now, kubelets=Kubelets(live.cluster.pk, live.clock.now))
    application = KubernetesApplication(
        lambda name: server, lambda: WALL, streams=opener(live), readers=threads, writers=threads
    )
    return Client(application, "/clusters/test", issue_token(live.cluster, "admin", ["system:masters"], WALL))


class WebSocket:
    """A client at the level of ASGI. `first` is the reply to its handshake."""

    def __init__(self, api, path, *protocols, headers=()):
        raw, _, query = f"{api.base}{PODS}/{path}".partition("?")
        self.scope = {
            "type": "websocket",
            "path": raw,
            "query_string": query.encode(),
            "headers": [(b"authorization", f"Bearer {api.token}".encode()), (b"upgrade", b"websocket"), *headers],
            "subprotocols": protocols,
            "extensions": {"websocket.http.response": {}},
        }
        self.api, self.sent, self.received = api, asyncio.Queue(), asyncio.Queue()

    async def __aenter__(self):
        self.sent.put_nowait({"type": "websocket.connect"})
        self.task = asyncio.ensure_future(self.api.application(self.scope, self.sent.get, self.received.put))
        self.first = await self.next()
        return self

    async def __aexit__(self, *_):
        self.sent.put_nowait({"type": "websocket.disconnect"})
        await asyncio.wait_for(self.task, 30)

    def send(self, data):
        self.sent.put_nowait({"type": "websocket.receive", "text" if isinstance(data, str) else "bytes": data})

    async def next(self):
        return await asyncio.wait_for(self.received.get(), 30)

    async def rest(self):
        """The messages until the server closes the connection."""
        found = []
        while (message := await self.next())["type"] == "websocket.send":
            found.append(message.get("text", message.get("bytes")))
        return found

    async def refusal(self):
        return self.first["status"], orjson.loads((await self.next())["body"])["message"]
