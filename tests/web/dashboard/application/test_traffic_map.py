"""Zoomed out, the Application view shows who calls whom."""

from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.journal.events import EdgeCount, RequestsCounted
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.traffic_map import CARDS_MAX, traffic_map
from tests.support.builders import make_service
from tests.support.linux.kernel.load.shop import shop
from tests.support.traffic import failures
from tests.support.traffic.clusters import blocked_database, view_of

pytestmark = pytest.mark.django_db


def call(source: str, target: str, failed: int = 0) -> EdgeCount:
    return EdgeCount(source and f"Service/default/{source}", "", f"Service/default/{target}", 10, failed, 5.0)


def with_calls(view: ClusterView, *calls: EdgeCount, ended: tuple[EdgeCount, ...] = ()) -> ClusterView:
    """Return a view in which the calls have repeated each second, and those in `ended` until 15 seconds ago."""
    entries = [
        RequestsCounted(view.now - age - 1, view.now - age, (), (), calls + ended * (age >= 15))
        for age in reversed(range(20))
    ]
    return replace(view, traffic=lambda since: entries)


def test_a_request_through_an_ingress_has_two_lines_and_a_drill_hides_its_cause() -> None:
    blocked = call("", "web", 10)._replace(via="Ingress/default/site", policy="default/deny", retries=5)
    view = with_calls(view_of(blocked_database()), blocked)
    lines = {edge.source: edge.label.splitlines() for edge in traffic_map(view).edges}
    assert lines["users"] == ["10/s", "5.0 ms", "100 % fail", "50 % retries"]
    assert lines["Ingress/default/site"][2:] == ["100 % fail", "dropped by deny"]
    document = traffic_map(replace(view, hidden={EXPLANATIONS: "hidden"}))
    assert "deny" not in repr(document)
    drill = repr([document.edges, [card for card in document.cards if card.kind != "Pod"]])
    assert "100 % fail" in drill
    assert not [text for text in ("deny", "retries", "ready", "pod/") if text in drill]


def test_a_call_that_has_ended_keeps_its_line_and_loses_its_rate() -> None:
    view = with_calls(view_of(blocked_database()), call("", "web"), ended=(call("web", "db", 10),))
    assert [(edge.label, edge.state) for edge in traffic_map(view).edges][1] == ("idle", "unknown")
    assert {edge.label for edge in traffic_map(replace(view, now=view.now + 15)).edges} == {"idle", "0/s\n5.0 ms"}


def test_of_200_services_the_failing_one_is_drawn_and_any_other_can_be_the_focus() -> None:
    view = with_calls(view_of(blocked_database()), *(call(f"s{n}", f"s{n + 1}", n == 98) for n in range(200)))
    document = traffic_map(view)
    assert len(document.cards) == CARDS_MAX
    assert document.notes == [f"{201 + 4 - CARDS_MAX} more cards are not shown."]  # with the four Pods
    assert [card.name for card in document.cards if card.tone in ("bad", "wait")] == ["s99"]
    assert {"s69", "s70", "s71"} <= {card.name for card in traffic_map(view, ["service/default/s70"]).cards}


def test_a_second_service_of_the_same_pods_leads_to_their_calls() -> None:
    world = blocked_database()
    world.create("services", make_service("external").selects(app="web").port(80).obj())
    world.run(1)
    view = with_calls(view_of(world), call("", "external"), call("api", "web"), call("web", "db"), call("db", "db"))
    document = traffic_map(view, ["service/default/external"])
    assert sorted(card.name for card in document.cards) == ["Users", "api", "db", "web"]
    assert [edge.target for edge in document.edges if edge.source == "users"] == ["Service/default/external"]


def test_a_service_without_pods_says_so() -> None:
    world = shop()
    failures.no_endpoints(world)
    assert any((card.status, card.tone) == ("no endpoints", "bad") for card in traffic_map(view_of(world)).cards)


def test_an_overloaded_service_shows_its_queue_unless_an_exercise_hides_the_cause() -> None:
    world = shop()
    assert "queue" not in repr(traffic_map(view_of(world)))
    failures.throttling(world)
    view = view_of(world)
    queues = [row.mark for card in document_of(view, Query()).cards for row in card.rows if row.id == "queue"]
    for document in (document_of(view, Query()), traffic_map(view)):
        filled = [row.filled for card in document.cards for row in card.rows if row.id == "queue"]
        assert filled == [each.total / each.limit for each in queues]
    assert queues[0].segments[0].value > 0
    marks = [mark for card in traffic_map(view).cards for mark in card.marks]
    assert {mark.label for mark in marks} == {"Queue"}
    assert [replace(mark, label="", text="") for mark in marks] == queues
    assert "queue" not in repr(traffic_map(replace(view, hidden={CAUSES: "hidden"})))


@pytest.mark.parametrize(("refused", "figures"), [(5, ["10/s", "5.0 ms"]), (6, ["10/s"])])
def test_calls_that_are_mostly_refused_show_no_latency(refused: int, figures: list[str]) -> None:
    view = with_calls(view_of(blocked_database()), call("", "web", 10)._replace(refused=refused))
    document = traffic_map(view)
    assert document.edges[0].label.splitlines() == [*figures, "100 % fail"]
    assert [card.figures[0] for card in document.cards if card.figures] == [" · ".join(figures)]


def test_a_card_has_the_id_of_its_group_with_and_without_calls() -> None:
    view = view_of(blocked_database())
    groups = {end for edge in view.recent_traffic.edges for end in (edge.source, edge.target)}
    assert len(groups) == 4
    for each in (view, with_calls(view)):
        assert {card.id for card in traffic_map(each).cards} >= groups
