"""Finds a missing file in the server's own volumes: under another name, or at another path."""

import re
from collections.abc import Iterator
from posixpath import basename, dirname, relpath, splitext
from urllib.parse import unquote

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause, fails, waits
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import ADD_KEY, CORRECT_NAME, with_correction, with_field
from core.analysis.why.servers import settings
from core.analysis.why.servers.model import INDEX, Unserved
from core.analysis.why.servers.volumes import (
    Mounted,
    covering,
    end_of_mounts,
    has_secret,
    keys_of,
    lacking_key,
    listed_names,
    source_text,
)
from core.analysis.why.similarity import is_typo
from core.kubernetes.kubelet.pod.projected import sources_of
from core.lib.kube.objects import Obj
from core.lib.language import marked, tr

EXTENSIONS = (".html", ".htm", ".php", ".txt", ".json", ".js", ".css", ".conf")
LACKING_KEY = marked("The volume {name} should create {file} from the key {key}, which the {source} lacks")


def causes(request: Unserved, mounts: list[Mounted], file: str, root: str) -> Iterator[Clause]:
    """Yield what keeps a file of the server's volumes from being at `file`, the most specific first."""
    if mount := covering(mounts, file):
        yield from _wrong_sub_path(request, mount)
        yield from _directory_for_file(request, mount, file)
        yield from _wrong_key(request, mount, file)
    yield from _elsewhere(request, mounts, file, root)
    yield from _not_mounted(request, mounts, file, root)


def _is_private(request: Unserved, volume: Obj, file: str) -> bool:
    """Return whether a request asks for a Secret's file by name. That the server lacks it is no mistake."""
    return has_secret(volume) and basename(file) != INDEX and basename(file) == basename(unquote(request.path))


def _clause(
    request: Unserved, text: str, mount: Mounted, key: str, advice: str, found: str = ""
) -> tuple[Clause, Field]:
    field, failure = request.pod.field_at(*mount.path, key), fails(text, request.pod.address, "volumeMounts")
    return with_field(request.view, failure, field, mount.entry.get(key, ""), found, advice), field


def _wrong_sub_path(request: Unserved, mount: Mounted) -> Iterator[Clause]:
    wanted, names = mount.entry.get("subPath"), listed_names(request, mount.volume)
    if not (wanted and names) or any(f"{each}/".startswith(f"{wanted.rstrip('/')}/") for each in names):
        return
    text = tr(
        "The volume {name} has no file {wanted}, so the kubelet mounted an empty directory at {path}. It has {files}",
        name=mount.name,
        wanted=wanted,
        path=mount.at,
        files=short_list(names),
    )
    clause, field = _clause(
        request, text, mount, "subPath", tr("Set subPath to a file that the volume has."), short_list(names)
    )
    meant = (
        names if len(names) == 1 else [each for each in names if each == basename(mount.at) or is_typo(wanted, each)]
    )
    is_file = splitext(mount.at)[1] in EXTENSIONS
    yield with_correction(clause, field, meant[0]) if len(meant) == 1 and is_file else clause


def _directory_for_file(request: Unserved, mount: Mounted, file: str) -> Iterator[Clause]:
    names = listed_names(request, mount.volume)
    if mount.entry.get("subPath") or not names or splitext(mount.at)[1] not in EXTENSIONS:
        return
    text = tr(
        "Without subPath, the volume {name} is mounted at {path} as a directory, not as a file",
        name=mount.name,
        path=mount.at,
    )
    advice = tr("Set subPath to the file that you want there, or mount the volume at {path}.", path=dirname(mount.at))
    clause, field = _clause(request, text, mount, "subPath", advice, short_list(names))
    meant = names if len(names) == 1 else [each for each in names if each == basename(mount.at)]
    yield with_correction(clause, field, meant[0]) if meant else clause


def _wrong_key(request: Unserved, mount: Mounted, file: str) -> Iterator[Clause]:
    """The kubelet names each file after its key, unless the volume has `items`."""
    view, wanted = request.view, relpath(file, mount.at)
    keys, names = keys_of(request, mount.volume), listed_names(request, mount.volume)
    index = request.pod.obj["spec"]["volumes"].index(mount.volume)
    field, values = (
        request.pod.field_at("spec", "volumes", index),
        {"name": mount.name, "source": source_text(mount.volume)},
    )
    absent = [
        each
        for each in sources_of(mount.volume)
        if each.resource and not view.objects.get(each.resource, request.pod.key.namespace, each.name)
    ]
    near = [each for each in names if _is_misspelled(each, wanted)]
    if absent and not keys:
        text = tr("The volume {name} is empty, because the {source} does not exist, and is optional", **values)
        missing = Field(absent[0].resource, request.pod.key.namespace, absent[0].name)
        advice = tr(CORRECT_NAME, name=absent[0].name)
        yield with_field(
            view, fails(text, request.pod.address, "spec.volumes", fields=[missing]), field, absent[0].name, "", advice
        )
    elif mount.entry.get("subPath"):
        return
    elif wanted in names:
        text = tr("The {source} has this file now, but the kubelet has not updated the volume yet", **values)
        yield waits(text, request.pod.address, "spec.volumes")
    elif key_name := lacking_key(request, mount.volume, wanted):
        text = tr(LACKING_KEY, file=wanted, key=key_name, **values)
        failure = fails(text, request.pod.address, "spec.volumes")
        yield with_field(view, failure, field, key_name, short_list(sorted(keys)), tr(ADD_KEY))
    elif _is_private(request, mount.volume, file):
        return
    elif wanted in keys or (near and near[0] not in keys):
        text = tr(
            "The items of the volume {name} create {files}, but not {file}",
            files=short_list(names),
            file=wanted,
            **values,
        )
        advice = tr("Add an item whose path is {file}, or remove items.", file=wanted)
        clause = with_field(
            view, fails(text, request.pod.address, "spec.volumes"), field, wanted, short_list(names), advice
        )
        yield _with_item(clause, field, mount, wanted, near)
    elif len(near) == 1:
        obj = keys[near[0]]
        key = Field.of(f"{obj['kind'].lower()}s", obj, ("data", near[0]))
        text = tr(
            "Each key of the {source} becomes a file, and its key is {key}, not {file}",
            key=near[0],
            file=wanted,
            **values,
        )
        failure = fails(text, request.pod.address, "spec.volumes", cited=[key.address])
        clause = with_field(view, failure, key, wanted, near[0], tr("Rename the key to {file}.", file=wanted))
        value = (obj.get("data") or {}).get(near[0]) if obj["kind"] == "ConfigMap" else None
        yield clause if value is None else with_correction(clause, key, None, (("data", wanted), value))


def _with_item(clause: Clause, volume: Field, mount: Mounted, wanted: str, near: list[str]) -> Clause:
    for kind in mount.volume.keys() & {"configMap", "secret"}:
        items, path = mount.volume[kind].get("items") or [], (*volume.path, kind, "items")
        meant = [index for index, each in enumerate(items) if each["key"] == wanted or each["path"] in near]
        if len(meant) == 1:
            return with_correction(clause, volume._replace(path=(*path, meant[0], "path")), wanted)
        if not meant:
            return with_correction(clause, volume._replace(path=(*path, len(items))), {"key": wanted, "path": wanted})
    return clause


def _is_misspelled(name: str, wanted: str) -> bool:
    """Only the name of an index file is fixed. For any other file, the request can be what is misspelled."""
    return splitext(wanted)[0] == "index" and (is_typo(name, wanted) or name.lower() in ("index", "index.htm"))


def _elsewhere(request: Unserved, mounts: list[Mounted], file: str, root: str) -> Iterator[Clause]:
    """The file has the right path below another directory than the document root."""
    suffix = "/" + relpath(file, root)
    public = (each for each in mounts if not _is_private(request, each.volume, file))
    found = [(one, each) for one in public for each in one.files or () if each.endswith(suffix) and each != file]
    has_pages = any(f"{root}/{INDEX}" in (each.files or ()) for each in mounts)
    found = [(one, each) for one, each in found if not (has_pages and one.covers(root))]  # then the request is wrong
    if not found:
        yield from _below_location(request, mounts, file, root)
        return
    mount, other = min(found, key=lambda each: len(each[1]))
    directory, current = other.removesuffix(suffix), covering(mounts, file)
    text = tr(
        "The volume {name} has {other}, but the server reads from {root}",
        name=mount.name,
        other=request.shown_file(other),
        root=request.shown_file(root),
    )
    has_place = current is None or current is mount or current.at != root
    is_clear = len(found) == 1 and has_place and request.shown_file(other) == other and request.shown_file(root) == root
    if mount.covers(directory or "/") and directory != mount.at:
        folder = "/".join(filter(None, (mount.entry.get("subPath"), relpath(directory, mount.at))))
        advice = tr(
            "Mount that subdirectory at {root} with subPath, or move the files there.",
            root=request.shown_file(root),
        )
        clause, field = _clause(request, text, mount, "subPath", advice)
        yield with_correction(clause, field, folder, ((*mount.path, "mountPath"), root)) if is_clear else clause
        return
    wanted = root.rstrip("/") + mount.at.removeprefix(directory)
    advice = tr(
        "Mount the volume at {path}, or make the server read from where it is mounted.", path=request.shown_file(wanted)
    )
    clause, field = _clause(request, text, mount, "mountPath", advice, request.shown_file(wanted))
    yield with_correction(clause, field, wanted) if is_clear and wanted else clause


def _below_location(request: Unserved, mounts: list[Mounted], file: str, root: str) -> Iterator[Clause]:
    """With `root`, nginx appends the whole URI, including the prefix of the location."""
    origin = settings.at_place(request.view, request.pod, request.container, request.reason.place)
    before = "\n".join((origin.text or "").split("\n")[: origin.line]) if origin else ""
    location = re.search(r"location\s+(?:\^~\s+)?(/[^\s{]+)\s*\{[^{}]*\broot\s+[^\s;]+[^\n]*\Z", before)
    if not (origin and location):
        return
    prefix = location[1].rstrip("/")
    other = root + file.removeprefix(root + prefix)
    if file.startswith(root + prefix) and any(other in (each.files or ()) for each in mounts):
        text = tr(
            "The file is at {other}, but root in {origin} also adds {prefix} to the directory",
            other=request.shown_file(other),
            origin=origin.label,
            prefix=prefix,
        )
        clause = settings.with_origin(
            request.view, fails(text, *request.proof), origin, tr("Use alias instead of root.")
        )
        alias = f"alias {root}{'/' * location[1].endswith('/')}"
        yield settings.with_replacement(clause, origin, re.compile(r"\broot\s+[^\s;]+"), alias)


def _not_mounted(request: Unserved, mounts: list[Mounted], file: str, root: str) -> Iterator[Clause]:
    """A ConfigMap or Secret of the Pod has the file, but the server does not mount it."""
    name, mounted = relpath(file, root), {each.name for each in mounts}
    volumes = (each for each in request.pod.obj["spec"].get("volumes") or () if not _is_private(request, each, file))
    having = [each for each in volumes if each["name"] not in mounted and name in keys_of(request, each)]
    for volume in having[:1]:
        text = tr(
            "The volume {volume} ({source}) has {file}, but container {name} does not mount it",
            file=name,
            volume=volume["name"],
            source=source_text(volume),
            name=request.name,
        )
        yield with_new_mount(request, mounts, text, volume["name"], root, is_clear=len(having) == 1)


def with_new_mount(
    request: Unserved, mounts: list[Mounted], text: str, volume: str, root: str, *, is_clear: bool
) -> Clause:
    """Return the failure whose correction mounts a volume at the document root, in place of any that is there."""
    shown, failure = request.shown_file(root), fails(text, request.pod.address, "volumeMounts")
    advice = tr(
        "Mount the volume {volume} at {path} in container {name}.", volume=volume, path=shown, name=request.name
    )
    value: object = volume
    if current := next((each for each in mounts if each.at == root), None):
        field = target = request.pod.field_at(*current.path, "name")
    else:
        field = request.pod.field_at(*request.container.path, "volumeMounts")
        target, value = end_of_mounts(request, request.container), {"name": volume, "mountPath": root}
    clause = with_field(request.view, failure, field, current.name if current else "", volume, advice)
    return with_correction(clause, target, value) if is_clear and shown == root else clause
