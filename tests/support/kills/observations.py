"""What a cluster has told its clients, and the checks that all of it is still true."""

import json
import re
import threading
from collections.abc import Callable
from typing import NamedTuple

from core.lib.kube.objects import Obj

TIMESTAMP = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+Z")  # the API shifts them by the time that the cluster's clock has lost


class Version(NamedTuple):
    """`path` is that of the object's collection. A deletion has no `content`."""

    revision: int
    path: str
    name: str
    uid: str
    content: str | None


def version_of(path: str, obj: Obj, *, is_deleted: bool = False) -> Version:
    fields = {name: value for name, value in obj.items() if name not in ("apiVersion", "kind")}
    content = None if is_deleted else TIMESTAMP.sub("", json.dumps(fields, sort_keys=True))
    meta = obj["metadata"]
    return Version(int(meta["resourceVersion"]), path, meta["name"], meta["uid"], content)


class Observations:
    """Any thread may record. Run the checks while none does."""

    def __init__(self) -> None:
        self.versions: dict[int, Version] = {}
        self.kept: set[str] = set()  # the UIDs of objects that no client has tried to delete
        self.deleted: set[str] = set()
        self._confirmed: set[Version] = set()
        self._lock = threading.Lock()

    def record(self, path: str, obj: Obj, *, is_deleted: bool = False) -> Version:
        version = version_of(path, obj, is_deleted=is_deleted)
        with self._lock:
            first = self.versions.setdefault(version.revision, version)
            if is_deleted:
                self.deleted.add(version.uid)
        assert version == first, f"a revision changed from {first} to {version}"
        return version

    def check_history(self, list_at: Callable[[str, int], list[Obj]]) -> None:
        """Find each version in the list at its revision. Going backward, one list confirms several versions."""
        for version in sorted(self.versions.values(), reverse=True):
            if version in self._confirmed:
                continue
            listed = {self.record(version.path, obj) for obj in list_at(version.path, version.revision)}
            found = next((other for other in listed if other.uid == version.uid), None)
            assert found == (version if version.content else None), f"a revision vanished: {version}; found {found}"
            self._confirmed |= {version, *listed}

    def check_present(self, lists: dict[str, list[Obj]]) -> None:
        """Check that no object is missing, older than it was, or back after its deletion."""
        listed = [self.record(path, obj) for path, objects in lists.items() for obj in objects]
        present = {version.uid: version for version in listed}
        for version in self.versions.values():
            if (now := present.get(version.uid)) is None:
                assert version.uid not in self.kept, f"an acknowledged write is lost: {version}"
                continue
            assert version.uid not in self.deleted, f"a deleted object is back: {now}"
            assert now.revision >= version.revision, f"an object went back from {version} to {now}"
