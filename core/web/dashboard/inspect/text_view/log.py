"""What happened, in one line of time: the journal's sentences and the cluster's own Events."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple
from zlib import crc32

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.sentences import SENTENCES, sentence
from core.lib.kube.events import happened_at
from core.web.dashboard.feed.story import reported
from core.web.dashboard.templatetags.formatting import clock
from core.web.dashboard.time_links import time_link

LINES_SHOWN = 40


class Line(NamedTuple):
    """A line of the event log. `at` is a fixed cluster time, for the sake of screen readers. `address` links to it."""

    at: str
    text: str
    address: str


def lines(view: ClusterView, lived: float) -> list[Line]:
    """The newest first. `lived`: the cluster's age in seconds."""
    rows = [(past.age, sentence(past.event)) for past in view.journal(*SENTENCES, most=LINES_SHOWN)]
    rows += [(view.now - happened_at(event), sentence(reported(event))) for event in view.objects.all("events")]
    rows.sort(key=lambda row: row[0])
    return [Line(clock(lived - ago), text, time_link(lived - ago, 0)) for ago, text in rows[:LINES_SHOWN]]


def with_ids(shown: Sequence[Line]) -> list[tuple[str, Line]]:
    """Give each line an element ID. Without it, htmx would rewrite every line, and a screen reader would read them all."""
    return list(zip(_ids(shown), shown, strict=True))


def _ids(shown: Sequence[Line]) -> Iterator[str]:
    equal: Counter[int] = Counter()
    for line in shown:
        checksum = crc32(f"{line.at} {line.text}".encode())
        equal[checksum] += 1
        yield f"log-{checksum:x}-{equal[checksum]}"


def age(view: ClusterView) -> float:
    """Seconds since the cluster's life began."""
    return view.now - view.cluster.started
