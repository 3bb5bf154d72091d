"""Decides how long an exited container waits for its restart, and which back-off its successor gets.

Upstream: `doBackOff` in `kuberuntime_manager.go`. It measures from the latest exit that the sync saw when it began. The
sync that kills a container also starts the next one, so it measures from the exit *before* the kill. Such a container
restarts at once until its back-off is longer than the time between two exits.
"""

from core.kubernetes.kubelet.backoff import next_backoff, restart_delay
from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext, restart_policy
from core.kubernetes.kubelet.prober import has_failed_probe
from core.kubernetes.runtime.records import Container


def is_killed_for_restart(sync: SyncContext, info: ContainerInfo) -> bool:
    """Return whether the kubelet stopped a container to restart it, after a failed probe or a change of its spec."""
    record = info.record
    if record is None or record.grace is None:
        return False
    if record.replaced:
        return True
    return has_failed_probe(record) and restart_policy(sync, info) != "Never"


def delay_after_exit(sync: SyncContext, info: ContainerInfo) -> float:
    """Return the seconds from a container's exit to its restart."""
    record, previous = info.record, info.previous
    assert record is not None
    assert record.exits_at is not None
    delay = restart_delay(_backoff(sync, info), start_time(record), record.exits_at)
    if not is_killed_for_restart(sync, info):
        return delay
    if previous is None or previous.exits_at is None:
        return 0.0
    return delay if record.exits_at - previous.exits_at < delay else 0.0


def successor_backoff(sync: SyncContext, info: ContainerInfo) -> float:
    """Return the back-off of a container's next instance. None begins until a sync has seen an exit."""
    record = info.record
    if record is None or (info.previous is None and is_killed_for_restart(sync, info)):
        return 0.0
    return next_backoff(_backoff(sync, info), start_time(record), record.exits_at or sync.now)


def is_changed(info: ContainerInfo) -> bool:
    """Return whether a container must be recreated, because its image has changed or it was stopped for replacement.

    As in the upstream container hash, resources do not count, because they change in place.
    """
    record = info.record
    return record is not None and (record.replaced or record.config.image != info.spec["image"])


def start_time(container: Container) -> float:
    """Return when a container started, or when it was created if it never started."""
    return container.created_at if container.started_at is None else container.started_at


def _backoff(sync: SyncContext, info: ContainerInfo) -> float:
    """Return a container's back-off. A new image and a reboot of the node both clear it."""
    assert info.record is not None
    has_rebooted = sync.sandbox is not None and sync.sandbox.boot != info.record.boot
    return 0.0 if is_changed(info) or has_rebooted else info.record.backoff
