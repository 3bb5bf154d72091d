"""Appends the queued audit events to `--audit-log-path`, as the container of the serving API server sees that path."""

from math import inf

from core.kubernetes.apiserver.configuration import Configuration
from core.lib.kube.controlplane import APISERVER
from core.linux.kernel.encoding import from_text
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.task import Task
from core.linux.programs.control_plane.formats import ERROR, klog
from core.models import AuditBatch
from core.simulator.engine.nodes.control_plane import ControlPlane

LOG_MAX = 1 << 20  # bytes; then the older half goes
DELAY = 5.0  # virtual seconds for which the events of components wait, because each write saves all files of the node
STREAMS = {"-": 1, "/dev/stdout": 1, "/dev/stderr": 2}


class AuditLog:
    """The audit log of one cluster."""

    def __init__(self, cluster_id: int, control_plane: ControlPlane) -> None:
        self._queue = AuditBatch.objects.filter(cluster_id=cluster_id)
        self._control_plane, self._tasks = control_plane, control_plane.tasks
        self._written: list[int] = []  # rows that the next transaction deletes
        self._written_at = -inf

    def catch_up(self, configuration: Configuration, now: float) -> None:
        """Write the events that are due."""
        path = configuration.audit.get("path")
        server = self._control_plane.server(configuration.node, APISERVER) if path else None
        if not path or server is None:
            return
        waiting = self._queue.exclude(pk__in=self._written).order_by("pk")
        if now < self._written_at + DELAY and not waiting.filter(from_client=True).exists():
            return
        batches = dict(waiting.values_list("pk", "lines"))
        container = self._tasks.disks[configuration.node].containers.records[server.container]
        if batches and (task := self._tasks.running(container, now)) is not None:
            self._write(task, path, from_text("".join(batches.values())), now)
            self._written += batches
            self._written_at = now

    def save(self) -> None:
        """Delete the written events, in the transaction that saves the log."""
        if self._written:
            self._queue.filter(pk__in=self._written).delete()
            self._written = []

    def _write(self, task: Task, path: str, lines: str, now: float) -> None:
        kernel = self._tasks.kernel
        if path in STREAMS:
            kernel.write_log(task, STREAMS[path], _newest(lines))
            return
        files = task.files_of(task.processes[task.state.init], kernel.now)
        try:
            real, inode = files.open_for_writing(path, truncate=False, exclusive=False, mode=0o600)
            content = _newest(inode.data + lines)
            files.write_at(real, 0, content)
            files.truncate(real, len(content))
        except SystemCallError as error:
            message = f"Error in audit plugin 'log': write {path}: {str(error).lower()}"
            kernel.write_log(task, 2, klog(now, ERROR, "metrics.go:110", message) + "\n")
        kernel.dirty[task.id] = task


def _newest(lines: str) -> str:
    return lines if len(lines) <= LOG_MAX else lines[-LOG_MAX // 2 :].partition("\n")[2]
