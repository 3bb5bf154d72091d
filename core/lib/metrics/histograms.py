"""Histograms of durations. A bucket is the index of its upper bound, and the last one has no bound."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate

from core.lib.metrics.exposition import SUFFIX, Family, Labels, Sample

Observations = tuple[Labels, Sequence[float], float]
"""The labels of a series, the count in each bucket, and the sum of the seconds."""


def histogram(name: str, help: str, bounds: Sequence[float], series: Iterable[Observations]) -> Family:
    """Return the family with cumulative buckets."""
    return Family(name, help, _samples([*(f"{bound:g}" for bound in bounds), "+Inf"], series), "histogram")


def _samples(bounds: Sequence[str], series: Iterable[Observations]) -> Iterator[Sample]:
    for labels, counts, seconds in series:
        for bound, count in zip(bounds, accumulate(counts), strict=True):
            yield {**labels, SUFFIX: "_bucket", "le": bound}, count
        yield {**labels, SUFFIX: "_sum"}, seconds
        yield {**labels, SUFFIX: "_count"}, sum(counts)
