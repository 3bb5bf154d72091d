"""What happened besides object changes: elections, messages, requests, decisions, faults."""

from django.db import models

from core.models.cluster import Cluster
from core.models.fields import JSONField, RowIdField

ACTOR_MAX = 253
"""Characters of a user name that the history records. An impersonated name can be longer."""


class JournalEntry(models.Model):
    """One event, numbered per cluster under the cluster's lock, so that order is total and repeatable.

    A row can also hold several Raft messages or commits: see `core.journal.packing`.
    """

    id = RowIdField(primary_key=True)
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="journal", db_index=False)
    seq = models.BigIntegerField()
    time = models.FloatField(help_text="virtual seconds")
    revision = models.BigIntegerField(help_text="etcd revision at the time of the event")
    kind = models.CharField(max_length=32, help_text="one of core.journal.KINDS")
    actor = models.CharField(max_length=ACTOR_MAX, blank=True)
    data = JSONField(default=dict)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "seq"], name="one_entry_per_number")]
        indexes = [models.Index(fields=["cluster", "kind", "seq"])]
        ordering = ["cluster", "seq"]
        verbose_name_plural = "journal entries"

    def __str__(self) -> str:
        return f"#{self.seq} {self.kind}"
