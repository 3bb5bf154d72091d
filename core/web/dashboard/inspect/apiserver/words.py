"""Whether the API server answers, and what writes wait for."""

from core.kubernetes.apiserver.processing.batcher import LEADER_TIMEOUT
from core.lib.language import tr
from core.web.dashboard.inspect.apiserver.facts import ApiServer
from core.web.dashboard.inspect.panel import Why, well, wrong
from core.web.dashboard.inspect.silence import FailurePoint


def why(server: ApiServer) -> Why:
    """The sentence on top."""
    if server.outage and server.outage.failure_point == FailurePoint.APISERVER:
        return wrong(
            tr(
                "Why do all requests fail? {silence}. Running containers keep running, but no component can read or "
                "change the cluster state.",
                silence=server.outage.sentence,
            )
        )
    if server.outage:
        return wrong(
            tr(
                "Why do writes hang? {silence}, so the API server cannot store anything. A write waits {seconds:g} "
                "s and then fails with “etcdserver: request timed out”. If it reached a leader's log, etcd may "
                "still commit it later.",
                silence=server.outage.sentence,
                seconds=LEADER_TIMEOUT,
            )
        )
    if not server.has_leader:
        return wrong(
            tr(
                "Why are writes delayed? etcd has no leader right now. A write waits up to {seconds:g} s for a new "
                "leader to be elected. On a real cluster, a write that was forwarded to the old leader times out.",
                seconds=LEADER_TIMEOUT,
            )
        )
    return well(
        tr(
            "What does it do? The API server authenticates, authorizes, admits and validates each request. It "
            "is the only component that talks to etcd. All other components read, write and watch objects "
            "through it."
        )
    )
