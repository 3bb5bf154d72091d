"""Measures the impact of a fault by replaying the records since it was injected."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from heapq import merge
from itertools import groupby
from typing import Any, NamedTuple

from core.analysis.incidents.impact.cluster_state import ClusterState
from core.analysis.incidents.impact.endpoints import EndpointCount, EndpointTracker
from core.analysis.incidents.impact.first_detection import Detection, noticed
from core.analysis.incidents.impact.records import PODS, Records, Write
from core.analysis.incidents.impact.replacements import Replacement, moves
from core.analysis.incidents.impact.request_periods import Counted, periods
from core.analysis.incidents.impact.shortfalls import Shortfall, ShortfallTracker
from core.journal.effects import Decoder, key_of
from core.journal.events import Intervened, RequestAnswered, RequestCount
from core.journal.fault_verbs import BREAKS, HEALS, fault_verb
from core.journal.reading import Entry
from core.journal.traffic import by_service
from core.lib.kube.objects import Key
from core.lib.kube.requests import READING

FAILED = 500  # the lowest HTTP status of a server error
STABLE_SECONDS = 30.0  # virtual seconds without a shortfall that end an outage


class Outage(NamedTuple):
    """A period in which Pods or an etcd leader were missing. `back` is None until the recovery."""

    since: float
    back: float | None
    worst: tuple[Shortfall, ...]
    now: tuple[Shortfall, ...]


class Period(NamedTuple):
    """From `start` to `end` a Service had these endpoints. With `counted` requests, `share` is that at the start."""

    start: float
    end: float
    share: EndpointCount
    counted: Counted | None = None

    @property
    def failing(self) -> float:
        """The part of all connections that failed: counted if there were any, and otherwise estimated."""
        return self.counted.failed / self.counted.requests if self.counted else self.share.failing


class ServiceAvailability(NamedTuple):
    """The availability of one Service over time."""

    service: str
    pieces: tuple[Period, ...]

    @property
    def failing(self) -> float:
        """The seconds of downtime, each weighted by the share of connections that failed."""
        return sum((period.end - period.start) * period.failing for period in self.pieces)


class Requests(NamedTuple):
    """Counts of write requests to the API server, and their longest wait in seconds.

    The journal has requests only while a dashboard is open. `seen` is the share of all writes that it has.
    """

    answered: int
    failed: int
    waited: int
    longest: float
    seen: float


@dataclass(frozen=True, slots=True)
class Impact:
    """The impact of one fault.

    until      the virtual time at which the measurement ends
    healed     when the fault was repaired, if it was
    noticed    which component detected it first, and how
    away       the outage, if there was one
    changes    the number of writes that etcd acknowledged since; `lost` has those that it no longer stores
    others     other faults in the same period, whose effects are included
    """

    fault: Entry[Intervened]
    until: float
    healed: float | None
    noticed: Detection | None
    away: Outage | None
    moves: tuple[Replacement, ...]
    strips: tuple[ServiceAvailability, ...]
    requests: Requests
    changes: int
    lost: tuple[int, ...]
    others: tuple[Entry[Intervened], ...]


def measure(span: Records) -> Impact:
    """Return the impact of the fault in `span`."""
    samples, counts = list(replay(span)), by_service(span.counts)
    later = [one for one in span.entries if isinstance(one.event, Intervened) and one.seq > span.fault.seq]
    return Impact(
        fault=span.fault,
        until=span.until,
        healed=healed_at(span.fault.event, later),
        noticed=noticed(span),
        away=away(samples, span.until),
        moves=moves(span),
        strips=tuple(
            with_counts(availability, counts.get(availability.service, ()))
            for availability in strips(samples, span.until)
        ),
        requests=requests(span),
        changes=span.changes,
        lost=span.lost,
        others=tuple(one for one in later if fault_verb(one.event.verb).effect != HEALS),
    )


class Sample(NamedTuple):
    """The shortfalls and the endpoints of each Service from `time` on."""

    time: float
    lacks: tuple[Shortfall, ...]
    shares: dict[Key, EndpointCount]


def replay(records: Records) -> Iterator[Sample]:
    """Yield a sample for each time at which something happened, starting with the fault."""
    state = ClusterState(records)
    missing, endpoints = ShortfallTracker(records, state), EndpointTracker(records, state)
    events: Iterator[Entry[Any] | Write] = merge(records.entries, records.writes, key=lambda one: one.time)
    for time, together in groupby(events, key=lambda one: one.time):
        for one in together:
            if isinstance(one, Write):
                if one.resource == PODS:
                    state.killed.discard(f"pod/{one.key}")  # its kubelet has reported it
                missing.write(one)
                endpoints.write(one)
            elif state.follow(one):
                missing.recount()
        yield Sample(time, missing.now, endpoints.now)


def away(samples: list[Sample], until: float) -> Outage | None:
    """Return the first outage. It ends after STABLE_SECONDS without a shortfall, because new Pods can fail again."""
    ends = [*(sample.time for sample in samples[1:]), until]
    lacking = [(sample, end) for sample, end in zip(samples, ends, strict=True) if sample.lacks]
    if not lacking:
        return None
    since, back = lacking[0][0].time, lacking[0][1]
    worst = now = lacking[0][0].lacks
    for sample, end in lacking[1:]:
        if sample.time - back >= STABLE_SECONDS:
            break
        back, now = end, sample.lacks
        worst = max(worst, now, key=lambda lacks: sum(shortfall.wanted - shortfall.there for shortfall in lacks))
    is_back = back < until or not samples[-1].lacks
    return Outage(since, back if is_back else None, worst, () if is_back else now)


def strips(samples: list[Sample], until: float) -> tuple[ServiceAvailability, ...]:
    """Return the availability of every Service that ever had an endpoint."""
    found: dict[Key, list[Period]] = {}
    for sample, end in zip(samples, [*(sample.time for sample in samples[1:]), until], strict=True):
        for service, share in sample.shares.items():
            pieces = found.setdefault(service, [])
            if pieces and pieces[-1].share == share:
                pieces[-1] = pieces[-1]._replace(end=end)
            else:
                pieces.append(Period(sample.time, end, share))
    return tuple(
        ServiceAvailability(str(service), tuple(pieces))
        for service, pieces in sorted(found.items())
        if any(period.share.listed for period in pieces)
    )


def with_counts(availability: ServiceAvailability, counts: Iterable[RequestCount]) -> ServiceAvailability:
    """Replace the estimate with the counted requests, wherever there were some."""
    since, until = availability.pieces[0].start, availability.pieces[-1].end
    counted = periods((count for count in counts if int(since) <= count.second <= until), since, until)
    if not counted:
        return availability
    edges = [since, *(time for one in counted for time in (one.start, one.end)), until]
    estimated = [
        period._replace(start=max(start, period.start), end=min(end, period.end))
        for start, end in zip(edges[::2], edges[1::2], strict=True)
        for period in availability.pieces
        if max(start, period.start) < min(end, period.end)
    ]
    shares = (
        next(period.share for period in reversed(availability.pieces) if period.start <= one.start) for one in counted
    )
    measured = [Period(one.start, one.end, share, one) for one, share in zip(counted, shares, strict=True)]
    return ServiceAvailability(
        availability.service, tuple(sorted([*estimated, *measured], key=lambda period: period.start))
    )


def requests(records: Records) -> Requests:
    """Count the write requests. The journal has a delayed request twice: when it waits, and when it ends."""
    found = (one.event for one in records.entries if isinstance(one.event, RequestAnswered))
    writes = [event for event in found if event.waits is None and event.verb not in READING]
    waits = [one.waited for one in writes if one.waited]
    written = {one.revision for one in writes if one.revision}
    return Requests(
        answered=len(writes),
        failed=sum(one.code >= FAILED for one in writes),
        waited=len(waits),
        longest=max(waits, default=0.0),
        seen=min(1.0, len(written) / records.changes) if records.changes else float(bool(writes)),
    )


def healed_at(fault: Intervened, later: Iterable[Entry[Intervened]]) -> float | None:
    """Return the time at which a repair ended the last effect of a fault, or None if one is still active."""
    decoder = Decoder()
    active = {key_of(effect) for effect in decoder.effects(fault) if effect.is_active}
    for entry in later if active else ():
        ended = {key_of(effect) for effect in decoder.effects(entry.event) if not effect.is_active}
        if fault_verb(entry.event.verb).effect != BREAKS:
            active -= ended
        if not active:
            return entry.time
    return None
