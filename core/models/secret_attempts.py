"""The values that a user has tried to write to a Secret, in a refused request or a dry run. Only the filter reads them.

They are no part of the simulation, so checkpoints, cluster files, backups and Django admin leave them out.
"""

from collections.abc import Collection
from contextlib import suppress
from hashlib import sha256
from typing import Any, NamedTuple

from django.db import models, transaction

from core.lib.confidential import Value
from core.models.cluster import Cluster
from core.models.prepared import prepared
from core.models.turns import turn

VALUES_MAX = 1000  # of one cluster; older ones are deleted
SIZE_MAX = 4096  # bytes of a value; the lines of a longer one are values of their own
KEY_MAX = 253


class AttemptedValue(models.Model):
    """One value. It lasts as long as its cluster."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    digest = models.CharField(max_length=64, help_text="of the key and the value")
    key = models.BinaryField(help_text="under which the value was given")
    value = models.BinaryField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "digest"], name="one_row_per_attempted_value")]

    def __str__(self) -> str:
        return f"attempted value {self.pk} in cluster {self.cluster_id}"


class Attempts(NamedTuple):
    """`last` is the ID after which a reader continues."""

    values: set[Value]
    last: int


def attempts_in(cluster_id: int, after: int = 0) -> Attempts:
    """Return the values that were recorded after an ID."""
    rows = _rows_after(cluster_id, after)
    values = {Value(_decoded(value), _decoded(key)) for _, key, value in rows}
    return Attempts(values, max((pk for pk, *_ in rows), default=after))


def record_attempt(cluster_id: int, values: Collection[Value]) -> None:
    """Store the values that the cluster does not have yet. Raises DatabaseError."""
    if not values:
        return
    shortest_first = sorted(values, key=lambda value: (len(value.text), value))
    rows = {row.digest: row for row in (_row(cluster_id, value) for value in shortest_first[:VALUES_MAX])}
    stored = _digests(cluster_id)
    new = sorted(rows.keys() - {digest for _, digest in stored})
    if not new:
        return
    oldest = stored[: max(len(stored) + len(new) - VALUES_MAX, 0)]
    with turn(), suppress(Cluster.DoesNotExist), transaction.atomic():
        Cluster.read(cluster_id, lock=True)  # so that IDs commit in their order
        AttemptedValue.objects.bulk_create([rows[digest] for digest in new], ignore_conflicts=True)
        if oldest:
            AttemptedValue.objects.filter(cluster=cluster_id, pk__lte=oldest[-1][0]).delete()


def _row(cluster_id: int, value: Value) -> AttemptedValue:
    key, text = _encoded(value.key)[:KEY_MAX], _encoded(value.text)[:SIZE_MAX]
    return AttemptedValue(cluster_id=cluster_id, digest=sha256(key + b"=" + text).hexdigest(), key=key, value=text)


def _encoded(text: str) -> bytes:
    try:
        return text.encode(errors="surrogateescape")
    except UnicodeEncodeError:  # JSON can have any surrogate
        return text.encode(errors="replace")


def _decoded(data: bytes | memoryview) -> str:
    return bytes(data).decode(errors="surrogateescape")


@prepared
def _rows_after(cluster_id: int, after: int) -> models.QuerySet[AttemptedValue, tuple[Any, ...]]:
    return AttemptedValue.objects.filter(cluster=cluster_id, pk__gt=after).values_list("pk", "key", "value")


@prepared
def _digests(cluster_id: int) -> models.QuerySet[AttemptedValue, tuple[int, str]]:
    return AttemptedValue.objects.filter(cluster=cluster_id).order_by("pk").values_list("pk", "digest")
