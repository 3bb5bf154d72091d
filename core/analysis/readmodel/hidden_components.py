"""Hides the state of the components that a blind drill broke, or that a lab has not revealed yet.

A hidden component is shown as running, and faults against it are left out of the event log. For a component that a lab
hides, the page also explains why it cannot be opened.

Everything that the cluster itself reports stays visible: conditions, Events, Leases and pending Pods. A learner
therefore has the same information as an operator. A drill hides more (`secrecy.py`).
"""

from collections.abc import Collection, Mapping
from typing import Any

from django.db.models import FilteredRelation, Q, QuerySet

from core.analysis.readmodel.secrecy import EXPLANATIONS, INTERNALS, hidden_etcd, is_disclosed, without_internals
from core.journal.events import ComponentChanged, Intervened
from core.journal.events.base import JournalEvent
from core.lib.kube.controlplane import CONTROLLER_MANAGER, CONTROLLER_PREFIX, DISABLED_LOOPS, KUBE_PROXY, kind_of
from core.models import Cluster, State, TimedFault
from core.models.prepared import prepared
from core.simulator.engine.lifecycle.status import Status, cluster_status, etcd_status

NODE = "node/"


def hidden_in(cluster_id: int) -> dict[str, str]:
    """Map each hidden component to the reason why it cannot be opened. The reason is empty in a blind drill,
    and for the target of an instructor's hidden fault.
    """
    rows = list(_hidden(cluster_id))
    by_drill, by_lab, _ = rows[0] if rows else (None, None, None)
    hidden = dict.fromkeys(by_drill or (), "") | (by_lab or {})
    if INTERNALS in hidden:  # no fault is shown, and another key would change the page when the fault starts
        return hidden
    targets = [target for *_, undo in rows for _, target, _ in undo or ()]
    proxies = [f"{KUBE_PROXY}/{target.removeprefix(NODE)}" for target in targets if target.startswith(NODE)]
    return dict.fromkeys((*targets, *proxies), "") | hidden


@prepared
def _hidden(cluster_id: int) -> QuerySet[Cluster, Any]:
    running = FilteredRelation("programmes", condition=Q(programmes__ended=None))
    is_hidden_fault = Q(timed_faults__state=TimedFault.State.ACTIVE, timed_faults__is_hidden=True)
    timed = FilteredRelation("timed_faults", condition=is_hidden_fault)
    rows = Cluster.objects.filter(pk=cluster_id).alias(running=running, timed=timed).order_by("running__id")
    return rows.values_list("running__hides", "run__fog", "timed__undo")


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


def is_visible(event: JournalEvent, hidden: Collection[str]) -> bool:
    """Return whether the event can be shown without revealing a hidden component or an instructor's hidden fault.

    Such a fault is revealed once nothing is hidden: in a drill by the debrief, and in a lab by its own end.
    With kubeadm, kube-proxy stops and starts with its node, so its events would reveal a fault of that node.
    """
    if INTERNALS in hidden and isinstance(event, ComponentChanged) and event.target.startswith(KUBE_PROXY):
        return False
    if hidden and isinstance(event, Intervened | ComponentChanged):
        return not event.is_hidden and not is_hidden(event.target, hidden)
    return is_disclosed(event, hidden)
