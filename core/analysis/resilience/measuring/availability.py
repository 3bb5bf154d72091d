"""Which Pods, Services and workloads work at one moment. The API alone would call the Pods of a lost node ready."""

from collections.abc import Collection
from typing import NamedTuple

from core.analysis.resilience.measuring.application import RESOURCES, name_of
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import is_finished, is_ready, node_of, serving_containers, workload_of
from core.lib.kube.services import selects
from core.linux.kernel.task import Pod
from core.simulator.jobs.runner import Runner


class PodState(NamedTuple):
    """`is_ready` is what the API reports, and `is_up` whether the containers run and accept connections."""

    obj: Obj
    workload: str
    is_ready: bool
    is_up: bool
    is_deleting: bool

    @property
    def is_serving(self) -> bool:
        """Whether the Pod gets requests, and can answer them."""
        return self.is_ready and self.is_up

    @property
    def is_dead_endpoint(self) -> bool:
        """Whether the Pod gets requests, but cannot answer them."""
        return self.is_ready and not self.is_up and not self.is_deleting


class Sample:
    """`pods` has the state of each Pod by UID. The Pods of the workloads in `listening` need an open port."""

    def __init__(self, runner: Runner, listening: Collection[str], previous: Sample | None = None) -> None:
        self._objects = runner.host.server.cache
        self.live_nodes = set(runner.host.tasks.disks)
        self.pods: dict[str, PodState] = {}
        sandboxes = sandboxes_of(runner)
        self._by_workload: dict[str, list[PodState]] = {}
        for pod in runner.all("pods"):
            if not is_finished(pod):
                workload = workload_of(pod)
                is_up = _is_up(pod, sandboxes.get(name_of(pod)), must_listen=workload in listening)
                state = PodState(pod, workload, is_ready(pod), is_up, is_deleting(pod))
                self.pods[pod["metadata"]["uid"]] = state
                self._by_workload.setdefault(workload, []).append(state)
        self.has_changed: bool = not previous or (previous.pods, previous.live_nodes) != (self.pods, self.live_nodes)

    def stopped_since(self, previous: Sample) -> list[PodState]:
        """Return the Pods that stopped as soon as they were deleted, as the dead endpoints that they briefly were."""
        kept = {uid for uid, pod in self.pods.items() if pod.is_up or not pod.is_deleting}
        gone = (pod for uid, pod in previous.pods.items() if uid not in kept)
        return [pod._replace(is_up=False) for pod in gone if pod.is_serving and not pod.is_deleting]

    def pods_of(self, workload: str) -> list[PodState]:
        """Return the Pods of a workload."""
        return self._by_workload.get(workload, [])

    def is_available(self, name: str, obj: Obj) -> bool:
        """Return whether all connections to a Service would succeed, or whether a workload can do its work."""
        if name.startswith("Service/"):
            return not failing_share([pod for pod in self.pods.values() if selects(obj, pod.obj)])
        pods = self.pods_of(name)
        served = {node_of(pod.obj) for pod in pods if pod.is_serving}
        if name.startswith("DaemonSet/"):  # no Pod does the work of another node's Pod
            return bool(served) and served >= self.live_nodes & {node_of(pod.obj) for pod in pods}
        return bool(served)

    def is_complete(self, workload: str) -> bool:
        """Return whether a workload has all its Pods, and none of them is still stopping."""
        pods = self.pods_of(workload)
        reachable = [pod for pod in pods if node_of(pod.obj) in self.live_nodes]
        if any(pod.is_dead_endpoint for pod in pods) or any(pod.is_deleting for pod in reachable):
            return False
        if (obj := self._find(workload)) is None:
            return False
        desired: int = len(reachable) if workload.startswith("DaemonSet/") else obj["spec"].get("replicas", 1)
        return sum(pod.is_serving for pod in pods) >= desired

    def has_only_terminating_pods(self, workload: str) -> bool:
        """Return whether a workload fails unless a new Pod starts before the old ones have stopped."""
        return {pod.is_deleting for pod in self.pods_of(workload) if pod.is_serving} == {True}

    def _find(self, workload: str) -> Obj | None:
        kind, namespace, name = workload.split("/")
        return self._objects.get(RESOURCES[kind], namespace, name)


def failing_share(pods: Collection[PodState]) -> float:
    """Return the share of the connections to these Pods that would fail."""
    serving = sum(pod.is_serving for pod in pods)
    dead = sum(pod.is_dead_endpoint for pod in pods)
    return dead / (dead + serving) if serving else 1.0


def sandboxes_of(runner: Runner) -> dict[str, Pod]:
    """Return the running containers of each Pod."""
    return {each.name: each for each in runner.host.tasks.kernel.pods.values() if each.tasks}


def _is_up(pod: Obj, sandbox: Pod | None, *, must_listen: bool) -> bool:
    if sandbox is None or len(sandbox.tasks) < len(serving_containers(pod["spec"])):
        return False
    if any(task.state.refusal for task in sandbox.tasks.values()):
        return False
    return not must_listen or any(sandbox.listeners())
