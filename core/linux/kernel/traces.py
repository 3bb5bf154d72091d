"""Records where the time of a request goes, and which calls it makes.

A thread's trace gives the waterfall of its request, and the profile from which `load/` computes steady load. Processes
add to the trace of their nearest ancestor that has one, so the commands of a script count for the request that runs it.
"""

import re
from dataclasses import asdict
from typing import Any

from core.linux.kernel.clock import SECOND
from core.linux.kernel.interfaces import ANSWERED, TCP, Exchange
from core.linux.kernel.limits import LOOP_DETECTED
from core.linux.kernel.load_state import PROFILE, Call, Trace
from core.linux.kernel.state import Connection, Process
from core.linux.kernel.task import Task

QUEUE, CPU, THROTTLED, DELAY, CALL = "queue", "cpu", "throttled", "delay", "call"
"""The kinds of spans."""
SPANS_MAX, CALLS_MAX = 100, 64  # in one trace, with the nested spans
ANCESTORS_MAX = 8
DNS_PORT = 53
REQUEST_MAX = 8192  # bytes of a request that can be repeated
FIRST_ERROR, SERVER_ERROR = 400, 500  # HTTP statuses
USERINFO = re.compile(r"^((?:\w+ )?[\w+.-]+://).*@")


def owner_of(task: Task, process: Process) -> Process | None:
    """Return the process whose trace `process` adds to."""
    found: Process | None = process
    for _ in range(ANCESTORS_MAX):
        if found is None or found.trace is not None:
            return found
        found = task.processes.get(found.parent)
    return None


def add_span(trace: Trace, kind: str, start: int, duration: int, detail: dict[str, Any] | None = None) -> None:
    """Add a span that begins at the time `start`."""
    if len(trace.spans) < SPANS_MAX and (duration > 0 or detail):
        trace.spans.append([kind, max(start - trace.started, 0), duration, detail or {}])


def add_unconnected(trace: Trace, target: str, outcome: str, start: int, duration: int) -> None:
    """Add the span of a call that has made no connection."""
    detail = {"target": _label(target), "service": "", "pod": "", "outcome": outcome, "status": 0, "spans": []}
    add_span(trace, CALL, start, duration, detail | {"attempt": trace.attempt})


def add_call(trace: Trace, call: Call, *, has_failed: bool = False, took: int = 0) -> None:
    """Add a call, with the DNS query that came before it."""
    lookup = dict(zip(("name_server", "question"), trace.lookup, strict=False))
    trace.lookup = []
    if len(trace.calls) < CALLS_MAX:
        trace.calls.append([asdict(call) | lookup, has_failed, took])


def add_connection(task: Task, connection: Connection, exchange: Exchange) -> None:
    """Add a client's finished connection to the trace for which it was opened."""
    owner = task.processes.get(connection.owner)
    if owner is None or (trace := owner.trace) is None:
        return
    address, _, port = connection.remote.rpartition(":")
    if connection.protocol != TCP:
        trace.lookup = [address, connection.request] if connection.request and int(port) == DNS_PORT else []
        return
    took = round(exchange.seconds * SECOND)
    if owner.is_thread:
        add_span(trace, CALL, connection.began, took, _detail(trace, connection, exchange))
    if owner.mode == PROFILE or not owner.is_thread:
        data = connection.request if len(connection.request) <= REQUEST_MAX else ""
        call = Call(address, int(port), data, connection.tls, connection.timeout, connection.connect_timeout)
        add_call(trace, call, has_failed=is_failure(exchange.outcome, exchange.status), took=took)


def is_failure(outcome: str, status: int) -> bool:
    """Return whether a request has not succeeded."""
    return outcome != ANSWERED or status >= FIRST_ERROR


def is_retried(outcome: str, status: int) -> bool:
    """Return whether a caller with retries left tries again."""
    return outcome != ANSWERED or (status >= SERVER_ERROR and status != LOOP_DETECTED)


def status_of(head: str) -> int:
    """Return the HTTP status with which a response starts, or 0."""
    digits = head[9:12] if head.startswith("HTTP/") else ""
    return int(digits) if digits.isascii() and digits.isdecimal() else 0


def _detail(trace: Trace, connection: Connection, exchange: Exchange) -> dict[str, Any]:
    line = connection.request.partition("\r\n")[0]
    target = _label(line.rpartition(" ")[0]) if " HTTP/" in line else connection.remote
    fits = _size(trace.spans) + _size(connection.spans) < SPANS_MAX
    fields = {name: getattr(exchange, name) for name in ("service", "pod", "outcome", "status", "attempt")}
    return {"target": target, **fields, "spans": connection.spans if fits else []}


def _label(target: str) -> str:
    """Leave out a URL's credentials and query. They can come from a Secret, and read-only visitors see spans."""
    return USERINFO.sub(r"\1", target.partition("?")[0])[:100]


def _size(spans: list[list[Any]]) -> int:
    return sum(1 + _size(detail.get("spans", ())) for *_, detail in spans)
