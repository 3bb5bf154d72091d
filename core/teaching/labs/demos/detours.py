"""Finds the changes that a presenter makes while no line of the script acts."""

from django.db.models import Max

from core.journal.actors import COMMAND_LINE, ETCD_RESTORE, SENT_BY_PERSON
from core.journal.events import Continued, ExperimentChanged, Intervened
from core.models import Cluster, Revision

KINDS = (Intervened.kind, ExperimentChanged.kind, Continued.kind)


def position(cluster: Cluster) -> list[int]:
    """Return the newest write and journal entry. A write counts by its row, because etcd can commit it much later."""
    return [Revision.objects.aggregate(newest=Max("pk", default=0))["newest"], Cluster.read(cluster.pk).journal_seq]


def has_write(cluster: Cluster, since: list[int]) -> bool:
    """Return whether a person has written an object."""
    return cluster.revisions.filter(SENT_BY_PERSON, pk__gt=since[0]).exclude(actor=ETCD_RESTORE).exists()


def has_fault(cluster: Cluster, since: list[int], login: str) -> bool:
    """Return whether the presenter has injected a fault or restored a checkpoint. A chaos object acts by its name."""
    entries = cluster.journal.filter(seq__gt=since[1], kind__in=KINDS).values_list("data", flat=True)
    return any(entry.get("by", "") in ("", login, COMMAND_LINE) for entry in entries)


def level(cluster: Cluster, since: list[int], scripted: str) -> str:
    """Return a level of detail that draws the presenter's changes. Only the Cluster view has nodes and components."""
    if scripted in ("overview", "components", "internals"):
        return scripted
    written = set(cluster.revisions.filter(SENT_BY_PERSON, pk__gt=since[0]).values_list("resource", flat=True))
    if "nodes" in written or cluster.journal.filter(seq__gt=since[1], kind=Intervened.kind).exists():
        return "overview"
    is_about_access = all("rbac" in resource or "networkpolicies" in resource for resource in written)
    return scripted if is_about_access else "application"
