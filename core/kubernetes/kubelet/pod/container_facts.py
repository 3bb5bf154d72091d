"""Collects the state of each container, from which the Pod's phase, conditions and container statuses are derived."""

from collections.abc import Iterable
from dataclasses import dataclass

from core.kubernetes.kubelet.pod.actions import Action, Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext
from core.kubernetes.kubelet.pod.rules.hooks import awaits_post_start
from core.kubernetes.kubelet.pod.rules.probes import health
from core.kubernetes.runtime.records import State


@dataclass(frozen=True, slots=True)
class ContainerFacts:
    """A container's runtime state and probe results. `waiting` has the reason and message if it cannot start."""

    info: ContainerInfo
    state: State | None
    started: bool
    ready: bool
    waiting: tuple[str, str] | None = None

    @property
    def has_succeeded(self) -> bool:
        """Whether the container's latest instance has exited with code 0."""
        return self.state is State.EXITED and self.info.record is not None and self.info.record.code == 0


def container_facts(sync: SyncContext, waits: Iterable[Action]) -> list[ContainerFacts]:
    """Return the state of each of the Pod's containers, with the waiting reasons from the planned `waits`."""
    waiting = {wait.container: (wait.reason, wait.message) for wait in waits if isinstance(wait, Wait) and wait.reason}
    found = []
    for info in sync.containers:
        of_probes = health(sync, info)
        state = State.CREATED if awaits_post_start(info) else info.state(sync.now)
        found.append(ContainerFacts(info, state, of_probes.started, of_probes.ready, waiting.get(info.name)))
    return found


def mains_of(containers: Iterable[ContainerFacts]) -> list[ContainerFacts]:
    """Return only the main containers, which are those in `spec.containers`."""
    return [facts for facts in containers if facts.info.kind is Kind.MAIN]


def inits_of(containers: Iterable[ContainerFacts]) -> list[ContainerFacts]:
    """Return only the init containers, including sidecars."""
    return [facts for facts in containers if facts.info.kind in (Kind.INIT, Kind.SIDECAR)]
