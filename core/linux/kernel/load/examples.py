"""Sends a few real requests of the steady load. They write the servers' logs, run their scripts, and have a waterfall."""

import random
from contextlib import suppress

from core.linux.kernel import outside_streams
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.load.model import Graph, Source
from core.linux.kernel.load_state import EXAMPLE
from core.linux.kernel.tables import KernelTables

OPEN_MAX = 16
SOURCES_PER_EXAMPLE, AT_ONCE_MAX = 8, 4


class Examples:
    """The sources take turns."""

    def __init__(self, kernel: KernelTables) -> None:
        self.kernel = kernel
        self.open: list[outside_streams.Stream] = []

    def send(self, graph: Graph, seconds: float, number: int) -> None:
        """Send the examples for the period with this number."""
        sources = [each for each in graph.sources if each.rate and not each.flow.is_sampled]
        count = min(-(-len(sources) // SOURCES_PER_EXAMPLE), AT_ONCE_MAX, OPEN_MAX - len(self.open))
        for turn in range(number * count, (number + 1) * count):
            self._send(sources[turn % len(sources)], seconds * len(sources) / count)

    def close_finished(self) -> int:
        """Close the connections that have a response or have timed out, which reports them. Return their number."""
        before = len(self.open)
        for stream in list(self.open):
            connection = stream.file.connection
            assert connection is not None
            deadline = connection.opened + round(connection.timeout * SECOND)
            if (connection.answered or self.kernel.now) > deadline:
                connection.timed_out, connection.answered, connection.head = True, None, ""
                connection.opened += self.kernel.now - deadline
            if connection.timed_out or stream.file.buffer or stream.file.eof:
                stream.close()
                self.open.remove(stream)
        return before - len(self.open)

    def _send(self, source: Source, seconds: float) -> None:
        step = source.handler.steps[0]
        edges = [edge for edge in step.edges if edge.handler and edge.share and not edge.destination.route.builtin]
        if not edges:
            return
        draw = random.Random(self.kernel.now)
        destination = draw.choices(edges, [edge.share for edge in edges])[0].destination
        weight, tls = max(round(source.rate * seconds), 1), None if destination.status else step.call.tls
        with suppress(SystemCallError):
            stream = outside_streams.connect(self.kernel, destination.route, tls=tls, weight=weight, mode=EXAMPLE)
            assert stream.file.connection is not None
            stream.file.connection.timeout = step.call.timeout
            stream.write(destination.data)
            self.open.append(stream)
