"""Clients that keep a cluster busy through its public API, and retry while the instance is down."""

import json
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import pairwise
from typing import Any
from urllib.parse import urlencode

import requests
from websockets.exceptions import WebSocketException
from websockets.sync.client import connect
from websockets.typing import Subprotocol

from bench.manifests import config_map
from bench.streams import PODS, V5
from core.lib.kube.objects import Obj
from tests.support.kills.observations import Observations
from tests.support.machine import ClusterClient, eventually
from tests.support.scaleout import is_listening

CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"
DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"
REPLICA_SETS = "/apis/apps/v1/namespaces/default/replicasets"
REVIEWED = {"reviewed": "yes"}  # the label that the webhook selects
FILE = "/tmp/lines"  # in the Pod `box`, whose log follows it
PATIENCE = 120  # seconds; only a failing test waits this long
FIRST_TIMEOUT = 2.0


class Unavailable(Exception):
    """The request failed in a way that a kill explains. It may still have taken effect."""


class Client:
    """Repeats `step`. `completed` is the number of the last step that succeeded."""

    pause = 0.15

    def __init__(self, cluster: ClusterClient, seen: Observations) -> None:
        self.cluster, self.seen = cluster, seen
        self.number = self.completed = 0
        self.timeout = FIRST_TIMEOUT
        self.last_error: Exception | None = None
        self.has_acknowledgment = threading.Event()

    def __repr__(self) -> str:
        return f"{type(self).__name__} of {self.cluster.name} (last error: {self.last_error!r})"

    def step(self) -> None:
        raise NotImplementedError

    def check(self) -> None:
        """Check what only this client knows, after all clients have stopped."""

    def wait_for_acknowledgment(self) -> None:
        """Return as soon as the cluster acknowledges this client's next write."""
        self.has_acknowledgment.clear()
        assert self.has_acknowledgment.wait(PATIENCE), f"{self} got no acknowledgment"

    def complete_step(self) -> None:
        """Count what a stream has delivered as a step, and begin the next."""
        self.completed = self.number
        self.number += 1

    def run(self, stopping: threading.Event) -> None:
        while not stopping.wait(self.pause):
            if self.completed < self.number and not is_listening(self.cluster.machine.api_port):
                continue  # failing requests would take CPU time from the restart
            self.number += 1
            if self.attempt(self.step):
                self.completed = self.number

    def attempt(self, action: Callable[[], None]) -> bool:
        """Give up early on a request that a kill may have orphaned, but wait longer each time, for a slow machine."""
        try:
            action()
        except (Unavailable, OSError, WebSocketException) as error:
            self.last_error = error
            if isinstance(error, TimeoutError | requests.Timeout):
                self.timeout *= 1.5
            return False
        self.timeout = FIRST_TIMEOUT
        return True

    @contextmanager
    def open(self, method: str, path: str, body: Obj | None = None, **query: Any) -> Iterator[requests.Response]:
        headers = {"Content-Type": "application/merge-patch+json"} if method == "PATCH" else {}
        with self.cluster.session.request(
            method, self.cluster.url + path, json=body, params=query, headers=headers, timeout=self.timeout, stream=True
        ) as response:
            if response.status_code >= 500 or response.status_code == 429:
                raise Unavailable(response.text)
            assert response.ok, f"{method} {path}: {response.text}"
            yield response

    def request(self, method: str, path: str, body: Obj | None = None, **query: Any) -> Obj:
        with self.open(method, path, body, **query) as response:
            return response.json()


class Writer(Client):
    """Creates and changes ConfigMaps, and deletes most of them, so that lists stay short."""

    def step(self) -> None:
        created = self.seen.record(CONFIG_MAPS, self.create())
        self.has_acknowledgment.set()
        self.seen.kept.add(created.uid)
        path = f"{CONFIG_MAPS}/{created.name}"
        self.seen.record(CONFIG_MAPS, self.request("PATCH", path, {"data": {"key": "changed"}}))
        if self.number % 20:
            self.seen.kept.remove(created.uid)
            self.request("DELETE", path)
            self.seen.deleted.add(created.uid)

    def create(self) -> Obj:
        return self.request("POST", CONFIG_MAPS, config_map(f"plain-{self.number}"))


class WebhookWriter(Writer):
    """Its creates wait for a mutating webhook in a Pod."""

    def create(self) -> Obj:
        return self.request("POST", CONFIG_MAPS, {"metadata": {"name": f"reviewed-{self.number}", "labels": REVIEWED}})

    def check(self) -> None:
        for version in self.seen.versions.values():
            labels = json.loads(version.content)["metadata"].get("labels", {}) if version.content else {}
            if version.path in (CONFIG_MAPS, PODS) and REVIEWED.items() <= labels.items():
                assert "added-label" in labels, f"a write bypassed the webhook: {version}"


class Rollouts(Client):
    """Starts a rollout whenever the last one has finished."""

    pause = 0.25

    def step(self) -> None:
        if not self.is_finished():
            return
        patch = {"spec": {"template": {"metadata": {"annotations": {"rollout": str(self.number)}}}}}
        version = self.seen.record(DEPLOYMENTS, self.request("PATCH", f"{DEPLOYMENTS}/app", patch))
        self.seen.kept.add(version.uid)

    def is_finished(self) -> bool:
        app = self.request("GET", f"{DEPLOYMENTS}/app")
        counts = {app["status"].get(name) for name in ("replicas", "updatedReplicas", "readyReplicas")}
        is_current = app["status"].get("observedGeneration") == app["metadata"]["generation"]
        return is_current and counts == {app["spec"]["replicas"]}

    def check(self) -> None:
        eventually(self.is_finished, PATIENCE)
        replicas = self.request("GET", f"{DEPLOYMENTS}/app")["spec"]["replicas"]
        eventually(lambda: len(self.cluster.pods(labelSelector="app=app")) == replicas, PATIENCE)


class Watcher(Client):
    """Lists and watches as an informer does: it resumes where it was, and lists again after 410 Gone."""

    def __init__(self, cluster: ClusterClient, seen: Observations, path: str) -> None:
        super().__init__(cluster, seen)
        self.path = path
        self.revision = 0
        self.must_list = True
        self.skipped: set[int] = set()  # the revisions between consecutive events

    def step(self) -> None:
        if self.must_list:
            self.relist()
        self.timeout = PATIENCE
        with self.open("GET", self.path, watch=1, resourceVersion=self.revision) as response:
            for event in map(json.loads, response.iter_lines(None)):
                self.receive(event)
                self.complete_step()

    def relist(self) -> None:
        listed = self.request("GET", self.path)
        revision = int(listed["metadata"]["resourceVersion"])
        assert revision >= self.revision, f"the cluster went back from revision {self.revision} to {revision}"
        for obj in listed["items"]:
            self.seen.record(self.path, obj)
        self.revision, self.must_list = revision, False

    def receive(self, event: Obj) -> None:
        if event["type"] == "ERROR":
            self.must_list = True
            raise Unavailable(event["object"])
        version = self.seen.record(self.path, event["object"], is_deleted=event["type"] == "DELETED")
        assert version.revision > self.revision, f"a watch sent {version} after revision {self.revision}"
        self.skipped.update(range(self.revision + 1, version.revision))
        self.revision = version.revision

    def check(self) -> None:
        for version in self.seen.versions.values():
            assert version.path != self.path or version.revision not in self.skipped, f"a watch left out {version}"


class Exec(Client):
    """Appends lines to a container's file. The command's output acknowledges each, and its stream stays open a while."""

    pause = 0.2

    def __init__(self, cluster: ClusterClient, seen: Observations) -> None:
        super().__init__(cluster, seen)
        self.tls = ssl.create_default_context(cafile=str(cluster.session.verify))
        self.acknowledged: set[bytes] = set()

    def step(self) -> None:
        for output in self.execute(f"echo {self.number} >> {FILE} && echo {self.number}; sleep 0.2"):
            if output:
                self.has_acknowledgment.set()
                self.acknowledged.update(output.split())

    def execute(self, script: str) -> Iterator[bytes]:
        query = urlencode({"command": ["sh", "-c", script], "stdout": 1}, doseq=True)
        with connect(
            f"{self.cluster.url.replace('https', 'wss', 1)}{PODS}/box/exec?{query}",
            ssl=self.tls,
            additional_headers={"Authorization": str(self.cluster.session.headers["Authorization"])},
            subprotocols=[Subprotocol(V5)],
            proxy=None,
            open_timeout=self.timeout,
            close_timeout=0.1,
        ) as socket:
            while (message := socket.recv(self.timeout, decode=False)).startswith(b"\x01"):
                yield message[1:]
        if json.loads(message[1:])["status"] != "Success":
            raise Unavailable(message)

    def check(self) -> None:
        lines = b"".join(self.execute(f"cat {FILE}")).split()
        assert self.acknowledged <= set(lines), f"a container's file lost {self.acknowledged - set(lines)}"
        assert len(lines) == len(set(lines)), f"a command ran twice: {lines}"


class LogFollower(Client):
    """Follows a container's log, whose lines are unique. Only its oldest lines may disappear."""

    def __init__(self, cluster: ClusterClient, seen: Observations) -> None:
        super().__init__(cluster, seen)
        self.next_lines: dict[bytes, bytes] = {}

    def step(self) -> None:
        self.timeout = PATIENCE
        for _ in self.read(follow="true"):
            self.complete_step()

    def read(self, **query: str) -> Iterator[bytes]:
        with self.open("GET", f"{PODS}/box/log", **query) as response:
            for previous, line in pairwise(response.iter_lines(None)):
                first = self.next_lines.setdefault(previous, line)
                assert line == first, f"in a log, the line after {previous!r} changed from {first!r} to {line!r}"
                yield line

    def check(self) -> None:
        newest = next(reversed(self.next_lines.values()))
        assert newest in list(self.read()), f"a log lost the line {newest!r}"
