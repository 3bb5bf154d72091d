"""All objects of a cluster as they were at an old revision: a watch cache that stands still, or is led on by hand.

Clients are not served from it, for they may not see what is compacted: it is for people who look back. Most objects of
then are as they are now, and these are not read again.
"""

from collections.abc import Iterable

from core.kubernetes.apiserver.store.stored import Stored
from core.kubernetes.apiserver.store.watchcache import WatchCache, place_of
from core.kubernetes.etcd import Change, newest_versions, values_of


class RetainedObjects(WatchCache):
    """`present` is the cache of now, whose objects are shared."""

    def __init__(self, present: WatchCache, revision: int) -> None:
        self._present, self._at = present, revision
        super().__init__(present.cluster_id)

    def _load(self) -> None:
        self.revision = self.loaded_at = self.window_start = self._at
        others = []
        with self._present.lock:
            for path, revision in newest_versions(self.cluster_id, self._at):
                resource, key = place_of(path)
                known = self._present.objects.get(resource, {}).get(key)
                if known is not None and known.revision == revision:
                    self.objects.setdefault(resource, {})[key] = known
                else:
                    others.append(revision)
        for path, revision, value in values_of(self.cluster_id, others):
            resource, key = place_of(path)
            self.objects.setdefault(resource, {})[key] = Stored(value, revision)

    def catch_up(self, newest: int | None = None) -> None:
        """What was is as it was."""

    def follow(self, changes: Iterable[Change]) -> None:
        """Let the next changes happen, in their order; `since` tells them as it did then."""
        self.apply(changes)
