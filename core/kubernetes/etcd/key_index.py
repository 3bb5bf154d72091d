"""Finds the current version of a key, which decides whether a write's comparison holds."""

from collections.abc import Sequence

from core.kubernetes.etcd.mvcc import Change, Version
from core.models import Cluster
from core.models.prepared import prepared_cursor

CHUNK = 500  # keys in one statement
COLUMNS = "key, revision, create_revision, version"
CURRENT = f"SELECT {COLUMNS} FROM core_clusterobject WHERE cluster_id = %s"
CHANGES = f"SELECT {COLUMNS} FROM core_revision WHERE cluster_id = %s AND revision > %s ORDER BY revision"


class KeyIndex:
    """An in-memory index of the current version of each key in one cluster.

    A worker needs it while it buffers its writes, because the database does not have them yet.
    """

    def __init__(self) -> None:
        self._versions: dict[str, Version] = {}
        self._revision = -1

    def versions(self, cluster: Cluster, keys: Sequence[str]) -> dict[str, Version]:
        """Return the versions of those keys that exist at the cluster's revision."""
        if self._revision != cluster.revision:
            self._catch_up(cluster)
        return {key: self._versions[key] for key in keys if key in self._versions}

    def apply(self, change: Change) -> None:
        """Update the index with the change that has the next revision."""
        self._set(change.key, Version(change.revision, change.create_revision, change.version))
        self._revision = change.revision

    def _catch_up(self, cluster: Cluster) -> None:
        with prepared_cursor() as cursor:
            if cluster.compacted <= self._revision < cluster.revision:
                cursor.execute(CHANGES, [cluster.pk, self._revision])
            else:
                self._versions = {}
                cursor.execute(CURRENT, [cluster.pk])
            for key, *version in cursor.fetchall():
                self._set(key, Version(*version))
        self._revision = cluster.revision

    def _set(self, key: str, version: Version) -> None:
        if version.version:
            self._versions[key] = version
        else:  # a deletion
            self._versions.pop(key, None)


def read_versions(cluster: Cluster, keys: Sequence[str]) -> dict[str, Version]:
    """Return the versions of those keys that exist, from the database."""
    found: dict[str, Version] = {}
    with prepared_cursor() as cursor:
        for start in range(0, len(keys), CHUNK):
            chunk = keys[start : start + CHUNK]
            cursor.execute(f"{CURRENT} AND key IN ({', '.join(['%s'] * len(chunk))})", [cluster.pk, *chunk])
            for key, *version in cursor.fetchall():
                found[key] = Version(*version)
    return found
