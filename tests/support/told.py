"""What is told of requests, for tests that look at how one was answered."""

from core.journal.events import RequestAnswered
from core.journal.reading import newest
from core.kubernetes.apiserver.server import ApiServer


def watch(server: ApiServer) -> None:
    """Somebody looks at the cluster from now on, as far as this server knows."""
    server.watched = lambda cluster: True


def answers(server: ApiServer) -> list[RequestAnswered]:
    """How each request was answered since somebody looks, oldest first."""
    server.flush_traces()
    return [entry.event for entry in reversed(newest(server.cluster_id, [RequestAnswered], 10_000))]
