"""Runs a cluster until the application is ready, or until it has stopped making progress."""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.resilience.baseline import gaps
from core.analysis.resilience.baseline.applying import apply_all, request_for, stored
from core.analysis.resilience.baseline.exported import strip
from core.analysis.resilience.baseline.nodes import Nodes
from core.analysis.resilience.baseline.plan import Plan, template_of
from core.analysis.resilience.baseline.replicas import limit_autoscalers
from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.measuring.application import RESOURCES
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj, clone, is_deleting, key_of
from core.lib.kube.pods import containers_of, is_finished, is_ready, is_sidecar, phase_of, workload_of
from core.lib.kube.requests import Request
from core.simulator.jobs.runner import Runner

POLL = 5  # virtual seconds
QUIET_MAX = 330  # seconds without progress, beyond the delays of probes; longer than the kubelet's longest backoff
DELAY_MAX = 900  # seconds of such delays
SECONDS_MAX = 3600


class Startup:
    """Works around the simulator's gaps on the way. With `nodes`, it can also add nodes."""

    def __init__(self, runner: Runner, plan: Plan, nodes: Nodes | None = None) -> None:
        self.runner = runner
        self.plan = plan
        self.nodes = nodes
        self.has_all_services = not plan.untested  # an operator or a chart could define more
        self._tried: set[tuple[str, str, gaps.Workaround]] = set()
        self._servers_ready_at = runner.now()

    def wait(self) -> list[Document]:
        """Return the workloads that do not become ready."""
        start = progressed = self.runner.now()
        most_ready = 0
        while waiting := self._waiting():
            pods = self.runner.all("pods")
            ready = sum(map(is_ready, pods))
            if self._work_around(waiting) or (self.nodes and self.nodes.grow(self.runner)) or ready > most_ready:
                progressed = self.runner.now()
                most_ready = ready
            if self.runner.now() > min(progressed + QUIET_MAX + _longest_delay(pods), start + SECONDS_MAX):
                break
            self.runner.run(POLL)
        return [document for document, _ in waiting]

    def _waiting(self) -> list[tuple[Document, list[Obj]]]:
        pods = group_by(sorted(self.runner.all("pods"), key=key_of), workload_of)
        workloads = [(document, pods.get(document.key, [])) for document in self.plan.of_kind(*RESOURCES)]
        return [each for each in workloads if not self._is_settled(*each)]

    def _is_settled(self, document: Document, pods: list[Obj]) -> bool:
        obj = stored(self.runner, document)
        if obj is None or phase_of(obj) == "Succeeded":
            return True
        desired = obj["spec"].get("replicas", obj["status"].get("desiredNumberScheduled", 1))
        running = [pod for pod in pods if not is_finished(pod)]
        if len(running) != desired or obj["status"].get("availableReplicas", desired) < desired:
            return False
        return all(is_ready(pod) and not is_deleting(pod) and not any(self._unsettled(pod)) for pod in running)

    def _unsettled(self, pod: Obj) -> Iterator[gaps.Container]:
        """Yield the containers that the kubelet has reached, and that have neither completed nor proved stable."""
        specs = {spec["name"]: spec for spec in containers_of(pod["spec"])}
        for field in ("initContainerStatuses", "containerStatuses"):
            for status in pod["status"].get(field, ()):
                container = gaps.Container(self.runner, pod, specs[status["name"]], status)
                ends = field == "initContainerStatuses" and not is_sidecar(container.spec)
                is_settled = status["ready"] and (ends or container.is_stable or container.age > DELAY_MAX)
                if not is_settled and container.reason != "PodInitializing":
                    yield container

    def _work_around(self, waiting: list[tuple[Document, list[Obj]]]) -> bool:
        """A script that waits for a server is replaced only when no other Pod can be the reason."""
        unsettled = [(document, each) for document, pods in waiting for pod in pods for each in self._unsettled(pod)]
        clients = [(document, each) for document, each in unsettled if gaps.is_waiting_for_server(each)]
        if len({document.key for document, _ in clients}) < len(waiting):
            self._servers_ready_at = self.runner.now()
        has_changed = False
        for document, container in unsettled:
            is_client = gaps.is_waiting_for_server(container)
            if is_client and self.runner.now() < self._servers_ready_at + 2 * gaps.PATIENCE:
                continue
            workaround = gaps.workaround_for(
                container,
                has_placeholders=document.key in self.plan.placeholders,
                is_live=self.plan.is_live,
                has_all_services=self.has_all_services,
            )
            if workaround:
                has_changed |= self._apply(document, container, workaround)
        return has_changed

    def _apply(self, document: Document, container: gaps.Container, workaround: gaps.Workaround) -> bool:
        name = container.spec["name"]
        obj = stored(self.runner, document)
        if obj is None or (document.key, name, workaround) in self._tried:
            return False
        self._tried.add((document.key, name, workaround))
        document.obj.update(clone(obj))
        strip(document.obj)
        for spec, path in template_of(document).containers():
            if spec["name"] == name:
                self.plan.assume(
                    document, f"{path}.{workaround.field}", workaround.message, name=name, image=spec["image"]
                )
                workaround.change(spec)
        self._recreate(document)
        return True

    def _recreate(self, document: Document) -> None:
        """A rollout would not do: a StatefulSet waits for its broken Pod, and a Pod cannot be changed."""
        options = {"gracePeriodSeconds": 0, "propagationPolicy": "Background"}
        self.runner.execute(replace(request_for("delete", document), options=options))
        self.runner.run(1)
        for pod in self.runner.all("pods", document.namespace):
            if workload_of(pod) == document.key:
                self.runner.execute(Request("delete", "pods", *key_of(pod), options=options))
        apply_all(self.runner, [document])
        limit_autoscalers(self.runner, self.plan)


def _longest_delay(pods: list[Obj]) -> int:
    containers = (container for pod in pods for container in containers_of(pod["spec"]))
    delays = (gaps.probe_seconds(container, name) for container in containers for name in gaps.PROBES)
    return min(max(delays, default=0), DELAY_MAX)
