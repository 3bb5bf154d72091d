"""The bill: everything that a fault cost, from one playing of what happened since."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from heapq import merge
from itertools import groupby
from typing import Any, NamedTuple

from core.cost.counted import Counted, periods
from core.cost.missing import Lack, Missing
from core.cost.moving import Move, moves
from core.cost.noticing import Sign, noticed
from core.cost.reach import Reach, Share
from core.cost.span import PODS, Span, Write
from core.cost.standing import ClusterState
from core.journal.effects import Decoder, key_of
from core.journal.events import Intervened, RequestAnswered, RequestCount
from core.journal.fault_verbs import BREAKS, FAULT_VERBS, HEALS
from core.journal.reading import Entry
from core.journal.traffic import by_service
from core.kube.objects import Key
from core.kube.requests import READING

FAILED = 500  # the first HTTP status that says that the server could not
CALM = 30.0  # virtual seconds without anything missing after which all is back


class Away(NamedTuple):
    """Something that was wanted was missing `since` then, and not any more from `back` on; None: still. `worst` is what was
    missing when most was."""

    since: float
    back: float | None
    worst: tuple[Lack, ...]
    now: tuple[Lack, ...]


class Piece(NamedTuple):
    """From `start` to `end` a Service had these endpoints. With `counted` requests, `share` is that at the start."""

    start: float
    end: float
    share: Share
    counted: Counted | None = None

    @property
    def failing(self) -> float:
        """The part of all connections that failed: counted if there were any, and otherwise estimated."""
        return self.counted.failed / self.counted.requests if self.counted else self.share.failing


class Strip(NamedTuple):
    """How one Service answered all the time."""

    service: str
    pieces: tuple[Piece, ...]

    @property
    def failing(self) -> float:
        """Seconds for which it did not answer, where a moment in which a quarter of all connections fails counts a
        quarter."""
        return sum((piece.end - piece.start) * piece.failing for piece in self.pieces)


class Requests(NamedTuple):
    """Those to the API server that were to change something: how many were answered, failed because the server could not, or
    waited, and for how many seconds at most. They are journaled while somebody watches, so `seen` says which part of all
    changes is among them."""

    answered: int
    failed: int
    waited: int
    longest: float
    seen: float


@dataclass(frozen=True, slots=True)
class Cost:
    """
    until      virtual seconds up to which it is reckoned
    healed     when what was done was undone, if it was
    noticed    who noticed first, and how
    away       what was wanted and missing; None: nothing ever was
    changes    writes that etcd acknowledged since; `lost` are those of them that it has no more
    others     what else was broken meanwhile: what follows from which is not told apart
    """

    fault: Entry[Intervened]
    until: float
    healed: float | None
    noticed: Sign | None
    away: Away | None
    moves: tuple[Move, ...]
    strips: tuple[Strip, ...]
    requests: Requests
    changes: int
    lost: tuple[int, ...]
    others: tuple[Entry[Intervened], ...]


def reckon(span: Span) -> Cost:
    """All of it."""
    course, counts = list(play(span)), by_service(span.counts)
    later = [one for one in span.entries if isinstance(one.event, Intervened) and one.seq > span.fault.seq]
    return Cost(
        fault=span.fault,
        until=span.until,
        healed=healed_at(span.fault.event, later),
        noticed=noticed(span),
        away=away(course, span.until),
        moves=moves(span),
        strips=tuple(with_counts(strip, counts.get(strip.service, ())) for strip in strips(course, span.until)),
        requests=requests(span),
        changes=span.changes,
        lost=span.lost,
        others=tuple(one for one in later if FAULT_VERBS[one.event.verb].effect != HEALS),
    )


class Scene(NamedTuple):
    """What was missing from `time` on, and how far each Service answered."""

    time: float
    lacks: tuple[Lack, ...]
    shares: dict[Key, Share]


def play(span: Span) -> Iterator[Scene]:
    """The cluster after each moment at which something happened; the first is that of the fault."""
    standing = ClusterState(span)
    missing, reach = Missing(span, standing), Reach(span, standing)
    happened: Iterator[Entry[Any] | Write] = merge(span.entries, span.writes, key=lambda one: one.time)
    for time, together in groupby(happened, key=lambda one: one.time):
        for one in together:
            if isinstance(one, Write):
                if one.resource == PODS:
                    standing.killed.discard(f"pod/{one.key}")  # its kubelet has seen to it
                missing.write(one)
                reach.write(one)
            elif standing.follow(one):
                missing.recount()
        yield Scene(time, missing.now, reach.now)


def away(course: list[Scene], until: float) -> Away | None:
    """From the first moment at which something was missing until nothing is for a while: pods that start look ready and are
    not again, and what is missing much later has other reasons."""
    ends = [*(scene.time for scene in course[1:]), until]
    lacking = [(scene, end) for scene, end in zip(course, ends, strict=True) if scene.lacks]
    if not lacking:
        return None
    since, back = lacking[0][0].time, lacking[0][1]
    worst = now = lacking[0][0].lacks
    for scene, end in lacking[1:]:
        if scene.time - back >= CALM:
            break
        back, now = end, scene.lacks
        worst = max(worst, now, key=lambda lacks: sum(lack.wanted - lack.there for lack in lacks))
    is_back = back < until or not course[-1].lacks
    return Away(since, back if is_back else None, worst, () if is_back else now)


def strips(course: list[Scene], until: float) -> tuple[Strip, ...]:
    """Every Service that ever had an endpoint."""
    found: dict[Key, list[Piece]] = {}
    for scene, end in zip(course, [*(scene.time for scene in course[1:]), until], strict=True):
        for service, share in scene.shares.items():
            pieces = found.setdefault(service, [])
            if pieces and pieces[-1].share == share:
                pieces[-1] = pieces[-1]._replace(end=end)
            else:
                pieces.append(Piece(scene.time, end, share))
    return tuple(
        Strip(str(service), tuple(pieces))
        for service, pieces in sorted(found.items())
        if any(piece.share.listed for piece in pieces)
    )


def with_counts(strip: Strip, counts: Iterable[RequestCount]) -> Strip:
    """Replace the estimate with the counted requests, wherever there were some."""
    since, until = strip.pieces[0].start, strip.pieces[-1].end
    counted = periods((count for count in counts if int(since) <= count.second <= until), since, until)
    if not counted:
        return strip
    edges = [since, *(time for one in counted for time in (one.start, one.end)), until]
    estimated = [
        piece._replace(start=max(start, piece.start), end=min(end, piece.end))
        for start, end in zip(edges[::2], edges[1::2], strict=True)
        for piece in strip.pieces
        if max(start, piece.start) < min(end, piece.end)
    ]
    shares = (next(piece.share for piece in reversed(strip.pieces) if piece.start <= one.start) for one in counted)
    measured = [Piece(one.start, one.end, share, one) for one, share in zip(counted, shares, strict=True)]
    return Strip(strip.service, tuple(sorted([*estimated, *measured], key=lambda piece: piece.start)))


def requests(span: Span) -> Requests:
    """A request that waits is told twice: when it begins to, and when it is answered."""
    found = (one.event for one in span.entries if isinstance(one.event, RequestAnswered))
    told = [event for event in found if event.waits is None and event.verb not in READING]
    waits = [one.waited for one in told if one.waited]
    written = {one.revision for one in told if one.revision}
    return Requests(
        answered=len(told),
        failed=sum(one.code >= FAILED for one in told),
        waited=len(waits),
        longest=max(waits, default=0.0),
        seen=min(1.0, len(written) / span.changes) if span.changes else float(bool(told)),
    )


def healed_at(fault: Intervened, later: Iterable[Entry[Intervened]]) -> float | None:
    """Return the time at which a repair ended the last effect of a fault, or None if one is still active."""
    decoder = Decoder()
    active = {key_of(effect) for effect in decoder.effects(fault) if effect.is_active}
    for entry in later if active else ():
        ended = {key_of(effect) for effect in decoder.effects(entry.event) if not effect.is_active}
        if FAULT_VERBS[entry.event.verb].effect != BREAKS:
            active -= ended
        if not active:
            return entry.time
    return None
