"""Stores each kit once, under the digest of its content, and keeps the ones in use in memory."""

import hashlib
import threading
import zlib
from collections import deque
from itertools import accumulate
from weakref import WeakValueDictionary

import orjson

from core.models import StoredKit
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.terminal.kits.folders import Folder
from core.terminal.kits.kit import Kit

_loaded: WeakValueDictionary[str, Kit] = WeakValueDictionary()
_recent: deque[Kit] = deque(maxlen=2)  # so that a kit stays loaded while its only learner reloads the page
_loading = threading.Lock()  # so that a class that starts at once unpacks its kit once


def store(kit: Kit) -> str:
    """Store a kit, unless it is stored already, and return its digest."""
    packed = _pack(kit)
    digest, now = hashlib.sha256(packed).hexdigest(), WallClock().wall()
    fields = {"name": kit.name, "images": kit.config.images, "content": zlib.compress(packed, 3)}
    updated = {"used": now, "aliases": kit.config.aliases.encode()}
    with turn():
        if not StoredKit.objects.filter(pk=digest).update(**updated):
            StoredKit.objects.get_or_create(pk=digest, defaults={**fields, **updated, "created": now})
    return digest


def load(digest: str) -> Kit:
    """Return a stored kit. Raises StoredKit.DoesNotExist."""
    if (kit := _loaded.get(digest)) is not None:
        return kit
    with _loading:
        if (kit := _loaded.get(digest)) is None:
            kit = _loaded[digest] = _unpack(StoredKit.objects.get(pk=digest))
            _recent.append(kit)
        return kit


def find(digest: str) -> Kit | None:
    """Return a kit if it is stored."""
    return load(digest) if StoredKit.objects.filter(pk=digest).exists() else None


def _pack(kit: Kit) -> bytes:
    """One line of JSON lists the files, and their contents follow in that order."""
    folder = kit.folder
    index = {
        "name": kit.name,
        "sizes": {path: len(content) for path, content in folder.files.items()},
        "executables": sorted(folder.executables),
        "left_out": folder.left_out,
        "origin": folder.origin,
    }
    return b"".join([orjson.dumps(index), b"\n", *folder.files.values()])


def _unpack(row: StoredKit) -> Kit:
    line, _, contents = zlib.decompress(row.content).partition(b"\n")
    index = orjson.loads(line)
    sizes = index["sizes"]
    files = {
        path: contents[end - sizes[path] : end] for path, end in zip(sizes, accumulate(sizes.values()), strict=True)
    }
    folder = Folder(files, set(index["executables"]), index["left_out"], index["origin"])
    return Kit(index["name"], folder, row.digest, row.created)
