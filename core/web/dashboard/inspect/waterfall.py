"""The panel that shows one request to a Service as a waterfall of queueing, CPU time, calls and retries."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.formatting import ago
from core.analysis.why.request_examples import masked_spans
from core.journal.events import Example, RequestSampled, Span
from core.journal.traffic_text import latency_text, result_text
from core.lib.language import marked, tr
from core.web.dashboard.inspect.panel import Panel, Why, well

RECENT = 12  # entries among which the newest example of each kind is found
WIDTH, NARROWEST = 1000, 6
MILLISECONDS = re.compile(r"[0-9]{1,15}")
EXAMPLES: dict[str, str] = {
    Example.TYPICAL: marked("Typical request"),
    Example.SLOWEST: marked("Slowest request"),
    Example.FAILED: marked("Failed request"),
}
KINDS = {
    "queue": marked("waiting in the queue"),
    "cpu": marked("CPU time"),
    "throttled": marked("waiting for CPU"),
    "delay": marked("other work, such as I/O"),
    "call": marked("on the network, or without a response"),
}


class ExampleLink(NamedTuple):
    """A row that opens an example request."""

    subject: str
    name: str
    latency: str
    age: str


class Row(NamedTuple):
    """A bar of the waterfall. `style` is the span's kind, or `failed`."""

    indent: range
    name: str
    pod: str
    result: str
    duration: str
    style: str
    x: int
    width: int


def example_links(view: ClusterView, service: str) -> list[ExampleLink]:
    """Return the newest example of each kind for the Service `namespace/name`."""
    found = view.journal(RequestSampled, most=RECENT, service=service)
    newest = {past.event.example: past.event for past in reversed(found) if past.event.spans}
    edges = [edge for edge in view.recent_traffic.edges if edge.target == f"Service/{service}"]
    if edges and all(edge.failed == edge.requests for edge in edges):  # the others date from before the failure
        newest = {example: request for example, request in newest.items() if example == Example.FAILED}
    return [
        ExampleLink(
            f"waterfall/{service}/{request.ended}/{example}",
            tr(name),
            latency_text(request.spans[0].duration / 1000),
            ago(view.now - request.ended / 1000),
        )
        for example, name in EXAMPLES.items()
        if (request := newest.get(example))
    ]


def waterfall(view: ClusterView, subject: str) -> Panel:
    """`subject`: NAMESPACE/SERVICE/ENDED/EXAMPLE, or only the Service for its newest example."""
    namespace, name, ended, example, *_ = *subject.split("/"), "", "", ""
    service = f"{namespace}/{name}"
    chosen = {"ended": int(ended) if MILLISECONDS.fullmatch(ended) else 0, "example": example} if ended else {}
    found = view.journal(RequestSampled, most=1, service=service, **chosen)
    rows = {"service": service, "examples": example_links(view, service)}
    if not found or not (request := found[0].event).spans:
        why = well(tr("No such request is recorded. A Service keeps a few examples while it gets requests."))
        return Panel(tr("Example requests"), name or "–", "net", why, rows=rows)
    request = replace(request, spans=masked_spans(view, request, request.spans))
    whole = request.spans[0]
    return Panel(
        kick=tr(EXAMPLES.get(request.example, "")),
        title=name,
        tone="net",
        why=Why(_summary(request.spans), whole.has_failed),
        figures=(
            (tr("caller"), request.client or tr("outside the cluster")),
            (tr("finished"), ago(view.now - request.ended / 1000)),
        ),
        rows=rows | {"bars": _rows(request.spans), "has_overrun": _end(request.spans) > whole.duration * 1.05},
    )


def _summary(spans: Sequence[Span]) -> str:
    """Name the largest part. The part of a call is the time that its own spans do not account for."""
    parts: Counter[tuple[str, str]] = Counter()
    servers: list[str] = []
    for span in spans:
        del servers[span.depth :]
        if servers:
            parts[servers[-1], "call"] -= span.duration
        if span.kind == "call" or not servers:
            servers.append(span.target or span.request)
        parts[servers[-1], span.kind] += span.duration
    (server, kind), duration = parts.most_common(1)[0]
    return tr(
        "Where did the time go? The request took {total}. The largest part is {duration} at {server}: {activity}.",
        total=latency_text(spans[0].duration / 1000),
        duration=latency_text(duration / 1000),
        server=server,
        activity=tr(KINDS.get(kind, kind)),
    )


def _end(spans: Sequence[Span]) -> int:
    return max(1, *(span.start + span.duration for span in spans))


def _rows(spans: Sequence[Span]) -> list[Row]:
    scale, rows = (WIDTH - NARROWEST) / _end(spans), []
    for span in spans:
        name = f"{span.target} {span.request}".strip() if span.kind == "call" else tr(KINDS.get(span.kind, span.kind))
        rows.append(
            Row(
                indent=range(min(span.depth, len(spans))),
                name=tr("{target}, retry {number}", target=name, number=span.attempt) if span.attempt else name,
                pod=span.pod,
                result=result_text(span) if span.has_failed else "",
                duration=latency_text(span.duration / 1000),
                style="failed" if span.has_failed else span.kind,
                x=round(span.start * scale),
                width=max(round(span.duration * scale), NARROWEST),
            )
        )
    return rows
