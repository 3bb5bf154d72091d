"""Runs cases on a cluster, each in a namespace of its own. A run is a generator that yields while it waits."""

import json
from collections.abc import Callable, Generator, Iterator, Mapping
from contextlib import contextmanager, suppress
from math import inf

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.pods import is_finished
from tests.support.compare.nodes.case_files import CONDITIONS, POD, Case, expand, expand_container, resource_of
from tests.support.compare.nodes.clusters import Cluster

TIMEOUT = 300  # seconds for one step
SETTLE = 4  # seconds for Events and EndpointSlices to follow a status
WATCH_DELAY = 0.5  # seconds for a watch to deliver what a step has already seen
FINALIZER = "cluster-viz.dev/compare"  # keeps the last status of a deleted Pod
STATUSES = ("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")


def observe(cluster: Cluster, cases: Mapping[str, Case], jobs: int) -> Iterator[tuple[str, Obj]]:
    """Run `jobs` cases at a time, and yield the name and the observation of each."""
    queue = list(cases)
    active: dict[str, Generator[None, None, Obj]] = {}
    node = workers(cluster)[0]
    try:
        while queue or active:
            while queue and len(active) < jobs:
                name = queue.pop(0)
                active[name] = _run(cluster, cases[name], node)
            for name, run in list(active.items()):
                try:
                    next(run)
                except StopIteration as stop:
                    del active[name]
                    yield name, stop.value
            cluster.sleep(1)
    finally:
        for run in active.values():
            run.close()


def workers(cluster: Cluster) -> list[str]:
    nodes = cluster.api("list", "nodes")["items"]
    return [node["metadata"]["name"] for node in nodes if not node["spec"].get("taints")]


def is_ready(pod: Obj) -> bool:
    return any(each["type"] == "Ready" and each["status"] == "True" for each in pod["status"].get("conditions", ()))


def statuses(pod: Obj) -> list[Obj]:
    return [status for group in STATUSES for status in pod["status"].get(group, ())]


@contextmanager
def new_namespace(cluster: Cluster) -> Iterator[str]:
    manifest = expand({"kind": "Namespace", "metadata": {"generateName": "compare-"}})
    namespace = cluster.api("create", "namespaces", body=manifest)["metadata"]["name"]
    try:
        yield namespace
    finally:
        for pod in cluster.api("list", "pods", namespace)["items"]:
            name = pod["metadata"]["name"]
            with suppress(ApiError):
                if FINALIZER in pod["metadata"].get("finalizers", ()):
                    cluster.api("patch", "pods", namespace, name, {"metadata": {"finalizers": None}})
                cluster.api("delete", "pods", namespace, name, {"gracePeriodSeconds": 1})
        cluster.api("delete", "namespaces", name=namespace)


def evict(cluster: Cluster, namespace: str, name: str) -> None:
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
    cluster.api("create", "pods/eviction", namespace, name, eviction)


def _run(cluster: Cluster, case: Case, node: str) -> Generator[None, None, Obj]:
    with new_namespace(cluster) as namespace:
        run = Run(cluster, namespace, node)
        if not case.timeline:
            return (yield from run.play(case))
        with cluster.watch(namespace, POD) as history:
            observation = yield from run.play(case)
            if "pod" in observation and not history:
                observation["errors"].append("the watch received nothing")
            return observation | {"history": [(at, pod) for at, pod in history if at <= run.ended_at]}


class Run:
    """One case on one cluster. `errors` lists the refused requests and the steps that timed out."""

    def __init__(self, cluster: Cluster, namespace: str, node: str) -> None:
        self.cluster, self.namespace, self.node = cluster, namespace, node
        self.pod: Obj = {}
        self.ended_at = inf  # when the last step ended
        self.errors: list[str] = []
        self.followed: dict[str, Callable[[], str]] = {}

    def play(self, case: Case) -> Generator[None, None, Obj]:
        yield from self._wait("the namespace", lambda: bool(self._list("serviceaccounts") and self._list("configmaps")))
        *objects, pod = case.manifests
        try:
            for manifest in objects:
                self._create(manifest)
            yield from self._wait("the other Pods", lambda: all(map(is_ready, self._list("pods"))))
            yield from self._sleep(SETTLE if objects else 0)
            self.pod = self._create(pod)
        except ApiError as error:
            return {"namespace": self.namespace, "errors": [f"create: {error.code} {error.message}"]}
        for step in case.steps:
            yield from self._step(step)
        self.ended_at = self.cluster.now() + WATCH_DELAY
        pod, logs = self.pod, self._logs()
        yield from self._sleep(SETTLE)
        if self._holds(case.steps[-1]):
            pod, logs = self.pod, self._logs()
        lists = {"events": self._events(), "slices": self._list("endpointslices.discovery.k8s.io")}
        return {"namespace": self.namespace, "errors": self.errors, "pod": pod, "logs": logs, **lists}

    def _step(self, step: Obj) -> Iterator[None]:
        try:
            match step:
                case {"sleep": seconds}:
                    yield from self._sleep(seconds)
                case {"create": manifest}:
                    self._create(manifest)
                case {"patch": patch}:
                    self.cluster.api("patch", resource_of(patch), self.namespace, patch["metadata"]["name"], patch)
                case {"resize": resources}:
                    patch = {"spec": {"containers": [{"name": "main", "resources": resources}]}}
                    self.cluster.api("patch", "pods/resize", self.namespace, POD, patch)
                case {"debug": container}:
                    patch = {"spec": {"ephemeralContainers": [expand_container(container)]}}
                    self.cluster.api("patch", "pods/ephemeralcontainers", self.namespace, POD, patch)
                case {"delete": options}:
                    self._prepare_deletion()
                    self.cluster.api("delete", "pods", self.namespace, POD, options)
                case {"evict": _}:
                    self._prepare_deletion()
                    evict(self.cluster, self.namespace, POD)
                case _:
                    yield from self._wait(json.dumps(step), lambda: self._holds(step))
        except ApiError as error:
            self.errors.append(f"{next(iter(step))}: {error.code} {error.message}")

    def _holds(self, step: Obj) -> bool:
        self.pod = self.cluster.api("get", "pods", self.namespace, POD)
        return all(self._is_met(name, value) for name, value in step.items() if name in CONDITIONS)

    def _is_met(self, condition: str, value: object) -> bool:
        every = statuses(self.pod)
        checks: dict[str, Callable[[], bool]] = {
            "finished": lambda: is_finished(self.pod) == value,
            "ready": lambda: is_ready(self.pod) == value,
            "running": lambda: any(each["name"] == value and "running" in each["state"] for each in every),
            "waiting": lambda: any(each["state"].get("waiting", {}).get("reason") == value for each in every),
            "restarts": lambda: sum(each["restartCount"] for each in every) >= int(str(value)),
            "event": lambda: any(event["reason"] == value for event in self._events()),
            "log": lambda: any(
                str(value) in self._log(each["name"]) for each in every if "waiting" not in each["state"]
            ),
        }
        return checks[condition]()

    def _wait(self, what: str, is_done: Callable[[], bool]) -> Iterator[None]:
        deadline = self.cluster.now() + TIMEOUT
        while not is_done():
            if self.pod and is_finished(self.pod):
                deadline = min(deadline, self.cluster.now() + SETTLE)
            if self.cluster.now() > deadline:
                self.errors.append(f"timed out waiting for {what}")
                return
            yield

    def _sleep(self, seconds: float) -> Iterator[None]:
        end = self.cluster.now() + seconds
        while self.cluster.now() < end:
            yield

    def _create(self, manifest: Obj) -> Obj:
        body = json.loads(json.dumps(expand(manifest)).replace("@NODE@", self.node))
        return self.cluster.api("create", resource_of(manifest), self.namespace, body=body)

    def _prepare_deletion(self) -> None:
        self.pod = self.cluster.api("patch", "pods", self.namespace, POD, {"metadata": {"finalizers": [FINALIZER]}})
        for status in statuses(self.pod):
            if "running" in status["state"] and status["name"] not in self.followed:
                self.followed[status["name"]] = self.cluster.follow(self.pod, status["name"])

    def _list(self, resource: str) -> list[Obj]:
        return self.cluster.api("list", resource, self.namespace)["items"]

    def _events(self) -> list[Obj]:
        uid = self.pod["metadata"]["uid"]
        return [event for event in self._list("events") if event["involvedObject"].get("uid") == uid]

    def _logs(self) -> dict[str, str]:
        if "deletionTimestamp" in self.pod["metadata"]:
            return {name: received() for name, received in self.followed.items()}
        logs = {}
        for status in statuses(self.pod):
            name = status["name"]
            if status.get("lastState") and "running" in status["state"]:
                logs[f"{name} (previous)"] = self._log(name, previous=True)
            logs[name] = self._log(name)
        return logs

    def _log(self, container: str, *, previous: bool = False) -> str:
        if container in self.followed:
            return self.followed[container]()
        try:
            return self.cluster.log(self.pod, container, previous=previous)
        except ApiError as error:
            return f"{error.code} {error.message}\n"
