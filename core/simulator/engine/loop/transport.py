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
    """A client transport that calls the API server of this process directly. `reachable` is False during an outage."""

    def __init__(self, server: ApiServer) -> None:
        self.server = server
        self.reachable = True

    def execute(
        self, requests: Sequence[Request], also: Callable[[Transaction], None] | None = None
    ) -> list[Obj | ApiError]:
        """Send a batch of requests, and return a response or an error for each.

        `also` runs in the batch's transaction, for example to save the node disks, even if the API server is
        unreachable.
        """
        if not self.reachable:
            if also is not None:
                self.server.execute((), also)  # node disks and the journal do not need an API server
            return [Unavailable(noted("the API server is not responding: connection refused")) for _ in requests]
        return self.server.execute(requests, also)

    def list_all(self, resource: str) -> tuple[list[Obj], int]:
        """Return all objects of a resource from the watch cache, and the revision from which to watch."""
        return self.server.cache.all(resource), self.server.cache.revision

    def events_since(self, revision: int) -> Sequence[Event]:
        """Return the watch events after `revision`. Raises Expired if the watch cache no longer has them.

        While the API server is unreachable, the result is empty, and the events arrive later.
        """
        return self.server.cache.since(revision) if self.reachable else ()
