"""The Service's panel, the text view, the feed and the impact report show the same counted requests."""

import pytest
from django.test import Client

from core.analysis.incidents.impact.queries import impact_of
from core.analysis.incidents.impact.serialization import report_of
from core.analysis.incidents.impact.summary import answered, how_answered
from core.analysis.readmodel.cluster_view import ClusterView
from core.linux.kernel.interfaces import Exchange
from core.models import Cluster, JournalEntry
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.faults import act
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.reading import read_batch
from core.web.dashboard.feed.snapshot import snapshot_then
from core.web.dashboard.feed.timeline import timeline
from core.web.dashboard.inspect.fault.panel import fault
from core.web.dashboard.inspect.service.panel import service
from core.web.dashboard.inspect.traffic import period_text
from tests.support.web.dashboard.demo import moment_of, working_world
from tests.support.world import World

pytestmark = pytest.mark.django_db


def request(world: World, outcomes: str) -> Cluster:
    """Count one request every five seconds: `+` succeeds in 2 ms, and `x` times out after a second."""
    for sign in outcomes:
        world.run(5)
        result = ("answered", 200, 0.002) if sign == "+" else ("timeout", 0, 1.0)
        world.host.requests.count(Exchange(world.now, "default/client", "default/web-1", "default/web", *result, 1))
    world.run()
    cluster = world.cluster = Cluster.read(world.cluster.pk)
    cluster.anchor(cluster.clock_anchor, now=world.now)
    cluster.save(update_fields=["clock_base", "clock_anchor"])
    return cluster


def test_the_panel_and_the_text_view_show_the_last_minute(client: Client) -> None:
    world = working_world(has_users=False)
    assert service(moment_of(world), "default/web").rows["counted"] is None
    cluster = request(world, "+x+x")
    counted = service(moment_of(world), "default/web").rows["counted"]
    assert counted.total == ("default/web", 4, 2, "50 %", "501 ms")
    assert [(row.name, row.requests, row.latency) for row in counted.outcomes] == [
        ("succeeded", 2, "2.0 ms"),
        ("timed out", 2, "1.0 s"),
    ]
    assert counted.strip.description.startswith("1 request succeeded in ")
    assert "2 of 3 requests failed in " in counted.strip.description
    past = service(ClusterView.at(cluster, world.now - 12), "default/web").rows["counted"]
    assert past.total[1:4] == (1, 0, "100 %")
    text = client.get("/clusters/demo/text/").content.decode()
    assert all(words in text for words in ("Requests in the last minute", "50 %", "default/client", "timed out"))


@pytest.mark.soak
def test_a_single_failure_is_described_in_the_singular() -> None:
    assert period_text(0, 1, 1, 1)[1].startswith("1 of 1 request failed in ")


def test_the_feed_carries_counts_beside_the_event_log() -> None:
    world = working_world(has_users=False)
    seq = Cluster.read(world.cluster.pk).journal_seq
    cluster, server = request(world, "+x"), server_of(world.cluster.pk)
    batch = read_batch(server, Position(cluster.revision, seq))
    assert [entry["paths"][0][3] for entry in batch["traffic"]] == ["success", "timeout"]
    assert "traffic" not in {entry["k"] for entry in batch["journal"]}
    assert [row[1:] for row in timeline(cluster)["traffic"]["default/web"]] == [[1, 0, 2], [1, 1, 1000]]
    assert timeline(cluster)["traffic_details"] == {"default/web": [[0], [0]]}
    assert {len(edge) for entry in batch["traffic"] for edge in entry["edges"]} == {8}
    assert [entry["paths"][0][3] for entry in snapshot_then(server, world.now - 2)["traffic"]] == ["success"]


@pytest.mark.soak
def test_the_impact_report_says_whether_it_counted_or_estimated() -> None:
    world = working_world(has_users=False)
    act(world.cluster, "kill", "node/worker-1", by="test", now=world.clock.now)
    seq = JournalEntry.objects.get(kind="fault").seq
    world.run(1)
    estimate = report_of(impact_of(Cluster.read(world.cluster.pk), seq, world.now))
    assert answered(estimate).endswith("(estimated from its endpoints)")
    bill = report_of(impact_of(request(world, "x+x++++++++++++"), seq, world.now))
    assert (answered(bill), how_answered(bill)) == ("2 of 3 requests to default/web in 17 s (counted)", "some")
    panel = fault(moment_of(world), str(seq))
    assert [source for _, source in panel.rows["strips"]] == ["counted"]
    assert "the report counts them" in panel.rows["remarks"][-1]
