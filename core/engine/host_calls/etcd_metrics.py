"""The host call with which etcd's program reads the metrics of its own member."""

from core.engine.host_calls.call import Call
from core.etcd.metrics import member_metrics
from core.kernel.errors import HostCallError
from core.kube.controlplane import ETCD, target_on
from core.kube.errors import ApiError
from core.models import Cluster

NOT_A_MEMBER = "this process is not the etcd member of a control plane node"


def read(call: Call) -> str:
    """Return the page. Raises HostCallError."""
    server = call.engine.control_plane.server(call.node, ETCD)
    if server is None or server.container != call.task.id:
        raise HostCallError(NOT_A_MEMBER)
    try:
        return member_metrics(Cluster.read(call.engine.cluster.pk), target_on(ETCD, call.node))
    except ApiError as error:
        raise HostCallError(error.message) from None
