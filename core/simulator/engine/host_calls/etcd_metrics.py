"""The host calls with which etcd's program reads the metrics and alarms of its own member."""

from core.kubernetes.etcd.metadata import Metadata
from core.kubernetes.etcd.metrics import member_metrics
from core.lib.kube.controlplane import ETCD, target_on
from core.lib.kube.errors import ApiError
from core.linux.kernel.errors import HostCallError
from core.models.store import store
from core.simulator.engine.host_calls.call import Call

NOT_A_MEMBER = "this process is not the etcd member of a control plane node"


def read(call: Call) -> str:
    """Return the page. Raises HostCallError."""
    _check_caller(call)
    try:
        return member_metrics(store.cluster(call.engine.cluster.pk), target_on(ETCD, call.node))
    except ApiError as error:
        raise HostCallError(error.message) from None


def has_alarm(call: Call) -> bool:
    """Return whether any member has raised the NOSPACE alarm. Raises HostCallError."""
    _check_caller(call)
    return bool(Metadata.parse(store.cluster(call.engine.cluster.pk).etcd).alarms)


def _check_caller(call: Call) -> None:
    server = call.engine.control_plane.server(call.node, ETCD)
    if server is None or server.container != call.task.id:
        raise HostCallError(NOT_A_MEMBER)
