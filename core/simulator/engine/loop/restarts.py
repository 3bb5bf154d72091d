"""Restarts a component that has lost its Lease, as the kubelet restarts the static Pod of a real control plane component.

The restart is stored like any other, as a new value of `Component.starts`. `Component.driven` goes back to 0 and stays there
until the new process holds the Lease. So any worker that drives it, also in a fork, keeps its loops stopped until then.

In the `kubeadm` layout the row only stops. That ends its container, which a simulated kubelet then restarts.
"""

from functools import partial

from django.db.models import F
from django.db.transaction import on_commit

from core.journal import announce
from core.journal.events import Before, ComponentChanged, LeaseLost
from core.kubernetes.etcd import Transaction
from core.models import Component, State


def restart_after_lost_lease(transaction: Transaction, target: str) -> None:
    """Store the restart of `target`, unless a fault has stopped or paused it in the meantime."""
    rows = Component.objects.filter(cluster=transaction.cluster, target=target, state=State.RUNNING)
    if (before := rows.values().first()) is not None:
        is_static = transaction.cluster.is_kubeadm
        rows.update(
            driven=0, since=transaction.now, **{"state": State.STOPPED} if is_static else {"starts": F("starts") + 1}
        )
        transaction.record(Before("component", {target: dict(before)}))
        transaction.record(LeaseLost(target))
        if is_static:
            transaction.record(ComponentChanged(target, State.STOPPED))
            on_commit(partial(announce, transaction, topology=True))
    transaction.cluster.increment_topology()
