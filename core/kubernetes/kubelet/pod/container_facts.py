"""Collects the state of each container, from which the Pod's phase, conditions and container statuses are derived."""

from collections.abc import Iterable
from dataclasses import dataclass

from core.kubernetes.kubelet.pod.actions import Action, Wait
from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext
from core.kubernetes.kubelet.pod.rules.hooks import awaits_post_start
from core.kubernetes.kubelet.pod.rules.images import latest_pull
from core.kubernetes.kubelet.pod.rules.probes import health
from core.kubernetes.kubelet.pod.rules.termination import termination_of
from core.kubernetes.runtime.records import Container, State
from core.lib.kube.objects import Obj


@dataclass(frozen=True, slots=True)
class ContainerFacts:
    """A container's runtime state and probe results. `waiting` has the reason and message if it cannot start.

    `held` is the ContainerStatus that stays in place while the kubelet restarts the container.
    """

    info: ContainerInfo
    state: State | None
    started: bool
    ready: bool
    waiting: tuple[str, str] | None = None
    held: Obj | None = None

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
        if held := _held_status(sync, info, state):
            found.append(ContainerFacts(info, state, held.get("started", False), held["ready"], held=held))
        else:
            reason = None if _stays_completed(info, state) else waiting.get(info.name)
            found.append(ContainerFacts(info, state, of_probes.started, of_probes.ready, reason))
    return found


def _stays_completed(info: ContainerInfo, state: State | None) -> bool:
    """A real kubelet gives no waiting reason to a sidecar that has exited with 0, as if it were an init container."""
    if info.kind is not Kind.SIDECAR or state is not State.EXITED or info.record is None:
        return False
    return info.record.code == 0


def _held_status(sync: SyncContext, info: ContainerInfo, state: State | None) -> Obj | None:
    """Return the last reported status of a container that is being restarted, or None.

    A real kubelet pulls, creates and starts in one sync, and reports nothing until it is done. Only a readiness probe
    can notice meanwhile that the container is gone.
    """
    outgoing = _outgoing_instance(sync, info, state)
    if outgoing is None or not sync.is_current(outgoing) or termination_of(sync) is not None:
        return None
    group = "containerStatuses" if info.kind is Kind.MAIN else "initContainerStatuses"
    for status in (sync.pod.get("status") or {}).get(group) or ():
        if status.get("containerID") == f"containerd://{outgoing.id}":
            return {**status, "ready": bool(status.get("ready")) and "readinessProbe" not in info.spec}
    return None


def _outgoing_instance(sync: SyncContext, info: ContainerInfo, state: State | None) -> Container | None:
    """Return the exited instance whose successor is starting or waits for its image."""
    if state is State.CREATED:
        return info.previous
    pull = latest_pull(sync, info) if state is State.EXITED else None
    return info.record if pull is not None and sync.now < pull.done_at else None


def mains_of(containers: Iterable[ContainerFacts]) -> list[ContainerFacts]:
    """Return only the main containers, which are those in `spec.containers`."""
    return [facts for facts in containers if facts.info.kind is Kind.MAIN]


def inits_of(containers: Iterable[ContainerFacts]) -> list[ContainerFacts]:
    """Return only the init containers, including sidecars."""
    return [facts for facts in containers if facts.info.kind in (Kind.INIT, Kind.SIDECAR)]
