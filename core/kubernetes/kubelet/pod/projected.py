"""Builds the files of ConfigMap, Secret, downward API and projected volumes.

The kubelet writes all files into a new directory, and then points the link `..data` at it, so an update is atomic.

Upstream: `pkg/volume/{configmap,secret,projected,downwardapi}` and `pkg/volume/util/atomic_writer.go`. Ours does not
write the service account's volume, which every Pod has, but generates its files when they are read.
"""

import base64
import binascii
import json
import zlib
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import UTC, datetime
from posixpath import normpath
from typing import Any, NamedTuple

from core.kubernetes.kubelet.environment import ConfigError, field_value, resource_value
from core.kubernetes.kubelet.pod.context import Find, SyncContext
from core.kubernetes.kubelet.pod.validation import security_of
from core.kubernetes.runtime.systemd.records import DEFAULT_SETTINGS, Settings
from core.kubernetes.runtime.trees import with_group
from core.kubernetes.runtime.volume_mounts import PROJECTIONS
from core.kubernetes.runtime.volume_mounts import key_of as volume_key
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import containers_of
from core.lib.kube.times import parse_timestamp
from core.linux.kernel.encoding import from_bytes, from_text
from core.linux.kernel.inodes import DIRECTORY, FILE, PLAIN_DIRECTORY, SYMLINK, Inode, Tree, with_parents

DATA = "..data"
"""The link to the directory that has the current files."""
ACCOUNT_PREFIX = "kube-api-access-"
ON_DISK = ("configMap",)
"""The volume types that are stored on disk. The others use tmpfs."""
RESOURCES = {"configMap": ("configmaps", "name"), "secret": ("secrets", "secretName")}
"""Kind of volume → resource, and the field that names the object; a projected source has it in `name`."""
TOKEN = "serviceAccountToken"
DEFAULT_MODE, OWNER_ONLY = 0o644, 0o600
RENEWED = 0.8  # the fraction of a token's lifetime after which it is renewed

Files = dict[str, Inode]
"""A volume's files by relative path, without modification times."""
Payload = dict[str, tuple[str, int | None]]
"""The content of each file, and its own mode if it has one."""


class Source(NamedTuple):
    """One source of a volume's files: its type, its entry in the Pod's spec, and any ConfigMap or Secret that it names."""

    kind: str
    asked: Mapping[str, Any]
    resource: str = ""
    name: str = ""


def sources_of(volume: Obj) -> Iterator[Source]:
    """Yield the sources of a ConfigMap, Secret, downward API or projected volume, and nothing for other types."""
    for kind in PROJECTIONS[:-1]:
        if kind in volume:
            yield _source(kind, volume[kind], RESOURCES.get(kind, ("", ""))[1])
    for each in (volume.get("projected") or {}).get("sources") or ():
        yield from (_source(kind, asked, "name") for kind, asked in each.items())


def kind_of(volume: Obj) -> str:
    """Return a volume's type if the kubelet writes its files, such as `configMap`, or else an empty string."""
    return next((kind for kind in PROJECTIONS if kind in volume), "")


def is_service_account(volume: Obj) -> bool:
    """Return whether this is the `kube-api-access-` volume that the ServiceAccount admission plugin adds."""
    if not volume["name"].startswith(ACCOUNT_PREFIX) or "projected" not in volume:
        return False
    kinds = [kind for each in volume["projected"].get("sources") or () for kind in each]
    return kinds == [TOKEN, "configMap", "downwardAPI"]


def mounted_in(pod: Obj) -> list[Obj]:
    """Return the volumes that a container of the Pod uses, except for the service account's."""
    spec = pod["spec"]
    volumes = [volume for volume in spec.get("volumes") or () if not is_service_account(volume)]
    if not volumes:
        return []
    containers = (*containers_of(spec), *(spec.get("ephemeralContainers") or ()))
    used = {
        use["name"]
        for each in containers
        for field in ("volumeMounts", "volumeDevices")
        for use in each.get(field) or ()
    }
    return [volume for volume in volumes if volume["name"] in used]


def projected_volumes(pod: Obj) -> list[Obj]:
    """Return a Pod's mounted ConfigMap, Secret, downward API and projected volumes, except the service account's."""
    return [volume for volume in mounted_in(pod) if kind_of(volume)]


def key_in(uid: str, volume: Obj) -> str:
    """Return the key under which the node stores the files of a volume of the Pod `uid`."""
    return volume_key(uid, volume["name"], in_memory=set(ON_DISK).isdisjoint(volume))


def files_of(
    pod: Obj, volume: Obj, find: Find, tokens: Mapping[str, str], settings: Settings = DEFAULT_SETTINGS
) -> Files | None:
    """Return the files that a volume should contain, or None if a source is missing. `tokens` is keyed by `volume/path`."""
    files = Files()
    usual, group = volume[kind_of(volume)].get("defaultMode", DEFAULT_MODE), _group(pod)
    for source in sources_of(volume):
        found: Payload | None
        owner = 0
        if source.kind == TOKEN:
            token, user = tokens.get(f"{volume['name']}/{source.asked['path']}"), _only_user(pod)
            owner, mode = user or 0, None if user is None and group is None else OWNER_ONLY
            found = None if token is None else {source.asked["path"]: (token, mode)}
        elif source.kind == "downwardAPI":
            found = _downward_files(pod, source, settings)
        else:
            found = _make_payload(source, find) if source.resource else None
        if found is None:
            return None
        for path, (data, mode) in found.items():
            inode = Inode(FILE, data, usual if mode is None else mode, owner)
            files[from_text(normpath(path))] = inode if group is None else with_group(inode, group, read_only=True)
    return files


def atomic_layout(files: Files, pod: Obj, now: float, *, in_memory: bool = False) -> Tree:
    """Return the volume's tree: the files in a directory named after the time, and links to them through `..data`."""
    folder, group = data_folder(pod["metadata"]["uid"], now), _group(pod)
    links = {DATA: folder} | {name: f"{DATA}/{name}" for name in (path.partition("/")[0] for path in files)}
    tree = {"/": Inode(DIRECTORY, mode=0o1777 if in_memory else 0o777), f"/{folder}": PLAIN_DIRECTORY}
    tree |= {f"/{name}": Inode(SYMLINK, target, 0o777) for name, target in links.items()}
    tree = with_parents(tree | {f"/{folder}/{path}": inode for path, inode in files.items()})
    if group is not None:
        tree = {path: with_group(inode, group, read_only=True) for path, inode in tree.items()}
    return {path: replace(inode, mtime=now) for path, inode in tree.items()}


def data_folder(uid: str, now: float) -> str:
    """Return the name of the directory for the files that the kubelet writes at `now`."""
    return f"..{datetime.fromtimestamp(int(now), UTC):%Y_%m_%d_%H_%M_%S}.{zlib.crc32(f'{uid} {now}'.encode()):010}"


def files_in(tree: Tree) -> Files | None:
    """Return the files behind a volume's `..data` link, or None if the volume has not been written yet."""
    if (link := tree.get(f"/{DATA}")) is None:
        return None
    folder = f"/{link.data}/"
    return {
        path.removeprefix(folder): replace(inode, mtime=0.0)
        for path, inode in tree.items()
        if path.startswith(folder) and inode.kind == FILE
    }


def can_change(find: Find, volume: Obj) -> bool:
    """Return whether a volume's files can change, which is the case unless all its sources are `immutable`."""
    for source in sources_of(volume):
        found = find(source.resource, source.name) if source.resource else None
        if found is None or not found.get("immutable"):
            return True
    return False


def changed_at(sync: SyncContext, volume: Obj) -> float:
    """Return when the Pod or one of the volume's ConfigMaps and Secrets last changed, to the second."""
    objects = [sync.find(source.resource, source.name) for source in sources_of(volume) if source.resource]
    return max(_written_at(each) for each in (sync.pod, *objects) if each is not None)


def refers_to(pod: Obj) -> Iterator[tuple[str, str]]:
    """Yield (resource, `namespace/name`) for each ConfigMap and Secret that the Pod's volumes use."""
    namespace = key_of(pod).namespace
    for volume in projected_volumes(pod):
        for source in sources_of(volume):
            if source.resource:
                yield source.resource, f"{namespace}/{source.name}"


def renewed_at(token: str) -> float:
    """Return the virtual time at which the kubelet renews a ServiceAccount token, at 80% of its lifetime."""
    body = token.split(".")[1]
    claims = json.loads(base64.urlsafe_b64decode(body + "=" * (-len(body) % 4)))
    return float(claims["iat"] + RENEWED * (claims["exp"] - claims["iat"]))


def data_of(resource: str, found: Obj) -> dict[str, str]:
    """Return the decoded data of a ConfigMap or a Secret, by key."""
    encoded = found.get("data" if resource == "secrets" else "binaryData") or {}
    plain = {} if resource == "secrets" else found.get("data") or {}
    return {name: from_text(text) for name, text in plain.items()} | {
        key: _decoded(text) for key, text in encoded.items()
    }


def _source(kind: str, asked: Mapping[str, Any], naming: str) -> Source:
    resource = RESOURCES.get(kind, ("", ""))[0]
    return Source(kind, asked, resource, asked.get(naming, "") if resource else "")


def _make_payload(source: Source, find: Find) -> Payload | None:
    """Return the files for the keys or `items` of a ConfigMap or Secret source, or None if a required one is missing."""
    found, optional = find(source.resource, source.name), bool(source.asked.get("optional"))
    if found is None:
        return {} if optional else None
    data, items = data_of(source.resource, found), source.asked.get("items")
    if not items:
        return {name: (entry, None) for name, entry in data.items()}
    if not optional and any(item["key"] not in data for item in items):
        return None
    return {item["path"]: (data[item["key"]], item.get("mode")) for item in items if item["key"] in data}


def _downward_files(pod: Obj, source: Source, settings: Settings) -> Payload | None:
    """The files of a downward API source; None if one names a container that the Pod does not have."""
    try:
        return {
            item["path"]: (from_text(_field(pod, item, settings)), item.get("mode"))
            for item in source.asked.get("items") or ()
        }
    except ConfigError:
        return None


def _field(pod: Obj, item: Obj, settings: Settings) -> str:
    """Return the content of one downward API file. Labels and annotations take one line each."""
    if "resourceFieldRef" in item:
        return resource_value(pod, {}, item["resourceFieldRef"], settings)
    path = item["fieldRef"]["fieldPath"]
    if path in ("metadata.labels", "metadata.annotations"):
        values = pod["metadata"].get(path.partition(".")[2]) or {}
        return "\n".join(f"{name}={json.dumps(values[name], ensure_ascii=False)}" for name in sorted(values))
    return field_value(pod, path, "", "")


def _decoded(text: str) -> str:
    try:
        return from_bytes(base64.b64decode(text))
    except binascii.Error:
        return ""


def _group(pod: Obj) -> int | None:
    """Return the Pod's fsGroup."""
    group: int | None = (pod["spec"].get("securityContext") or {}).get("fsGroup")
    return group


def _only_user(pod: Obj) -> int | None:
    """Return the `runAsUser` of the containers if all have the same. That user owns the tokens."""
    users = {security_of(pod, each).get("runAsUser") for each in containers_of(pod["spec"])}
    return users.pop() if len(users) == 1 else None


def _written_at(obj: Obj) -> float:
    """Return when an object was last written, apart from subresources, according to its `managedFields`."""
    meta = obj["metadata"]
    entries = (each for each in meta.get("managedFields") or () if not each.get("subresource"))
    times = [each["time"] for each in entries if "time" in each]
    return parse_timestamp(max(times, default=meta["creationTimestamp"]))
