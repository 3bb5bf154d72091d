"""The request counts that a browser starts with. Batches of the live feed continue them."""

from collections.abc import Iterable
from typing import Any

from django.utils.crypto import salted_hmac

from core.analysis.incidents.tones import edge_tone
from core.analysis.readmodel.hidden_components import hidden_in
from core.analysis.readmodel.secrecy import redacted
from core.journal.events import FailuresCounted, Outcome, RequestsCounted
from core.journal.reading import Entry, RawEntry, newest
from core.journal.traffic import counts_between, edges_of, is_refusal
from core.lib.kube.failed_calls import Cause
from core.models import Cluster

RECENT = 12  # entries from which the diagram computes its first rates
SERVICES_MAX = 12  # whose history the timeline gets
EDGE_COLUMNS, SERIES_COLUMNS = 8, 4  # clients unpack these rows, so their lengths must not change

Series = dict[str, list[list[float]]]
"""For each Service, rows of virtual second, requests, failed requests, the sum of latencies in ms, and refusals."""


def on_wire(entry: Entry[RequestsCounted]) -> dict[str, Any]:
    """Return an entry as the browser gets it. `edge_details` continues each row of `edges`, and ends with its tone."""
    edges = edges_of(entry.event)
    return {
        "s": entry.seq,
        **entry.event.to_wire(),
        "edges": [list(edge[:EDGE_COLUMNS]) for edge in edges],
        "edge_details": [[*edge[EDGE_COLUMNS:], edge_tone(edge)] for edge in edges],
    }


def call_ids(cluster: Cluster, entries: Iterable[RawEntry], *, hides_causes: bool) -> list[str]:
    """Return an ID for each way in which calls have failed. It is a keyed hash, because a name can come from a Secret."""
    events = (entry.typed().event for entry in entries if entry.kind is FailuresCounted)
    calls = {call._replace(calls=0, pod="") for event in events for call in event.failures}
    shown = (call for call in calls if not hides_causes or call.cause == Cause.NO_RULE)
    salt = f"failed-call/{cluster.pk}"
    return sorted(salted_hmac(salt, repr(call), algorithm="sha256").hexdigest()[:8] for call in shown)


def series_on_wire(services: Series) -> dict[str, Series]:
    """Return the timeline's fields. `traffic_details` continues each row of `traffic`."""
    return {
        "traffic": {name: [row[:SERIES_COLUMNS] for row in rows] for name, rows in services.items()},
        "traffic_details": {name: [row[SERIES_COLUMNS:] for row in rows] for name, rows in services.items()},
    }


def recent_paths(cluster: Cluster) -> list[dict[str, Any]]:
    """Return the newest entries up to the cluster's journal position, oldest first, with only paths and edges."""
    found = newest(cluster.pk, [RequestsCounted], RECENT, until=cluster.journal_seq)
    hidden = hidden_in(cluster.pk) if found else {}
    return [on_wire(redacted(entry, hidden)) | {"counts": []} for entry in reversed(found)]


def series(cluster: Cluster, since: float, until: float) -> Series:
    """Return the history of the Services with the most failures, and then the most requests."""
    seconds: dict[str, dict[int, list[float]]] = {}
    for count in counts_between(cluster.pk, since, until, cluster.journal_seq):
        row = seconds.setdefault(count.service, {}).setdefault(count.second, [count.second, 0, 0, 0, 0])
        row[1] += count.requests
        row[2] += count.requests * (count.outcome != Outcome.SUCCESS)
        refused = count.requests * is_refusal(count.outcome, count.millis)
        row[3] = round(row[3] + (count.requests - refused) * count.millis, 1)
        row[4] += refused

    def importance(service: str) -> tuple[float, float]:
        rows = seconds[service].values()
        return sum(row[2] for row in rows), sum(row[1] for row in rows)

    chosen = sorted(seconds, key=importance, reverse=True)[:SERVICES_MAX]
    return {service: sorted(seconds[service].values()) for service in chosen}
