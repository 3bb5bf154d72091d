"""The discrete-event loop that runs a cluster in virtual time.

Each round updates the informers, starts a reconciliation for each ready key, sends all their API requests as one batch
in one transaction, delivers the responses, and fires the due timers.

A Celery worker runs the loop in slices, with the wall clock and warm caches. Steps, scenarios, tests and replays run
it inline, with a manual clock that jumps from timer to timer. Inline, the same seed and inputs always
produce the same journal.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from itertools import islice
from math import inf
from time import monotonic
from typing import NamedTuple

from core.kubernetes.apiserver.processing.in_flight import is_awaited
from core.kubernetes.client import LoopId, Reconciler
from core.lib.kube import unreadable
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.linux.kernel.clock import SECOND
from core.models.store import store
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.loop.host import Host
from core.simulator.engine.loop.node_links import NodeLinks
from core.simulator.engine.loop.reconciles import Reconcile, Reconciles

BATCH_MAX = 400  # requests per round; ApiServer splits them into transactions
PROCESS_BATCH = 0.1  # wall seconds between two runs of the containers' processes
BUSY_SAVE_EVERY = 1.0  # wall seconds
DETAIL_DELAY = 1.0  # seconds, wall or virtual, whichever is shorter: the diagram takes longer to animate one write
STEP_WRITES_MAX = 3  # writes of one reconciliation that a step reports


class LoopWrite(NamedTuple):
    """A write by a control loop, with its response."""

    loop: LoopId
    request: Request
    answer: Obj | ApiError


@dataclass(slots=True)
class Driven:
    """The result of one `Driver.drive` call.

    next_due      the virtual time of the next timer
    busy          whether the time budget ran out with work left
    step_writes   the writes, which are collected only while a user steps the clock
    """

    reconciles: int = 0
    writes: int = 0
    next_due: float | None = None
    busy: bool = False
    step_writes: list[LoopWrite] = field(default_factory=list)

    @property
    def done(self) -> list[str]:
        """A description of each write of a step: the control loop, and its API request."""
        return [f"{write.loop.short_name}: {describe(write.request)}" for write in self.step_writes]


class Driver:
    """The event loop of one cluster: runs the ready reconciliations, due timers and containers of a `Host`.

    `timer` is the clock, in seconds, against which a time budget is measured. `before_jump` is called when a manual
    clock is about to advance, with the virtual time up to which no control loop has work.
    """

    def __init__(self, host: Host, timer: Callable[[], float] = monotonic) -> None:
        self.host = host
        self._timer = timer
        self.before_jump: Callable[[float], None] | None = None
        self.reconciles = Reconciles(host.units, host.failures, host.notes)
        self.node_links = NodeLinks(host, self.reconciles)
        self._is_inline = isinstance(host.clock, ManualClock)
        self._error: Exception | None = None
        self._saved_at = -inf  # wall time of the last transaction
        self._driven_at = -inf  # virtual time at which the last drive ended
        self._detail_due: float | None = None  # virtual time at which unsaved detail gets a transaction of its own

    def drive(self, *, until: float | None = None, budget: float | None = None, steps: int | None = None) -> Driven:
        """Run the cluster until nothing is ready and no timer is due by `until` (virtual seconds; default: now).

        budget   seconds after which to stop with work left (`busy`)
        steps    stop after this many reconciles that changed something

        An inline drive is one slice of the store, so an error leaves the caches ahead of the database. Every later
        drive then raises it again.
        """
        if self._error is not None:
            raise self._error
        if not self._is_inline or steps is not None or store.in_slice or store.is_nested:
            return self._drive(until, budget, steps)
        try:
            with store.slice(self.host.cluster_id):
                return self._drive(until, budget, steps)
        except Exception as error:
            self._error = error
            raise

    def _drive(self, until: float | None, budget: float | None, steps: int | None) -> Driven:
        with unreadable.marking(self.host.unreadable_events.record):
            return self._run_rounds(until, budget, steps)

    def _run_rounds(self, until: float | None, budget: float | None, steps: int | None) -> Driven:
        host, done = self.host, Driven()
        deadline = None if budget is None else self._timer() + budget
        host.tasks.kernel.load.count_at = int(until * SECOND) if until is not None and until < inf else 0
        while True:
            host.refresh()
            processes_ran = host.now()
            self._run_processes(deadline)
            host.agenda.advance(host.now())
            if deadline is not None and self._timer() > deadline:
                done.busy = True
                break
            self._start_ready(1 if steps is not None else self._round_size, done)
            if host.is_report_due(host.agenda.now):
                self._update_progress()
            if self.reconciles.pending or self._must_save():
                self._execute(done, steps=steps is not None)
                if steps is not None and done.writes >= steps and not self.reconciles.pending:
                    if self._must_save():
                        self._execute(done, steps=False)  # journal the step's events now, not with the next step
                    break
                continue
            if host.agenda.ready_count or host.api.has_written or host.experiments.has_acted:
                continue
            if (host.tasks.kernel.next_due() or inf) <= processes_ran:
                continue
            if host.slow_writes.has_news or host.has_webhook_news:
                continue
            if until is None or not self._jump(until, deadline):
                break
        has_counts = host.requests.is_due(host.agenda.now)
        has_processes = self._must_save_processes(is_busy=done.busy)
        if not self.reconciles.pending and (has_processes or has_counts or self._is_detail_due()):
            self._execute(done, steps=False)
        self._driven_at = host.agenda.now
        if until is not None and isinstance(host.clock, ManualClock) and not done.busy and steps is None:
            host.clock.time = max(host.clock.time, until)
            host.agenda.advance(host.clock.time)
        done.next_due = self.next_due()
        return done

    def next_due(self) -> float | None:
        """Return the virtual time at which a control loop or a process has to run next."""
        return min(filter(None, (self.host.agenda.next_due(), self._processes_due())), default=None)

    def detail_delay(self) -> float:
        """Return the wall seconds until the buffered journal events must be saved, or infinity if there are none."""
        due = self._detail_due
        return inf if due is None else self.host.cluster.wall_delay(due, self.host.clock.wall())

    def flush(self) -> None:
        """Save the buffered journal events, Kubernetes Events and container processes, before the driver becomes idle."""
        host = self.host
        if self._detail_due is not None or host.outbox or host.tasks.is_dirty:
            self._detail_due = None
            host.outbox.handle_responses(host.transport.execute(host.outbox.take(), host.save))

    def look_ahead(self) -> Reconcile | None:
        """Run up to the next write without advancing the clock, and return the reconciliation that is about to send it.

        The next `drive` sends that write first. Return None if no loop has anything to write now.
        """
        host = self.host
        while True:
            host.refresh()
            host.agenda.advance(host.now())
            self._start_ready(1, Driven())
            for reconcile in self.reconciles.pending:
                if reconcile.pending_writes:
                    return reconcile
            if self.reconciles.pending:
                self.send_pending()
            elif not host.agenda.ready_count:
                return None

    def send_pending(self) -> None:
        """Send the requests that the reconciliations are waiting for, without reporting them as a step."""
        self._execute(Driven(), steps=False)

    @property
    def _round_size(self) -> int:
        """The maximum number of reconciliations in one round of the event loop.

        It is smaller for a student's cluster, because the worker can switch to another cluster only between rounds.
        """
        return self.host.server.batch_max if self.host.cluster.guest and not self._is_inline else BATCH_MAX

    def _must_save_processes(self, *, is_busy: bool) -> bool:
        """Return whether to save the state of the containers' processes now.

        That state can be megabytes, so a busy cluster saves it only every `BUSY_SAVE_EVERY` seconds.
        """
        can_wait = is_busy and not self._is_inline and 0 <= self.host.clock.wall() - self._saved_at < BUSY_SAVE_EVERY
        return self.host.tasks.is_dirty and not can_wait and not self.host.streams.save_delay

    def _must_save(self) -> bool:
        """Return whether the host needs a transaction now. With a manual clock, any buffered journal event needs one."""
        return self.host.has_unsaved() or (self._is_inline and self.host.has_detail())

    def _is_detail_due(self) -> bool:
        """Decide at the end of a drive whether to save the journal events that are buffered for an open dashboard.

        Shortly after another drive, more writes are likely, so the events wait up to `DETAIL_DELAY` for their
        transaction.
        """
        if self._is_inline or not self.host.has_detail():
            self._detail_due = None
            return False
        now, delay = self.host.agenda.now, DETAIL_DELAY * min(1.0, self.host.cluster.speed)
        if self._detail_due is None and now - self._driven_at < delay:
            self._detail_due = now + delay
        return self._detail_due is None or self._detail_due <= now

    def _run_processes(self, deadline: float | None) -> None:
        """Run the containers' processes up to now. They get half of the remaining time, and the kubelets the rest."""
        kernel, now = self.host.tasks.kernel, self.host.now()
        if deadline is None:
            kernel.run(now)
            return
        halfway = (self._timer() + deadline) / 2
        kernel.run(now, store.releasing(lambda: self._timer() > halfway))

    def _processes_due(self) -> float | None:
        """Return when to run processes next. With the wall clock, they run in batches, a little after their time."""
        host, due = self.host, self.host.tasks.kernel.next_due()
        if due is None or isinstance(host.clock, ManualClock):
            return due
        now, speed = host.now(), host.cluster.speed
        due = max(due, now + self.process_batch(speed))
        return due if host.has_clients else host.batches.postpone(due, now, speed, host.clock.wall())

    def process_batch(self, speed: float) -> float:
        """Return the virtual seconds between two runs of the containers' processes, at a clock speed.

        The interval stays short while a simulated server is overloaded, because it then matters how soon a failed probe
        acts.
        """
        return PROCESS_BATCH * (min(speed, 1.0) if self.host.tasks.kernel.load.is_overloaded else speed)

    def _jump(self, until: float, deadline: float | None) -> bool:
        """Move the manual clock to the next time at which a control loop has work. Return False if `until` comes first.

        The processes of containers run on the way, without a transaction.
        """
        host, kernel = self.host, self.host.tasks.kernel
        if self.before_jump:
            self.before_jump(min(host.agenda.next_due() or inf, until))
        while True:
            timer, process = host.agenda.next_due() or inf, kernel.next_due() or inf
            if min(timer, process) > until:
                return False
            assert isinstance(host.clock, ManualClock), "only a manual clock can jump to the next timer"
            host.clock.time = max(host.clock.time, min(timer, process))
            if timer <= process or (deadline is not None and self._timer() > deadline):
                return True
            host.agenda.advance(host.clock.time)
            self._run_processes(deadline)
            if host.agenda.ready_count or host.api.has_written or host.control_plane.is_due or host.has_webhook_news:
                return True

    def _start_ready(self, most: int, done: Driven) -> None:
        """Start reconciliations for the loops with ready keys, in turn, until `most` are waiting for API responses."""
        agenda, pending = self.host.agenda, self.reconciles.pending
        for _ in range(agenda.ready_count):
            if len(pending) >= most:
                agenda.skip()
                continue
            loop = agenda.take()
            if not self.host.units.is_served(loop):
                continue
            started = 0
            while started < loop.in_flight_max and len(pending) < most and (item := self._next_of(loop)):
                started += 1
                self.reconciles.begin(loop, *item)
            done.reconciles += started
            if loop.queue.has_ready():
                agenda.mark_ready(loop)

    def _update_progress(self) -> None:
        """Set the virtual time up to which all work is done, which the next transaction stores to let the clock advance.

        The oldest waiting loop, due process or unfinished reconciliation determines that time.
        """
        began = (reconcile.began for reconcile in self.reconciles.pending)
        progress = min([self.host.agenda.waiting_since, self.host.tasks.kernel.next_due() or inf, *began])
        if self.host.is_report_due(progress):
            self.host.progress = progress

    def _next_of(self, loop: Reconciler) -> tuple[str, int] | None:
        try:
            return loop.queue.get()
        except Exception as error:
            self.host.units.crash(loop, error)
            return None

    def _execute(self, done: Driven, *, steps: bool) -> None:
        """Send all pending API requests as one batch, and resume each reconciliation with its responses."""
        host, waiting = self.host, self.node_links.send(self.reconciles.take())
        requests = [request for reconcile in waiting for request in reconcile.requests]
        events = host.outbox.take(None if self._is_inline else len(requests))
        host.tasks.flush()
        responses = host.transport.execute(requests + events, host.save)
        self._saved_at = host.clock.wall()
        self._detail_due = None
        host.outbox.handle_responses(responses[len(requests) :])
        remaining = iter(responses)
        for reconcile in waiting:
            own = list(islice(remaining, len(reconcile.requests)))
            pairs = zip(reconcile.requests, own, strict=True)
            writes = [LoopWrite(reconcile.loop.id, request, answer) for request, answer in pairs if not request.is_read]
            done.writes += len(writes)
            if steps:
                done.step_writes += writes[:STEP_WRITES_MAX]
            if any(map(is_awaited, own)):
                host.slow_writes.suspend(reconcile.loop, own, partial(self.node_links.respond, reconcile))
            else:
                self.node_links.respond(reconcile, own)


def describe(request: Request) -> str:
    """Return a short description of an API request, such as `update deployments.apps/status default/web`."""
    subject = f"{request.namespace}/{request.name}".strip("/")
    if not subject and isinstance(request.body, dict):
        meta = request.body.get("metadata", {})
        subject = meta.get("name") or f"{meta.get('generateName', '')}…"
    return f"{request.verb} {request.resource}{'/' * bool(request.subresource)}{request.subresource} {subject}"
