"""What is at one path of a container."""

import stat
from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import NothingThere
from core.lib.kube.objects import Obj
from core.lib.language import tr
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import DEVICE, DIRECTORY, EXECUTABLE, FILE, SYMLINK, Inode, child_of
from core.linux.kernel.overlay import WRITABLE_LAYER
from core.web.dashboard.inspect.files.addresses import encoded
from core.web.dashboard.inspect.running import Observed, shown

ENTRIES_SHOWN = 300
CONTENT_SHOWN = 32 << 10  # bytes
FILE_TYPES = {FILE: stat.S_IFREG, DIRECTORY: stat.S_IFDIR, SYMLINK: stat.S_IFLNK, DEVICE: stat.S_IFCHR}
MOUNT, WRITABLE, LAYER = "mount", "writable", "layer"
"""The kinds of origins."""


@dataclass(frozen=True, slots=True)
class Entry:
    """A file, directory, link or device.

    address   its path for a link to its panel;  target  of a symbolic link
    origin    the name of the layer or mount that it comes from, and `source`, which of these that is
    covers    it is in the writable layer, and hides a file of the image
    """

    name: str
    address: str
    kind: str
    mode: str
    owner: str
    size: int
    target: str
    origin: str
    source: str
    covers: bool


@dataclass(frozen=True, slots=True)
class Place:
    """A path after its links were followed: `entries` for a directory, and `content` for a text file.

    parents   the name and address of each directory above it;  more  entries that are not listed
    """

    path: str
    entry: Entry
    parents: list[tuple[str, str]]
    entries: list[Entry]
    more: int
    content: str | None
    is_cut: bool
    is_program: bool
    is_secret: bool


def read(found: Observed, path: str) -> Place:
    """Raises NothingThere."""
    try:
        real, inode = found.files.find(path)
    except SystemCallError as error:
        raise NothingThere(tr("cannot open {path}: {error}", path=shown(path), error=error)) from None
    overlay, parts = found.task.overlay, real.split("/")
    names = overlay.names(real) if inode.kind == DIRECTORY else []
    children = ((child, overlay.get(child)) for child in (child_of(real, name) for name in names[:ENTRIES_SHOWN]))
    is_program = inode.kind == FILE and inode.data.startswith(EXECUTABLE)
    data = inode.data[:CONTENT_SHOWN].replace("\0", "\n" if real.startswith("/proc/") else "\0")
    is_text = inode.kind == FILE and not (is_program or inode.zeros or "\0" in data)
    return Place(
        path=shown(real),
        entry=_entry(found, real, inode),
        parents=[
            (shown(parts[i]) + "/", encoded("/".join(parts[: i + 1]))) for i in range(len(parts) - 1) if parts[-1]
        ],
        entries=[_entry(found, child, each) for child, each in children if each is not None],
        more=max(0, len(names) - ENTRIES_SHOWN),
        content=to_text(data) if is_text else None,
        is_cut=is_text and inode.size > CONTENT_SHOWN,
        is_program=is_program,
        is_secret=inode.kind == FILE and _is_secret(found, real),
    )


def _entry(found: Observed, path: str, inode: Inode) -> Entry:
    overlay, accounts = found.task.overlay, found.accounts
    origin = overlay.origin(path)
    source = MOUNT if overlay.mount_of(path) is not None else WRITABLE if origin == WRITABLE_LAYER else LAYER
    return Entry(
        name=shown(path.rpartition("/")[2] or "/"),
        address=encoded(path),
        kind=inode.kind,
        mode=stat.filemode(FILE_TYPES.get(inode.kind, stat.S_IFREG) | stat.S_IMODE(inode.mode)),
        owner=shown(f"{accounts.user_name(inode.uid)}:{accounts.group_name(inode.gid)}"),
        size=inode.size,
        target=shown(inode.data) if inode.kind == SYMLINK else "",
        origin=_layer_name(origin) if source == LAYER else origin,
        source=source,
        covers=source == WRITABLE and inode.kind != DIRECTORY and overlay.get_lower(path) is not None,
    )


def _is_secret(found: Observed, path: str) -> bool:
    """Return whether a file is in a volume that holds a Secret or a token, or lists the variables of a process."""
    if path.startswith("/proc/") and path.endswith("/environ"):
        return True
    spec, mount = found.pod["spec"], found.task.overlay.mount_of(path)
    volumes = {volume["name"] for volume in spec.get("volumes") or () if _holds_secrets(volume)}
    kinds = ("containers", "initContainers", "ephemeralContainers")
    containers = (each for kind in kinds for each in spec.get(kind) or ())
    mounts = (one for each in containers if each["name"] == found.record.name for one in each.get("volumeMounts") or ())
    paths = (from_text(one["mountPath"]) for one in mounts if one["name"] in volumes)
    return mount is not None and any(_real(found, each) == mount.path for each in paths)


def _holds_secrets(volume: Obj) -> bool:
    sources = [volume, *((volume.get("projected") or {}).get("sources") or ())]
    return any(source.get("secret") is not None or source.get("serviceAccountToken") is not None for source in sources)


def _real(found: Observed, path: str) -> str:
    try:
        return found.files.resolve(path)[0]
    except SystemCallError:
        return path


def _layer_name(name: str) -> str:
    """Return an image's name without its registry, and a Dockerfile's instruction as it is."""
    return name if " " in name else name.rpartition("/")[2]
