"""Writers in many threads share transactions: whoever finds the door free leads and takes the others along.

Taking the cluster's lock and committing costs the same for one request as for fifty. So a thread that submits a request
puts it on a list; if nobody leads, it leads: it executes everything on the list as one batch, hands out the answers, and
passes the lead to the first who came meanwhile. Nobody waits for company, and nobody leads longer than one batch.
"""

import threading
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from core.journal import Announcement, on_announcement
from core.kubernetes.apiserver.processing.host_delay import BUSY_WAIT, SERVER_BUSY, HostDelay, blame_server
from core.kubernetes.apiserver.processing.in_flight import REQUEST_TIMEOUT, Awaited, WebhookWait
from core.kubernetes.apiserver.processing.request_journal import CONTROLLER_TIMEOUT, wait_reason
from core.kubernetes.apiserver.processing.trace import Stage
from core.kubernetes.apiserver.server import ApiServer
from core.lib.apimachinery.customversions import NeedsWebhook
from core.lib.kube.errors import ApiError, StoreTimeout, TooManyRequests, Unavailable
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request, Waiting
from core.models import Cluster

LEADER_TIMEOUT = REQUEST_TIMEOUT  # wall seconds that a request waits for a leader
WAIT_MAX = 60.0  # wall seconds that a write waits for its commit on a slow clock; kube-apiserver's --request-timeout
POLL_INTERVAL = 0.25  # wall seconds after which a waiting request looks for a leader although nothing was announced
POLL_INTERVAL_MIN = 0.01  # wall seconds between two follow-ups of a write in flight
WEBHOOK_STEP = 0.1  # virtual seconds between two follow-ups of a write that waits for a webhook
WEBHOOK_WAITS_MAX = 12  # threads that wait for one cluster's webhooks
TOO_MANY_WAITS = f"cluster-viz: {WEBHOOK_WAITS_MAX} requests are waiting for admission webhooks, please try again later"


@dataclass(slots=True)
class Submission:
    """A request on the list. Its thread is woken with an answer, or without one to take the lead.

    began   wall time at which the request was submitted
    woken   shared by the requests that one thread submits together
    """

    request: Request
    began: float
    woken: threading.Lock
    answer: Obj | ApiError | None = None
    failure: BaseException | None = None

    @property
    def is_final(self) -> bool:
        """Whether `Batcher.finish` returns without waiting."""
        return self.answer is None or not wait_reason(self.answer)

    def result(self) -> Obj | ApiError:
        """Return the answer of the try, or raise what made its transaction fail."""
        if self.failure is not None:
            raise self.failure
        assert self.answer is not None
        return self.answer


class Batcher:
    """The entry point for requests from threads. `wall` is the wall clock, in seconds from any origin.

    run_until   runs a cluster that has a manual clock up to a virtual time, while a write waits for its commit
    host_delay  makes a `HostDelay`, if the cluster follows the wall clock
    """

    def __init__(
        self,
        server: ApiServer,
        wall: Callable[[], float],
        timeout: float = LEADER_TIMEOUT,
        run_until: Callable[[float], object] | None = None,
        host_delay: Callable[[], HostDelay] | None = None,
    ) -> None:
        self._run_until, self._host_delay = run_until, host_delay
        self.server = server
        self.wall = wall
        self.timeout = timeout
        self._lock = threading.Lock()
        self._queue: deque[list[Submission]] = deque()  # one entry for each thread
        self._is_executing = False
        self._changed = threading.Condition()
        self._webhook_waits = threading.Semaphore(WEBHOOK_WAITS_MAX)
        self._unsubscribe = on_announcement(self._announced, server.cluster_id)

    def close(self) -> None:
        """Hear of no more commits: the cluster is deleted, or has a new server."""
        self._unsubscribe()

    def submit(self, request: Request) -> Obj | ApiError:
        """Answer a request, alone or together with those of other threads. Waits a while for a leader of the store."""
        return self.finish(self.submit_all([request])[0])

    def submit_all(self, requests: Sequence[Request]) -> list[Submission]:
        """Try each request once, all in one batch. Pass each submission to `finish`."""
        for request in requests:
            request.waiting = Waiting(self.timeout)
            request.can_wait = bool(self.timeout or self._run_until)
        return self._attempt(requests, self.wall())

    def finish(self, submission: Submission) -> Obj | ApiError:
        """Return the answer to a submitted request. If it is not final, wait and try again."""
        request = submission.request
        answer = self._retry(
            submission.began,
            self._wait_for_commit(submission.result()),
            lambda: self._wait_for_commit(self._attempt([request], submission.began)[0].result()),
        )
        if isinstance(answer, ApiError) and wait_reason(answer):
            self.server.conclude(request, answer)
        return answer

    def read(self, request: Request) -> Obj | ApiError:
        """Answer a get or list, with the same patience."""
        answer = self._retry(self.wall(), self.server.read(request), lambda: self.server.read(request))
        if isinstance(answer, NeedsWebhook):
            return self.submit(request)
        if isinstance(answer, StoreTimeout):
            self.server.record_response(request, answer, Stage.ETCD)
        return answer

    def _retry(self, began: float, answer: Obj | ApiError, ask: Callable[[], Obj | ApiError]) -> Obj | ApiError:
        """Ask again until there is a leader, or what a controller was about to make is there, or patience ends.

        Only what certainly changed nothing is asked again. A write that no majority confirmed is answered at the end, too:
        etcd waits for its request as long. Patience does not end while a busy server explains the error.
        """
        delay = self._begin_waiting() if self._timeout_for(answer) else None
        is_behind = delay is not None
        while isinstance(answer, ApiError) and (timeout := self._timeout_for(answer)):
            waited = self.wall() - began
            if waited >= timeout and not is_behind:
                break
            if waited >= max(timeout, BUSY_WAIT) and delay and delay.explains(answer, timeout):
                return blame_server(answer)
            with self._changed:
                self._changed.wait(min(timeout - waited, POLL_INTERVAL) if waited < timeout else POLL_INTERVAL)
            is_behind = delay is not None and delay.explains(answer, timeout)  # first, so the last try is on time
            if not isinstance(answer, StoreTimeout) or answer.is_untouched:
                answer = ask()
        return answer

    def _begin_waiting(self) -> HostDelay | None:
        return self._host_delay() if self._host_delay else None

    def _timeout_for(self, answer: Obj | ApiError) -> float:
        """Seconds from its beginning for which a request with this answer waits; 0: the answer is final."""
        if isinstance(answer, StoreTimeout):
            return 0.0 if isinstance(answer, Awaited) else self.timeout
        return min(CONTROLLER_TIMEOUT, self.timeout) if isinstance(answer, ApiError) and answer.premature else 0.0

    def _wait_for_commit(self, answer: Obj | ApiError) -> Obj | ApiError:
        """Wait until a write in flight is committed or overdue. With the clock paused, wait as long as for a leader."""
        if not isinstance(answer, Awaited):
            return answer
        began, delay = self.wall(), self._begin_waiting()
        while isinstance(answer, Awaited) and not answer.is_overdue:
            if isinstance(answer, WebhookWait):
                answer = self._wait_for_webhooks(answer, delay)
                began, delay = self.wall(), self._begin_waiting()
                continue
            if self._run_until is not None:
                self._run_until(answer.check_at)
            elif not self._sleep_until(answer.check_at, began):
                return blame_server(answer) if delay and delay.has_lost_time(WAIT_MAX) else answer
            (answer,) = self.server.follow_up([answer])
        return answer

    def _wait_for_webhooks(self, wait: WebhookWait, delay: HostDelay | None) -> Obj | ApiError:
        """Return the request's next answer. Its calls time out early if a user has paused or slowed the clock.

        A busy server refuses the request instead, because a timeout would blame the webhook or even skip it.
        """
        server, began = self.server, self.wall()
        if not self._webhook_waits.acquire(blocking=False):
            server.webhooks.cancel(wait.calls)
            return TooManyRequests(TOO_MANY_WAITS, retry_after=1)
        try:
            while (answer := server.follow_up([wait])[0]) is wait:
                time = server.now(Cluster.read(server.cluster_id)) + WEBHOOK_STEP
                if self._run_until is not None:
                    self._run_until(time)
                elif not self._sleep_until(time, began):
                    server.webhooks.cancel(wait.calls)
                    if delay and delay.has_lost_time(WAIT_MAX):
                        return Unavailable(SERVER_BUSY)
        finally:
            self._webhook_waits.release()
        return answer

    def _sleep_until(self, time: float, began: float) -> bool:
        """Sleep until the virtual `time` or an announcement. Return False if the request has waited too long."""
        cluster = Cluster.read(self.server.cluster_id)
        if self.wall() - began >= (self.timeout if cluster.stands else WAIT_MAX):
            return False
        seconds = POLL_INTERVAL if cluster.stands else (time - self.server.now(cluster)) / cluster.speed
        with self._changed:
            self._changed.wait(min(max(seconds, POLL_INTERVAL_MIN), POLL_INTERVAL))
        return True

    def _attempt(self, requests: Sequence[Request], began: float) -> list[Submission]:
        woken = threading.Lock()
        woken.acquire()
        mine = [Submission(request, began, woken) for request in requests]
        with self._lock:
            self._queue.append(mine)
            is_first = not self._is_executing
            self._is_executing = True
        if not is_first:
            woken.acquire()
        if mine[0].answer is None and mine[0].failure is None:
            self._execute_batch()
        return mine

    def _execute_batch(self) -> None:
        """Execute what is on the list, up to about one batch. The requests of this thread come first."""
        with self._lock:
            batch, others = list(self._queue.popleft()), []
            while self._queue and len(batch) < ApiServer.BATCH:
                others.append(self._queue[0][0].woken)
                batch += self._queue.popleft()
        try:
            answers = self.server.execute([submission.request for submission in batch])
        except BaseException as failure:
            for submission in batch:
                submission.failure = failure
        else:
            for submission, answer in zip(batch, answers, strict=True):
                submission.answer = answer
        with self._lock:
            for woken in others:
                woken.release()
            if self._queue:
                self._queue[0][0].woken.release()
            else:
                self._is_executing = False

    def _announced(self, announcement: Announcement) -> None:
        with self._changed:
            self._changed.notify_all()
