"""A cached object, which stays JSON text until it is first read.

Every process receives all changes of its clusters, but reads few of them: a kubelet reads no ReplicaSets, and no
component reads Events. Text needs no parsing, and takes a tenth of the object's memory.
"""

from zlib import crc32

import orjson

from core.lib.kube.objects import Obj


class Stored:
    """One version of an object. `size` is the length of its JSON in bytes, `revision` the one that wrote it."""

    __slots__ = ("_like", "_object", "_sum", "_text", "revision", "size")

    def __init__(self, text: bytes, revision: int, obj: Obj | None = None, before: Stored | None = None) -> None:
        """Wrap an object's JSON. Pass `obj` if it is already parsed, and the previous version as `before`."""
        self.revision = revision
        self.size = len(text)
        self._sum = crc32(text)
        self._object = obj
        self._text = text if obj is None else None
        self._like = before._newest_read if before is not None and obj is None else None

    @property
    def object(self) -> Obj:
        """The object, parsed on first use. It is shared, so do not change it."""
        text = self._text
        if text is None:
            assert self._object is not None
            return self._object
        obj: Obj = orjson.loads(text)
        if self._like is not None:
            _share(obj, self._like)
        obj["metadata"]["resourceVersion"] = str(self.revision)
        # In this order: another thread that finds no text finds the object.
        self._object = obj
        self._text = self._like = None
        return obj

    def peek(self) -> Obj:
        """Return the object without keeping it, for a reader that needs a version once. Read-only."""
        text = self._text
        if text is None:
            return self.object
        obj: Obj = orjson.loads(text)
        obj["metadata"]["resourceVersion"] = str(self.revision)
        return obj

    def is_still(self, text: bytes) -> bool:
        """Return whether `text` has the same checksum as this version's JSON."""
        return self._sum == crc32(text)

    def gone(self, revision: int) -> Stored:
        """Return the object's last state for a DELETED event, with the revision of the deletion."""
        if self._text is not None:
            return Stored(self._text, revision)
        last = self.object
        return Stored(b"", revision, last | {"metadata": last["metadata"] | {"resourceVersion": str(revision)}})

    @property
    def _newest_read(self) -> Obj | None:
        return self._object if self._object is not None else self._like


def _share(obj: Obj, old: Obj) -> None:
    """Save memory by making `obj` share the top-level fields that are equal in its previous version."""
    for field, value in obj.items():
        before = old.get(field)
        if value == before:
            obj[field] = before
