"""Whether the API server answers, and what writes wait for."""

from core.apiserver.section.batcher import PATIENCE
from core.dashboard.inspect.apiserver.facts import ApiServer
from core.dashboard.inspect.panel import Why, well, wrong
from core.dashboard.inspect.silence import Barrier
from core.language import tr


def why(server: ApiServer) -> Why:
    """The sentence on top."""
    if server.outage and server.outage.barrier == Barrier.APISERVER:
        return wrong(
            tr(
                "Why does nobody get an answer? {silence}. What runs keeps running; nothing new can be decided.",
                silence=server.outage.sentence,
            )
        )
    if server.outage:
        return wrong(
            tr(
                "Why do writes hang? {silence}, so nothing can be stored: a write waits {seconds:g} s and fails with "
                "“etcdserver: request timed out”. If it reached a leader's log, etcd may still commit it later.",
                silence=server.outage.sentence,
                seconds=PATIENCE,
            )
        )
    if not server.has_leader:
        return wrong(
            tr(
                "Why do writes wait? etcd has no leader just now: a write waits until one is elected, for {seconds:g} "
                "s at most. In a real cluster, a write that was forwarded to the old leader times out.",
                seconds=PATIENCE,
            )
        )
    return well(
        tr(
            "What is it doing? It lets every request through its stages, one after the other, and is the only one "
            "that talks to etcd. All others only ask it, or watch."
        )
    )
