"""`GET …/pods/NAME/log`: passed on to the kubelet of the pod's node, whose answer is text and not an object.

With `follow` the answer is a stream that asks again every second for what was printed since, until the container ends, the
client leaves, or an hour is over.
"""

import asyncio
from collections.abc import AsyncIterator
from concurrent.futures import Executor
from dataclasses import dataclass, replace
from functools import partial

from core.journal.tail import POLL
from core.kubernetes.apiserver.http.responses import Answer, Response, Stream
from core.kubernetes.apiserver.http.watching import check_room
from core.kubernetes.apiserver.server import ApiServer
from core.lib.apimachinery.logoptions import container_meant, log_options
from core.lib.kube.errors import ApiError, Unavailable, not_found
from core.lib.kube.objects import Obj
from core.lib.kube.podlogs import LogCursor, LogOptions, LogPiece
from core.lib.kube.requests import Request
from core.models import Cluster

TEXT = "text/plain"
FOLLOW_SECONDS = 3600.0
NO_LINE = "this API server has no connection to the kubelets"


@dataclass(frozen=True, slots=True)
class Log:
    """A reader of one container's log, which can be polled for new output."""

    server: ApiServer
    pod: Obj
    container: str
    options: LogOptions

    def read(self, after: LogCursor | None = None) -> LogPiece:
        """The log, or only what follows the cursor. Raises ApiError."""
        kubelets = self.server.kubelets
        if kubelets is None:
            raise Unavailable(NO_LINE)
        options = replace(self.options, after=after)
        if after is not None and options.timestamps:
            options = replace(options, clock_offset=self.server.offset(Cluster.read(self.server.cluster_id)))
        return kubelets.container_logs(self.pod, self.container, options)


def answer(server: ApiServer, cluster: Cluster, request: Request, readers: Executor) -> Answer:
    """Return the log for an authorized `pods/log` request, as a stream if it sets `follow`. Raises ApiError."""
    server.cache.catch_up()
    pod = server.cache.get("pods", request.namespace, request.name)
    if pod is None:
        raise not_found("pods", request.name)
    options = log_options(request.name, request.options, *server.read_clock(cluster))
    container = container_meant(pod, request.options.get("container") or "")
    if not pod["spec"].get("nodeName"):
        return Response(204, b"", TEXT)  # an unscheduled Pod has no log
    log = Log(server, pod, container, options)
    piece = log.read()
    if not request.options.get("follow") or piece.ended:
        return Response(200, piece.data, TEXT)
    check_room(server, cluster)
    return Stream(partial(following, log, piece, readers), TEXT)


async def following(log: Log, piece: LogPiece, readers: Executor) -> AsyncIterator[bytes]:
    """Yield a container's log and then its new output, until the container ends, the client leaves or time runs out."""
    loop = asyncio.get_running_loop()
    end = loop.time() + FOLLOW_SECONDS
    tail = log.server.tail
    follower = tail.follow("pods")
    try:
        while True:
            if piece.data:
                yield piece.data
            if piece.ended or not tail.is_served or loop.time() >= end:
                return
            await asyncio.sleep(POLL)
            await tail.catch_up(readers)
            try:
                piece = await loop.run_in_executor(readers, log.read, piece.cursor)
            except ApiError, Cluster.DoesNotExist:
                return  # the line broke: what came so far is all there is
    finally:
        tail.leave(follower)
