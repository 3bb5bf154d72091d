"""The entry point of the API server, which executes requests in batches, one transaction for each batch.

Each process has one `ApiServer` for each cluster. It keeps no state except caches and request counts. `execute` handles
any request under the cluster's lock, and `read` serves gets and lists without it. The stages of a single request are in
`processing/pipeline.py`.
"""

import asyncio
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import nullcontext
from functools import partial
from typing import Any

from django.db.models import Q, QuerySet

from core.journal import announce
from core.journal.events import CallTyped
from core.journal.tail import Tail
from core.kubernetes.apiserver.access.authentication import authenticate, by_certificate
from core.kubernetes.apiserver.access.authorization import Authorizer
from core.kubernetes.apiserver.audit.queue import AuditQueue
from core.kubernetes.apiserver.clientclock import ClientClock, ClockReading
from core.kubernetes.apiserver.configuration import ConfigurationCache
from core.kubernetes.apiserver.counting import RequestCounts
from core.kubernetes.apiserver.load_balancer import LoadBalancer
from core.kubernetes.apiserver.processing import pipeline
from core.kubernetes.apiserver.processing.admission_cache import AdmissionCache
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.conversion_webhooks import convert_with
from core.kubernetes.apiserver.processing.decisions import (
    Decision,
    apply_outcomes,
    decide_all,
    fail_consistent_reads,
    has_consistent_read,
)
from core.kubernetes.apiserver.processing.deferred import BATCH_STEPS
from core.kubernetes.apiserver.processing.evaluation import Evaluation
from core.kubernetes.apiserver.processing.in_flight import Awaited, EvaluationWait, InFlight, WebhookWait, track
from core.kubernetes.apiserver.processing.request_journal import RequestJournal, record_end_of_wait
from core.kubernetes.apiserver.processing.secret_attempts import record_unstored
from core.kubernetes.apiserver.processing.trace import Stage, Stopwatch, Trace, zero_stopwatch
from core.kubernetes.apiserver.processing.trace_buffer import TraceBuffer
from core.kubernetes.apiserver.processing.webhook_calls import Dispatcher, PendingCall, StoredDispatcher
from core.kubernetes.apiserver.processing.write_filter import WriteFilter
from core.kubernetes.apiserver.store.kubelets import Kubelets
from core.kubernetes.apiserver.store.watch import Watch
from core.kubernetes.apiserver.store.watchcache import WINDOW, WINDOW_BYTES, WatchCache
from core.kubernetes.apiserver.verbs.reading import CacheReader
from core.kubernetes.etcd import Group, Transaction
from core.kubernetes.etcd.group import unwatched
from core.lib.apimachinery.customversions import NeedsWebhook, converting, uses_webhook
from core.lib.impairments import ETCD
from core.lib.kube.controlplane import ETCD_MEMBER
from core.lib.kube.customresources import has_conversion_webhook
from core.lib.kube.errors import ApiError, StoreTimeout, Unauthorized
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ANONYMOUS, Request, User
from core.lib.kube.resources import CRDS
from core.lib.kube.webhooks import WEBHOOK_CONFIGURATIONS, Outcome, Post
from core.models import NO_PREVOTE, PARTITION, Cluster, Component, State
from core.models.prepared import prepared, prepared_cursor
from core.models.store import store

BROKEN = (
    f"SELECT 1 FROM core_etcdmember WHERE cluster_id = %s AND state <> '{State.RUNNING}'"
    f" UNION ALL SELECT 1 FROM core_fault WHERE cluster_id = %s AND healed IS NULL AND (kind = '{PARTITION}'"
    f" OR (target LIKE '{ETCD}%%' OR target LIKE 'node/control-plane-%%') AND kind <> '{NO_PREVOTE}')"
    " UNION ALL SELECT 1 FROM core_component WHERE cluster_id = %s AND target BETWEEN 'apiserver' AND 'apiserverz'"
    f" AND CAST(settings AS TEXT) LIKE '%%{ETCD_MEMBER}%%' LIMIT 1"
)
NEWEST_IF_HEALTHY = f"SELECT revision FROM core_cluster WHERE id = %s AND NOT EXISTS ({BROKEN})"
RETRIES = 5  # of a request that stated no precondition and met a change it could not see


@prepared
def _served(cluster_id: int) -> QuerySet[Cluster, tuple[int]]:
    servers = Component.objects.filter(cluster_id=cluster_id, kind="apiserver")
    is_up = Q(pk__in=servers.filter(state=State.RUNNING).values("cluster_id")) | ~Q(pk__in=servers.values("cluster_id"))
    return Cluster.objects.filter(is_up, pk=cluster_id).values_list("pk")


class ApiServer:
    """The API server of one cluster in this process.

    now         virtual time of the cluster
    offset      whole seconds that the clocks of clients are ahead of it
    stopwatch   nanoseconds, for traces
    watched     whether a dashboard is open, so that requests are journaled
    watches     the watches that clients have open in this process
    kubelets    the connection to the nodes; without one there are neither logs nor metrics
    followed    called every second in which a client follows what happens here
    window      changes kept for watchers that resume, and how many bytes of JSON in them
    webhooks    takes calls to admission webhooks
    detach      receives a request that waits for a webhook although its sender does not follow up
    """

    BATCH = 60  # requests in one transaction, so that it stays well under 50 ms

    def __init__(
        self,
        cluster_id: int,
        now: Callable[[Cluster], float],
        *,
        offset: Callable[[Cluster], int] = lambda cluster: 0,
        stopwatch: Stopwatch = zero_stopwatch,
        watched: Callable[[Cluster], bool] = unwatched,
        kubelets: Kubelets | None = None,
        followed: Callable[[], None] = lambda: None,
        window: int = WINDOW,
        window_bytes: int = WINDOW_BYTES,
    ) -> None:
        self.cluster_id = cluster_id
        self.batch_max = self.BATCH
        self.group = Group(cluster_id, now, watched=watched)
        self.cache = WatchCache(cluster_id, window, window_bytes)
        self.stopwatch = stopwatch
        self.watched = watched
        self.has_deferred = False  # whether a request has needed work outside its transaction
        self.counts = RequestCounts()
        self.request_journal = RequestJournal()
        self.load_balancer = LoadBalancer()
        self.trace_buffer = TraceBuffer()
        self.watches: set[Watch] = set()
        self.converting_watch = asyncio.Lock()  # so that a hanging conversion webhook blocks only one thread
        self.authorizer = Authorizer(self.cache)
        self.configuration = ConfigurationCache(cluster_id)
        self.audit = AuditQueue(self.group, self.authorizer, self.configuration)
        self.admitted = AdmissionCache(self.cache)
        self.now = now
        self.offset = offset
        self.client_clock = ClientClock(self.cache)
        self.followed_cluster: Cluster | None = None  # the row as of the last `look`, for streams, which cannot query
        self.kubelets = kubelets
        self.followed = followed
        self.tail = Tail(self)
        self.evaluation = Evaluation()
        self.write_filter: WriteFilter | None = None
        self.webhooks: Dispatcher = StoredDispatcher(self.group)
        self.detach: Callable[[WebhookWait], None] = lambda wait: self.webhooks.cancel(wait.calls)

    @property
    def has_webhooks(self) -> bool:
        """Whether the watch cache holds an admission or conversion webhook."""
        return (
            any(map(self.cache.count, WEBHOOK_CONFIGURATIONS))
            or self.has_conversion_webhooks
            or bool(self.configuration.last.image_policy)
        )

    @property
    def has_conversion_webhooks(self) -> bool:
        """Whether any CustomResourceDefinition has a conversion webhook, which even a read may have to call."""
        return any(has_conversion_webhook(each.object) for each in list(self.cache.objects.get(CRDS, {}).values()))

    @property
    def revision(self) -> int:
        """The etcd revision that the watch cache has reached."""
        return self.cache.revision

    def look(self) -> bool:
        """Update the watch cache with the commits of other processes. Return whether the API server is available."""
        self.followed()
        try:
            self.followed_cluster = cluster = store.cluster(self.cluster_id)
        except Cluster.DoesNotExist:
            return False
        self.cache.catch_up(cluster.revision)
        return self.is_served()

    def read_clock(self, cluster: Cluster) -> ClockReading:
        """Return the cluster's time and the offset of its clients' clocks, according to a recently read row."""
        return ClockReading(self.now(cluster), self.offset(cluster))

    def follow_clock(self, cluster: Cluster) -> Callable[[], ClockReading]:
        """Return a function that reads the cluster's clock without a query, for a long-running stream.

        The stream must follow `tail`, which keeps the cluster's row current.
        """
        outdated = self.followed_cluster

        def read() -> ClockReading:
            latest = self.followed_cluster
            return self.read_clock(cluster if latest is None or latest is outdated else latest)

        return read

    def is_served(self) -> bool:
        """Whether the cluster is still there and one of its API servers runs."""
        return bool(_served(self.cluster_id))

    def execute(
        self, requests: Sequence[Request], also: Callable[[Transaction], None] | None = None
    ) -> list[Obj | ApiError]:
        """Execute the requests in order, and return an object or an error for each. Do not mutate the objects.

        `also` runs at the start of each transaction. If it raises an exception, the transaction is rolled back.
        """
        answers: list[Obj | ApiError] = []
        for start in range(0, max(len(requests), 1), self.batch_max):
            answers += self._answer(requests[start : start + self.batch_max], also)
        return answers

    def follow_up(
        self, writes: Sequence[Awaited], also: Callable[[Transaction], None] | None = None
    ) -> list[Obj | ApiError]:
        """Poll writes that wait for etcd or a webhook. Return each one's response, or a placeholder if it still waits."""
        answers: dict[Awaited, Obj | ApiError] = {}
        if commits := [write for write in writes if isinstance(write, InFlight)]:
            answers.update(zip(commits, self._follow_commits(commits, also), strict=True))
        if waits := [write for write in writes if isinstance(write, WebhookWait)]:
            answers.update(self._follow_webhooks(waits, also))
        return [answers.get(write, write) for write in writes]

    def _follow_webhooks(
        self, waits: Sequence[WebhookWait], also: Callable[[Transaction], None] | None
    ) -> dict[Awaited, Obj | ApiError]:
        """Run the requests whose webhook calls have ended again, and return their responses."""
        self.webhooks.poll([call for wait in waits for call in wait.calls])
        now = self.now(store.cluster(self.cluster_id))
        self.webhooks.cancel([call for wait in waits if now >= wait.check_at for call in wait.calls])
        for wait in waits:
            if isinstance(wait, EvaluationWait):
                wait.check_again(now)
        over = [wait for wait in waits if wait.is_over]
        for wait in over:
            wait.request.work.record(wait.calls)
        return dict(zip(over, self.execute([wait.request for wait in over], also), strict=True)) if over else {}

    def _follow_commits(
        self, writes: Sequence[InFlight], also: Callable[[Transaction], None] | None
    ) -> list[Obj | ApiError]:
        """Advance etcd, and return each pending write's response. Retry one that has a conflict but no precondition."""
        with self.group.transaction() as transaction:
            if also is not None:
                also(transaction)
            ended = [write for write in writes if write.update(transaction)]
            lost = [write for write in ended if write.decision.is_outdated and transaction.now < write.deadline]
            self._finish(transaction, [write.decision for write in ended], [write.decision for write in lost])
        self._publish(transaction)
        retried = self.execute([write.decision.request for write in lost], also) if lost else []
        for write, answer in zip(lost, retried, strict=True):
            write.decision.answer = answer
            if isinstance(answer, InFlight):
                answer.deadline = write.deadline
        return [write.decision.answer for write in writes]

    def read(self, request: Request) -> Obj | ApiError:
        """Answer a get or list from the watch cache, without the cluster's lock. Objects are shared: do not mutate."""
        newest = self._newest_if_healthy()
        if newest is None and request.wants_newest and not self._is_confirmed():
            return StoreTimeout(is_untouched=True)  # the caller records it when it stops retrying
        trace = Trace(request, self.stopwatch)
        answer: Obj | ApiError
        self.cache.catch_up(newest)
        configuration = self.configuration.current()
        with self.cache.lock:
            reader = CacheReader(
                self.cache, self.authorizer, trace, self.cache.revision, self.kubelets, configuration=configuration
            )
            try:
                answer = pipeline.decide(request, reader)
            except NeedsWebhook as error:
                return error
            except ApiError as error:
                answer = error
        self._buffer_trace(trace, answer)
        return answer

    def record_response(self, request: Request, answer: Obj | ApiError, at: Stage) -> None:
        """Count, audit and trace a request that was served outside the pipeline, or rejected at the stage `at`."""
        trace = Trace(request, self.stopwatch, at=at)
        self._buffer_trace(trace, answer)

    def flush_traces(self) -> None:
        """Journal the buffered traces of reads now, so that an open dashboard need not wait for the next write."""
        if self.trace_buffer:
            with self.group.transaction() as transaction:
                self.trace_buffer.flush(transaction, watched=self.watched(transaction.cluster))
            self._publish(transaction)

    def _buffer_trace(self, trace: Trace, answer: Obj | ApiError) -> None:
        trace.conclude(answer)
        self.audit.add(trace, answer)
        self.counts.add(trace.request, answer)
        self.trace_buffer.add(trace)
        if typed := self.request_journal.typed_call(trace.request, answer):
            self.record_typed(typed)

    def record_typed(self, typed: CallTyped) -> None:
        """Journal the result of a call that a user typed."""
        with self.group.transaction() as transaction:
            transaction.record(typed)
        self._publish(transaction)

    def _newest_if_healthy(self) -> int | None:
        """Return the cluster's revision, or None if it `is_broken` or gone."""
        if store.in_slice:
            return None if self.is_broken() else store.cluster(self.cluster_id).revision
        with prepared_cursor() as cursor:
            cursor.execute(NEWEST_IF_HEALTHY, [self.cluster_id] * 4)
            row = cursor.fetchone()
        return row[0] if row else None

    def _is_confirmed(self) -> bool:
        """Whether a read now is linearizable. While nothing is broken that is certain; otherwise the quorum is asked."""
        if not self.is_broken():
            return True
        with self.group.transaction() as transaction:
            self.load_balancer.route(transaction)
            confirmed = transaction.confirm_read()
        self._publish(transaction)
        return confirmed

    def passes_etcd_check(self) -> bool:
        """Whether the check `etcd` of the health endpoints passes. It waits long enough for an election."""
        if not self.is_broken():
            return True
        with self.group.transaction() as transaction:
            passes = transaction.quorum_state().quorum and not self.load_balancer.route(transaction)
        self._publish(transaction)
        return passes

    def is_broken(self) -> bool:
        """Whether a member does not run, a link is cut, etcd is impaired, or an API server has lost its own member."""
        with store.no_autoflush(), prepared_cursor() as cursor:  # a change of the topology is never buffered
            cursor.execute(BROKEN, [self.cluster_id] * 3)
            return cursor.fetchone() is not None

    def watch(self, request: Request) -> Watch:
        """Open a watch (verb `watch`). Raises ApiError."""
        self.cache.catch_up()
        trace = Trace(request, self.stopwatch)
        reader = CacheReader(self.cache, self.authorizer, trace, self.cache.revision, self.kubelets)
        try:
            opened = Watch(pipeline.authorize_request(request, reader), request, self.cache)
        except ApiError as error:
            self._buffer_trace(trace, error)
            raise
        self._buffer_trace(trace, {})
        return opened

    def poll(self, watch: Watch, room: int) -> list[dict[str, Any]]:
        """Return a watch's next events, and record their delivery for the dashboard. A conversion webhook blocks this."""
        with converting(partial(convert_with, self._call_now)) if uses_webhook(watch.row) else nullcontext():
            before, found = watch.woken, watch.poll(room)
        if watch.woken is not None and watch.woken is not before:
            self.trace_buffer.add_watch_event(watch.request.user.name, watch.woken)
        return found

    def _call_now(self, posts: Sequence[Post]) -> list[Outcome]:
        calls = [PendingCall(post) for post in posts]
        self.webhooks.send(calls)
        self.webhooks.finish(calls)
        self.webhooks.cancel(calls)
        return [call.outcome for call in calls if call.outcome is not None]

    def authenticate(self, headers: Mapping[str, str], wall: float, certificate: str = "") -> User:
        """Return the user that the headers or the client certificate identify. Raises Unauthorized.

        `certificate` is PEM text that TLS has verified. `wall` is the wall clock, in seconds since the Unix epoch.
        """
        cluster = store.cluster(self.cluster_id)
        self.cache.catch_up(cluster.revision)
        user = by_certificate(cluster, certificate) or authenticate(
            cluster, headers, cache=self.cache, now=self.now(cluster), wall=wall
        )
        if user == ANONYMOUS and self.configuration.of(cluster).rejects_anonymous:
            raise Unauthorized("Unauthorized")
        return user

    def _answer(
        self, requests: Sequence[Request], also: Callable[[Transaction], None] | None, attempt: int = 0
    ) -> list[Obj | ApiError]:
        """Return the responses to one batch. Webhooks and users' expressions run between its transactions."""
        answers, steps = self._run_transaction(requests, also, attempt), BATCH_STEPS
        waiting = requests[len(answers) :]
        waits: dict[int, WebhookWait] = {}
        while waiting:
            spent, evaluating = self.evaluation.run(waiting, steps)
            steps -= spent
            waits |= {id(wait.request): wait for wait in evaluating}
            waits |= self._call_webhooks([request for request in waiting if id(request) not in waits])
            if waiting := [request for request in waiting if id(request) not in waits]:
                decided = self._run_transaction(waiting, also, attempt)
                answers, waiting = answers + decided, waiting[len(decided) :]
        if waits:
            others = iter(answers)
            answers = [waits.get(id(request)) or next(others) for request in requests]
        for request, answer in zip(requests, answers, strict=True):
            if not isinstance(answer, StoreTimeout):
                request.work = None
        return answers

    def _call_webhooks(self, requests: Sequence[Request]) -> dict[int, WebhookWait]:
        """Start the requests' pending webhook calls. Return a placeholder for each request that must wait, by its `id`."""
        asked = [
            (request, calls)
            for request in requests
            if request.work is not None and (calls := request.work.take_webhook_calls(request.timeout))
        ]
        if not asked:
            return {}
        self.webhooks.send([call for _, calls in asked for call in calls])
        if urgent := [call for request, calls in asked if not request.can_wait for call in calls]:
            self.webhooks.finish(urgent)
        waits, now = {}, self.now(store.cluster(self.cluster_id))
        for request, calls in asked:
            if (wait := WebhookWait(request, calls, now)).is_over:
                request.work.record(calls)
                continue
            waits[id(request)] = wait
            if not request.can_wait:
                self.detach(wait)
        return waits

    def _run_transaction(
        self, requests: Sequence[Request], also: Callable[[Transaction], None] | None, attempt: int
    ) -> list[Obj | ApiError]:
        """Run the requests under the cluster's lock, commit their writes together, and return the responses.

        The result ends before the first request that needs work outside the transaction.
        """
        with self.group.transaction() as transaction:
            if also is not None:
                also(transaction)
            must_hurry = transaction.is_timed and any(not (one.is_read or one.can_wait) for one in requests)
            self.load_balancer.route(transaction, is_external=also is None and not must_hurry)
            with transaction.without_delays() if must_hurry else nullcontext():
                decisions, stored = self._propose(transaction, requests, attempt, can_wait=not must_hurry)
            if not stored and has_consistent_read(decisions) and self.is_broken() and not transaction.confirm_read():
                fail_consistent_reads(decisions)
            outdated = [decision for decision in decisions if decision.is_outdated and attempt < RETRIES]
            self._finish(transaction, decisions, outdated)
        self._publish(transaction, stored)
        self.has_deferred |= len(decisions) < len(requests)
        if outdated:
            retried = self._answer([decision.request for decision in outdated], also, attempt + 1)
            for decision, answer in zip(outdated, retried, strict=True):
                decision.answer = answer
        return [decision.answer for decision in decisions]

    def _propose(
        self, transaction: Transaction, requests: Sequence[Request], attempt: int, *, can_wait: bool
    ) -> tuple[list[Decision], dict[int, Obj]]:
        """Decide the requests and propose their writes. Return the decisions, and the stored objects by revision."""
        self.cache.catch_up(transaction.revision)
        is_timed, is_recorded = transaction.is_timed, self.watched(transaction.cluster)
        # Transactions with writes in flight share a revision, and must not draw the same names and UIDs.
        seed = f"{transaction.cluster.seed}:{transaction.revision}:{attempt}{transaction.log_end if is_timed else ''}"
        batch = Batch(transaction, self.cache, self.authorizer, self.admitted, seed, self.kubelets)
        batch.configuration = self.configuration.of(transaction.cluster)
        batch.write_filter = self.write_filter
        for request in requests:
            request.received = request.received or transaction.now
        traces = [Trace(request, self.stopwatch, is_recorded) for request in requests]
        decisions = decide_all(traces, batch, isolated=is_timed and can_wait)
        outcomes = transaction.propose(batch.ops)
        if is_timed and can_wait:
            track(decisions, batch, outcomes)
            return decisions, {}
        return decisions, apply_outcomes(decisions, batch, outcomes)

    def overwrite(self, writes: Iterable[tuple[str, Obj | None, Obj | None]]) -> bool:
        """Store objects without admission, validation or finalizers, and return whether etcd committed all of them.

        Each write has a resource, the stored object and the new one. None stands for an object that does not exist.
        """
        with self.group.transaction() as transaction, transaction.without_delays():
            self.cache.catch_up(transaction.revision)
            batch = Batch(transaction, self.cache, self.authorizer, self.admitted, transaction.revision)
            batch.configuration = self.configuration.of(transaction.cluster)
            try:
                for resource, old, new in writes:
                    batch.overwrite(resource, old, new)
            except ApiError:  # the store is full
                return False
            revision = batch.revision
            transaction.propose(batch.ops)
        self._publish(transaction)
        return self.cache.revision >= revision

    def catch_up_store(self, also: Callable[[Transaction], None]) -> float | None:
        """Run etcd's due Raft ticks. Return the virtual seconds until it needs more, or None if it needs none."""
        with self.group.transaction() as transaction:
            also(transaction)
            wait = transaction.wait
        self._publish(transaction)
        return wait

    def _publish(self, transaction: Transaction, stored: dict[int, Obj] | None = None) -> None:
        """Apply a committed transaction to the watch cache, and notify all processes if it changed anything."""
        self.cache.apply(transaction.changes, stored)
        if transaction.changes or transaction.journal:
            announce(transaction)

    def conclude(self, request: Request, answer: ApiError) -> None:
        """Count, audit and journal the final error of a request that has waited and is no longer retried."""
        self.audit.add(Trace(request, message=answer.message), answer)
        self.counts.add(request, answer, self.now(store.cluster(self.cluster_id)))
        waiting = request.waiting
        if waiting is None or not waiting.entry:
            return
        with self.group.transaction() as transaction:
            record_end_of_wait(transaction, waiting.last_event, waiting)
        self._publish(transaction)

    def _finish(self, transaction: Transaction, decisions: Sequence[Decision], again: Sequence[Decision]) -> None:
        """Complete the requests' traces, and count, audit and journal them. Skip those in `again`, which are retried."""
        self.trace_buffer.flush(transaction, watched=self.watched(transaction.cluster))
        answered = []
        for decision in decisions:
            if decision in again:
                continue
            decision.trace.conclude(decision.answer)
            record_unstored(self.cluster_id, decision.request, decision.answer)
            if self.request_journal.record(transaction, decision.trace, decision.answer):
                answered.append((decision.trace, decision.answer))
        self.audit.add_all(transaction, answered)
        for trace, answer in answered:
            self.counts.add(trace.request, answer, transaction.now)
