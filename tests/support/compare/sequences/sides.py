"""Runs steps in a new namespace, and reads its objects when the controllers have finished."""

import asyncio
import json
import os
import shlex
import subprocess
import time
from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from threading import Thread
from typing import NamedTuple

from core.kubernetes.apiserver.http.serve import create_listener, listen, tls_context
from core.lib.kube.objects import Obj
from core.lib.kube.registry import BUILT_IN
from core.lib.kube.resources import Resource, resource
from core.simulator.processes.web import prepare_certificate
from core.terminal.kubectl.cli.invocation import kind_of
from tests.support.compare.sequences import kubelet
from tests.support.compare.sequences.commands import MANIFESTS, Step
from tests.support.compare.sequences.watching import Watcher
from tests.support.compare.servers import Peer, Server, Simulator, stored
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.world import World

DERIVED = ("controllerrevisions", "endpoints", "endpointslices", "events")
COMPARED = [kind_of(word, BUILT_IN) for word in (*MANIFESTS["kinds"], *DERIVED)]
PODS = resource("pods")
PAUSE = 0.7  # seconds between two reads of the Pods
QUIET_READS = 3  # the controllers of Jobs and EndpointSlices batch their work for a second
READS_MAX = 200
HEARTBEAT = 10.0  # seconds


class Outcome(NamedTuple):
    stdout: str
    stderr: str
    status: int | None
    objects: list[Obj]


class Kubectl(NamedTuple):
    """The kubectl on the PATH. It keeps its cache in `home`."""

    kubeconfig: Path
    home: Path

    def run(self, args: list[str], stdin: str = "") -> tuple[str, str, int]:
        if "restart" in args:
            time.sleep(1)  # kubectl refuses two restarts within one second
        command = ["kubectl", f"--kubeconfig={self.kubeconfig}", *args]
        environment = {"PATH": os.environ["PATH"], "HOME": str(self.home), "GOMAXPROCS": "1"}
        done = subprocess.run(
            command, input=stdin, env=environment, capture_output=True, text=True, check=False, timeout=120
        )
        return done.stdout, done.stderr, done.returncode


class Side(ABC):
    """A control plane and a client."""

    server: Server
    nodes: Sequence[str]
    last_heartbeat = 0.0

    @abstractmethod
    def run(self, args: list[str], stdin: str) -> tuple[str, str, int | None]: ...

    @abstractmethod
    def read(self, row: Resource, namespace: str) -> list[Obj]: ...

    @abstractmethod
    def wait(self, seconds: float) -> float:
        """Let the controllers work, and return the time."""

    def version(self, namespace: str) -> object:
        """Return a value that changes while the controllers work."""
        return self.read(PODS, namespace)

    def await_nodes(self) -> None:
        """Report the Nodes as ready, and let the node controller remove their taints."""
        self.send_heartbeats(self.wait(0))
        self.wait(HEARTBEAT)

    def play(self, namespace: str, steps: Iterable[Step]) -> list[Outcome]:
        outcomes = []
        with stored(self.server, "/api/v1/namespaces", {"metadata": {"name": namespace}}):
            self._settle(namespace)
            for step in steps:
                result = self.run([f"--namespace={namespace}", *shlex.split(step.line)], step.stdin)
                self._settle(namespace)
                objects = [obj | {"kind": row.kind} for row in COMPARED for obj in self.read(row, namespace)]
                outcomes.append(Outcome(*result, objects))
        return outcomes

    def send_heartbeats(self, now: float) -> None:
        if now - self.last_heartbeat > HEARTBEAT:
            self.last_heartbeat = now
            for node in self.nodes:
                self.server.send(kubelet.heartbeat(node, now))

    def _settle(self, namespace: str) -> None:
        before, quiet = None, 0
        for _ in range(READS_MAX):
            now = self.wait(PAUSE)
            self.send_heartbeats(now)
            version = self.version(namespace)
            calls = list(kubelet.sync(self.read(PODS, namespace), now))
            for call in calls:
                self.server.send(call)
            quiet = 0 if calls or before not in (None, version) else quiet + 1
            if quiet == QUIET_READS:
                return
            before = version
        raise TimeoutError(f"the objects in {namespace} keep changing")


class RealSide(Side):
    def __init__(self, server: Peer, nodes: Sequence[str], kubectl: Kubectl) -> None:
        self.server, self.nodes, self.kubectl = server, nodes, kubectl
        self.watcher = Watcher(server, COMPARED)

    def version(self, namespace: str) -> object:
        return self.watcher.changes[namespace]

    def run(self, args: list[str], stdin: str) -> tuple[str, str, int]:
        return self.kubectl.run(args, stdin)

    def read(self, row: Resource, namespace: str) -> list[Obj]:
        return self.watcher.read(row, namespace)

    def wait(self, seconds: float) -> float:
        time.sleep(seconds)
        return time.time()


class SimulatedSide(Side):
    """A new cluster without kubelets or a StorageClass, and the built-in kubectl."""

    server: Simulator

    def __init__(self, nodes: Sequence[str]) -> None:
        self.world = World("sequences", members=1, workers=0, without=("cloud", "ingress"))
        self.server, self.nodes = Simulator(self.world), nodes
        self.kubectl: Kubectl | None = None
        self.world.api("deletecollection", "storageclasses.storage.k8s.io")
        for node in nodes:
            self.world.create("nodes", {"metadata": {"name": node}})
        self.await_nodes()

    def run(self, args: list[str], stdin: str) -> tuple[str, str, int | None]:
        if self.kubectl:
            return self.kubectl.run(args, stdin)
        result = run_kubectl(self.world, args, stdin=stdin.encode())
        return result.stdout, result.stderr, result.status

    def read(self, row: Resource, namespace: str) -> list[Obj]:
        return self.world.all(row.name, namespace)

    def wait(self, seconds: float) -> float:
        self.world.run(seconds)
        return self.world.now

    @contextmanager
    def using_real_kubectl(self, folder: Path) -> Iterator[None]:
        """Serve the API on loopback."""
        client = self.server.client
        socket = listen("127.0.0.1", 0)
        socket.listen()
        cluster = {"server": f"https://127.0.0.1:{socket.getsockname()[1]}{client.base}"}
        config = {
            "current-context": "ours",
            "contexts": [{"name": "ours", "context": {"cluster": "ours", "user": "ours"}}],
            "clusters": [{"name": "ours", "cluster": cluster | {"insecure-skip-tls-verify": True}}],
            "users": [{"name": "ours", "user": {"token": client.token}}],
        }
        self.kubectl = Kubectl(folder / "simulated.json", folder)
        self.kubectl.kubeconfig.write_text(json.dumps(config))
        server = create_listener(client.application, tls=tls_context(prepare_certificate()))
        loop = asyncio.new_event_loop()
        thread = Thread(target=loop.run_until_complete, args=[server.serve([socket])])
        thread.start()
        try:
            yield
        finally:
            loop.call_soon_threadsafe(server.stop)
            thread.join()
            loop.close()
            self.kubectl = None
