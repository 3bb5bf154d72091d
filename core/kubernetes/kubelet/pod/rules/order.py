"""The startup order of a Pod's containers: init containers one at a time, and then all main containers.

The next container follows a sidecar as soon as that has started. Ephemeral containers do not wait. Once a main
container exists in the current sandbox, the Pod counts as initialized.
"""

from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext
from core.kubernetes.kubelet.pod.rules.probes import health
from core.kubernetes.runtime.records import State


def containers_to_sync(sync: SyncContext) -> list[ContainerInfo]:
    """Return the containers that the kubelet may start or keep running at this stage of the Pod's initialization."""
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
    """Return whether a sidecar has started, or an init container has succeeded in the current sandbox."""
    if info.kind is Kind.SIDECAR:
        return health(sync, info).started
    record = info.record
    if record is None or not sync.is_current(record):
        return False
    return record.state(sync.now) is State.EXITED and record.code == 0
