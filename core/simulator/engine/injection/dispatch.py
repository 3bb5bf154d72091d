"""Applies a fault verb to a running cluster.

Most verbs bypass the Kubernetes API (`core.simulator.faults`). `drain` sends API requests, as kubectl does, and the peer
`stop` cancels it.
"""

from core.journal.fault_verbs import BREAKS, FAULT_VERBS
from core.lib.kube.errors import ApiError
from core.lib.language import noted
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints
from core.simulator.engine.injection.node_drain import drain, stop_drain
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.faults import VERBS as FAULTS
from core.simulator.faults import NothingToDo, act

DRAIN, STOP, NODE = "drain", "stop", "node/"
VERBS = (*FAULTS, DRAIN)


def do(
    cluster: Cluster, verb: str, target: str, peer: str = "", *more: str, by: str = "", is_brief: bool = False
) -> str:
    """Apply the verb, and return a message. Raises `core.simulator.faults.UnknownTarget` and NothingToDo."""
    if verb != DRAIN:
        before = checkpoints.present(cluster) if verb in FAULT_VERBS and FAULT_VERBS[verb].effect == BREAKS else None
        message = act(cluster, verb, target, peer, *more, by=by, now=WallClock().now, is_brief=is_brief).message
        if before is not None:
            checkpoints.keep(cluster, checkpoints.Why.FAULT, message.partition(":")[0], found=before)
        return message
    if not target.startswith(NODE):
        raise NothingToDo(
            noted("{target} is not a node, so it cannot be drained; use a target such as node/worker-1", target=target)
        )
    try:
        return (stop_drain if peer == STOP else drain)(server_of(cluster.pk), target.removeprefix(NODE), by)
    except ApiError as error:
        raise NothingToDo(noted("{target} was not drained: {why}", target=target, why=error.message)) from None
