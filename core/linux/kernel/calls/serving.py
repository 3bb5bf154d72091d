"""Calls for the thread that serves a request: waiting for its turn, using CPU time, and calling other servers."""

from core.lib.kube.failed_calls import TEXT_MAX
from core.lib.kube.server_reasons import ServerReason
from core.linux.kernel import capacity, streams, throttling, traces, usage
from core.linux.kernel.calls.descriptors import DescriptorCalls
from core.linux.kernel.clock import SECOND
from core.linux.kernel.encoding import to_text
from core.linux.kernel.limits import CALL_DEPTH_MAX, CALLS_PER_REQUEST, DELAY_IGNORED
from core.linux.kernel.load_state import EXACT, EXAMPLE, PREVIEW, PROFILE, UNCOUNTED, Call, Load, Trace
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.kernel.state import Connection
from core.linux.kernel.system_servers import UNQUEUED_HANDLERS

SLOW = round(capacity.SLOW * SECOND)
TRIVIAL = 2_000  # microseconds of CPU time, for which a probe does not look at the node's other containers
ROOTS_MAX = 1024  # requests whose calls are counted


class ServingCalls(DescriptorCalls):
    """A thread waits for a long response. It passes a short one's time to the client as a delay, which needs no timer."""

    @property
    def is_profiled(self) -> bool:
        """Whether this request only shows what the server would do."""
        return self.process.mode == PROFILE

    def serves_kubelet(self, fd: int = CONNECTION_FD) -> bool:
        """Return whether this thread's client is a probe or a hook of its own Pod."""
        return self.once(lambda: self._is_local(fd) and self._is_of_kubelet(fd), "serves kubelet")

    @property
    def request_weight(self) -> int:
        """How many requests a server adds to its own counters for this one."""
        return 0 if self.process.mode == PREVIEW else self.process.weight

    def compute(self, cpu_seconds: float, fd: int = CONNECTION_FD) -> None:
        """Wait in the server's queue, unless this request has already done so, and then spend CPU time on it."""
        microseconds = round(cpu_seconds * SECOND)
        self._wait_until(self.once(lambda: self._enter_queue(fd), "queue"))
        self._wait_until(self.once(lambda: self._use_worker(microseconds, fd), "compute"))

    def pass_delay(self, fd: int = CONNECTION_FD) -> None:
        """Make the client wait for the short delays that this thread has collected since `compute`."""
        self._wait_until(self.once(lambda: self._take(0, fd), "pass delay"))

    def give_reason(self, reason: ServerReason | None) -> None:
        """Note why this thread does not serve its request. The last reason counts, so a replay is harmless."""
        file = self.task.state.open_files.get(self.process.fds.get(str(CONNECTION_FD), ""))
        peer = streams.peer_of(self.kernel, file) if file is not None else None
        if peer is None or (client := peer[2].connection) is None:
            return
        if reason is None:
            client.reason = None
        else:
            named = reason._replace(container=reason.container or self.task.spec.name)
            client.reason = [to_text(str(each)[:TEXT_MAX]) for each in named]

    def received_reason(self, fd: int) -> ServerReason | None:
        """Return why the server of an open connection has not served it. Never show it to the program's user."""

        def read() -> list[str] | None:
            connection = self._file(fd).connection
            return connection.reason if connection is not None else None

        fields = self.once(read, "reason")
        return ServerReason(*fields) if fields else None

    def may_call(self) -> bool:
        """Count a call to another server. Return whether the request is still within the simulator's limits."""

        def count() -> bool:
            made, root = self.kernel.calls_made, self._trace.root
            made[root] = made.pop(root, 0) + 1
            if len(made) > ROOTS_MAX:
                del made[next(iter(made))]
            return made[root] <= CALLS_PER_REQUEST and self._trace.depth < CALL_DEPTH_MAX

        return self.once(count, "may call")

    def declare_call(self, call: Call) -> None:
        """Add a call to the profile of this request, instead of making it."""

        def declare() -> None:
            spans = self._trace.spans
            while call.connections and spans and spans[-1][0] == traces.DELAY:
                spans.pop()  # a request on a kept connection does not wait for the DNS lookup
            traces.add_call(self._trace, call)
            traces.add_unconnected(self._trace, call.address, "declared", self._elapsed(), 0)

        self.once(declare, "declare call")

    def trace_unresolved(self, url: str, took: int) -> None:
        """Add a span for a call that made no connection, because its host has no address."""
        start = self._elapsed() - took
        self.once(lambda: traces.add_unconnected(self._trace, url, "unresolved", start, took), "unresolved")

    @property
    def _trace(self) -> Trace:
        if self.process.trace is None:  # a thread that an earlier release has started
            self.process.trace = Trace(self.process.started)
        return self.process.trace

    def _wait_until(self, wake: int) -> None:
        if wake:
            self.once(lambda: self._block(wake=wake) if wake > self.kernel.now else None, "served")

    def _enter_queue(self, fd: int) -> int:
        trace, state = self._trace, self.task.state
        if trace.is_queued or self.process.lazy or self.is_profiled:
            return 0
        trace.is_queued = True
        if state.load is None or self.process.program in UNQUEUED_HANDLERS:
            return 0
        wait = round(self._queue_wait(state.load, fd) * SECOND)
        traces.add_span(trace, traces.QUEUE, self._elapsed(), wait)
        return self._take(wait, fd)

    def _queue_wait(self, load: Load, fd: int) -> float:
        """Examples and short load tests get the mean of a harmless wait, because a few random ones would mislead."""
        now = self.kernel.now
        if capacity.can_fail_probe(load):
            return capacity.queue_wait(load, now, capacity.chance(self.task, now, ""))
        if load.throttled and self.process.mode not in (EXACT, EXAMPLE) and not self._is_local(fd):
            return capacity.queue_wait(load, now, capacity.draw_for(self.task, now, ""))
        return load.wait_at(now) + load.random_wait

    def _use_worker(self, microseconds: int, fd: int) -> int:
        process, state, trace = self.process, self.task.state, self._trace
        is_counted = not process.lazy and process.mode not in UNCOUNTED
        if is_counted and trace.is_queued and not trace.has_worker:
            self._wait_for_worker(fd)
        cores = self._cores(microseconds, fd)
        has_quota = capacity.is_quota(self.task, cores)
        alone = took = round(capacity.time_for(microseconds / SECOND, cores, has_quota=has_quota) * SECOND)
        if not (process.lazy or self.is_profiled):
            begin = max(state.cpu_busy_until, self.kernel.now)
            if has_quota and is_counted:
                done = self._spend_quota(begin, microseconds, cores)
                alone = max(done - begin, microseconds)
            else:
                done = begin + round(alone / max(cores, 1.0))
            took = max(alone, done - self.kernel.now)
        start = self._elapsed()
        traces.add_span(trace, traces.QUEUE, start, took - alone)
        traces.add_span(trace, traces.CPU, start + took - alone, microseconds)
        traces.add_span(trace, traces.THROTTLED, start + took - alone + microseconds, alone - microseconds)
        wake = self._take(took, fd)
        if is_counted:
            usage.add_cpu(state, self.kernel.now, microseconds * process.weight)
        if is_counted and wake:
            state.cpu_busy_until = done
            self.kernel.add_work(self.task, microseconds)
        if took > SLOW and is_counted:
            self.kernel.wake_lazy(self.task.pod)
        return wake

    def _spend_quota(self, begin: int, work: int, limit: float) -> int:
        """Count the throttling of a request that gets the CPU at the time `begin`. Return when the CPU is free again."""
        state, period = self.task.state, throttling.PERIOD
        if limit < 1:
            end, periods, spent_until = throttling.run(begin, work, limit, state.cpu_spent_until)
            state.cpu_waited += end - begin - work if periods else 0
            if not self.kernel.is_paused:  # no period would ever end
                state.cpu_spent_until = spent_until
        else:  # only parallel requests can spend such a quota
            end = begin + round(work / limit)
            periods = end // period - begin // period if end - self.kernel.now > max(work, period) else 0
            state.cpu_waited += round(periods * period * throttling.idle_share(limit))
        state.cpu_throttled += periods
        return end

    def _wait_for_worker(self, fd: int) -> None:
        if workers := capacity.workers_of(self.task):
            ahead = capacity.ahead_of(self.task.state, self.process)
            if ahead + 1 >= workers and not self._is_local(fd):
                self.kernel.wake_lazy(self.task.pod)
            since = self._deadline(0) or 0
            if ahead >= workers:
                self._block(capacity.WORKER)
            traces.add_span(self._trace, traces.QUEUE, since, self.kernel.now - since)
        self._trace.has_worker = True

    def _cores(self, microseconds: int, fd: int) -> float:
        if self.process.lazy or self.is_profiled or (microseconds <= TRIVIAL and self._is_local(fd)):
            return (self.spec.cpu_limit or usage.ONE_CORE) / usage.ONE_CORE
        return capacity.cores_of(self.kernel, self.task)

    def _take(self, microseconds: int, fd: int) -> int:
        """Let time pass for the request. Return until when the thread has to wait, or 0."""
        took, self._session.delay = microseconds + self._session.delay, 0
        peer = streams.peer_of(self.kernel, self._file(fd))
        client = peer[2].connection if peer is not None else None
        if took and self._must_wait(took, client, fd):
            return self.kernel.now + took
        if client is not None:
            client.delay += took
        self._trace.started -= took  # later spans start that much later
        return 0

    def _must_wait(self, took: int, client: Connection | None, fd: int) -> bool:
        if self.process.lazy or self.is_profiled:
            return False
        if client is not None and took + client.delay > client.timeout * SECOND:
            return True
        if self.kernel.is_paused or self.process.mode in (EXAMPLE, PREVIEW):
            return took > SLOW
        is_probe = client is not None and self._is_local(fd) and self._is_of_kubelet(fd)
        return self.process.mode == EXACT or took > (SLOW if is_probe else DELAY_IGNORED)

    def _is_local(self, fd: int) -> bool:
        peer = streams.peer_of(self.kernel, self._file(fd))
        return peer is not None and peer[0].pod is self.task.pod

    def _is_of_kubelet(self, fd: int) -> bool:
        """Return whether the client is a probe or a hook, or a thread that one of them may have started."""
        peer = streams.peer_of(self.kernel, self._file(fd))
        clients = peer[0].state.processes if peer is not None else ()
        return any(each.session < 0 and peer is not None and peer[1] in each.fds.values() for each in clients)
