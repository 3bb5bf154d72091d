"""The volumes that a Pod's containers mount, with the files that they hold now."""

from collections.abc import Iterator
from pathlib import PurePosixPath
from posixpath import normpath
from typing import NamedTuple

from core.analysis.references.model import Field, Path
from core.analysis.why.containers import ContainerReport
from core.analysis.why.corrections.fields import end_of
from core.analysis.why.servers.model import Unserved
from core.kubernetes.kubelet.inspection import mounted_files
from core.kubernetes.kubelet.pod.projected import Source, is_service_account, sources_of
from core.lib.kube.objects import Obj
from core.lib.kube.pods import node_of
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import DIRECTORY, WHITEOUT

KINDS = {"configMap": "ConfigMap", "secret": "Secret", "persistentVolumeClaim": "PersistentVolumeClaim"}


class Mounted(NamedTuple):
    """An entry of a container's `volumeMounts`. `files` has their paths in that container, or is None if unknown."""

    container: ContainerReport
    path: Path
    entry: Obj
    volume: Obj
    files: list[str] | None

    @property
    def at(self) -> str:
        """The mount point."""
        return normpath("/" + str(self.entry["mountPath"]).lstrip("/"))

    @property
    def name(self) -> str:
        """The volume's name."""
        return str(self.entry["name"])

    @property
    def is_projected(self) -> bool:
        """Whether the kubelet writes its files, from a ConfigMap, a Secret or the Pod."""
        return any(sources_of(self.volume))

    def covers(self, file: str) -> bool:
        """Return whether a path is at or below the mount point."""
        return PurePosixPath(file).is_relative_to(self.at)


def has_secret(volume: Obj) -> bool:
    """Return whether a volume has files from a Secret."""
    return any(each.resource == "secrets" for each in sources_of(volume))


def source_text(volume: Obj) -> str:
    """Return a volume's type, and the object or directory behind it."""
    if objects := [f"{KINDS[each.kind]} {each.name}" for each in sources_of(volume) if each.resource]:
        return ", ".join(objects)
    kind = next((each for each in volume if each != "name"), "emptyDir")
    source = volume.get(kind) or {}
    name = next((source[each] for each in ("name", "claimName", "path") if each in source), "")
    return f"{KINDS.get(kind, kind)} {name}".strip()


def mounts_of(request: Unserved, container: ContainerReport) -> Iterator[Mounted]:
    """Yield a container's mounts, without that of the ServiceAccount."""
    volumes = {each["name"]: each for each in request.pod.obj["spec"].get("volumes") or ()}
    for index, entry in enumerate(container.spec.get("volumeMounts") or ()):
        if (volume := volumes.get(entry["name"])) and not is_service_account(volume):
            mount = Mounted(container, (*container.path, "volumeMounts", index), entry, volume, None)
            yield mount._replace(files=_files_in(request, mount))


def _files_in(request: Unserved, mount: Mounted) -> list[str] | None:
    record = request.records.get(mount.container.name)
    for index, each in enumerate(record.config.volume_mounts if record else ()):
        if record and each.path == mount.at:
            volumes = request.view.volumes(request.view.disk(node_of(request.pod.obj)))
            files = mounted_files(record, index, volumes).items()
            names = (to_text(name) for name, inode in files if inode.kind not in (DIRECTORY, WHITEOUT))
            return sorted(normpath(f"{mount.at.rstrip('/')}/{name}") for name in names)
    return None


def end_of_mounts(request: Unserved, container: ContainerReport) -> Field:
    """Return the place for a new mount."""
    return request.pod.field_at(*end_of(request.pod.obj, (*container.path, "volumeMounts")))


def covering(mounts: list[Mounted], file: str) -> Mounted | None:
    """Return the innermost mount that has a path."""
    return max((each for each in mounts if each.covers(file)), key=lambda each: len(each.at), default=None)


def listed_names(request: Unserved, volume: Obj) -> list[str]:
    """Return the names of the files that the kubelet writes into a volume."""
    names: list[str] = []
    for source in sources_of(volume):
        keys, items = _keys_in(request, source), source.asked.get("items")
        if items:
            names += (each["path"] for each in items if not source.resource or each["key"] in keys)
        else:
            names += sorted(keys)
    return names


def lacking_key(request: Unserved, volume: Obj, name: str) -> str:
    """Return the key from which an item should create the file `name`, if its ConfigMap or Secret lacks it."""
    sources = (each for each in sources_of(volume) if each.resource)
    items = ((source, each) for source in sources for each in source.asked.get("items") or () if each["path"] == name)
    return next((item["key"] for source, item in items if item["key"] not in _keys_in(request, source)), "")


def keys_of(request: Unserved, volume: Obj) -> dict[str, Obj]:
    """Return the keys of the ConfigMaps and Secrets of a volume, each with its object."""
    return {key: obj for source in sources_of(volume) for key, obj in _keys_in(request, source).items()}


def _keys_in(request: Unserved, source: Source) -> dict[str, Obj]:
    obj = request.view.objects.get(source.resource, request.pod.key.namespace, source.name) if source.resource else None
    return {key: obj for part in ("data", "binaryData") for key in obj.get(part) or ()} if obj else {}
