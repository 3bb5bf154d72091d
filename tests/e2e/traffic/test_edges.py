"""The journal counts who calls whom, and the feed and the text view show it."""

import json

import pytest

from core.analysis.readmodel.secrecy import EXPLANATIONS, redacted
from core.journal.events import EdgeCount, RequestsCounted
from core.journal.reading import Entry
from core.journal.traffic import by_service, counted_between, edges_in, edges_of, totals_of
from core.linux.network.objects import ListedObjects
from core.models import Cluster, LabRun
from core.simulator.engine.nodes.pod_groups import PodGroups
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.reading import read_batch
from core.web.dashboard.feed.replay import replay
from core.web.dashboard.feed.snapshot import snapshot, snapshot_then
from tests.support.builders import make_pod, make_service
from tests.support.traffic.clusters import LONG_NAME, blocked_database
from tests.support.web.dashboard.recorded_site import in_virtual_time, responses_of

pytestmark = pytest.mark.django_db


def test_edges_name_the_ingress_and_the_policy_and_agree_with_the_counts() -> None:
    world = blocked_database()
    entries = counted_between(world.cluster.pk, 0, world.now)
    edges = {edge.target: edge for edge in edges_in(entries)}
    web, db = edges["Service/default/web"], edges["Service/default/db"]
    assert (web.source, web.via, web.failed) == (f"Pod/default/{LONG_NAME}", "Ingress/default/site", 0)
    assert (db.source, db.policy, db.failed) == ("Service/default/api", "default/deny-all", db.requests)
    counts = by_service(count for entry in entries for count in entry.counts)
    assert web[3:6] == pytest.approx(totals_of(counts["default/web"]), abs=0.02)


@pytest.mark.parametrize("is_drill", [False, True])
def test_only_a_drill_hides_the_policy(is_drill: bool) -> None:
    world = blocked_database()
    server, before = world.host.server, Cluster.read(world.cluster.pk)
    world.run(6)
    if is_drill:
        LabRun.objects.create(cluster=world.cluster, fog={EXPLANATIONS: "hidden"})
    with in_virtual_time(world):
        messages = [
            [snapshot(server)],
            [snapshot_then(server, world.now - 1)],
            [read_batch(server, Position(before.revision, before.journal_seq))],
            replay(server, world.now - 5, 10)["batches"],
        ]
    for text in (json.dumps([each.get("traffic") for each in found]) for found in messages):
        assert ("Service/default/db" in text, "deny-all" in text) == (True, not is_drill)
    page = responses_of(world, "text/")["/clusters/demo/text/"].decode()
    assert "Ingress default/site →" in page
    assert ("blocked by NetworkPolicy default/deny-all" in page) != is_drill
    assert ('<td class="n">?</td>' in page) == is_drill


def test_only_a_drill_hides_which_requests_are_retries() -> None:
    edge = EdgeCount("", "", "Service/a/web", requests=4, failed=4, millis=400, retries=3)
    entry = Entry(1, 1.0, RequestsCounted(0, 1, (), (), (edge,)))
    assert redacted(entry, ()) == entry
    assert redacted(entry, (EXPLANATIONS,)).event.edges == (edge._replace(retries=0),)


def test_an_entry_that_was_stored_without_edges_gets_them_from_its_paths() -> None:
    paths = [["a/client", "a/web", "a/web-1", "success", 3], ["a/client", "a/web", "a/web-2", "timeout", 1]]
    counts = [[1, "a/web", "success", 4, 3], [1, "a/web", "timeout", 1000, 1]]
    entry = RequestsCounted.from_wire({"start": 1, "end": 2, "counts": counts, "paths": paths})
    assert edges_of(entry) == (("Pod/a/client", "", "Service/a/web", 4, 1, 253, 0, "", 0),)


def test_a_pod_stands_for_the_one_of_its_services_that_gets_requests() -> None:
    services = [make_service(name).selects(app="web").obj() for name in ("headless", "web")]
    objects = {"pods": [make_pod("web-0").label("app", "web").obj()], "services": services}
    groups = PodGroups(ListedObjects(objects.__getitem__))
    groups.note_call("default/web")
    assert groups.group_of("default/web-0", 0) == "Service/default/web"
