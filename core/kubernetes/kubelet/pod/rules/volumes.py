"""Plans the mounts of a Pod's volumes, and the updates of ConfigMap, Secret and other projected files.

A Pod gets no sandbox while a mount fails. The kubelet retries after 0.5 s, doubling up to 2 min 2 s. It updates files
at the Pod's periodic sync, every 60 to 90 s, or before a container restarts. `attachment.py` handles claims.

Upstream: `pkg/volume/{configmap,secret,projected}`, `nestedpendingoperations` and `pkg/kubelet/pod_workers.go`.
"""

import zlib
from collections.abc import Iterator
from math import ceil
from typing import Any

from core.kubernetes.kubelet.environment import ConfigError, resource_value
from core.kubernetes.kubelet.pod import sizes
from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, Wait, WriteVolume
from core.kubernetes.kubelet.pod.context import Find, Kind, SyncContext
from core.kubernetes.kubelet.pod.mounts import NOT_SIMULATED, unreachable_volumes, why_unmountable
from core.kubernetes.kubelet.pod.projected import (
    ON_DISK,
    RESOURCES,
    TOKEN,
    atomic_layout,
    can_change,
    changed_at,
    data_folder,
    files_in,
    files_of,
    is_service_account,
    key_in,
    kind_of,
    mounted_in,
    projected_volumes,
    renewed_at,
    sources_of,
)
from core.kubernetes.kubelet.pod.rules.restart import should_restart
from core.kubernetes.runtime.cgroups import PAGE, is_too_small_to_start
from core.kubernetes.runtime.quota import size_of
from core.kubernetes.runtime.records import State
from core.kubernetes.runtime.volume_mounts import PROJECTIONS, VolumeMount, directory_of
from core.lib.kube.backoff import backoff
from core.lib.kube.objects import Obj
from core.lib.language import noted
from core.linux.kernel.encoding import to_text
from core.linux.kernel.overlay import CLUSTER_IS_FULL

FAILED_MOUNT = 'MountVolume.SetUp failed for volume "{volume}" : {why}'
WRONG_NODE = 'MountVolume.NodeAffinity check failed for volume "{volume}" : no matching NodeSelectorTerms'
NOT_FOUND = '{kind} "{name}" not found'
NO_SPACE = "write /var/lib/kubelet/pods/{folder}/{path}: no space left on device"
NO_KEY = {
    "configMap": "configmap references non-existent config key: {key}",
    "secret": "references non-existent secret key: {key}",
}
RETRY, RETRY_MAX = 0.5, 122.0  # seconds
SYNC, JITTER = 60.0, 0.5  # seconds, and how much more of them at most; syncFrequency, workerResyncIntervalJitterFactor


def check_mounts(sync: SyncContext) -> Iterator[Action]:
    """Yield FailedMount Events or a wait if a Pod that needs a sandbox has a volume that cannot be mounted."""
    if sync.sandbox is None or sync.sandbox.stopped_at is not None:
        errors = list(_missing_volumes(sync.pod, sync.find))
        errors += [*_unmountable(sync), *_over_memory_limit(sync)]
        errors += [WRONG_NODE.format(volume=name) for name in unreachable_volumes(sync)]
        if errors:
            yield from _report(sync, *errors)


def _report(sync: SyncContext, why: str, *others: str) -> Iterator[Action]:
    failed = sync.recorded_events.get("mount")
    due = sync.now if failed is None else failed.at + retry_delay(failed.times)
    if sync.now >= due:
        yield EmitEvent("Warning", "FailedMount", why, topic="mount", at=sync.now)
        yield from (EmitEvent("Warning", "FailedMount", other) for other in others)
    else:
        yield Wait(due, why)


def write_volumes(sync: SyncContext) -> Iterator[Action]:
    """Yield the actions that write or refresh the Pod's ConfigMap, Secret, downward API and projected volumes."""
    for volume in projected_volumes(sync.pod):
        key = key_in(sync.uid, volume)
        content, files = sync.content(key), files_of(sync.pod, volume, sync.find, sync.tokens, sync.settings)
        if content is None or files is None or content.is_fixed:
            continue
        has = files_in(content.files)
        if has == files:
            continue
        due = sync.now if has is None or _is_restarting(sync) else next_sync(sync, changed_at(sync, volume))
        if sync.now < due:
            name = volume["name"]
            why = noted("the source of volume {volume} has changed: the next sync updates the files", volume=name)
            yield Wait(due, why)
        elif not sync.has_room(size_of(files) - size_of(has or {})):
            yield from _report(sync, FAILED_MOUNT.format(volume=volume["name"], why=f"cluster-viz: {CLUSTER_IS_FULL}"))
        else:
            why = (
                noted("the Pod's containers mount this volume")
                if has is None
                else noted("the volume's source has changed")
            )
            fixed = not can_change(sync.find, volume)
            tree = atomic_layout(files, sync.pod, sync.now, in_memory=kind_of(volume) not in ON_DISK)
            yield WriteVolume(volume["name"], key, tree, fixed, why)
    for token in sync.tokens.values():
        yield Wait(max(renewed_at(token), sync.now + SYNC), noted("the kubelet renews the ServiceAccount token"))


def next_sync(sync: SyncContext, since: float) -> float:
    """Return the time of the Pod's first periodic sync after the second `since`."""
    if sync.sandbox is None:
        return sync.now
    began, every = sync.sandbox.created_at, SYNC * (1 + JITTER * zlib.crc32(sync.uid.encode()) / 2**32)
    return began + max(0, -(-(since + 1 - began) // every)) * every


def _is_restarting(sync: SyncContext) -> bool:
    """Return whether a container is about to restart, in which case the kubelet refreshes the volumes immediately."""
    infos = sync.of(Kind.MAIN, Kind.SIDECAR)
    return any(info.state(sync.now) is State.EXITED and should_restart(sync, info) for info in infos)


def missing_volume(pod: Obj, find: Find) -> str:
    """Return the FailedMount message for the Pod's first volume with a missing source, or an empty string."""
    return next(_missing_volumes(pod, find), "")


def _missing_volumes(pod: Obj, find: Find) -> Iterator[str]:
    for volume in _used_by(pod):
        why = [*_missing_in(volume, find, is_projected=False), *_missing_containers(pod, volume)]
        for source in (volume.get("projected") or {}).get("sources") or ():
            why += [*_missing_in(source, find, is_projected=True), *_missing_containers(pod, source)]
        if why:
            yield FAILED_MOUNT.format(volume=volume["name"], why=why[0] if len(why) == 1 else f"[{', '.join(why)}]")


def _used_by(pod: Obj) -> list[Obj]:
    return [*mounted_in(pod), *filter(is_service_account, pod["spec"].get("volumes") or ())]


def _over_memory_limit(sync: SyncContext) -> Iterator[str]:
    """Yield a FailedMount message for each tmpfs volume whose files, in whole pages, exceed the Pod's memory limit."""
    limit = sizes.size_of(sync.pod["spec"]).memory_limit
    if not is_too_small_to_start(limit):
        return
    for volume in _used_by(sync.pod):
        if (kind := kind_of(volume)) in ("", *ON_DISK):
            continue
        name, free = volume["name"], ceil(limit / PAGE)
        tokens = {f"{name}/token": "unsigned", **sync.tokens}
        for path, file in (files_of(sync.pod, volume, sync.find, tokens, sync.settings) or {}).items():
            free -= ceil(len(file.data) / PAGE)
            if free < 0:
                folder = f"{sync.uid}/{directory_of(VolumeMount('/', name, kind))}/{data_folder(sync.uid, sync.now)}"
                yield FAILED_MOUNT.format(volume=name, why=NO_SPACE.format(folder=folder, path=to_text(path)))
                break


def _unmountable(sync: SyncContext) -> Iterator[str]:
    """Yield an error for each volume that the node cannot provide."""
    for volume in mounted_in(sync.pod):
        unknown = (source.kind for source in sources_of(volume) if source.kind not in (*PROJECTIONS, TOKEN))
        why = next((NOT_SIMULATED.format(kind=kind) for kind in unknown), "") or why_unmountable(sync, volume)
        if not why and kind_of(volume) and not _fits(sync, volume):
            why = f"cluster-viz: {CLUSTER_IS_FULL}"
        if why:
            yield FAILED_MOUNT.format(volume=volume["name"], why=why)


def _fits(sync: SyncContext, volume: Obj) -> bool:
    """Return whether the cluster has room for a volume that the kubelet has yet to write."""
    content = sync.content(key_in(sync.uid, volume))
    if content is None or files_in(content.files) is not None:
        return True
    return sync.has_room(size_of(files_of(sync.pod, volume, sync.find, sync.tokens, sync.settings) or {}))


def retry_delay(failures: int) -> float:
    """Return the seconds until the next mount attempt, after `failures` consecutive failures."""
    return backoff(RETRY, RETRY_MAX, failures)


def _missing_containers(pod: Obj, source: Obj) -> Iterator[str]:
    for item in (source.get("downwardAPI") or {}).get("items") or ():
        if "resourceFieldRef" in item:
            try:
                resource_value(pod, {}, item["resourceFieldRef"])
            except ConfigError as error:
                yield str(error)


def _missing_in(volume: dict[str, Any], find: Find, *, is_projected: bool) -> Iterator[str]:
    for kind, (resource, name_field) in RESOURCES.items():
        source = volume.get(kind)
        if source is None or source.get("optional"):
            continue
        name = source.get("name" if is_projected else name_field, "")
        found = find(resource, name)
        if found is None:
            yield NOT_FOUND.format(kind=kind.lower(), name=name)
            continue
        keys = {*(found.get("data") or ()), *(found.get("binaryData") or ())}
        for item in source.get("items") or ():
            if item["key"] not in keys:
                yield NO_KEY[kind].format(key=item["key"])
                break
