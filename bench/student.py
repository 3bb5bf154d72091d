"""One student of the class benchmark, with a browser, the dashboard's WebSocket and a kubeconfig."""

import time
from collections.abc import Iterator
from math import inf
from typing import Any

import orjson
from websockets.asyncio.client import ClientConnection

from bench.connection import HttpError, Kubeconfig
from bench.manifests import deployment
from bench.sockets import Sockets
from bench.visitor import Browser
from tests.support.machine import is_ready

STEPS_BEFORE = 2  # the first step that checks the cluster's state
PATIENCE = 300.0  # seconds that a student works longer to see the first rollout end
PAUSE = 1.0  # seconds between two lists of the Pods
REPLICAS = 10
# As in static/js/asking.js, for the worst case: a step that every change can affect.
PROMPT, STEP_SHARE, RARELY, EAGER = 0.15, 0.04, 8.0, 3.0
NAMESPACE = "/api/v1/namespaces/default"
DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"
MERGE = {"Content-Type": "application/merge-patch+json"}


class Student:
    """Joins the class `code` from the local address `source`."""

    def __init__(self, url: str, code: str, name: str, source: str | None = None) -> None:
        began = time.monotonic()
        self.browser = Browser(url, source)
        self.browser.look(f"/join/{code}")
        self.lab_path = self.browser.press("/join/", code=code, name=name, notice="shown")  # the path of the lab page
        self.cluster = self.lab_path.split("/")[2]
        self.join_seconds = time.monotonic() - began
        self.rollout_seconds = inf  # until a list showed all Pods of the first rollout as Ready
        self.api_seconds: list[float] = []
        self.verdict_seconds: list[float] = []
        self.errors: list[Exception] = []
        self.writes: dict[int, float] = {}  # revision → when its response arrived
        self.batches: list[tuple[int, float]] = []  # the revision that each batch of the feed reached, and when
        self.terminal_output = ""

    def open_lab_page(self, sockets: Sockets) -> None:
        """Go to the first checked step, download the kubeconfig, and follow the feed."""
        self.browser.look(self.lab_path)
        for _ in range(STEPS_BEFORE):
            self.browser.press(f"{self.lab_path}do/on")
        self.browser.look(f"{self.lab_path}step")
        self.kubeconfig = Kubeconfig(self.browser.look(f"/clusters/{self.cluster}/kubeconfig").text)
        self.kubectl = self.kubeconfig.connect()
        self.kubectl.headers["Accept-Encoding"] = "gzip"
        snapshot = self.browser.look(f"/clusters/{self.cluster}/snapshot.json?compact").json()
        path = f"/ws/clusters/{self.cluster}/?since={'.'.join(map(str, snapshot['at']))}"
        sockets.open(self.browser.url, path, self.browser.cookie_header, self._on_batch)

    async def _on_batch(self, socket: ClientConnection, batch: dict[str, Any]) -> None:
        if at := batch.get("at"):
            self.batches.append((at[0], time.monotonic()))

    def open_terminal(self, sockets: Sockets) -> None:
        """Start a shell, and list the Pods in it."""
        sockets.open(
            self.browser.url, f"/ws/clusters/{self.cluster}/workstation/", self.browser.cookie_header, self._on_terminal
        )

    async def _on_terminal(self, socket: ClientConnection, message: dict[str, Any]) -> None:
        if message["t"] == "hello":
            await socket.send(orjson.dumps({"t": "line", "text": "kubectl get pods"}), text=True)
        elif message["t"] == "out":
            self.terminal_output += message["text"]
            await socket.send(orjson.dumps({"t": "shown"}), text=True)

    def inject_fault(self, verb: str, target: str) -> None:
        """Do what a fault's button on the dashboard does."""
        headers = {"X-CSRFToken": self.browser.cookies["csrftoken"], "HX-Request": "true"}
        url, fields = f"{self.browser.url}/clusters/{self.cluster}/do/fault", {"verb": verb, "target": target}
        self.browser.post(url, fields, headers=headers, timeout=120).raise_for_status()

    def has_ready_nodes(self, count: int = 1) -> bool:
        nodes = self.kubectl.json("GET", "/api/v1/nodes")["items"]
        return len(nodes) >= count and all(map(is_ready, nodes))

    def revision(self) -> int:
        return int(self.kubectl.json("GET", f"{NAMESPACE}/configmaps")["metadata"]["resourceVersion"])

    def work(self, until: float) -> None:
        """Create a Deployment, follow its Pods, and roll it out again, while the lab page asks for the step's verdict."""
        applied = time.monotonic()
        self._request("POST", DEPLOYMENTS, deployment(REPLICAS))
        turn, asked, due = 0, 0.0, 0.0
        while time.monotonic() < until + (PATIENCE if self.rollout_seconds == inf else 0):
            time.sleep(PAUSE)
            turn += 1
            try:
                pods = self._request("GET", f"{NAMESPACE}/pods")["items"]
                if (began := time.monotonic()) >= due or asked < max(self.writes.values()) + EAGER:
                    self.browser.poll(f"{self.lab_path}step")
                    self.verdict_seconds.append(seconds := time.monotonic() - began)
                    asked, due = began, time.monotonic() + min(RARELY, (seconds - PROMPT) / STEP_SHARE)
                if sum(is_ready(pod) for pod in pods if pod["metadata"]["name"].startswith("bench-")) < REPLICAS:
                    continue
                self.rollout_seconds = min(self.rollout_seconds, began - applied)
                if turn % 5 == 0:
                    patch = {"spec": {"template": {"metadata": {"annotations": {"rolled": str(turn)}}}}}
                    self._request("PATCH", f"{DEPLOYMENTS}/bench", patch, MERGE)
            except (HttpError, OSError) as error:
                self.errors.append(error)

    def _request(self, method: str, path: str, body: Any = None, headers: dict[str, str] | None = None) -> Any:
        began = time.monotonic()
        try:
            reply = self.kubectl.request(method, path, body, headers)
        finally:
            self.api_seconds.append((answered := time.monotonic()) - began)
        obj = orjson.loads(reply.body)
        if method != "GET":
            self.writes[int(obj["metadata"]["resourceVersion"])] = answered
        return obj

    def feed_delays(self) -> Iterator[float]:
        """Yield the seconds from each write's response until the feed reached it, or until now if it has not."""
        for revision, answered in self.writes.items():
            arrived = next((at for reached, at in self.batches if reached >= revision), time.monotonic())
            yield max(0.0, arrived - answered)
