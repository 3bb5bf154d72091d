"""Calls for time, and for keeping repeated work cheap.

A loop that only writes to the log can be *lazy*, and skip iterations whose output was rotated away. A loop that repeats
itself many times a second can be *sampled*: one iteration runs with a weight and stands for the others.
"""

import random
from collections.abc import Mapping
from typing import NamedTuple

from core.linux.kernel import traces
from core.linux.kernel.calls.replay import Replay
from core.linux.kernel.clock import SECOND
from core.linux.kernel.limits import DELAY_IGNORED
from core.linux.kernel.load_state import PROFILE
from core.linux.kernel.processes import SIGNALS
from core.linux.kernel.tables import FILES


class Activity(NamedTuple):
    """Counters of a Pod. If a command left them unchanged, it does the same when it is run again.

    changes       to files, listening sockets and the state of servers
    connections   to other Pods
    draws         of the time, of random numbers, of the process table, and of input from a pipe or terminal outside
    """

    changes: int
    connections: int
    draws: int


class PacingCalls(Replay):
    """Time, laziness and sampling."""

    def time(self) -> float:
        """Return the virtual time in seconds since the Unix epoch."""
        return self.once(self._read_clock, "time")

    def monotonic(self) -> int:
        """Return a time in microseconds that includes the delays that were not waited for yet, to measure durations."""
        return self.once(self._elapsed, "monotonic")

    def random(self) -> random.Random:
        """Return a seeded generator."""

        def seed() -> int:
            if (owner := traces.owner_of(self.task, self.process)) is not None and owner.trace is not None:
                owner.trace.is_random = True
            return self.task.random().getrandbits(53)

        return random.Random(self.once(seed, "random"))

    def sleep(self, seconds: float | None, *, interruptible: bool = False) -> bool:
        """Wait, without end for None. Return False if a caught signal ended an interruptible sleep early."""
        return self._wait("sleep", seconds, [SIGNALS] if interruptible else [])

    def sleep_until(self, wake: int) -> None:
        """Wait until a time in microseconds. Delays that were not waited for yet are dropped."""

        def wait() -> None:
            if wake > self.kernel.now:
                self._session.delay = 0
                self._block(wake=wake)

        self.once(wait, "sleep")

    def wait_for_file_change(self, timeout: float | None = None) -> None:
        """Wait until a file of the container may have changed, for a caught signal, or until the timeout."""
        seen = self.once(lambda: self.task.state.changes, "changes")

        def wait() -> None:
            deadline = self._deadline(timeout)
            if self.task.state.changes == seen and not self.process.pending and not self._has_passed(deadline):
                self._block(FILES, SIGNALS, wake=deadline)

        self.once(wait, "file change")

    def delay(self, seconds: float) -> None:
        """Take a short time. Delays add up, and the process waits for them at its next commit, iteration or sleep."""
        self.once(lambda: self._add_delay(round(seconds * SECOND)), "delay")

    def activity(self) -> Activity:
        """Return the Pod's counters."""

        def read() -> list[int]:
            states = [task.state for task in self.task.pod.tasks.values()]
            return [sum(getattr(state, name) for state in states) for name in Activity._fields]

        return Activity(*self.once(read, "activity"))

    def log_lines(self) -> int:
        """Return how many lines the container has written to its log."""
        return self.once(lambda: self.task.state.log.total, "log lines")

    def pod_log_lines(self) -> dict[str, int]:
        """Return `log_lines` for each container of the Pod, by its id."""
        return self.once(lambda: {id: task.state.log.total for id, task in self.task.pod.tasks.items()}, "log lines")

    def sample_period(self) -> int:
        """Return the microseconds that one iteration of a sampled loop stands for."""
        return self.once(lambda: self.kernel.sample_period, "sample period")

    def set_weight(self, weight: int) -> None:
        """Count the CPU time and the requests of this process and its later children `weight` times."""
        self.once(lambda: setattr(self.process, "weight", max(weight, 1)), "weight")

    def set_lazy(self, is_lazy: bool = True) -> bool:
        """Promise that this process and its later children only sleep, write to the log, and repeat what they did before.

        The kernel ends the laziness when something changes in the Pod, so promise it again in each iteration. Return
        whether the process is lazy: it is not while a client is attached.
        """

        def change() -> bool:
            self.settle()
            self.process.lazy = is_lazy and not any(task.attached for task in self.task.pod.tasks.values())
            return self.process.lazy

        return self.once(change, "lazy")

    def is_lazy(self) -> bool:
        """Return whether the process is still lazy."""
        return self.once(lambda: self.process.lazy, "is lazy")

    def skip(self, period: int, lines: int | Mapping[str, int]) -> int:
        """Skip iterations of a lazy loop whose output no reader can see, and return how many.

        Each takes `period` microseconds and adds `lines` lines to the log, or to the logs of several containers by their
        ids. Call this at the start of an iteration.
        """

        def count() -> list[int]:
            kernel = self.kernel
            due = (kernel.horizon - kernel.now) // period if self.process.lazy else 0
            logs = {self.task.id: lines} if isinstance(lines, int) else lines
            least = min(filter(None, logs.values()), default=0)
            unread = (
                max(due - -(-kernel.keep_lines // least), (kernel.keep_from - kernel.now) // period) if least else due
            )
            skipped = max(min(unread, due) - 1, 0)
            for id, each in logs.items():
                if skipped and each:
                    kernel.rotate_log(self.task.pod.tasks[id], skipped * each)
            return [skipped, kernel.now + skipped * period]

        def wait() -> None:
            if until > self.kernel.now:
                self._block(wake=until)

        skipped, until = self.once(count, "skip")
        self.once(wait, "skipped")
        return skipped

    def sleep_unobserved(self, duration: int) -> bool:
        """Let a lazy process sleep for `duration` microseconds, if nothing can look at its container in that time.

        Return whether it did. The process can then leave out steps that leave no trace, such as starting `sleep`.
        """

        def plan() -> int | None:
            kernel, until = self.kernel, self.kernel.now + duration
            others = (each.wake for each in self.task.state.processes if each.wake is not None)
            if not self.process.lazy or until > kernel.horizon or any(wake <= until for wake in others):
                return None
            if self.task.pod.lazy and self.task.pod.lazy[0][0] <= until:
                return until
            kernel.now = until
            return 0

        if until := self.once(plan, "unobserved"):
            self.once(lambda: self._block(wake=until) if until > self.kernel.now else None, "slept")
        return until is not None

    def use(self, *, cpu_millis: float | None = None, memory_mib: float | None = None) -> None:
        """Declare what the process uses from now on. Past the memory limit, the container is OOM-killed."""

        def declare() -> None:
            if cpu_millis is not None:
                self.process.cpu_millis, self.uses_more_memory = cpu_millis, True
            if memory_mib is not None:
                self.process.memory_mib, self.uses_more_memory = memory_mib, True

        self.once(declare, "use")

    def _read_clock(self) -> float:
        if not (self.process.hidden or self.process.lazy):
            self.task.state.draws += 1
        return self.kernel.now / SECOND

    def _add_delay(self, microseconds: int) -> None:
        if not self.process.lazy:
            self._session.delay += microseconds

    def _wait(self, name: str, seconds: float | None, events: list[str]) -> bool:
        def wait() -> bool:
            process = self.process
            if events and process.pending:
                return False
            if seconds is not None and process.deadline is None and not process.lazy:
                owner = traces.owner_of(self.task, process)
                if owner is not None and owner.is_thread and owner.trace is not None:
                    traces.add_span(owner.trace, traces.DELAY, self._elapsed(), round(min(seconds, 1e9) * SECOND))
                if process.mode == PROFILE and process.is_thread:
                    return True
                delay, self._session.delay = self._session.delay, 0
                self._deadline(seconds + (delay / SECOND if delay >= DELAY_IGNORED else 0))
                if process.is_thread:  # a slow response is not one that a probe can take for granted
                    self.task.state.draws += 1
            if not self._has_passed(deadline := self._deadline(seconds)):
                self._block(*events, wake=deadline)
            return True

        return self.once(wait, name)
