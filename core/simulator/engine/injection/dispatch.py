"""Applies a fault verb to a running cluster.

Most verbs bypass the Kubernetes API (`core.simulator.faults`). `drain` sends API requests, as kubectl does. The peer
`stop` cancels it, and `force` lets it evict Pods whose loss is permanent.
"""

from core.journal.fault_verbs import BREAKS, FAULT_VERBS
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.errors import ApiError
from core.lib.kube.pods import node_of
from core.lib.language import noted
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints
from core.simulator.engine.injection.node_drain import drain, losses, stop_drain
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.faults import VERBS as FAULTS
from core.simulator.faults import NothingToDo, act

DRAIN, STOP, FORCE, NODE = "drain", "stop", "force", "node/"
VERBS = (*FAULTS, DRAIN)
NEEDS_FORCE = noted("{node} was not drained")
HOW_TO_FORCE = noted("to accept that, select Force drain, or add the argument `force`")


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
    argument = " ".join((peer, *more)).strip()
    if argument not in ("", STOP, FORCE):
        raise NothingToDo(noted("drain has no argument {argument}; use `force` or `stop`", argument=argument))
    server, node = server_of(cluster.pk), target.removeprefix(NODE)
    if not argument:
        _refuse_losses(server, node)
    try:
        return (stop_drain if argument == STOP else drain)(server, node, by)
    except ApiError as error:
        raise NothingToDo(noted("{target} was not drained: {why}", target=target, why=error.message)) from None


def _refuse_losses(server: ApiServer, node: str) -> None:
    """Raise NothingToDo if `kubectl drain` would need `--force` or `--delete-emptydir-data`."""
    server.cache.catch_up()
    pods = [pod for pod in server.cache.all("pods") if node_of(pod) == node]
    if reasons := losses(pods):
        raise NothingToDo("; ".join([NEEDS_FORCE.format(node=node), *reasons, HOW_TO_FORCE]))
