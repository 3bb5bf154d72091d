"""Connects `core.kubernetes.client` to this process's API server with function calls instead of a socket."""

from collections.abc import Callable, Sequence

from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.apiserver.store.watchcache import Event
from core.kubernetes.etcd import Transaction
from core.lib.kube.errors import ApiError, Unavailable
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.lib.language import noted


class InProcess:
    """`also` runs inside the critical section of a batch: fencing, and the node disks that belong to it."""

    def __init__(self, server: ApiServer) -> None:
        self.server = server
        self.reachable = True

    def execute(
        self, requests: Sequence[Request], also: Callable[[Transaction], None] | None = None
    ) -> list[Obj | ApiError]:
        """Each with its own answer; a server that cannot be reached answers none, but `also` is done all the same."""
        if not self.reachable:
            if also is not None:
                self.server.execute((), also)  # node disks and the journal do not need an API server
            return [Unavailable(noted("the API server is not responding: connection refused")) for _ in requests]
        return self.server.execute(requests, also)

    def list_all(self, resource: str) -> tuple[list[Obj], int]:
        """As of what the cache holds: whoever lists is told of the rest by `events_since`."""
        return self.server.cache.all(resource), self.server.cache.revision

    def events_since(self, revision: int) -> Sequence[Event]:
        """As of what the cache holds, too; the host lets it catch up once a round. While the server is away, nothing:
        what was missed comes later. Raises Expired."""
        return self.server.cache.since(revision) if self.reachable else ()
