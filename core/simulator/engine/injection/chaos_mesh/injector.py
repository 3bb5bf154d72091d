"""Injects the faults of one run of a Chaos Mesh experiment into its targets."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass
from random import Random

from core.kubernetes.apiserver.server import ApiServer
from core.lib.chaos_mesh.effects import effects_of
from core.lib.chaos_mesh.experiment import Experiment
from core.lib.chaos_mesh.network import rules_of
from core.lib.chaos_mesh.selection import NOT_RUNNING, Selected, select
from core.lib.impairments import Settings
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Key
from core.lib.kube.pods import node_of, phase_of
from core.lib.kube.quantities import whole
from core.lib.kube.requests import Request, User
from core.models import Cluster
from core.simulator.engine.injection.node_drain import sent_by
from core.simulator.faults import NothingToDo, pods
from core.simulator.faults.pods import PodFault


@dataclass(frozen=True, slots=True)
class Injector:
    """`owner` names the run in its faults, `by` is its author in the journal, and `user` deletes Pods."""

    server: ApiServer
    now: Callable[[Cluster], float]
    experiment: Experiment
    owner: str
    by: str
    user: User

    def select(self, seed: str) -> list[Selected]:
        """Choose the targets. Raises CannotSelect."""
        cache = self.server.cache
        cache.catch_up()
        return select(self.experiment, cache.all("pods"), cache.all("nodes"), Random(seed))

    def inject(self, selected: Sequence[Selected], done: Collection[Selected] = ()) -> list[str]:
        """Inject the targets that are not `done`, and return the IDs of those that succeeded. Raises NothingToDo."""
        available = [each for each in selected if self._is_available(each.pod)]
        targets = [each for each in available if each not in done]
        if not targets or {each.selector_key for each in available} != {each.selector_key for each in selected}:
            raise NothingToDo(NOT_RUNNING)
        containers: dict[Key, list[str]] = defaultdict(list)
        for target in targets:
            containers[target.pod] += [target.container] if target.container else []
        if self.experiment.action == "pod-kill":
            failed = self._delete(list(containers))
        elif self.experiment.action == "container-kill":
            by_name = {str(pod): names for pod, names in containers.items()}
            pods.kill_containers(Cluster.read(self.server.cluster_id), by_name, by=self.by, now=self.now)
            failed = {}
        elif self.experiment.kind == "NetworkChaos":
            ids = {each.id for each in targets}
            failed = self._start([fault for fault in self._network_faults(available) if fault.pod in ids])
        else:
            failed = self._start(list(self._container_faults(containers)))
        if len(failed) == len(containers):
            raise NothingToDo(min(failed.values()))
        return [each.id for each in targets if str(each.pod) not in failed]

    def _is_available(self, key: Key) -> bool:
        pod = self.server.cache.get("pods", *key)
        return pod is not None and (self.experiment.action == "pod-kill" or phase_of(pod) == "Running")

    def _delete(self, keys: Sequence[Key]) -> dict[str, str]:
        """Return the errors by Pod."""
        options = {"gracePeriodSeconds": self.experiment.spec.get("gracePeriod", 0)}
        requests = [Request("delete", "pods", *key, options=dict(options), user=self.user) for key in keys]
        results = zip(keys, sent_by(self.by, self.server.execute)(requests), strict=True)
        return {str(key): result.message for key, result in results if isinstance(result, ApiError)}

    def _start(self, faults: Sequence[PodFault]) -> dict[str, str]:
        """Return the errors by Pod."""
        started = pods.start(Cluster.read(self.server.cluster_id), self.owner, faults, by=self.by, now=self.now)
        skipped = {fault.pod for fault in faults} - set(started)
        return {pod: f"the Pod {pod} uses hostNetwork, or its name is too long" for pod in skipped}

    def _network_faults(self, targets: Sequence[Selected]) -> Iterator[PodFault]:
        effects = effects_of(self.experiment)
        for pod, direction, peers in rules_of(self.experiment, targets):
            for effect in effects:
                settings = Settings(direction, peers, jitter=effect.jitter, correlation=effect.correlation)
                yield PodFault(effect.kind, pod, effect.amount, settings)

    def _container_faults(self, containers: dict[Key, list[str]]) -> Iterator[PodFault]:
        patterns = tuple(self.experiment.spec.get("patterns", ()))
        for effect in effects_of(self.experiment):
            for pod, names in containers.items():
                amount = round(effect.amount * self._node_memory(pod)) if effect.is_share else effect.amount
                yield PodFault(effect.kind, str(pod), amount, Settings(patterns=patterns, containers=tuple(names)))

    def _node_memory(self, key: Key) -> int:
        pod = self.server.cache.get("pods", *key)
        node = self.server.cache.get("nodes", "", node_of(pod)) if pod else None
        return whole(node.get("status", {}).get("capacity", {}).get("memory", "0")) if node else 0
