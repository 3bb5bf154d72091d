"""Calls for a process that sends steady load, which `core.linux.kernel.load` computes as rates."""

from collections.abc import Sequence
from dataclasses import asdict, replace
from math import isclose
from typing import Any, NamedTuple

from core.linux.kernel.calls.pacing import PacingCalls
from core.linux.kernel.calls.replay import UPDATED
from core.linux.kernel.load_state import EXAMPLE, ORDINARY, Call, Flow, Trace
from core.linux.kernel.processes import SIGNALS


class Iteration(NamedTuple):
    """The calls that one iteration of a loop has made, and the microseconds that they took."""

    calls: list[Call]
    took: int


class FlowCalls(PacingCalls):
    """A process's flows end with it. The resolver sets `last_lookup` to its name server and question, also in a replay."""

    last_lookup = "", ""

    def with_lookup(self, call: Call) -> Call:
        """Return a call that repeats this process's last DNS lookup for each new connection."""
        name_server, question = self.last_lookup
        return replace(call, name_server=name_server, question=question)

    def set_mode(self, mode: str) -> None:
        """Set how servers treat the requests of this process and its later children (`core.linux.kernel.load_state`)."""
        self.once(lambda: setattr(self.process, "mode", mode), "mode")

    def set_flows(self, flows: Sequence[Flow]) -> None:
        """Replace the load that this process sends."""
        self.once(lambda: self.kernel.set_flows(self.task, self.process, [*flows]), "flows")

    def wait_for_flow(self, timeout: float) -> Flow:
        """Return a copy of this process's first flow when it has ended, at a caught signal, or after the timeout."""

        def wait() -> dict[str, Any]:
            flow = self.task.state.flows[str(self.pid)][0]
            if not (flow.ended or self.process.pending or self._has_passed(deadline := self._deadline(timeout))):
                self._block(UPDATED, SIGNALS, wake=deadline)
            self.kernel.count_load()
            return asdict(flow)

        return Flow.from_row(self.once(wait, "flow"))

    def parallel_loops(self) -> int:
        """Return how many processes like this one its parent has. They share one budget of computation."""

        def count() -> int:
            own = self.process.parent, self.process.session, self.process.program
            self.work(len(self.task.processes) // 64)
            return sum((each.parent, each.session, each.program) == own for each in self.task.state.processes)

        return self.once(count, "parallel")

    def next_iteration(self) -> Iteration:
        """Return the calls of this process and its children since the last time, and record the next ones."""

        def take() -> list[list[Any]]:
            before, self.process.trace = self.process.trace, Trace(self.kernel.now)
            return before.calls if before is not None else []

        rows = self.once(take, "iteration")
        return Iteration([Call(**fields) for fields, _, _ in rows], sum(took for _, _, took in rows))

    def repeat(self, calls: Sequence[Call], pause: float) -> None:
        """Send `calls` again and again, like one client. This process's own requests become examples of that load."""

        def change() -> None:
            optional = [replace(each, is_optional=True) for each in calls]
            before = self.task.state.flows.get(str(self.pid))
            if before and before[0].calls == optional and isclose(before[0].pause, pause, rel_tol=0.1, abs_tol=0.001):
                return
            if before or calls:
                self.process.mode = EXAMPLE if calls else ORDINARY
                flow = Flow(optional, self.kernel.now, clients=1, pause=pause, is_sampled=True)
                self.kernel.set_flows(self.task, self.process, [flow] * bool(calls))

        self.once(change, "repeat")
