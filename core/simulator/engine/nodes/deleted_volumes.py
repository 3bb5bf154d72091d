"""Deletes the files of a provisioned volume with its PersistentVolume, unless the reclaim policy keeps them."""

from collections.abc import Callable
from math import inf

import orjson

from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.tasks import Tasks
from core.kubernetes.runtime.volume_mounts import NODE
from core.kubernetes.runtime.volumes import Volumes
from core.lib.kube.hostpaths import provisioned_directory
from core.lib.kube.objects import Obj
from core.lib.kube.storage import DISK_DRIVER, VOLUMES, driver_of
from core.models import ClusterObject, Revision
from core.models.paging import paged


def delete_files(volumes: Volumes, tasks: Tasks, now: Callable[[], float], event: WatchEvent) -> None:
    """Handle a watch event of a PersistentVolume."""
    if event.type == "DELETED":
        _delete(volumes, tasks, event.object, now(), inf)


def delete_missed_files(cluster_id: int, volumes: Volumes, tasks: Tasks, now: float) -> None:
    """Repeat the deletions in the revision log, because no worker may have been watching.

    Files stay if another PersistentVolume has named the same storage since, because they may be its own.
    """
    revisions = Revision.objects.filter(cluster_id=cluster_id, resource=VOLUMES, revision__isnull=False)
    existing: dict[str, Obj] = {}
    deleted: dict[str, tuple[Obj, float]] = {}
    for key, value, time in paged(revisions, "revision", ["key", "value", "time"]):
        if value is not None:
            existing[key] = orjson.loads(value)
        elif (volume := existing.pop(key, None)) is not None:
            deleted[_storage_of(volume)] = volume, time
    if not deleted:
        return
    stored = ClusterObject.objects.filter(cluster_id=cluster_id, resource=VOLUMES).values_list("value", flat=True)
    in_use = {_storage_of(orjson.loads(value)) for value in stored}
    for storage, (volume, time) in deleted.items():
        if storage not in in_use:
            _delete(volumes, tasks, volume, now, time)


def _storage_of(volume: Obj) -> str:
    source: Obj = next((volume["spec"][kind] for kind in ("csi", "hostPath", "local") if volume["spec"].get(kind)), {})
    return str(source.get("volumeHandle") or source.get("path", ""))


def _delete(volumes: Volumes, tasks: Tasks, volume: Obj, now: float, deleted_at: float) -> None:
    if volume["spec"].get("persistentVolumeReclaimPolicy") != "Delete":
        return
    if driver_of(volume) == DISK_DRIVER:
        volumes.forget([_storage_of(volume)])
    elif directory := provisioned_directory(volume):
        for node in [key.removeprefix(NODE) for key in volumes.records.keys() if key.startswith(NODE)]:  # noqa: SIM118
            files = NodeFiles(volumes, node, tasks)
            if (found := files.stat(directory)) is not None and found.mtime < deleted_at:
                files.write({directory: None}, now)
