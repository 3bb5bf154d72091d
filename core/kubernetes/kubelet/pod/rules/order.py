"""Whose turn it is: init containers one by one, a sidecar counting as done once it has started, then all containers at once.

Ephemeral containers were asked for to look around, so they wait for nobody. Once a container has begun in the present
sandbox the pod is initialized, and what init containers do is the past.
"""

from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext
from core.kubernetes.kubelet.pod.rules.probes import health
from core.kubernetes.runtime.records import State


def containers_to_sync(sync: SyncContext) -> list[ContainerInfo]:
    """The containers that are to be kept up now."""
    eligible, mains = sync.of(Kind.EPHEMERAL), sync.of(Kind.MAIN)
    begun = any(info.record is not None and sync.is_current(info.record) for info in mains)
    for info in sync.of(Kind.INIT, Kind.SIDECAR):
        if begun and info.kind is Kind.INIT:
            continue
        eligible.append(info)
        if not (begun or _is_initialized(sync, info)):
            return eligible
    return eligible + mains


def _is_initialized(sync: SyncContext, info: ContainerInfo) -> bool:
    """A sidecar once it has started, an init container once it has succeeded in this sandbox."""
    if info.kind is Kind.SIDECAR:
        return health(sync, info).started
    record = info.record
    if record is None or not sync.is_current(record):
        return False
    return record.state(sync.now) is State.EXITED and record.code == 0
