"""Converts the node tables of the versions in which containers had no processes. Pure.

Each container gets a complete config from its Pod, and a task (`adoption.py`). Migration 0022 applies this to the database.
An import and a restore apply it to a file of format version 1.
"""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from math import inf

import orjson
from django.db.models import Model

from core import models
from core.kubernetes.kubelet import prober
from core.kubernetes.kubelet.pod.actions import WriteVolume
from core.kubernetes.kubelet.pod.config import container_config
from core.kubernetes.kubelet.pod.context import ContainerInfo, SyncContext, sync_context
from core.kubernetes.kubelet.pod.rules.volumes import write_volumes
from core.kubernetes.kubelet.pod.validation import Refused
from core.kubernetes.runtime.disk import LOGS, Disk
from core.kubernetes.runtime.quota import size_of
from core.kubernetes.runtime.records import Config, Container, Sandbox
from core.kubernetes.runtime.volume_mounts import BLOCK, DISK
from core.kubernetes.runtime.volumes import Content, initial_files
from core.lib.kube.objects import Obj
from core.lib.kube.resources import home_of
from core.linux.kernel.limits import CLUSTER_CONTENT_MAX
from core.models.fields import dump_json, load_json
from core.simulator.engine.lifecycle.adoption import Adoptee, Budget, adopt
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, Table
from core.simulator.engine.lifecycle.old_records import (
    OldContainer,
    OldVolume,
    is_old_container,
    is_old_volume,
    old_container,
    old_volume,
)
from core.simulator.engine.lifecycle.upgrade import MALFORMED, Data, upgrade_container

Parts = Mapping[type[Model], Table]
READ = (models.ClusterObject, models.Component, models.Sandbox, models.Container, models.VolumeContent)
KEPT_SETTINGS = ("image", "cpu_request", "cpu_limit", "memory_limit", "settings")
"""Of a config, what the kubelet compares with the Pod to find changes that it has not applied yet."""


def upgrade_nodes(checkpoint: Checkpoint) -> Checkpoint:
    """Return the checkpoint with its containers and volumes in the current form.

    Rows that no version wrote stay as they are, for the import to refuse.
    """
    with suppress(*MALFORMED, ArithmeticError):
        if has_old_rows(checkpoint.parts):
            return replace(checkpoint, parts={**checkpoint.parts, **converted(checkpoint.parts, checkpoint.time)})
    return checkpoint


def has_old_rows(parts: Parts) -> bool:
    """Return whether the node tables have the old form. One row of each decides, because no version mixes the forms."""
    tests = ((models.Container, is_old_container), (models.VolumeContent, is_old_volume))
    return any(is_old(load_json(row["data"])) for model, is_old in tests if (row := next(iter(parts[model]), None)))


def converted(parts: Parts, now: float) -> dict[type[Model], Table]:
    """Return the tables of containers, volumes and logs at the time `now`, given the old tables in `READ`."""
    upgrade = _Upgrade(parts, now)
    for volume in list(upgrade.volumes.values()):
        upgrade.adopt_left(volume)
    disks = [disk for node in upgrade.containers for disk in upgrade.adopt_node(node)]
    adopted = {(disk.node, each.id): each for disk in disks for each in disk.containers}
    columns = ("node", "container_id", "sandbox_id", "name")
    containers = (
        (*(row[column] for column in columns), dump_json(adopted[row["node"], row["container_id"]]))
        for row in parts[models.Container]
    )
    contents = (volume.content for volume in upgrade.volumes.values())
    volumes = ((models.VolumeContent.row_key(each.key), each.node, dump_json(each)) for each in contents)
    logs = (
        (disk.node, key, chunk.container_id, dump_json(chunk))
        for disk in disks
        for (shelf, key), chunk in disk.changed.items()
        if shelf == LOGS and chunk is not None
    )
    return {
        models.Container: Table((*columns, "data"), tuple(containers)),
        models.VolumeContent: Table(("key", "node", "data"), tuple(volumes)),
        models.LogChunk: Table(("node", "key", "container_id", "data"), tuple(logs)),
    }


@dataclass(slots=True)
class _Group:
    """Containers that run together, because they are in one Pod or share a disk."""

    sandboxes: list[Sandbox] = field(default_factory=list)
    adoptees: list[Adoptee] = field(default_factory=list)


class _Upgrade:
    def __init__(self, parts: Parts, now: float) -> None:
        self.now, self.budget, self.room = now, Budget(), CLUSTER_CONTENT_MAX
        self.objects = {
            (row["resource"], row["namespace"], row["name"]): row["value"] for row in parts[models.ClusterObject]
        }
        self.services = [orjson.loads(text) for key, text in self.objects.items() if key[0] == "services"]
        pods = (orjson.loads(text) for key, text in self.objects.items() if key[0] == "pods")
        self.pods = {pod["metadata"]["uid"]: pod for pod in pods}
        self.machines = {row["node"]: row for row in parts[models.Component] if row["kind"] == "node"}
        volumes = (old_volume(load_json(row["data"])) for row in parts[models.VolumeContent])
        self.volumes = {volume.content.key: volume for volume in volumes}
        self.sandboxes: dict[str, list[Sandbox]] = {}
        for row in parts[models.Sandbox]:
            self.sandboxes.setdefault(row["node"], []).append(Sandbox.from_row(load_json(row["data"])))
        self.containers: dict[str, list[OldContainer]] = {}
        for row in parts[models.Container]:
            old = old_container(upgrade_container(load_json(row["data"]), self.pods))
            self.containers.setdefault(row["node"], []).append(old)

    def adopt_left(self, volume: OldVolume) -> None:
        """Add what the containers of a terminated machine had written to a disk."""
        content = volume.content
        if volume.left:
            adoptees = [Adoptee(old, stopped_at=min(volume.left_at, self.now)) for old in volume.left]
            _, contents = adopt(content.node, [], adoptees, {content.key: volume}, self.now, self.budget)
            self.volumes[content.key] = OldVolume(next(each for each in contents if each.key == content.key))

    def adopt_node(self, node: str) -> Iterator[Disk]:
        """Adopt a node's containers, and update their volumes."""
        disk = Disk(node)
        disk.sandboxes.fill(self.sandboxes.get(node, ()))
        disk.containers.fill(old.record for old in self.containers[node])
        adoptees = [self._adoptee(disk, old) for old in self.containers[node]]
        for group in _groups(disk, adoptees):
            keys = {mount.key for each in group.adoptees for mount in each.old.record.config.volume_mounts}
            volumes = {key: self.volumes[key] for key in sorted(keys) if key in self.volumes}
            adopted, contents = adopt(node, group.sandboxes, group.adoptees, volumes, self.now, self.budget)
            for content in contents:
                before = self.volumes.get(content.key)
                if before is None or before.content.node == node or not _is_disk(content.key, group):
                    self.volumes[content.key] = OldVolume(content)
            yield adopted

    def _adoptee(self, disk: Disk, old: OldContainer) -> Adoptee:
        record, machine = old.record, self.machines.get(disk.node)
        adoptee = Adoptee(old)
        if machine is not None and (machine["state"] == models.State.STOPPED or machine["starts"] != record.boot):
            adoptee.stopped_at = min(machine["since"], self.now)
        if (pod := self.pods.get(record.pod_uid)) is None:
            return adoptee
        sync = self._look(pod, disk)
        if (info := next((each for each in sync.containers if each.name == record.name), None)) is not None:
            old.record = replace(record, config=_complete_config(sync, info, record))
            adoptee.spec, adoptee.status = info.spec, _status_of(pod, record)
            adoptee.failing = frozenset(kind for kind in prober.KINDS if _has_failed_lately(sync, info, kind))
        return adoptee

    def _look(self, pod: Obj, disk: Disk) -> SyncContext:
        """Return the kubelet's view of a Pod, after writing the volumes that the old version had no need for."""

        def find(resource: str, name: str) -> Obj | None:
            text = self.objects.get((resource, home_of(resource, pod["metadata"]["namespace"]), name))
            return None if text is None else orjson.loads(text)

        def content(key: str) -> Content:
            return self.volumes[key].content if key in self.volumes else Content(key, disk.node, initial_files(key))

        sync = sync_context(
            pod, disk, self.now, find, lambda: self.services, None, content, None, lambda size: size < self.room
        )
        for action in write_volumes(sync):
            if isinstance(action, WriteVolume) and action.key not in self.volumes:
                self.room -= size_of(action.files)
                self.volumes[action.key] = OldVolume(Content(action.key, disk.node, action.files), is_projection=True)
        return sync


def _complete_config(sync: SyncContext, info: ContainerInfo, record: Container) -> Config:
    """Return the config that the kubelet would make, with the values that the container started with."""
    old, spec = record.config, info.spec | {"image": record.image}
    without_sources = spec | {"envFrom": [], "env": [each for each in spec.get("env") or () if "valueFrom" not in each]}
    for attempt in (spec, without_sources):  # a ConfigMap may have been deleted since
        with suppress(Refused, *MALFORMED):
            config = container_config(sync, replace(info, spec=attempt))
            words = {"command": old.command, "args": old.args} if old.command or old.args else {}
            kept: Data = {name: getattr(old, name) for name in KEPT_SETTINGS} | words
            env = {name: value for name, value in old.env.items() if name in config.env or attempt is not spec}
            return replace(config, env=config.env | env, **kept)
    return old


def _status_of(pod: Obj, record: Container) -> Obj:
    lists = (statuses for name, statuses in (pod.get("status") or {}).items() if name.endswith("ontainerStatuses"))
    matching = (each for statuses in lists for each in statuses if each.get("containerID", "").endswith(record.id))
    return next(matching, {})


def _has_failed_lately(sync: SyncContext, info: ContainerInfo, kind: str) -> bool:
    period = (info.spec.get(f"{kind}Probe") or {}).get("periodSeconds") or prober.PERIOD
    event = sync.recorded_events.get(f"{info.name} {kind}")
    return (event.at if event is not None else -inf) >= sync.now - 2 * period


def _groups(disk: Disk, adoptees: list[Adoptee]) -> Iterator[_Group]:
    names: dict[str, str] = {}  # by the UID of a Pod
    for record in (each.old.record for each in adoptees):
        for mount in record.config.volume_mounts:
            if mount.kind == DISK:
                names.setdefault(record.pod_uid, mount.key)
    groups: dict[str, _Group] = {}
    for each in adoptees:
        uid = each.old.record.pod_uid
        groups.setdefault(names.get(uid, uid), _Group()).adoptees.append(each)
    for sandbox in disk.sandboxes:
        if (group := groups.get(names.get(sandbox.pod_uid, sandbox.pod_uid))) is not None:
            group.sandboxes.append(sandbox)
    return iter(groups.values())


def _is_disk(key: str, group: _Group) -> bool:
    mounts = (mount for each in group.adoptees for mount in each.old.record.config.volume_mounts)
    return any(mount.key == key and mount.kind in (DISK, BLOCK) for mount in mounts)
