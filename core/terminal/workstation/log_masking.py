"""Masks commands before a log stores them. A log outlives the Secrets of its cluster, so a reader could not do that."""

import re
import threading
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache, partial
from typing import Any

import orjson
from django.db import transaction
from django.db.models import QuerySet

from core.lib.confidential import ConfidentialValues, Value, values_in_object
from core.lib.confidential.attempts import attempted_in_text
from core.lib.confidential.commands import log_filter, masked_command
from core.models import Cluster, ClusterObject, DrillEvent, StudentCommand, WatchedCommand
from core.models.prepared import prepared
from core.models.secret_attempts import attempts_in, record_attempt

CLUSTERS_MAX = 256  # whose values a process keeps
FILTERS_MAX = 8  # of one cluster, after which they are merged
SIGN_OF_ENCODING = re.compile(r"""[\\%]|['"]{2}|base64|xxd""")  # the whole filter on each stored command is too slow

Row = DrillEvent | StudentCommand | WatchedCommand


class LogMask:
    """The values of one cluster's Secrets, and of the attempts to write one."""

    def __init__(self, cluster_id: int) -> None:
        self._cluster_id = cluster_id
        self._lock = threading.Lock()
        self._revision = self._attempt = 0  # up to which it has read
        self._values: set[Value] = set()
        self._filters: tuple[ConfidentialValues, ...] = ()
        self._unapplied: frozenset[Value] = frozenset()  # not yet looked for in the stored commands

    def catch_up(self) -> None:
        """Read the values that are new since the last call."""
        with self._lock:
            secrets = _secrets_after(self._cluster_id, self._revision)
            values, self._attempt = attempts_in(self._cluster_id, self._attempt)
            for revision, text in secrets:
                with suppress(orjson.JSONDecodeError):  # it must not stop the batch
                    values |= values_in_object(orjson.loads(text))
                self._revision = max(self._revision, revision)
            self._add(values)

    def text(self, command: str) -> str:
        """Return a command with masks."""
        return masked_command(command, self._filters)

    def before_storing(self, row: Row) -> None:
        """Mask a row, and record what its command tries to write to a Secret. Call this in the batch's transaction."""
        attempted = attempted_in_text(row.text)
        record_attempt(self._cluster_id, attempted)
        with self._lock:
            self._add(attempted)
        row.text = self.text(row.text)

    def mask_earlier(self) -> None:
        """Mask new values in the stored commands, because a command can precede its Secret. Call this in a transaction."""
        if not (values := self._unapplied):
            return
        for model, log in LOGS.items():
            for pk, text in log(self._cluster_id):
                can_have_value = SIGN_OF_ENCODING.search(text) or any(value.text in text for value in values)
                if can_have_value and (masked := self.text(text)) != text:
                    model.objects.filter(pk=pk).update(text=masked)
        transaction.on_commit(partial(self._note_applied, values))

    def _note_applied(self, values: frozenset[Value]) -> None:
        with self._lock:
            self._unapplied -= values

    def _add(self, values: set[Value]) -> None:
        if not (new := values - self._values):
            return
        self._values |= new
        self._unapplied |= new
        if len(self._filters) < FILTERS_MAX:
            self._filters = (log_filter(new), *self._filters)
        else:
            self._filters = (log_filter(self._values),)


Masks = Mapping[int, LogMask]  # by the ID of the cluster


def mask_of(cluster_id: int) -> LogMask:
    """Return the mask with the cluster's values as of now. For a deleted cluster, it has none."""
    mask = _cached_mask(cluster_id, tuple(_epoch(cluster_id)))
    mask.catch_up()
    return mask


def mask_rows(cluster_id: int, rows: Sequence[Row]) -> None:
    """Mask rows for a reader. Some can wait for their batch, and a Secret can be newer than the last batch."""
    if not rows:
        return
    mask = mask_of(cluster_id)
    for row in rows:
        row.text = mask.text(row.text)


@lru_cache(CLUSTERS_MAX)
def _cached_mask(cluster_id: int, epoch: object) -> LogMask:
    return LogMask(cluster_id)


@prepared
def _epoch(cluster_id: int) -> QuerySet[Cluster, tuple[Any, ...]]:
    """A reset increments the topology, and can bring back a Secret with an older revision."""
    return Cluster.objects.filter(pk=cluster_id).values_list("created_at", "topology")


@prepared
def _secrets_after(cluster_id: int, revision: int) -> QuerySet[ClusterObject, tuple[int, str]]:
    secrets = ClusterObject.objects.filter(cluster=cluster_id, resource="secrets", revision__gt=revision)
    return secrets.values_list("revision", "value")


@prepared
def _drill_commands(cluster_id: int) -> QuerySet[DrillEvent, tuple[int, str]]:
    return DrillEvent.objects.filter(run__cluster=cluster_id, kind=DrillEvent.Kind.COMMAND).values_list("pk", "text")


@prepared
def _student_commands(cluster_id: int) -> QuerySet[StudentCommand, tuple[int, str]]:
    return StudentCommand.objects.filter(cluster=cluster_id).values_list("pk", "text")


@prepared
def _watched_commands(cluster_id: int) -> QuerySet[WatchedCommand, tuple[int, str]]:
    return WatchedCommand.objects.filter(cluster=cluster_id).values_list("pk", "text")


LOGS: dict[type[Row], Callable[[int], list[tuple[int, str]]]] = {
    DrillEvent: _drill_commands,
    StudentCommand: _student_commands,
    WatchedCommand: _watched_commands,
}
