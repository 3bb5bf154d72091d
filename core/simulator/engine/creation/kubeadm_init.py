"""Boots the control plane of a new cluster in the `kubeadm` layout, as `kubeadm init` does.

The boot runs inline, in the virtual seconds before the cluster starts. The API is therefore available as soon as the
cluster exists, in every timing profile.
"""

from collections.abc import Callable

from core.journal import announce
from core.kubernetes.etcd import Group
from core.lib.kube.aliases import NO_ALIASES, Aliases
from core.lib.kube.controlplane import STATIC_PODS, node_name
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN, PatchType, Request
from core.lib.kubeadm.config import CONTROL_PLANE_LABELS, CONTROL_PLANE_TAINT
from core.models import Cluster, Component, RoleState, State
from core.simulator.engine.clock import ManualClock, WallClock
from core.simulator.engine.lifecycle.shape import worker_rows
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.engine.nodes.provisioning import INIT_SECONDS, provision_control_plane

OWNER = "kubeadm-init"


def boot(cluster: Cluster, members: int, wall: Callable[[], float]) -> None:
    """Start the static Pods and mark their nodes. `cluster` must be paused, so that no worker drives it. Raises ApiError."""
    nodes = [node_name(number) for number in range(1, members + 1)]
    provision_control_plane(cluster, nodes)
    static = cluster.components.filter(kind__in=STATIC_PODS)
    static.update(state=State.STOPPED, starts=0, since=cluster.started - INIT_SECONDS)
    host = Host(cluster.pk, ManualClock(cluster.started - INIT_SECONDS, wall), OWNER)
    driver = Driver(host)
    driver.drive(until=cluster.started)
    registered = host.server.cache.all("nodes")
    for answer in host.transport.execute([_mark(node) for node in registered], host.save):
        if isinstance(answer, ApiError):
            raise answer
    driver.drive()
    RoleState.objects.filter(cluster=cluster).delete()


def start(cluster: Cluster, workers: int, aliases: Aliases = NO_ALIASES) -> None:
    """Add the machines of the workers, and start the clock."""
    with Group(cluster.pk, lambda row: row.clock_base).transaction() as transaction:
        row = transaction.cluster
        Component.objects.bulk_create(worker_rows(row, workers, aliases))
        row.paused, row.clock_anchor, row.topology = False, WallClock().wall(), row.topology + 1
        row.save(update_fields=["paused", "clock_anchor", "topology"])
    announce(transaction, topology=True)


def _mark(node: Obj) -> Request:
    taints = [*node["spec"].get("taints", ()), CONTROL_PLANE_TAINT]
    patch = {"metadata": {"labels": CONTROL_PLANE_LABELS}, "spec": {"taints": taints}}
    return Request("patch", "nodes", "", node["metadata"]["name"], body=patch, user=ADMIN, patch_type=PatchType.MERGE)
