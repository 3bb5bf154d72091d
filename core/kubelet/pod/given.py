"""Volumes whose files the kubelet writes itself: keys of ConfigMaps and Secrets, fields of the pod, tokens. Pure.

All files of a volume are written into a new folder, and then one link is turned to it (`..data`): a process finds the old
files or the new ones, never some of both. Written is only what somebody reads: a server whose program is simulated by its
image does not look. Reference: kubelet `volume/{configmap,secret,projected,downwardapi}`, `volume/util/atomic_writer.go`.
"""

import base64
import binascii
import json
import zlib
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from typing import Any, NamedTuple

from core.kube.objects import Obj, key_of
from core.kube.pods import containers_of
from core.kube.times import parse_timestamp
from core.kubelet.environment import ConfigError, field_value, resource_value
from core.kubelet.pod.commands import may_read_files, words_of
from core.kubelet.pod.look import Find, Look
from core.runtime.volumes import NOW, Content
from core.runtime.volumes import key_of as volume_key
from core.runtime.world import Bulk, Entry, File, Kind, Link

KINDS = ("configMap", "secret", "downwardAPI", "projected")
ON_DISK = ("configMap",)
"""The others are kept in memory."""
RESOURCES = {"configMap": ("configmaps", "name"), "secret": ("secrets", "secretName")}
"""Kind of volume → resource, and the field that names the object; a projected source has it in `name`."""
TOKEN = "serviceAccountToken"
DEFAULT_MODE, FOR_GROUP = 0o644, 0o440
RENEWED = 0.8  # of its life a token is old enough for a new one

Files = dict[str, File | Bulk]
"""By their paths in the volume."""
Found = dict[str, tuple[File | Bulk, int | None]]
"""And with the mode that is asked for one alone."""


class Source(NamedTuple):
    """One source of a volume: its kind, what the pod says of it, and the object it is of, if there is one."""

    kind: str
    asked: Mapping[str, Any]
    resource: str = ""
    name: str = ""


def sources_of(volume: Obj) -> Iterator[Source]:
    """Of a volume that the kubelet writes; none of any other."""
    for kind in KINDS[:-1]:
        if kind in volume:
            yield _source(kind, volume[kind], RESOURCES.get(kind, ("", ""))[1])
    for each in (volume.get("projected") or {}).get("sources") or ():
        yield from (_source(kind, asked, "name") for kind, asked in each.items())


def is_given(volume: Obj) -> bool:
    """Whether the kubelet writes it. Trust bundles and certificates of pods it would get from others, whom there are not."""
    kinds = {source.kind for source in sources_of(volume)}
    return bool(kinds) and kinds <= {*KINDS, TOKEN}


def read_in(pod: Obj) -> Iterator[Obj]:
    """The volumes of a pod that the kubelet writes, and that a script in it could look at. Most pods have no scripts."""
    spec = pod["spec"]
    containers = (*containers_of(spec), *(spec.get("ephemeralContainers") or ()))
    readers = [each for each in containers if may_read_files(each)]
    if not readers:
        return
    volumes = {volume["name"]: volume for volume in spec.get("volumes") or () if is_given(volume)}
    mounts = ((reader, mount) for reader in readers for mount in reader.get("volumeMounts") or ())
    read = [mount["name"] for reader, mount in mounts if is_read(reader, mount, volumes.get(mount["name"]))]
    yield from (volumes[name] for name in dict.fromkeys(read))


def is_read(container: Obj, mount: Obj, volume: Obj | None) -> bool:
    """Whether a script of the container may look there. Every pod has a token, and hardly any asks for it: one is issued to
    who knows the name of its folder, or of the one above."""
    if volume is None or all(source.kind != TOKEN for source in sources_of(volume)):
        return volume is not None
    words = words_of(container)
    return any(part in words for part in mount["mountPath"].split("/")[-2:] if part)


def key_in(uid: str, volume: Obj) -> str:
    """Under which the volume's files are kept."""
    return volume_key(uid, volume["name"], in_memory=set(ON_DISK).isdisjoint(volume))


def files_of(pod: Obj, volume: Obj, find: Find, tokens: Mapping[str, str]) -> Files | None:
    """What belongs into the volume now; None while something is missing. `tokens`: by `volume/path`."""
    files = Files()
    kind = next(each for each in KINDS if each in volume)
    usual, group = volume[kind].get("defaultMode", DEFAULT_MODE), _group(pod)
    for source in sources_of(volume):
        found: Found | None
        if source.kind == TOKEN:
            token = tokens.get(f"{volume['name']}/{source.asked['path']}")
            found = None if token is None else {source.asked["path"]: (File(token), None)}
        else:
            found = _downward_files(pod, source) if source.kind == "downwardAPI" else _chosen(source, find)
        if found is None:
            return None
        for path, (entry, mode) in found.items():
            given = usual if mode is None else mode
            if isinstance(entry, File) and source.kind != TOKEN:
                entry = File(entry.text, given | FOR_GROUP if group else given, group)
            files[path] = entry
    return files


def laid_out(files: Files, uid: str, now: float) -> dict[str, Entry]:
    """As they lie in the volume: in a folder of this moment, with links to them where they are looked for."""
    moment = datetime.fromtimestamp(int(now), UTC)
    folder = f"..{moment:%Y_%m_%d_%H_%M_%S}.{zlib.crc32(f'{uid} {now}'.encode()):010}"
    found: dict[str, Entry] = {folder: Kind.DIRECTORY, NOW: Link(folder)}
    for path, entry in files.items():
        *above, _ = parts = path.split("/")
        found |= {"/".join((folder, *above[: depth + 1])): Kind.DIRECTORY for depth in range(len(above))}
        found[f"{folder}/{path}"] = entry
        found[parts[0]] = Link(f"{NOW}/{parts[0]}")
    return found


def files_in(content: Content) -> Files | None:
    """What `laid_out` made its files of; None when nothing was written yet."""
    turned = content.files.get(NOW)
    if turned is None or not isinstance(turned.entry, Link):
        return None
    folder = f"{turned.entry.target}/"
    return {
        path.removeprefix(folder): written.entry
        for path, written in content.files.items()
        if path.startswith(folder) and isinstance(written.entry, File | Bulk)
    }


def can_change(find: Find, volume: Obj) -> bool:
    """Whether any of its sources can ever be another: `immutable` ones cannot."""
    for source in sources_of(volume):
        found = find(source.resource, source.name) if source.resource else None
        if found is None or not found.get("immutable"):
            return True
    return False


def changed_at(look: Look, volume: Obj) -> float:
    """When the newest change of its sources was, to the second."""
    objects = [look.find(source.resource, source.name) for source in sources_of(volume) if source.resource]
    return max(_written_at(each) for each in (look.pod, *objects) if each is not None)


def refers_to(pod: Obj) -> Iterator[tuple[str, str]]:
    """(resource, `namespace/name`) of all that the volumes that are read in the pod are made of."""
    namespace = key_of(pod).namespace
    for volume in read_in(pod):
        for source in sources_of(volume):
            if source.resource:
                yield source.resource, f"{namespace}/{source.name}"


def renewed_at(token: str) -> float:
    """When a new token is asked for in the place of this one (virtual time)."""
    body = token.split(".")[1]
    claims = json.loads(base64.urlsafe_b64decode(body + "=" * (-len(body) % 4)))
    return float(claims["iat"] + RENEWED * (claims["exp"] - claims["iat"]))


def data_of(resource: str, found: Obj) -> Files:
    """The keys of a ConfigMap or a Secret as files."""
    encoded = found.get("data" if resource == "secrets" else "binaryData") or {}
    plain = {} if resource == "secrets" else found.get("data") or {}
    return {name: File(text) for name, text in plain.items()} | {key: _decoded(text) for key, text in encoded.items()}


def _source(kind: str, asked: Mapping[str, Any], naming: str) -> Source:
    resource = RESOURCES.get(kind, ("", ""))[0]
    return Source(kind, asked, resource, asked.get(naming, "") if resource else "")


def _chosen(source: Source, find: Find) -> Found | None:
    """All keys under their names, or those that are asked for, where they are asked for."""
    found, optional = find(source.resource, source.name), bool(source.asked.get("optional"))
    if found is None:
        return {} if optional else None
    data, items = data_of(source.resource, found), source.asked.get("items")
    if not items:
        return {name: (entry, None) for name, entry in data.items()}
    if not optional and any(item["key"] not in data for item in items):
        return None
    return {item["path"]: (data[item["key"]], item.get("mode")) for item in items if item["key"] in data}


def _downward_files(pod: Obj, source: Source) -> Found | None:
    """The files of a downward API source; None if one names a container that the pod does not have."""
    try:
        return {item["path"]: (File(_field(pod, item)), item.get("mode")) for item in source.asked.get("items") or ()}
    except ConfigError:
        return None


def _field(pod: Obj, item: Obj) -> str:
    """One file's text. Labels and annotations come a line each."""
    if "resourceFieldRef" in item:
        return resource_value(pod, {}, item["resourceFieldRef"])
    path = item["fieldRef"]["fieldPath"]
    if path in ("metadata.labels", "metadata.annotations"):
        values = pod["metadata"].get(path.partition(".")[2]) or {}
        return "\n".join(f"{name}={json.dumps(values[name], ensure_ascii=False)}" for name in sorted(values))
    return field_value(pod, path, "", "")


def _decoded(text: str) -> File | Bulk:
    """What is no text is a file that nobody reads."""
    try:
        data = base64.b64decode(text)
    except binascii.Error:
        return File("")
    try:
        return File(data.decode())
    except UnicodeDecodeError:
        return Bulk(len(data))


def _group(pod: Obj) -> int:
    """Whose the files are beside root; 0: nobody else's."""
    return int((pod["spec"].get("securityContext") or {}).get("fsGroup") or 0)


def _written_at(obj: Obj) -> float:
    """When somebody changed more than its status."""
    meta = obj["metadata"]
    entries = (each for each in meta.get("managedFields") or () if not each.get("subresource"))
    times = [each["time"] for each in entries if "time" in each]
    return parse_timestamp(max(times, default=meta["creationTimestamp"]))
