"""A pod's volumes come first: while one cannot be mounted, as when its ConfigMap is missing, nothing is made for the pod.

Tried again after 0.5 s, 1 s, 2 s … up to 2 min 2 s. What changes later is written when the kubelet syncs the pod the next
time, which is every 60 to 90 s, or at once when a container of it has ended. Reference: kubelet
`volume/{configmap,secret,projected}`, `nestedpendingoperations`, `pod_workers.go`. Volumes of claims are `attachment.py`'s.
"""

import zlib
from collections.abc import Iterable, Iterator
from math import ceil
from typing import Any

from core.kubernetes.kubelet.environment import ConfigError, resource_value
from core.kubernetes.kubelet.pod import sizes
from core.kubernetes.kubelet.pod.actions import Action, Tell, Wait, WriteVolume
from core.kubernetes.kubelet.pod.files import NOT_SIMULATED, why_unmountable
from core.kubernetes.kubelet.pod.given import (
    ON_DISK,
    TOKEN,
    can_change,
    changed_at,
    data_folder,
    files_in,
    files_of,
    is_service_account,
    key_in,
    kind_of,
    laid_out,
    mounted_in,
    renewed_at,
    sources_of,
    written_for,
)
from core.kubernetes.kubelet.pod.look import Find, Kind, Look
from core.kubernetes.kubelet.pod.rules.restart import restarts
from core.kubernetes.runtime.cgroups import PAGE, is_too_small_to_start
from core.kubernetes.runtime.quota import size_of
from core.kubernetes.runtime.records import State
from core.kubernetes.runtime.volume_mounts import PROJECTIONS, VolumeMount, directory_of
from core.lib.kube.backoff import backoff
from core.lib.kube.leniencies import CONTAINER_SETUP, UNUSED_VOLUMES
from core.lib.kube.objects import Obj
from core.lib.language import noted
from core.linux.kernel.encoding import to_text
from core.linux.kernel.overlay import CLUSTER_IS_FULL

FAILED_MOUNT = 'MountVolume.SetUp failed for volume "{volume}" : {why}'
NOT_FOUND = '{kind} "{name}" not found'
NO_SPACE = "write /var/lib/kubelet/pods/{folder}/{path}: no space left on device"
NO_KEY = {
    "configMap": "configmap references non-existent config key: {key}",
    "secret": "references non-existent secret key: {key}",
}
SOURCES = {
    # kind of volume → resource, and the field that names the object: of a volume, of a projected source
    "configMap": ("configmaps", "name", "name"),
    "secret": ("secrets", "secretName", "name"),
}
RETRY, RETRY_MAX = 0.5, 122.0  # seconds
SYNC, JITTER = 60.0, 0.5  # seconds, and how much more of them at most; syncFrequency, workerResyncIntervalJitterFactor


def mount(look: Look) -> Iterator[Action]:
    """Nothing when all volumes are there, or were when the sandbox was made."""
    if look.sandbox is None or look.sandbox.stopped_at is not None:
        errors = list(_missing_volumes(look.pod, look.find, look.pod["spec"].get("volumes") or ()))
        if errors and (needed := list(_missing_volumes(look.pod, look.find, _used_by(look.pod)))) != errors:
            errors = [*errors, UNUSED_VOLUMES.notice] if look.allows(UNUSED_VOLUMES) else needed
        errors += [*_unmountable(look), *_over_memory_limit(look)]
        if errors:
            yield from _report(look, *errors)


def _report(look: Look, why: str, *others: str) -> Iterator[Action]:
    failed = look.said.get("mount")
    due = look.now if failed is None else failed.at + retry_delay(failed.times)
    if look.now >= due:
        yield Tell("Warning", "FailedMount", why, topic="mount", at=look.now)
        yield from (Tell("Warning", "FailedMount", other) for other in others)
    else:
        yield Wait(due, why)


def write(look: Look) -> Iterator[Action]:
    """The volumes whose files the kubelet makes: at first, and when they are to be others now."""
    for volume in written_for(look.pod):
        key = key_in(look.uid, volume)
        content, files = look.content(key), files_of(look.pod, volume, look.find, look.tokens, look.settings)
        if content is None or files is None or content.is_fixed:
            continue
        has = files_in(content.files)
        if has == files:
            continue
        due = look.now if has is None or _is_at_hand(look) else next_sync(look, changed_at(look, volume))
        if look.now < due:
            yield Wait(
                due,
                noted(
                    "the source of volume {volume} has changed: the next sync updates the files", volume=volume["name"]
                ),
            )
        elif not look.has_room(size_of(files) - size_of(has or {})):
            yield from _report(look, FAILED_MOUNT.format(volume=volume["name"], why=f"cluster-viz: {CLUSTER_IS_FULL}"))
        else:
            why = (
                noted("the Pod's containers mount this volume")
                if has is None
                else noted("the volume's source has changed")
            )
            fixed = not can_change(look.find, volume)
            tree = laid_out(files, look.pod, look.now, in_memory=kind_of(volume) not in ON_DISK)
            yield WriteVolume(volume["name"], key, tree, fixed, why)
    for token in look.tokens.values():
        yield Wait(max(renewed_at(token), look.now + SYNC), noted("the kubelet renews the ServiceAccount token"))


def next_sync(look: Look, since: float) -> float:
    """When the kubelet comes by this pod for the first time after the second `since`."""
    if look.sandbox is None:
        return look.now
    began, every = look.sandbox.created_at, SYNC * (1 + JITTER * zlib.crc32(look.uid.encode()) / 2**32)
    return began + max(0, -(-(since + 1 - began) // every)) * every


def _is_at_hand(look: Look) -> bool:
    """Whether a container is to be started again: before that the kubelet syncs the pod."""
    slots = look.of(Kind.MAIN, Kind.SIDECAR)
    return any(slot.state(look.now) is State.EXITED and restarts(look, slot) for slot in slots)


def missing_volume(pod: Obj, find: Find) -> str:
    """Why the first volume that cannot be mounted cannot; empty when all can."""
    return next(_missing_volumes(pod, find, _used_by(pod)), "")


def _missing_volumes(pod: Obj, find: Find, volumes: Iterable[Obj]) -> Iterator[str]:
    for volume in volumes:
        why = [*_missing_in(volume, find, 1), *_missing_containers(pod, volume)]
        for source in (volume.get("projected") or {}).get("sources") or ():
            why += [*_missing_in(source, find, 2), *_missing_containers(pod, source)]
        if why:
            yield FAILED_MOUNT.format(volume=volume["name"], why=why[0] if len(why) == 1 else f"[{', '.join(why)}]")


def _used_by(pod: Obj) -> list[Obj]:
    return [*mounted_in(pod), *filter(is_service_account, pod["spec"].get("volumes") or ())]


def _over_memory_limit(look: Look) -> Iterator[str]:
    """A volume in memory is as large as the Pod's memory limit, and each file takes whole pages."""
    limit = sizes.size_of(look.pod["spec"]).memory_limit
    if not is_too_small_to_start(limit) or look.allows(CONTAINER_SETUP):
        return
    for volume in _used_by(look.pod):
        if (kind := kind_of(volume)) in ("", *ON_DISK):
            continue
        name, free = volume["name"], ceil(limit / PAGE)
        tokens = {f"{name}/token": "unsigned", **look.tokens}
        for path, file in (files_of(look.pod, volume, look.find, tokens, look.settings) or {}).items():
            free -= ceil(len(file.data) / PAGE)
            if free < 0:
                folder = f"{look.uid}/{directory_of(VolumeMount('/', name, kind))}/{data_folder(look.uid, look.now)}"
                yield FAILED_MOUNT.format(volume=name, why=NO_SPACE.format(folder=folder, path=to_text(path)))
                break


def _unmountable(look: Look) -> Iterator[str]:
    """Yield an error for each volume that the node cannot provide."""
    for volume in mounted_in(look.pod):
        unknown = (source.kind for source in sources_of(volume) if source.kind not in (*PROJECTIONS, TOKEN))
        why = next((NOT_SIMULATED.format(kind=kind) for kind in unknown), "") or why_unmountable(look, volume)
        if not why and kind_of(volume) and not _fits(look, volume):
            why = f"cluster-viz: {CLUSTER_IS_FULL}"
        if why:
            yield FAILED_MOUNT.format(volume=volume["name"], why=why)


def _fits(look: Look, volume: Obj) -> bool:
    """Return whether the cluster has room for a volume that the kubelet has yet to write."""
    content = look.content(key_in(look.uid, volume))
    if content is None or files_in(content.files) is not None:
        return True
    return look.has_room(size_of(files_of(look.pod, volume, look.find, look.tokens, look.settings) or {}))


def retry_delay(failures: int) -> float:
    """Seconds to the next attempt, after `failures` in a row."""
    return backoff(RETRY, RETRY_MAX, failures)


def _missing_containers(pod: Obj, source: Obj) -> Iterator[str]:
    for item in (source.get("downwardAPI") or {}).get("items") or ():
        if "resourceFieldRef" in item:
            try:
                resource_value(pod, {}, item["resourceFieldRef"])
            except ConfigError as error:
                yield str(error)


def _missing_in(volume: dict[str, Any], find: Find, naming: int) -> Iterator[str]:
    for kind, fields in SOURCES.items():
        source = volume.get(kind)
        if source is None or source.get("optional"):
            continue
        name = source.get(fields[naming], "")
        found = find(fields[0], name)
        if found is None:
            yield NOT_FOUND.format(kind=kind.lower(), name=name)
            continue
        keys = {*(found.get("data") or ()), *(found.get("binaryData") or ())}
        for item in source.get("items") or ():
            if item["key"] not in keys:
                yield NO_KEY[kind].format(key=item["key"])
                break
