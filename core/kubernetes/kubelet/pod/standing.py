"""How each container of a pod stands at a moment. Phase, conditions and the containers' statuses are made of it."""

from collections.abc import Iterable
from dataclasses import dataclass

from core.kubernetes.kubelet.pod.actions import Action, Wait
from core.kubernetes.kubelet.pod.look import Kind, Look, Slot
from core.kubernetes.kubelet.pod.rules.hooks import is_held
from core.kubernetes.kubelet.pod.rules.probes import health
from core.kubernetes.runtime.records import State


@dataclass(frozen=True, slots=True)
class ContainerFacts:
    """`state`: of its newest attempt. `waiting`: reason and message, if nothing runs because something is in the way."""

    slot: Slot
    state: State | None
    started: bool
    ready: bool
    waiting: tuple[str, str] | None = None

    @property
    def has_succeeded(self) -> bool:
        """Whether its newest attempt has ended well."""
        return self.state is State.EXITED and self.slot.record is not None and self.slot.record.code == 0


def standings(look: Look, waits: Iterable[Action]) -> list[ContainerFacts]:
    """Of all containers, in the order of the spec; `waits` is what is left of the plan."""
    waiting = {wait.container: (wait.reason, wait.message) for wait in waits if isinstance(wait, Wait) and wait.reason}
    found = []
    for slot in look.slots:
        of_probes = health(look, slot)
        state = State.CREATED if is_held(slot) else slot.state(look.now)
        found.append(ContainerFacts(slot, state, of_probes.started, of_probes.ready, waiting.get(slot.name)))
    return found


def mains_of(all_of_them: Iterable[ContainerFacts]) -> list[ContainerFacts]:
    """The containers that the pod is there for."""
    return [standing for standing in all_of_them if standing.slot.kind is Kind.MAIN]


def inits_of(all_of_them: Iterable[ContainerFacts]) -> list[ContainerFacts]:
    """Init containers and sidecars."""
    return [standing for standing in all_of_them if standing.slot.kind in (Kind.INIT, Kind.SIDECAR)]
