"""Hides the state of the components that a blind drill broke, or that a lab has not revealed yet.

A hidden component is shown as running, and faults against it are left out of the event log. For a component that a lab
hides, the page also says why it cannot be opened.

Everything that the cluster itself reports stays visible: conditions, Events, Leases and pending Pods. A learner
therefore has the same information as an operator. A drill hides more (`secrecy.py`).
"""

from collections.abc import Collection, Mapping
from typing import Any

from django.db.models import FilteredRelation, Q, QuerySet

from core.analysis.readmodel.secrecy import EXPLANATIONS, INTERNALS, hidden_etcd, is_disclosed, without_internals
from core.journal.events import ComponentChanged, Intervened
from core.journal.events.base import JournalEvent
from core.lib.kube.controlplane import CONTROLLER_MANAGER, CONTROLLER_PREFIX, DISABLED_LOOPS, kind_of
from core.models import Cluster, State
from core.models.prepared import prepared
from core.simulator.engine.lifecycle.status import Status, cluster_status, etcd_status

NODE = "node/"


def hidden_in(cluster_id: int) -> dict[str, str]:
    """Map each hidden component to the reason why it cannot be opened. The reason is empty in a blind drill."""
    by_drill, by_lab = next(iter(_hidden(cluster_id)), (None, None))
    return dict.fromkeys(by_drill or (), "") | (by_lab or {})


@prepared
def _hidden(cluster_id: int) -> QuerySet[Cluster, Any]:
    running = FilteredRelation("programmes", condition=Q(programmes__ended=None))
    rows = Cluster.objects.filter(pk=cluster_id).alias(running=running).order_by("running__id")
    return rows.values_list("running__hides", "run__fog")


def status_shown(cluster: Cluster, *, nodes: bool = True) -> Status:
    """Return the cluster's status as pages and tools may see it."""
    return as_shown(cluster_status(cluster, nodes=nodes), hidden_in(cluster.pk))


def etcd_shown(cluster: Cluster) -> Status:
    """Return the status of etcd as pages and tools may see it."""
    etcd, why = etcd_status(cluster), hidden_in(cluster.pk).get(INTERNALS)
    return hidden_etcd(etcd, why) if why else etcd


def as_shown(status: Status, hidden: Mapping[str, str]) -> Status:
    """Return `status` with the components in `hidden` shown as running."""
    if not hidden:
        return status
    if EXPLANATIONS in hidden:
        status = status | {"is_drill": True}
    if INTERNALS in hidden:
        return without_internals(status, hidden[INTERNALS])
    since = min(row["since"] for row in status["components"])
    runs = {"state": State.RUNNING, "since": since}
    reasons = {part: {"fog": why} for part, why in hidden.items() if why}  # of a blind drill not even this may be seen
    rows = [{name: value for name, value in row.items() if name != DISABLED_LOOPS} for row in status["components"]]
    rows = [row | runs | reasons.get(row["name"], {}) if row["name"] in hidden else row for row in rows]
    nodes = [row | {"state": State.RUNNING} if NODE + row["name"] in hidden else row for row in status["nodes"]]
    faults = [row for row in status["faults"] if not is_hidden(row["target"], hidden)]
    return status | {"components": rows, "nodes": nodes, "faults": faults}


def is_hidden(target: str, hidden: Collection[str]) -> bool:
    """Return whether a fault's target is hidden. A controller is hidden with its process."""
    is_controller = target.startswith(CONTROLLER_PREFIX)
    return target in hidden or (is_controller and CONTROLLER_MANAGER in map(kind_of, hidden))


def is_told(event: JournalEvent, hidden: Collection[str]) -> bool:
    """Return whether the event can be shown without revealing a hidden component."""
    is_about_hidden = isinstance(event, Intervened | ComponentChanged) and is_hidden(event.target, hidden)
    return not is_about_hidden and is_disclosed(event, hidden)
