"""The counted requests of the last minutes, for the panel of a Service and for the text view."""

from collections import Counter
from typing import NamedTuple

from core.analysis.incidents.impact.request_periods import periods
from core.analysis.incidents.impact.summary import percent
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.journal.events import Outcome, RequestCount
from core.journal.traffic import Totals, by_service, counts_in, edges_in, totals_of
from core.journal.traffic_text import OUTCOMES, latency_text
from core.lib.language import tr, trn
from core.lib.language.durations import duration
from core.web.dashboard.inspect.widgets.strips import Piece, Strip, strip

RECENT = 60.0  # virtual seconds that the figures cover
HISTORY = 600.0  # virtual seconds that the strip covers
PATHS_SHOWN, CONNECTIONS_SHOWN = 20, 400


class Figures(NamedTuple):
    """The requests of a Service, or those with one outcome, formatted for a table. `name` identifies them."""

    name: str
    requests: int
    failed: int
    success: str
    latency: str


class Path(NamedTuple):
    """Requests from one client to one Pod with one outcome. A name is empty if there was no such object."""

    client: str
    service: str
    pod: str
    outcome: str
    is_failure: bool
    requests: int


class Connection(NamedTuple):
    """An edge of the traffic map, formatted for a table."""

    source: str
    via: str
    target: str
    figures: Figures
    retries: int | None
    policy: str


class ServiceRequests(NamedTuple):
    """The figures of the last minute, in total and by outcome, and the periods of failures before."""

    total: Figures
    outcomes: list[Figures]
    strip: Strip
    seconds: float


def of_service(view: ClusterView, service: str) -> ServiceRequests | None:
    """Return what was counted for a Service, or None if it got no request lately."""
    since = max(view.now - HISTORY, view.cluster.started)
    counts = [count for count in counts_in(view.traffic(since), since, view.now) if count.service == service]
    if not counts:
        return None
    recent = [count for count in counts if count.second >= int(view.now - RECENT)]
    outcomes = (_figures(tr(word), [one for one in recent if one.outcome == key]) for key, word in OUTCOMES.items())
    pieces = (Piece(one.start, one.end, *period_text(*one)) for one in periods(counts, since, view.now))
    rows = [row for row in outcomes if row.requests]
    history = strip(service, pieces, since, view.now)
    return ServiceRequests(_figures(service, recent), rows, history, view.now - since)


def of_cluster(view: ClusterView) -> tuple[list[Figures], list[Path]]:
    """Return the figures of each Service in the last minute, and the paths with failures or the most requests."""
    since = view.now - RECENT
    entries = view.traffic(since)
    paths: Counter[tuple[str, str, str, str]] = Counter()
    for entry in entries:
        for path in entry.paths:
            paths[path.client, path.service, path.pod, path.outcome] += path.requests
    shown = sorted(paths, key=lambda key: (key[3] == Outcome.SUCCESS, -paths[key], key))[:PATHS_SHOWN]
    return (
        [_figures(service, counts) for service, counts in by_service(counts_in(entries, since, view.now)).items()],
        [Path(*key[:3], tr(OUTCOMES.get(key[3], "")), key[3] != Outcome.SUCCESS, paths[key]) for key in sorted(shown)],
    )


def connections(view: ClusterView) -> list[Connection]:
    """Return the edges of the traffic map, added up over the last minute."""
    return [
        Connection(
            edge.source.replace("/", " ", 1),
            edge.via.replace("/", " ", 1),
            edge.target.replace("/", " ", 1),
            _formatted("", Totals(edge.requests, edge.failed, edge.millis)),
            None if EXPLANATIONS in view.hidden else edge.retries,
            "" if EXPLANATIONS in view.hidden else edge.policy.replace(",", ", "),
        )
        for edge in sorted(edges_in(view.traffic(view.now - RECENT))[:CONNECTIONS_SHOWN])
    ]


def period_text(start: float, end: float, requests: int, failed: int) -> tuple[str, str]:
    """Return the tone and the description of a period with counted requests."""
    span = duration(end - start)
    if not failed:
        text = trn("{count} request succeeded in {span}", "{count} requests succeeded in {span}", requests, span=span)
        return "ok", text
    text = trn(
        "{failed} of {count} request failed in {span}",
        "{failed} of {count} requests failed in {span}",
        requests,
        failed=failed,
        span=span,
    )
    return "bad" if failed == requests else "wait", text


def _figures(name: str, counts: list[RequestCount]) -> Figures:
    return _formatted(name, totals_of(counts))


def _formatted(name: str, totals: Totals) -> Figures:
    if not totals.requests:
        return Figures(name, 0, 0, "–", "–")
    return Figures(name, totals.requests, totals.failed, _success(totals), latency_text(totals.millis))


def _success(totals: Totals) -> str:
    """Round down, so that only a Service without a failure shows 100 %."""
    return percent((totals.requests - totals.failed) * 100 // totals.requests / 100)
