"""How each container of a pod stands at a moment. Phase, conditions and the containers' statuses are made of it."""

from collections.abc import Iterable
from dataclasses import dataclass

from core.kubernetes.kubelet.pod.actions import Action, Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext
from core.kubernetes.kubelet.pod.rules.hooks import awaits_post_start
from core.kubernetes.kubelet.pod.rules.probes import health
from core.kubernetes.runtime.records import State


@dataclass(frozen=True, slots=True)
class ContainerFacts:
    """`state`: of its newest attempt. `waiting`: reason and message, if nothing runs because something is in the way."""

    info: ContainerInfo
    state: State | None
    started: bool
    ready: bool
    waiting: tuple[str, str] | None = None

    @property
    def has_succeeded(self) -> bool:
        """Whether its newest attempt has ended well."""
        return self.state is State.EXITED and self.info.record is not None and self.info.record.code == 0


def container_facts(sync: SyncContext, waits: Iterable[Action]) -> list[ContainerFacts]:
    """Of all containers, in the order of the spec; `waits` is what is left of the plan."""
    waiting = {wait.container: (wait.reason, wait.message) for wait in waits if isinstance(wait, Wait) and wait.reason}
    found = []
    for info in sync.containers:
        of_probes = health(sync, info)
        state = State.CREATED if awaits_post_start(info) else info.state(sync.now)
        found.append(ContainerFacts(info, state, of_probes.started, of_probes.ready, waiting.get(info.name)))
    return found


def mains_of(containers: Iterable[ContainerFacts]) -> list[ContainerFacts]:
    """The containers that the pod is there for."""
    return [facts for facts in containers if facts.info.kind is Kind.MAIN]


def inits_of(containers: Iterable[ContainerFacts]) -> list[ContainerFacts]:
    """Init containers and sidecars."""
    return [facts for facts in containers if facts.info.kind in (Kind.INIT, Kind.SIDECAR)]
