"""An object as it is stored: JSON text, which becomes an object when somebody reads it.

Every process that serves or drives a cluster hears of all its changes, and reads few: a kubelet reads no ReplicaSets, and
only people read the Events, of which each pod has four. Text costs nothing to take in, and a tenth of the object's memory.
"""

from zlib import crc32

import orjson

from core.lib.kube.objects import Obj


class Stored:
    """One version of an object. `size` is the length of its JSON in bytes, `revision` the one that wrote it."""

    __slots__ = ("_like", "_object", "_sum", "_text", "revision", "size")

    def __init__(self, text: bytes, revision: int, obj: Obj | None = None, before: "Stored | None" = None) -> None:
        """`obj` is the object, where it is at hand. `before` is the version that this one takes the place of."""
        self.revision = revision
        self.size = len(text)
        self._sum = crc32(text)
        self._object = obj
        self._text = text if obj is None else None
        self._like = before._newest_read if before is not None and obj is None else None

    @property
    def object(self) -> Obj:
        """Shared, so read-only."""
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
        """Whether it was made of this text."""
        return self._sum == crc32(text)

    def gone(self, revision: int) -> "Stored":
        """Its last state as a watcher is told that it was deleted: at the revision of that."""
        if self._text is not None:
            return Stored(self._text, revision)
        last = self.object
        return Stored(b"", revision, last | {"metadata": last["metadata"] | {"resourceVersion": str(revision)}})

    @property
    def _newest_read(self) -> Obj | None:
        return self._object if self._object is not None else self._like


def _share(obj: Obj, old: Obj) -> None:
    """Let a version use the parts that are equal in the one before: mostly the spec, which is most of a pod."""
    for field, value in obj.items():
        before = old.get(field)
        if value == before:
            obj[field] = before
