"""The two clusters of a comparison: a real one in wall time, and a simulated one in virtual time."""

import json
import shlex
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from threading import Thread
from typing import Any, Protocol

import requests

from core.kubernetes.apiserver.http.podlogs import Log
from core.lib.kube import resources
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Key, Obj
from core.lib.kube.podlogs import LogOptions, LogPiece
from core.lib.kube.requests import PatchType
from core.simulator import faults
from tests.support.compare.nodes.case_files import IMAGE, expand
from tests.support.compare.servers import Call, Peer
from tests.support.world import World

METHODS = {"get": "GET", "list": "GET", "create": "POST", "patch": "PATCH", "delete": "DELETE"}
WATCH_SECONDS = 3600

History = list[tuple[float, Obj]]
"""Each version of a Pod, with the time at which a watch received it."""


class Cluster(Protocol):
    def api(self, verb: str, resource: str, namespace: str = "", name: str = "", body: Any = None) -> Obj:
        """Send a request. `resource` can end in `/SUBRESOURCE`. Raises ApiError."""

    def log(self, pod: Obj, container: str, *, previous: bool = False) -> str:
        """Return a container's log. Raises ApiError."""

    def follow(self, pod: Obj, container: str) -> Callable[[], str]:
        """Follow a log, and return a function that returns what has arrived."""

    def watch(self, namespace: str, name: str) -> AbstractContextManager[History]:
        """Watch a Pod, which may not exist yet. The history grows while the context is open."""

    def now(self) -> float: ...

    def sleep(self, seconds: float) -> None: ...

    def power_off(self, node: str) -> None: ...


class RealCluster:
    def __init__(self, peer: Peer, power_off_command: str = "") -> None:
        self.peer, self.power_off_command = peer, power_off_command

    def api(self, verb: str, resource: str, namespace: str = "", name: str = "", body: Any = None) -> Obj:
        content_type = "application/strategic-merge-patch+json" if verb == "patch" else "application/json"
        return self._send(Call(verb, METHODS[verb], _path(resource, namespace, name), body, content_type))

    def log(self, pod: Obj, container: str, *, previous: bool = False) -> str:
        return self._send(Call("log", "GET", f"{_log_path(pod, container)}&previous={str(previous).lower()}"))

    def follow(self, pod: Obj, container: str) -> Callable[[], str]:
        url, received = f"{self.peer.url}{_log_path(pod, container)}&follow=true", bytearray()
        response = self.peer.session.get(url, stream=True, timeout=600)

        def receive() -> None:
            with response, suppress(requests.RequestException):
                for chunk in response.iter_content(None):
                    received.extend(chunk)

        Thread(target=receive, daemon=True).start()
        return lambda: received.decode(errors="replace")

    @contextmanager
    def watch(self, namespace: str, name: str) -> Iterator[History]:
        query = f"watch=true&resourceVersion=0&fieldSelector=metadata.name={name}&timeoutSeconds={WATCH_SECONDS}"
        response = self.peer.session.get(f"{self.peer.url}{_path('pods', namespace, '')}?{query}", stream=True)
        history: History = []

        def receive() -> None:
            with response, suppress(requests.RequestException):
                for event in map(json.loads, response.iter_lines(chunk_size=None)):
                    if event["type"] not in ("ADDED", "MODIFIED"):
                        return
                    history.append((self.now(), event["object"]))

        Thread(target=receive, daemon=True).start()
        yield history

    def now(self) -> float:
        return time.time()

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def power_off(self, node: str) -> None:
        subprocess.run([*shlex.split(self.power_off_command), node], check=True)

    def _send(self, call: Call) -> Any:
        code, body, _ = self.peer.send(call)
        if code >= 300:
            raise ApiError(body["message"] if isinstance(body, dict) else body, code=code)
        return body


def _path(resource: str, namespace: str, name: str) -> str:
    resource, _, subresource = resource.partition("/")
    row = resources.resource(resource)
    scope = f"namespaces/{namespace}" if namespace else ""
    parts = ("/apis" if row.group else "/api", row.api_version, scope, row.plural, name, subresource)
    return "/".join(filter(None, parts))


def _log_path(pod: Obj, container: str) -> str:
    return f"{_path('pods/log', pod['metadata']['namespace'], pod['metadata']['name'])}?container={container}"


class SimulatedCluster:
    """Two workers that have pulled the images of the cases."""

    def __init__(self) -> None:
        self.world = World(members=1, workers=2, profile="realistic")
        self.followed: list[tuple[Log, list[LogPiece]]] = []
        self.watched: dict[Key, History] = {}
        containers = [
            {"name": image.partition(":")[0], "image": image, "script": "true"} for image in (IMAGE, "nginx:1.27")
        ]
        for node in ("worker-1", "worker-2"):
            pod = {"kind": "Pod", "metadata": {"name": node}, "spec": {"nodeName": node, "containers": containers}}
            self.api("create", "pods", "default", body=expand(pod))
        self.world.run(15)
        self.revision = self.world.host.server.revision  # up to which the watches have been served

    def api(self, verb: str, resource: str, namespace: str = "", name: str = "", body: Any = None) -> Obj:
        resource, _, subresource = resource.partition("/")
        more: Obj = {"subresource": subresource, "is_component": False}
        if verb == "delete":
            more["options"], body = body or {}, None
        elif verb == "patch":
            more["patch_type"] = PatchType.STRATEGIC
        return self.world.api(verb, resource, namespace, name, body, **more)

    def log(self, pod: Obj, container: str, *, previous: bool = False) -> str:
        return Log(self.world.host.server, pod, container, LogOptions(previous=previous)).read().text

    def follow(self, pod: Obj, container: str) -> Callable[[], str]:
        log = Log(self.world.host.server, pod, container, LogOptions())
        pieces = [log.read()]
        self.followed.append((log, pieces))
        return lambda: "".join(piece.text for piece in pieces)

    @contextmanager
    def watch(self, namespace: str, name: str) -> Iterator[History]:
        history = self.watched[Key(namespace, name)] = []
        try:
            yield history
        finally:
            del self.watched[Key(namespace, name)]

    def now(self) -> float:
        return self.world.now

    def sleep(self, seconds: float) -> None:
        self.world.run(seconds)
        for event in self.world.host.transport.events_since(self.revision):
            self.revision = event.revision
            if event.resource == "pods" and event.key in self.watched:
                self.watched[event.key].append((event.time, event.object))
        for log, pieces in self.followed:
            if not pieces[-1].ended:
                pieces.append(log.read(pieces[-1].cursor))

    def power_off(self, node: str) -> None:
        faults.act(self.world.cluster, "kill", f"node/{node}", now=self.world.clock.now)

    def close(self) -> None:
        self.world.cluster.delete()
