"""Ends a cluster's faults as its administrator would. It never restarts a healthy component, which could hide a defect."""

from collections.abc import Iterator

from core.journal.effects import undo_of
from core.kubernetes.etcd import Group
from core.kubernetes.etcd.connectivity import committed_configuration
from core.lib.kube.controlplane import member_on
from core.lib.kube.errors import ApiError
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.faults.active import active_faults
from tests.support.histories.faults import Command, targets_of
from tests.support.histories.writes import Client


def undo_commands(cluster: Cluster) -> list[Command]:
    """Return the command that ends each active fault. Machines come first, because their processes need them."""
    with Group(cluster.pk, WallClock().now).transaction() as transaction:
        commands = filter(None, map(undo_of, active_faults(transaction).values()))
    return sorted(commands, key=lambda command: (not command[1].startswith("node/"), command))


def replacements(cluster: Cluster) -> Iterator[Command]:
    """Yield the commands that replace the last worker, and the wiped or removed members of a kubeadm cluster."""
    nodes = targets_of(cluster, "node")
    if not any("worker" in node for node in nodes):
        yield "add", "node/worker-5", ""
    if not cluster.is_kubeadm:
        return
    with Group(cluster.pk, WallClock().now).transaction() as transaction:
        learners = committed_configuration(transaction.members).learners
    for name in filter(None, map(member_on, nodes)):
        member = transaction.member(name)
        if member is None:
            yield "add", name, ""
        elif member.hard_state.blank:
            yield "remove", name, ""
        elif member.id in learners:
            yield "promote", name, ""


def uncordon(client: Client) -> str:
    """Uncordon the drained nodes. Return what remains to be done, or an empty string."""
    # Once this write is committed, no earlier cordon can still take effect.
    annotations = {"healed": str(client.instance.wall)}
    response = client.send("patch", "serviceaccounts", "default", {"metadata": {"annotations": annotations}})
    if isinstance(response, ApiError):
        return f"the API rejects writes: {response.message}"
    cordoned = client.instance.cluster.objects_now.filter(resource="nodes", value__contains='"unschedulable":true')
    names = sorted(cordoned.values_list("name", flat=True))
    for name in names:
        client.send("patch", "nodes", name, {"spec": {"unschedulable": None}})
    return f"{names[0]} is cordoned" if names else ""
