"""The call with which a program asks the engine for something that is not in its container."""

import orjson

from core.linux.kernel.calls.replay import Replay
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import HostCallError
from core.linux.kernel.interfaces import Wait
from core.linux.kernel.limits import BYTES_PER_UNIT, HOST_CALL_UNITS
from core.linux.kernel.state import Json

NO_HOST = "this command works only on a node of the cluster"
WAIT_MIN = 0.01  # seconds


class HostCalls(Replay):
    """`core.simulator.engine.host_calls` lists the names."""

    def host_call(self, name: str, /, *, timeout: float | None = None, **arguments: Json) -> Json:
        """Return the result of a host call. Raises HostCallError, and TimeoutError if it still waits after `timeout`.

        The arguments and the result are JSON. The result is recorded, so the call acts once.
        """

        def call() -> list[Json]:
            kernel = self.kernel
            self.task.state.draws += 1
            self.work(HOST_CALL_UNITS)
            try:
                if kernel.host is None:
                    raise HostCallError(NO_HOST)
                result = kernel.host(self.task, self.process, name, arguments)
            except HostCallError as error:
                return ["error", str(error)]
            if not isinstance(result, Wait):
                self.work(len(stored := orjson.dumps(result)) // BYTES_PER_UNIT)
                return ["result", orjson.loads(stored)]
            if self._has_passed(deadline := self._deadline(timeout)):
                return ["timeout", None]
            wake = kernel.now + round(max(result.seconds, WAIT_MIN) * SECOND)
            self._block(wake=min(wake, deadline or wake))

        outcome, value = self.once(call, "host call")
        if outcome != "result":
            raise HostCallError(value) if outcome == "error" else TimeoutError
        return value
