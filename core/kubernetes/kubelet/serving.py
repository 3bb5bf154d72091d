"""Serves container logs, like the kubelet's endpoint `/containerLogs` on port 10250.

The Pod's status determines the container instance, and the node's runtime has its log.

Upstream: `pkg/kubelet/server/server.go`, and `validateContainerLogStatus` in `kubelet_pods.go`.
"""

from collections.abc import Iterator

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.logs import NoSuchContainer, read
from core.kubernetes.runtime.records import State
from core.kubernetes.runtime.volumes import Volumes, volumes_of
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import Obj
from core.lib.kube.podlogs import LogCursor, LogOptions, LogPiece
from core.linux.kernel.encoding import to_bytes

PORT = 10250
STATUSES = ("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")

NOT_AVAILABLE = 'container "{name}" in pod "{pod}" is not available'
NO_PREVIOUS = 'previous terminated container "{name}" in pod "{pod}" not found'
TERMINATED = 'container "{name}" in pod "{pod}" is terminated'
WAITING = 'container "{name}" in pod "{pod}" is waiting to start: {why}'
NO_LOGS = 'container "{name}" in pod "{pod}" is waiting to start - no logs yet'
WHY_WAITING = {
    "ErrImagePull": "image can't be pulled",
    "ImagePullBackOff": "trying and failing to pull image",
}


def container_id(pod: Obj, name: str, *, previous: bool = False) -> str:
    """Return the ID of the current or `previous` container instance for a log request. Raises BadRequest."""
    words = {"name": name, "pod": pod["metadata"]["name"]}
    status = next((each for each in _statuses(pod) if each["name"] == name), None)
    if status is None:
        raise BadRequest(NOT_AVAILABLE.format(**words))
    state, last = status.get("state") or {}, (status.get("lastState") or {}).get("terminated")
    earlier = last.get("containerID", "") if last else ""
    if previous:
        if not earlier:
            raise BadRequest(NO_PREVIOUS.format(**words))
        return _strip_scheme(earlier)
    if "running" in state:
        return _strip_scheme(status["containerID"])
    ended = state.get("terminated")
    if ended is not None or last is not None:
        found = (ended.get("containerID") if ended else "") or earlier
        if not found:
            raise BadRequest(TERMINATED.format(**words))
        return _strip_scheme(found)
    reason = (state.get("waiting") or {}).get("reason", "")
    if not reason:
        raise BadRequest(NO_LOGS.format(**words))
    raise BadRequest(WAITING.format(**words, why=WHY_WAITING.get(reason, reason)))


def read_log(disk: Disk, container: str, options: LogOptions, now: float, volumes: Volumes | None = None) -> LogPiece:
    """Return what the container printed by `now`. Like the real kubelet, report a missing container in the text itself."""
    sent = options.after.sent if options.after is not None else 0
    try:
        text, cursor = read(disk, volumes or volumes_of(disk), container, options, now)
    except NoSuchContainer as gone:
        return LogPiece(str(gone).encode(), LogCursor(), ended=True)
    data = to_bytes(text)[: None if options.limit_bytes is None else options.limit_bytes - sent]
    sent += len(data)
    record = disk.containers.get(container)
    has_exited = record is None or record.state(now) is State.EXITED
    return LogPiece(data, cursor._replace(sent=sent), ended=has_exited or sent == options.limit_bytes)


def _statuses(pod: Obj) -> Iterator[Obj]:
    for group in STATUSES:
        yield from (pod.get("status") or {}).get(group) or ()


def _strip_scheme(reference: str) -> str:
    """Return a container ID without the prefix `containerd://`."""
    return reference.rpartition("/")[2]
