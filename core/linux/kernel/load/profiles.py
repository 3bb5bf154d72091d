"""Learns what a server does with a request, by sending it one and reading the trace.

That works for every simulated server, also for a proxy or a script. A profile is taken again when something in the Pod
has changed, and otherwise from time to time: sooner if the response is an error, or differs without a visible cause.
"""

import re
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import NamedTuple

from core.linux.kernel import outside_streams, streams, traces
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.interfaces import ANSWERED, CLOSED
from core.linux.kernel.load.model import Destination
from core.linux.kernel.load_state import PROFILE, Call, Trace
from core.linux.kernel.tables import KernelTables
from core.linux.kernel.task import Task

AGE_VARYING, AGE_FAILING, AGE_MAX = SECOND, 5 * SECOND, 120 * SECOND
VARYING_SAMPLES = 20  # equal profiles after which a server no longer counts as varying
CLIENT_HEADERS = re.compile(r"\r\n(?:User-Agent|X-Forwarded-For|X-Real-IP|X-Request-ID): [^\r]*", re.IGNORECASE)
OK = 200

Key = tuple[str, int, str, bool]


class Profile(NamedTuple):
    """A server's response if all its calls succeed, and the seconds of CPU time and of other delays.

    `delay` comes before the calls, and `pauses` has the delay after each of them.
    """

    outcome: str = ANSWERED
    status: int = OK
    cpu: float = 0.0
    delay: float = 0.0
    calls: tuple[Call, ...] = ()
    pauses: tuple[float, ...] = ()


@dataclass(slots=True)
class Entry:
    """The last profile of a request, and the connection that is taking the next one."""

    profile: Profile | None = None
    taken: int = 0
    expires: int = 0
    version: tuple[int, int] = (-1, -1)
    varying: int = 0
    stream: outside_streams.Stream | None = None
    trace: Trace | None = None


def key_of(task: Task, destination: Destination, tls: str | None) -> Key:
    """Return what tells kinds of requests apart. Clients that send the same request share a profile."""
    return task.id, destination.route.port, CLIENT_HEADERS.sub("", destination.data), tls is not None


class Profiles:
    """`names` counts the changes that can affect DNS. `started` counts the requests that were sent."""

    def __init__(self, kernel: KernelTables) -> None:
        self.kernel = kernel
        self.entries: dict[Key, Entry] = {}
        self.names = 0
        self.started = 0

    def get(self, key: Key, task: Task, destination: Destination, tls: str | None) -> Profile:
        """Return the newest profile, and start to take another if that is due."""
        entry, now = self.entries.setdefault(key, Entry()), self.kernel.now
        is_outdated = entry.version != self._version(task, entry) and now > entry.taken
        if entry.stream is not None:
            self._collect(task, entry)
        elif now >= entry.expires or is_outdated:
            self._start(task, entry, destination, tls)
        profile = entry.profile or Profile()
        if entry.stream is None:
            return profile
        return profile._replace(delay=max(profile.delay, (now - entry.taken) / SECOND - sum(profile.pauses)))

    def close_finished(self) -> int:
        """Close the connections that have a response, which `get` still reads. Return their number."""
        opened = (entry.stream for entry in self.entries.values() if entry.stream is not None and entry.stream.is_open)
        finished = [stream for stream in opened if stream.file.buffer]
        for stream in finished:
            stream.close()
        return len(finished)

    def note_failure(self, key: Key) -> None:
        """Most of these requests fail. The server may handle that in a way that its profile does not show."""
        entry = self.entries[key]
        entry.expires = min(entry.expires, max(entry.taken + AGE_FAILING, self.kernel.now + SECOND))

    def keep_only(self, keys: set[Key]) -> None:
        """Forget the other profiles."""
        for key in [each for each in self.entries if each not in keys]:
            if (stream := self.entries.pop(key).stream) is not None:
                stream.close()

    def next_due(self) -> int | None:
        """Return when to renew profiles. Those that expire within a second share one solution."""
        first = min((entry.expires for entry in self.entries.values()), default=None)
        return None if first is None else max(first, self.kernel.now + SECOND)

    def _version(self, task: Task, entry: Entry) -> tuple[int, int]:
        uses_names = entry.profile is not None and bool(entry.profile.calls)
        return sum(each.state.changes for each in task.pod.tasks.values()), self.names * uses_names

    def _start(self, task: Task, entry: Entry, destination: Destination, tls: str | None) -> None:
        entry.taken, entry.expires = self.kernel.now, self.kernel.now + SECOND
        if entry.version != self._version(task, entry) and not entry.varying:
            entry.varying = -1  # a difference will have a known cause
        with suppress(SystemCallError):
            route = destination.route._replace(handshake=0)
            entry.stream = outside_streams.connect(self.kernel, route, tls=tls, mode=PROFILE)
            entry.trace = streams.server_trace(self.kernel, entry.stream.file)
            entry.stream.write(destination.data)
            self.started += 1

    def _collect(self, task: Task, entry: Entry) -> None:
        stream, now = entry.stream, self.kernel.now
        assert stream is not None
        assert stream.file.connection is not None
        if not (stream.file.buffer or stream.file.eof or now - entry.taken >= AGE_MAX):
            entry.expires = now + SECOND
            return
        waited = (stream.file.connection.answered or now) - entry.taken
        trace = entry.trace or Trace(now)
        profile = _profile_of(trace, stream.file.buffer, waited)
        stream.close()
        is_news = entry.varying < 0
        has_varied = not is_news and profile != entry.profile
        entry.varying = VARYING_SAMPLES if has_varied else max(entry.varying - 1, 0)
        was_blocked = waited > sum(duration for _, _, duration, _ in trace.spans)
        entry.expires = now + (AGE_VARYING if entry.varying or trace.is_random or was_blocked else AGE_MAX)
        entry.profile, entry.stream, entry.trace = profile, None, None
        entry.version = self._version(task, entry)


def _profile_of(trace: Trace, response: str, waited: int) -> Profile:
    """A call that failed is optional if the server has still succeeded. Otherwise it is taken for the error's cause."""
    outcome = ANSWERED if response else CLOSED
    is_redis_error = response.startswith(("-", "+OK\r\n-"))  # the first reply can be that of AUTH
    status = traces.SERVER_ERROR if is_redis_error else traces.status_of(response)
    has_failed = traces.is_failure(outcome, status)
    calls = tuple(
        replace(Call(**fields), is_optional=True) if failed and not has_failed else Call(**fields)
        for fields, failed, _ in trace.calls
    )
    if has_failed and any(failed for _, failed, _ in trace.calls):
        outcome, status = ANSWERED, OK
    cpu = sum(duration for kind, _, duration, _ in trace.spans if kind == traces.CPU)
    delay = sum(duration for kind, _, duration, _ in trace.spans if kind == traces.DELAY)
    delay = max(delay, waited - sum(took for _, _, took in trace.calls))
    pauses = _pauses_of(trace)
    seconds = tuple(each / SECOND for each in pauses)
    return Profile(outcome, status, cpu / SECOND, (delay - sum(pauses)) / SECOND, calls, seconds)


def _pauses_of(trace: Trace) -> list[int]:
    pauses, made = [0] * len(trace.calls), 0
    for kind, _, duration, _ in trace.spans:
        made += kind == traces.CALL
        if kind == traces.DELAY and 0 < made <= len(pauses):
            pauses[made - 1] += duration
    return pauses
