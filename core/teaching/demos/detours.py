"""Finds the changes that a presenter makes while no line of the script acts."""

from typing import Any

from django.db.models import Max

from core.journal.actors import COMMAND_LINE, ETCD_RESTORE, SENT_FROM_OUTSIDE
from core.journal.events import Continued, ExperimentChanged, Intervened
from core.models import KILL_POD, Cluster, Fault, Revision

KINDS = (Intervened.kind, ExperimentChanged.kind, Continued.kind)
WRITTEN_BY_DRAIN = ("nodes", "pods", "poddisruptionbudgets.policy")


def position(cluster: Cluster) -> list[int]:
    """Return the newest write, journal entry and fault. A write counts by its row, because etcd can commit it later."""
    write, fault = (rows.aggregate(newest=Max("pk", default=0))["newest"] for rows in (Revision.objects, Fault.objects))
    return [write, Cluster.read(cluster.pk).journal_seq, fault]


def has_write(cluster: Cluster, since: list[int], *, is_draining: bool = False) -> bool:
    """Return whether a person has written an object. While a drain can run, its kinds of writes do not count."""
    writes = cluster.revisions.filter(SENT_FROM_OUTSIDE, pk__gt=since[0]).exclude(actor=ETCD_RESTORE)
    return writes.exclude(resource__in=WRITTEN_BY_DRAIN if is_draining else ()).exists()


def has_fault(cluster: Cluster, since: list[int], login: str) -> bool:
    """Return whether the presenter has injected a fault or restored a checkpoint. A chaos object acts by its name."""
    entries = cluster.journal.filter(seq__gt=since[1], kind__in=KINDS).values_list("data", flat=True)
    authors = {entry.get("by", "") for entry in entries if not _is_pod_kill(entry)}
    authors.update(Fault.objects.filter(cluster=cluster, kind=KILL_POD, pk__gt=since[2]).values_list("peer", flat=True))
    return not authors.isdisjoint(("", login, COMMAND_LINE))


def level(cluster: Cluster, since: list[int], scripted: str) -> str:
    """Return a level of detail that draws the presenter's changes. Only the Cluster view has nodes and components."""
    if scripted in ("overview", "components", "internals"):
        return scripted
    written = set(cluster.revisions.filter(SENT_FROM_OUTSIDE, pk__gt=since[0]).values_list("resource", flat=True))
    if "nodes" in written or cluster.journal.filter(seq__gt=since[1], kind=Intervened.kind).exists():
        return "overview"
    is_about_access = all("rbac" in resource or "networkpolicies" in resource for resource in written)
    return scripted if is_about_access else "application"


def _is_pod_kill(entry: dict[str, Any]) -> bool:
    """A node journals it only when the clock runs, so the row of the fault counts instead."""
    return bool(entry.get("verb") == KILL_POD and entry["target"].startswith("pod/"))
