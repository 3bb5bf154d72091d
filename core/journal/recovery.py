"""Removes an outage that has ended from the recent request counts, so that a repair shows with the first success.

Current figures cover some seconds. They would report failures for that long after a repair. An outage has ended if no
request succeeded until the last failure, and one has succeeded since. Requests that fail only now and then still count.
"""

from collections.abc import Sequence
from dataclasses import replace

from core.journal.events import EdgeCount, Outcome, PathCount, RequestsCounted
from core.lib.kube.failed_calls import CONNECTIONS, LOOKUPS, Cause, FailedCall

DNS_PORT = 53


def without_ended_outages(entries: Sequence[RequestsCounted]) -> Sequence[RequestsCounted]:
    """Return the entries, oldest first, without the failures between the callers and targets that have recovered."""
    last_failure = {edge[:3]: index for index, entry in enumerate(entries) for edge in entry.edges if edge.failed}
    if not last_failure:
        return entries
    successes = [
        (edge[:3], index)
        for index, entry in enumerate(entries)
        for edge in entry.edges
        if edge.failed < edge.requests and edge[:3] in last_failure
    ]
    recovered = {ends for ends, index in successes if index > last_failure[ends]}
    recovered -= {ends for ends, index in successes if index < last_failure[ends]}
    if not recovered:
        return entries
    targets = {target for _, _, target in recovered} - {target for _, _, target in last_failure.keys() - recovered}
    services = {target.removeprefix("Service/") for target in targets}

    def is_current(edge: EdgeCount) -> bool:
        return not edge.failed or edge[:3] not in recovered

    return [
        replace(
            entry,
            edges=edges,
            paths=tuple(row for row in entry.paths if row.outcome == Outcome.SUCCESS or row.service not in services),
            counts=tuple(row for row in entry.counts if row.outcome == Outcome.SUCCESS or row.service not in services),
        )
        for entry in entries
        if (edges := tuple(filter(is_current, entry.edges)))
    ]


def has_recovered(call: FailedCall, failed_at: float, entries: Sequence[RequestsCounted]) -> bool:
    """Return whether a program has reached what it asked for, but only after the virtual time of its last failure."""
    if call.is_exec:
        return False
    first_success: dict[tuple[str, str], float] = {}
    for entry in entries:
        for path in entry.paths:
            if path.client == call.client and path.outcome == Outcome.SUCCESS and _could_lead_to(call, path):
                first_success.setdefault((path.service, "" if path.service else path.pod), entry.end)
    return any(time > failed_at for time in first_success.values())


def _could_lead_to(call: FailedCall, path: PathCount) -> bool:
    if call.cause in LOOKUPS:
        return path.service.partition("/")[2] == call.target.partition(".")[0]
    if call.cause == Cause.NO_RULE or call.port == DNS_PORT:
        return True  # the call names no Service, so any that the client did not reach before counts
    is_same_target = path.service == call.target if call.target else path.pod == call.pod
    return call.cause in CONNECTIONS and is_same_target
