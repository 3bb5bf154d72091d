"""Example requests, from finished connections to the bars of the waterfall."""

from types import SimpleNamespace

import pytest

from core.analysis.readmodel.cluster_view import ClusterView, Past
from core.journal.events import RequestSampled, RequestsCounted
from core.kubernetes.client import Agenda
from core.linux.kernel.interfaces import Exchange
from core.simulator.engine.nodes.request_counts import RequestCounts
from core.simulator.engine.nodes.request_examples import RequestExamples
from core.web.dashboard.inspect.waterfall import example_links, waterfall
from tests.support.web.dashboard.scene import NOW, scene

pytestmark = pytest.mark.quick


def request(seconds, status=200, spans=(("cpu", 0, 1000, {}),), time=NOW, weight=1):
    return Exchange(time, "", "default/web-0", "default/web", "answered", status, seconds, weight, spans=spans)


def call(start, duration, outcome, attempt=0, spans=()):
    detail = {"target": "GET /", "service": "default/db", "pod": "default/db-0", "status": 0}
    return ["call", start, duration, detail | {"outcome": outcome, "attempt": attempt, "spans": spans}]


def view_after(*transactions: list[Exchange]) -> ClusterView:
    events, counts = [], RequestCounts(Agenda(0.0), lambda: 1.0)
    for exchanges in transactions:
        for exchange in exchanges:
            counts.count(exchange)
        counts.save(SimpleNamespace(record=events.append), exchanges[-1].time)
    return scene(journal=[Past(1, 0.0, event) for event in reversed(events)])


def test_each_link_opens_its_own_request():
    view = view_after([request(0.02), request(0.5, weight=0), request(0.04, 500), request(9, spans=())])
    links = example_links(view, "default/web")
    assert [link[1:3] for link in links] == [
        ("Typical request", "20 ms"),
        ("Slowest request", "500 ms"),
        ("Failed request", "40 ms"),
    ]
    assert [waterfall(view, link.subject.removeprefix("waterfall/")).rows["bars"][0].duration for link in links] == [
        "20 ms",
        "500 ms",
        "40 ms",
    ]
    assert view.journal(RequestsCounted, most=1)[0].event.edges[0].requests == 3


def test_a_minute_of_requests_leaves_four_examples():
    view = view_after(*([request(0.02, time=second)] * 10 for second in range(60)))
    assert len(view.journal(RequestSampled, most=99)) == 4


def test_examples_become_frequent_again_as_soon_as_the_clock_slows_down():
    events, examples = [], RequestExamples()
    for time, speed in ((0, 60), (20, 60), (21, 1)):
        examples.offer(request(0.5, time=time), "success")
        examples.save(SimpleNamespace(record=events.append), time, speed)
    assert [event.ended for event in events] == [0, 21_000]


def test_the_spans_of_a_retry_start_where_the_retry_starts():
    served = [["queue", 0, 400_000, {}], ["delay", 400_000, 94_000, {}]]
    spans = [call(0, 500_000, "timeout"), call(500_000, 494_000, "answered", 1, served)]
    panel = waterfall(view_after([request(0.994, spans=spans)]), "default/web")
    assert [(len(bar.indent), bar.name, bar.result, bar.x, bar.width) for bar in panel.rows["bars"]] == [
        (0, "web", "", 0, 994),
        (1, "db GET /", "timed out", 0, 500),
        (1, "db GET /, retry 1", "", 500, 494),
        (2, "waiting in the queue", "", 500, 400),
        (2, "other work, such as I/O", "", 900, 94),
    ]
    assert panel.why.text == (
        "Where did the time go? The request took 994 ms. "
        "The largest part is 500 ms at db: on the network, or without a response."
    )


@pytest.mark.parametrize(
    "subject", ["", "default/other", "default/web/x/y", f"default/web/{'9' * 5000}/typical"], ids=len
)
def test_an_unknown_request(subject):
    assert waterfall(view_after([request(0.02)]), subject).why.text.startswith("No such request is recorded.")
