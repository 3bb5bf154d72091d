"""The number and the durations of the API server's requests, from the counts of `core.kubernetes.apiserver.counting`."""

from collections import Counter, defaultdict
from collections.abc import Iterator

from core.kubernetes.apiserver.counting import BOUNDS, MILLISECONDS, Series
from core.kubernetes.apiserver.server import ApiServer
from core.lib.metrics.exposition import Family
from core.lib.metrics.histograms import Observations, histogram

LabelPairs = tuple[tuple[str, str], ...]
STREAMS = ("WATCH", "CONNECT")  # these are counted when they open, so their duration is unknown


def request_families(server: ApiServer) -> Iterator[Family]:
    """Build the Prometheus metrics for the number and the duration of requests.

    A request for a custom resource may or may not name its version, so two counts can belong to one series.
    """
    totals: Counter[LabelPairs] = Counter()
    durations: dict[LabelPairs, Counter[int]] = defaultdict(Counter)
    for series, number in server.counts.totals().items():
        labels = _labels(server, series)
        code, *bucket = series[6:]
        if not bucket:
            totals[*labels, ("code", str(code))] += number
        if series[0] not in STREAMS and bucket != [0]:
            durations[labels][bucket[0] if bucket else 0] += number
    samples = [(dict(labels), number) for labels, number in sorted(totals.items())]
    observed = (_observations(labels, durations[labels]) for labels in sorted(durations))
    yield histogram("apiserver_request_duration_seconds", "The time until the response.", BOUNDS, observed)
    yield Family("apiserver_request_total", "The requests that were answered.", samples, "counter")


def _observations(labels: LabelPairs, counts: Counter[int]) -> Observations:
    """Return the labels, bucket counts and sum of one duration histogram. `counts[0]` is the total of all buckets."""
    slower = [counts[bucket] for bucket in range(1, len(BOUNDS) + 1)]
    return dict(labels), [counts[0] - sum(slower), *slower], counts[MILLISECONDS] / 1000


def _labels(server: ApiServer, series: Series) -> LabelPairs:
    verb, resource, version, subresource, scope, is_dry_run = series[:6]
    row = server.cache.registry.find(resource, version)
    plural, _, group = (row.title if row else resource).partition(".")
    labels = {
        "group": group,
        "resource": plural,
        "subresource": subresource,
        "version": row.version if row else version,
        "verb": verb,
        "scope": scope,
        "dry_run": "All" if is_dry_run else "",
        "component": "apiserver",
    }
    return tuple(labels.items())
