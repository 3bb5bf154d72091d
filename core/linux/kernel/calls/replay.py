"""How a program can wait although its whole state is JSON.

When a system call has to wait, it raises `Blocked`, and the Python stack is gone. When the process wakes, the kernel calls
the program again from the top. The calls that it has already made return their recorded results without acting again, so
the program reaches the same place. A program must therefore follow these rules:

1. It depends only on `argv`, `env`, `state` and the results of its calls. It has no module-level state but pure caches.
2. It does not change a value that a call returned, and never catches `BaseException`. `finally` and `with` also run when
   the process blocks, so they must not make system calls.
3. Every loop that input can keep going is a `for state in system.loop(…)`, or calls `commit`. Both drop the recorded
   results, and let other processes run.
4. It changes `system.state` only directly before `commit`, with no call that can block in between, or inside `update`.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, NoReturn, TypeVar

import orjson

from core.linux.kernel import usage
from core.linux.kernel.clock import SECOND
from core.linux.kernel.confinement import FILTERED_CALLS, KILL, SIGSYS
from core.linux.kernel.errors import SIGNALED, Signal, SystemCallError
from core.linux.kernel.limits import (
    BYTES_PER_UNIT,
    CPU_PER_UNIT,
    CROWD,
    DELAY_MAX,
    MANY_PROCESSES,
    RUN_UNITS_MAX,
    SLICE_UNITS,
    STEPS_PER_UNIT,
    UNITS_PER_SECOND,
)
from core.linux.kernel.load_state import UNCOUNTED
from core.linux.kernel.spec import Spec
from core.linux.kernel.state import Process, Session
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

T = TypeVar("T")
LOOP = "loop"
FINISHED = "finished items"
UPDATED = "updated"  # the event of `update`


class Blocked(BaseException):
    """The process has to wait."""


class Exited(BaseException):
    """The process ends."""

    def __init__(self, status: int) -> None:
        self.status = status


class ReplayError(Exception):
    """The program made another call than the one that was recorded."""


class Replay:
    """The base of the system calls: recorded results, loops, and the budget of work."""

    run_units_max = RUN_UNITS_MAX

    def __init__(self, kernel: KernelTables, task: Task, process: Process) -> None:
        self.kernel = kernel
        self.task = task
        self.process = process
        self.uses_more_memory = False
        self.missing_path = ""  # of the last call that failed; read it inside `once`
        self._next = 0  # the index of the next recorded result
        self._is_nested = False
        self._units = len(process.results) // 8  # since the last `settle`
        self._run_units = 0

    @property
    def argv(self) -> Sequence[str]:
        """The command and its arguments."""
        return self.process.argv

    @property
    def name(self) -> str:
        """The command without its directory, as error messages start."""
        return self.process.argv[0].rpartition("/")[2]

    @property
    def env(self) -> Mapping[str, str]:
        """The environment that the process started with."""
        return self.task.spec.env if self.process.env is None else self.process.env

    @property
    def spec(self) -> Spec:
        """The container's image, hostname and limits. After `chroot`, the image is the node's."""
        return self.task.overlay_at(self.process.root).spec if self.process.root else self.task.spec

    @property
    def pid(self) -> int:
        """The process id."""
        return self.process.pid

    @property
    def state(self) -> dict[str, Any]:
        """What the program keeps across commits. It starts empty, unless the parent gave one."""
        return self.process.state

    @property
    def server(self) -> dict[str, Any]:
        """In a thread, the state of the process that listens. Read it inside `once`, and change it inside `update`."""
        return self.task.processes[self.process.parent].state if self.process.is_thread else self.process.state

    def has_capability(self, name: str) -> bool:
        """Return whether a capability is effective. Only root has any, because no file grants one."""
        return self.process.uid == 0 and name in self.spec.capabilities

    def once(self, action: Callable[[], T], name: str = "once") -> T:
        """Run `action` and record its result, which must be JSON. It may make calls that do not block.

        Use it for work that is costly, or that reads something that can change. A tuple comes back as a list.
        """
        if name in FILTERED_CALLS and name in self.task.spec.blocked_calls and not self.process.hidden:
            error = self.task.spec.blocked_calls[name]
            raise Exited(SIGNALED + SIGSYS) if error == KILL else SystemCallError(error)
        if self._is_nested:
            self.work(1)
            return action()
        results = self.process.results
        if self._next < len(results):
            return self._recorded(name)  # type: ignore[no-any-return]
        self.work(1)
        self._is_nested, steps = True, self.task.file_steps
        try:
            value = action()
        except SystemCallError as error:
            if error.notice:
                self.write_notice(error.notice)
            self.missing_path = error.missing_path
            self._record([name, error.missing_path or None, int(error.errno)])
            raise
        finally:
            self._is_nested = False
            units = max(self.task.file_steps - steps, 0) // STEPS_PER_UNIT
            self._units, self._run_units = self._units + units, self._run_units + units
        self._record([name, value])
        return value

    def once_if(self, condition: bool, action: Callable[[], T], name: str) -> T | None:
        """Like `once`, but record nothing unless `condition` holds. A replay decides as the first run did."""
        results = self.process.results
        is_replayed = self._next < len(results)
        runs = results[self._next][0] == name if is_replayed else condition
        return self.once(action, name) if runs else None

    def update(self, action: Callable[[], T]) -> T:
        """Like `once`, for an action that changes `server`, and so may change what a probe or a loop finds."""

        def change() -> T:
            self.kernel.note_change(self.task)
            self.kernel.notify(self.task, UPDATED)
            return action()

        return self.once(change, "update")

    def loop(self, **initial: Any) -> Iterator[dict[str, Any]]:
        """Yield the loop's state without end; leave with `break` or `return`.

        Only the state survives from one iteration to the next: local variables do not. It is copied for each iteration,
        so handle a batch of input at a time if it is large. Loops can be nested, but not inside `once`.
        """
        assert not self._is_nested
        index, results = self._next, self.process.results
        stored = self._recorded(LOOP) if index < len(results) else None
        if stored is None:
            self._record([LOOP, stored := orjson.dumps(initial).decode()])
        state: dict[str, Any] = orjson.loads(stored)
        while True:
            yield state
            stored = orjson.dumps(state).decode()
            results[index:] = [[LOOP, stored]]
            self._next = index + 1
            self.work(1 + len(stored) // BYTES_PER_UNIT)
            self._share_processor()

    def unfinished(self, items: Sequence[T]) -> Iterator[T]:
        """Yield each item, but in a replay skip those that are finished. Use it at most once between commits.

        Local variables do not survive an iteration. Unlike `loop`, this never waits, so the caller must limit the items.
        """
        index, results = self._next, self.process.results
        has_count = index < len(results) and results[index][0] == FINISHED
        finished = self._recorded(FINISHED) if has_count else 0
        for count, item in enumerate(items[finished:], finished + 1):
            yield item
            results[index:] = [[FINISHED, count]]
            self._next = index + 1

    def commit(self) -> None:
        """Drop the recorded results: from now on, `state` alone tells the program where it is. Not inside `loop`."""
        assert not self._is_nested
        self.process.results.clear()
        self._next = 0
        self.work(1)
        self._share_processor()

    def work(self, units: int) -> None:
        """Count computation between system calls, at about 20 microseconds of the host's time for a unit."""
        self._units += units
        self._run_units += units
        if self._run_units > self.run_units_max:
            self._run_units = 0
            self.write_notice(f"{self.name} needs more computation than the simulator allows for one command")
            raise Exited(SIGNALED + Signal.XCPU)

    def exit(self, status: int) -> NoReturn:
        """End the process."""
        raise Exited(status)

    def settle(self) -> None:
        """Charge the work that was done to the session."""
        units, self._units, process = self._units, 0, self.process
        self.kernel.work_done += units
        if process.lazy or process.status is not None or not units:
            return
        now, session = self.kernel.now, self._session
        is_large = len(self.task.processes) >= MANY_PROCESSES
        burst = self.kernel.share_of(session.burst) if is_large else session.burst
        earliest = now - burst * SECOND // UNITS_PER_SECOND
        session.busy_until = max(session.busy_until, earliest) + units * SECOND // UNITS_PER_SECOND
        process.allowance = max(process.allowance - units, 0)
        self.task.state.unmeasured += units
        if not process.hidden:
            is_example = process.mode in UNCOUNTED and process.session < 0  # a script that serves one
            usage.add_cpu(self.task.state, now, units * CPU_PER_UNIT * process.weight * (not is_example))

    def write_notice(self, message: str) -> None:
        """Write a message of the simulator to standard error."""
        self.write_last_words(f"cluster-viz: {message}\n")

    def write_last_words(self, text: str) -> None:
        """Write to standard error without blocking, failing or recording."""
        raise NotImplementedError

    @property
    def _session(self) -> Session:
        return self.task.state.sessions[str(self.process.session)]

    def _elapsed(self) -> int:
        """Return the time with the delays that were not waited for yet."""
        return self.kernel.now + self._session.delay

    def _share_processor(self) -> None:
        """Wait if the session has spent its budget or collected a delay, and yield after a slice of work."""
        process, kernel = self.process, self.kernel
        if process.lazy:
            return
        self.settle()
        session = self._session
        if session.busy_until > kernel.now and not process.allowance:
            kernel.note_computing(self.task, process, True)
            session.busy_until += SECOND * (len(kernel.throttled) - 1)  # all busy containers share one budget
            if kernel.throttled[self.task.id] > CROWD:  # pay in advance, or each would spend the same second's budget
                size = len(self.task.processes) // MANY_PROCESSES
                session.busy_until += SECOND * (1 + size * len(kernel.throttled))
            process.allowance = UNITS_PER_SECOND
            self._block(wake=session.busy_until)
        if session.delay >= DELAY_MAX and not process.is_thread:
            delay, session.delay = session.delay, 0
            self._block(wake=kernel.now + delay)
        if self._run_units > SLICE_UNITS:
            self._block(wake=kernel.now)

    def _block(self, *waits: str, wake: int | None = None) -> NoReturn:
        self.process.waits, self.process.wake = list(waits), wake
        raise Blocked

    def _deadline(self, seconds: float | None) -> int | None:
        """Return when the current call times out. Its first attempt decides."""
        if seconds is not None and self.process.deadline is None:
            self.process.deadline = self.kernel.now + round(min(max(seconds, 0.0), 1e10) * SECOND)
        return self.process.deadline

    def _has_passed(self, deadline: int | None) -> bool:
        return deadline is not None and deadline <= self.kernel.now

    def _record(self, result: list[Any]) -> None:
        if self.process.status is not None:  # the call ended its own process
            raise Exited(self.process.status)
        self.process.results.append(result)
        self.process.deadline = None
        self._next += 1

    def _recorded(self, name: str) -> Any:
        result = self.process.results[self._next]
        if result[0] != name:
            raise ReplayError(f"{self.process.program} called {name}, but {result[0]} was recorded")
        self._next += 1
        if len(result) > 2:
            self.missing_path = result[1] or ""
            raise SystemCallError(result[2])
        return result[1]
