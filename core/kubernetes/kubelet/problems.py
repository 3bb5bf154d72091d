"""Generates the errors that a kubelet logs repeatedly while a connection fails or a Pod cannot start."""

from collections.abc import Iterator

from core.kubernetes.kubelet.backoff import go_duration, restart_delay
from core.kubernetes.kubelet.startup.start import STANDALONE, runtime_error
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import Container, Sandbox
from core.kubernetes.runtime.systemd.journal import UnitJournal, klog
from core.kubernetes.runtime.systemd.records import KUBELET, Entry

RUNTIME_EVERY, API_EVERY, POD_EVERY = 5.0, 10.0, 12.0  # seconds between two repetitions
REFUSED, TIMEOUT = "connect: connection refused", "i/o timeout"


def log_connections(disk: Disk, now: float, *, has_runtime: bool, dial_error: str, tls_error: str = "") -> None:
    """Start or stop the kubelet's repeating log errors about its connections to containerd and the API server."""
    journal, settings = UnitJournal(disk, KUBELET), disk.settings
    lines = []
    if why := runtime_error(settings, has_runtime=has_runtime):
        lines = [
            klog("E", "log.go:32", "Status from runtime service failed", err=f"rpc error: {why}"),
            klog("E", "kubelet.go:2451", "Skipping pod synchronization", err="container runtime is down"),
        ]
    journal.repeat(now, "runtime", lines, RUNTIME_EVERY)
    why, address = settings.api_error, settings.server.removeprefix("https://")
    if dial_error and not why:
        why = f'Get "{settings.server}/api/v1/nodes/{disk.node}": dial tcp {address}: {dial_error}'
    line = klog("E", "kubelet_node_status.go:486", "Error updating node status, will retry", err=why)
    if tls_error and not why:  # only a machine without a Node has this error
        why = f'Post "{settings.server}/api/v1/nodes": {tls_error}'
        line = klog("E", "kubelet_node_status.go:108", "Unable to register node with API server", err=why)
    journal.repeat(now, "api", [line] if why and why != STANDALONE else [], API_EVERY)


def pod_entries(disk: Disk, since: float) -> Iterator[Entry]:
    """Yield the kubelet's log entries for containers in a restart or pull backoff. `since` is when the kubelet started."""
    for sandbox in (each for each in disk.sandboxes if each.stopped_at is None):
        for name, pull in sandbox.pulls.items():
            if pull.failures:
                yield _failure(sandbox, name, pull.reason, pull.message, max(since, pull.done_at))
        for container in {each.name: each for each in disk.containers.of_pod(sandbox.pod)}.values():
            if container.name in sandbox.pulls:  # the restart has begun
                continue
            if container.exits_at is not None and (delay := _delay(container, container.exits_at)):
                message = f"back-off {go_duration(delay)} restarting failed container={container.name}"
                yield _failure(sandbox, container.name, "CrashLoopBackOff", message, max(since, container.exits_at))


def _delay(container: Container, ended: float) -> float:
    if container.config.completes and not container.code:
        return 0.0
    return restart_delay(container.backoff, container.started_at or ended, ended)


def _failure(sandbox: Sandbox, name: str, reason: str, message: str, at: float) -> Entry:
    why = f'failed to "StartContainer" for "{name}" with {reason}: "{message}"'
    line = klog(
        "E", "pod_workers.go:1324", "Error syncing pod, skipping", err=why, pod=sandbox.pod, podUID=sandbox.pod_uid
    )
    return Entry(KUBELET, at, (line,), every=POD_EVERY)
