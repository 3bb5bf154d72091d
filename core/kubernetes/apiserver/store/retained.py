"""A snapshot of all objects of a cluster at a past revision, for the dashboard's timeline.

API clients are never served from it, because it includes compacted revisions. Objects that have not changed since are
shared with the current watch cache.
"""

from collections.abc import Iterable

from core.kubernetes.apiserver.store.stored import Stored
from core.kubernetes.apiserver.store.watchcache import Event, WatchCache, place_of
from core.kubernetes.etcd import Change, newest_versions, values_of


class RetainedObjects(WatchCache):
    """A watch cache that is fixed at a past revision. It shares unchanged objects with the `present` cache."""

    def __init__(self, present: WatchCache, revision: int) -> None:
        self.present, self._at = present, revision
        super().__init__(present.cluster_id)

    def _load(self) -> None:
        self.revision = self.loaded_at = self.window_start = self._at
        others = []
        with self.present.lock:
            for path, revision in newest_versions(self.cluster_id, self._at):
                resource, key = place_of(path)
                known = self.present.objects.get(resource, {}).get(key)
                if known is not None and known.revision == revision:
                    self.objects.setdefault(resource, {})[key] = known
                else:
                    others.append(revision)
        for path, revision, value in values_of(self.cluster_id, others):
            resource, key = place_of(path)
            self.objects.setdefault(resource, {})[key] = Stored(value, revision)

    def restore(self, path: str, revision: int) -> None:
        """Replace the object at an etcd key with its version at `revision`. Remove it if there is none."""
        resource, key = place_of(path)
        table = self.objects.setdefault(resource, {})
        table.pop(key, None)
        for _, _, value in values_of(self.cluster_id, [revision] if revision else []):
            table[key] = Stored(value, revision)

    def catch_up(self, newest: int | None = None) -> None:
        """Do nothing, because a cache of a past revision must not follow new commits."""

    def follow(self, changes: Iterable[Change]) -> None:
        """Advance the cache by replaying the next `changes`, which `since` then returns as watch events."""
        self.apply(changes)

    def follow_events(self, events: Iterable[Event]) -> None:
        """Advance the objects by the watch events of another cache, whose parsed objects they then share."""
        for event in events:
            table = self.objects.setdefault(event.resource, {})
            if event.type == "DELETED":
                table.pop(event.key, None)
            else:
                table[event.key] = event.now
            self.revision = self.versions[event.resource] = event.revision
