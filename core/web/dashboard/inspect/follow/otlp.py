"""A followed write as OpenTelemetry has traces: OTLP in its JSON encoding, which Jaeger, Tempo and the Collector read.

Each component is a service, each action a span, which begins when its cause was there and so holds the wait; the steps of
a write are its events. Identifiers come from the cluster and the revision: exported twice, it is the same trace.

Reference: https://opentelemetry.io/docs/specs/otlp/#json-protobuf-encoding (identifiers in hexadecimal, 64-bit numbers
as text).
"""

from collections import defaultdict
from collections.abc import Iterator
from hashlib import sha256
from typing import Any

from core.journal.consequences import Change, Span
from core.lib.language import ENGLISH, speaking
from core.models import Cluster
from core.web.dashboard.inspect.follow import words
from core.web.dashboard.inspect.follow.facts import Followed

SCOPE = "cluster-viz"
INTERNAL = 1  # SPAN_KIND_INTERNAL
NANOSECONDS = 1_000_000_000

Json = dict[str, Any]


@speaking(ENGLISH)
def export(cluster: Cluster, found: Followed) -> Json:
    """A `TracesData`; the same whoever asks, for tools group spans by their names."""
    assert isinstance(found.root.what, Change)
    trace = f"{cluster.name} {cluster.seed} {cluster.started} {found.root.what.revision}"
    services: dict[str, list[Json]] = defaultdict(list)
    parents = {each.id: span.id for span in found.root.every() for each in span.after}
    for span in found.root.every():
        state = found.states.get(span.what.revision) if isinstance(span.what, Change) else None
        made = {
            "traceId": digest(trace, 16),
            "spanId": digest(f"{trace} {span.id}", 8),
            "name": words.did(span.what, state, span.steps),
            "kind": INTERNAL,
            "startTimeUnixNano": nanoseconds(span.since),
            "endTimeUnixNano": nanoseconds(span.end),
            "attributes": [attribute(*each) for each in attributes(cluster, span)],
            "events": list(events(span)),
        }
        if span.id in parents:
            made["parentSpanId"] = digest(f"{trace} {parents[span.id]}", 8)
        services[words.author(span.what, span.steps).name].append(made)
    return {
        "resourceSpans": [
            {
                "resource": {"attributes": [attribute("service.name", name)]},
                "scopeSpans": [{"scope": {"name": SCOPE}, "spans": spans}],
            }
            for name, spans in services.items()
        ]
    }


def attributes(cluster: Cluster, span: Span) -> Iterator[tuple[str, str | int]]:
    """What names the action in the cluster."""
    yield "k8s.cluster.name", cluster.name
    if isinstance(span.what, Change):
        yield "enduser.id", span.what.actor
        yield "etcd.revision", span.what.revision
        yield "k8s.resource", span.what.resource
        yield "k8s.object", span.what.name


def events(span: Span) -> Iterator[Json]:
    """When the wait was over, and how a write went."""
    if span.begun > span.since:
        yield {"timeUnixNano": nanoseconds(span.begun), "name": "begins"}
    for step in words.how(span.steps):
        yield {"timeUnixNano": nanoseconds(span.end), "name": step}


def attribute(key: str, value: str | int) -> Json:
    """A `KeyValue`."""
    return {"key": key, "value": {"intValue": str(value)} if isinstance(value, int) else {"stringValue": value}}


def nanoseconds(time: float) -> str:
    """Virtual seconds since 1970."""
    return str(round(time * NANOSECONDS))


def digest(text: str, size: int) -> str:
    """So many bytes, in hexadecimal."""
    return sha256(text.encode()).digest()[:size].hex()
