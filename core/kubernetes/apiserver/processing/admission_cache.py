"""Caches the results of admission and validation for similar requests, such as those for the Pods of one ReplicaSet.

`verbs/repeated.py` decides which requests are alike. This module decides how long a result holds: until an object changes
that the admission plugins read. The versions come from the watch cache, so they also cover the writes of other processes,
a reset and a restore.
"""

from collections.abc import Hashable, Mapping
from typing import NamedTuple

from core.kubernetes.apiserver.processing.trace import Stage
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube.objects import Obj
from core.lib.kube.resources import ADMISSION
from core.lib.kube.webhooks import WEBHOOK_CONFIGURATIONS

PER_REQUEST = (
    "resourcequotas",
    f"mutatingadmissionpolicies.{ADMISSION}",
    f"validatingadmissionpolicies.{ADMISSION}",
    *WEBHOOK_CONFIGURATIONS,
)
"""Resources whose objects have to see every request. While a cluster has one, nothing is cached."""
SOURCES = (
    "namespaces",
    "serviceaccounts",
    "limitranges",
    "priorityclasses.scheduling.k8s.io",
    "runtimeclasses.node.k8s.io",
    *PER_REQUEST,
)
"""Everything that admission reads for a new Pod or Event."""
ENTRIES_MAX = 16  # of one cluster


class Admitted(NamedTuple):
    """A cached admission result: the created object, the warnings, and the trace from decoding to validating admission."""

    obj: Obj
    warnings: tuple[str, ...]
    lines: tuple[tuple[Stage, str, str], ...]


class AdmissionCache:
    """The cached admission results of one cluster. Use it only while you hold the cluster's lock."""

    def __init__(self, cache: WatchCache) -> None:
        self._cache = cache
        self._version: tuple[object, ...] = ()
        self._entries: dict[Hashable, Admitted] = {}
        self._is_enabled = False

    def refresh(self, staged: Mapping[str, object]) -> bool:
        """Drop outdated admission results. Return whether a batch with pending writes to `staged` can use the cache."""
        cache = self._cache
        # `WatchCache.reread` replaces the table of a resource without giving it a new version.
        version = (*map(cache.versions.get, SOURCES), *map(cache.objects.get, SOURCES))
        if version != self._version:
            self._version, self._entries = version, {}
            self._is_enabled = not any(map(cache.count, PER_REQUEST))
        return self._is_enabled and staged.keys().isdisjoint(SOURCES)

    def get(self, key: Hashable) -> Admitted | None:
        """Return the cached admission result for `key`, or None. Call `refresh` first."""
        return self._entries.get(key)

    def put(self, key: Hashable, admitted: Admitted) -> None:
        """Cache an admission result. If the cache is full, evict the oldest one."""
        if len(self._entries) >= ENTRIES_MAX:
            del self._entries[next(iter(self._entries))]
        self._entries[key] = admitted
