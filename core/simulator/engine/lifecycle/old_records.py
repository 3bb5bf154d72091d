"""Reads the container and volume records of the versions in which containers had no processes. Pure.

Those versions computed what a script had done from its start time, and stored only when and how it would end.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, fields
from math import inf
from posixpath import normpath
from typing import Any

from core.kubernetes.runtime.records import Config, Container, Row
from core.kubernetes.runtime.trees import subtree
from core.kubernetes.runtime.volume_mounts import DISK, EMPTY_DIR, VolumeMount, is_own
from core.kubernetes.runtime.volumes import Content, initial_files
from core.linux.kernel.encoding import from_text
from core.linux.kernel.inodes import DIRECTORY, FILE, SYMLINK, Inode, Tree, with_parents

ROOT = {"uid": 0, "gid": 0, "groups": [0], "lacks": []}
PROJECTION_LINK = "..data"


@dataclass(slots=True)
class OldContainer:
    """A container's `record` in the current form, but without a task, and with the end that was foreseen for it.

    found      by mount path, the files that it found there when it started
    foreseen   until when the old version knew what it would do
    """

    record: Container
    found: dict[str, Tree]
    foreseen: float


@dataclass(slots=True)
class OldVolume:
    """A volume's `content` at the time `since`. What its containers wrote later is not in it.

    left   the containers of a machine that was terminated at `left_at`, while they had the volume
    """

    content: Content
    since: float = -inf
    is_projection: bool = False
    left: list[OldContainer] = field(default_factory=list)
    left_at: float = inf


def is_old_container(row: Row) -> bool:
    """Return whether a container's record has the old form."""
    return "volume_mounts" not in row["config"]


def is_old_volume(row: Row) -> bool:
    """Return whether a volume's record has the old form."""
    return "is_known" in row


def old_container(row: Row) -> OldContainer:
    """Return a container with what its record alone says. The old versions left out what no script could notice."""
    old = row["config"]
    config = _known(Config, old) | {"user": old["user"] or ROOT, "volume_mounts": list(_mounts(old))}
    record = Container.from_row(_known(Container, row) | {"config": config, "cpu_time": None})
    files = _tree(dict(old["files"]), record.created_at)
    found = {path: subtree(files, from_text(path)) for path, _, _ in old["volumes"]}
    return OldContainer(record, found, old.get("foreseen") or inf)


def old_volume(row: Row) -> OldVolume:
    """Return a volume. One whose content was unknown starts over."""
    key, stored = row["key"], row["files"]
    files = initial_files(key) if is_own(key) or not row["is_known"] else {"/": initial_files(key)["/"]}
    for path, written in stored.items():
        files |= _tree({normpath(f"/{path}"): written["entry"]}, written["at"])
    if "/lost+found" in files:
        files["/lost+found"] = initial_files("")["/lost+found"]
    is_projection = PROJECTION_LINK in stored
    times = [each["at"] for each in stored.values()] if is_projection else row["taken"].values()
    return OldVolume(
        Content(key, row["node"], with_parents(files)),
        max(times, default=-inf) if row["is_known"] else -inf,
        is_projection,
        [old_container(each) for each in row["left"]],
        row["left_at"] or inf,
    )


def _known(kind: type[Any], row: Row) -> Row:
    names = {each.name for each in fields(kind)}
    return {name: value for name, value in row.items() if name in names}


def _mounts(config: Row) -> Iterator[Row]:
    writable = dict(config["mounts"])
    for path, key, folder in config["volumes"]:
        kind, name = EMPTY_DIR if is_own(key) else DISK, key.rpartition("/")[2]
        mount = VolumeMount(path, name, kind, key, from_text(normpath(f"/{folder}")), not writable.get(path))
        yield {each.name: getattr(mount, each.name) for each in fields(mount)}


def _tree(entries: Mapping[str, Any], mtime: float) -> Tree:
    inodes = {from_text(path): _inode(entry, mtime) for path, entry in entries.items()}
    return {path: inode for path, inode in inodes.items() if inode is not None}


def _inode(entry: Any, mtime: float) -> Inode | None:
    """The old versions kept no owners, so what a container wrote stays writable for every user."""
    if entry == "nothing":
        return None
    if isinstance(entry, str):
        is_directory = entry.startswith("directory")
        return Inode(DIRECTORY, mode=0o777, mtime=mtime) if is_directory else Inode(FILE, mode=0o666, mtime=mtime)
    if "target" in entry:
        return Inode(SYMLINK, from_text(entry["target"]), 0o777, mtime=mtime)
    mode = 0o666 if entry.get("mode") is None else entry["mode"]
    return Inode(FILE, from_text(entry.get("text", "")), mode, 0, entry.get("group", 0), mtime, entry.get("size", 0))
