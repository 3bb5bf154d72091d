"""Group commit for HTTP clients: the writes that arrive while a cluster's transaction runs share the next one.

Each cluster uses one thread at a time. With a thread for each request, the threads would spend more time passing the
interpreter lock to each other than working. The queues belong to the event loop, so they need no lock.
"""

import asyncio
from concurrent.futures import Executor, Future
from typing import NamedTuple

from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.responses import Answer
from core.kubernetes.apiserver.http.router import Continuation, Router
from core.kubernetes.apiserver.server import ApiServer


class Queued(NamedTuple):
    """A request, and the future that its connection waits for."""

    incoming: Incoming
    answer: asyncio.Future[Answer | Continuation]


class WriteQueues:
    """One queue for each cluster that has a batch in progress."""

    def __init__(self, router: Router) -> None:
        self._router = router
        self._queues: dict[str, list[Queued]] = {}

    def answer(self, cluster: str, incoming: Incoming, threads: Executor) -> asyncio.Future[Answer | Continuation]:
        """Add a request to the cluster's next batch, which runs in one of `threads`."""
        queued = Queued(incoming, asyncio.get_running_loop().create_future())
        if (queue := self._queues.get(cluster)) is not None:
            queue.append(queued)
        else:
            self._queues[cluster] = [queued]
            self._start(cluster, threads)
        return queued.answer

    def _start(self, cluster: str, threads: Executor) -> None:
        queue = self._queues.pop(cluster)
        if not queue:
            return
        batch, loop = queue[: ApiServer.BATCH], asyncio.get_running_loop()
        running = threads.submit(self._router.answer_all, [queued.incoming for queued in batch])
        self._queues[cluster] = queue[len(batch) :]
        running.add_done_callback(lambda done: loop.call_soon_threadsafe(self._finish, cluster, threads, batch, done))

    def _finish(
        self, cluster: str, threads: Executor, batch: list[Queued], done: Future[list[Answer | Continuation]]
    ) -> None:
        error = done.exception()
        for index, (_, answer) in enumerate(batch):
            if answer.done():  # canceled, because the server stops
                continue
            if error is None:
                answer.set_result(done.result()[index])
            else:
                answer.set_exception(error)
        self._start(cluster, threads)
