"""The document has the recent requests, and can follow one of them."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.journal.events.traffic import EdgeCount
from core.models import LabRun
from core.simulator.faults.verbs import act
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.model import Card, Document
from core.web.dashboard.application.request_path import request_document
from core.web.dashboard.application.traffic import call_problems, flows_of
from core.web.dashboard.feed.batches import Batch
from core.web.dashboard.feed.reading import read_batch, status_at
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.traffic.failed_calls import CONFIGURED_HOST, SECRET_HOST, failing_clients
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World

pytestmark = pytest.mark.django_db


def lines_of(document: Document, state: str) -> list[tuple[str, str, str]]:
    """Return the source, the value of its row, and the target of each edge in a state. All their rows must exist."""
    names = {card.id: card.name for card in document.cards}
    values = {(card.id, row.id): row.value for card in document.cards for row in card.rows}
    values |= {(card.id, ""): "" for card in document.cards}
    assert len(names) == len(document.cards)
    assert all((edge.target, edge.target_row) in values for edge in document.edges)
    edges = (edge for edge in document.edges if edge.state == state)
    return [(names[edge.source], values[edge.source, edge.source_row], names[edge.target]) for edge in edges]


def card_of(document: Document, subject: str) -> Card:
    return next(card for card in document.cards if subject in card.subjects)


def test_callers_are_joined_to_their_targets_or_to_what_refuses_them() -> None:
    document = document_of(view_of(failing_clients()), Query())
    assert ("good", "", "web") in lines_of(document, "met")
    assert set(lines_of(document, "broken")) >= {
        ("Users", "shop.example/api", "site"),
        ("typo", "wbe", "DNS"),
        ("dropped", "80", "deny-all"),
        ("refused", "", "closed"),
        ("kubectl", "list pods", "API server"),
    }
    web = card_of(document, "service/default/web")
    assert (web.rows[-1].value, web.request) == ("21/s", "pod/default/good,service/default/web,,1")
    counts = next(card for card in document.cards if card.count == 3).rows[-1].value.split(" · ")
    assert list(map(int, counts)) == pytest.approx([70] * 3, abs=15)
    assert "traffic" not in [row.id for row in card_of(document, "pod/default/db").rows]
    assert not document.is_changing
    assert SECRET_HOST not in repr(document)


def test_exercises_and_recordings_get_no_causes() -> None:
    view = view_of(failing_clients())
    lab = document_of(replace(view, hidden={CAUSES: "hidden"}), Query())
    assert ("Users", "shop.example/api", "site") in lines_of(lab, "broken")
    drill = document_of(replace(view, hidden={EXPLANATIONS: "hidden"}), Query())
    assert "dropped by" not in repr(drill)
    for document in (lab, drill, document_of(view, Query(is_recording=True))):
        assert not [text for text in ("wbe", "list pods", CONFIGURED_HOST) if text in repr(document)]


def test_a_request_takes_one_of_the_rules_and_the_next_can_take_another() -> None:
    view, request, picked = view_of(failing_clients()), "pod/default/good,service/default/web,,1", set()
    for _ in range(6):
        document = document_of(view, Query([f"packet/{request}"]))
        lookup, _, (_, endpoint, pod) = lines_of(document, "active")
        assert lookup == ("good", "web.default", "web.default")
        assert endpoint == view.find("pods", "default", pod)["status"]["podIP"] + ":80"
        assert len(lines_of(document, "met")) == 2
        picked.add(pod)
        request = document.cards[0].request
    assert len(picked) > 1


def test_a_request_to_a_service_without_callers_starts_in_its_namespace() -> None:
    world = failing_clients()
    kubectl(world, "create namespace other")
    world.run(2)
    kubectl(world, "run backend -n other --image=nginx:1.27 --port=80 --expose")
    kubectl(world, "run frontend -n other --image=nginx:1.27")
    world.run(15)
    service = card_of(document_of(view_of(world), Query()), "service/other/backend")
    assert service.request == "pod/other/frontend,service/other/backend,,1"


def test_a_request_ends_where_it_fails() -> None:
    world = failing_clients()
    kubectl(world, "create service clusterip empty --tcp=80")
    world.run(3)
    view = view_of(world)
    for request, end in {
        "pod/default/good,service/default/db": "deny-all",
        "pod/default/good,pod/default/db": "deny-all",
        "pod/default/isolated,service/default/web": "no-egress",
        "pod/default/good,service/default/closed": "web-",
        "pod/default/good,service/default/web,81": "web",
        "node/worker-1,service/default/empty": "empty",
        "pod/default/good,localhost": "default/good",
    }.items():
        ((_, _, target),) = lines_of(request_document(view, request), "broken")
        assert target.startswith(end), request


def test_a_request_in_the_past_takes_the_path_that_it_took_then() -> None:
    world = failing_clients()
    requests = [
        f"pod/default/{pod},service/default/{name}" for pod in ("good", "isolated") for name in ("web", "db", "closed")
    ]
    then = view_of(world)
    expected = [request_document(then, request).edges for request in requests]
    world.run(1)
    kubectl(world, "delete deployment/web networkpolicy/deny-all")
    world.run(5)
    past = ClusterView.at(view_of(world).cluster, then.now)
    assert [request_document(past, request).edges for request in requests] == expected
    assert card_of(document_of(past, Query()), "service/default/web").request


def test_a_request_that_cannot_be_followed_has_only_a_note() -> None:
    world = failing_clients()
    view, web = view_of(world), ",service/default/web"
    with in_virtual_time(world):
        past = ClusterView.at(view.cluster, world.now - 2)
    for row in past.status["components"]:
        if row["kind"] == "kube-proxy":
            row["state"] = "stopped"
    drill = replace(view, hidden={EXPLANATIONS: "hidden"})
    for each, request in ((past, web), (drill, web), (view, "<b>"), (view, f"{web},0"), (view, ",service/default/x")):
        document = request_document(each, request)
        assert (document.cards, len(document.notes)) == ([], 1)


def test_users_of_an_ingress_that_no_controller_serves_get_404s() -> None:
    world = failing_clients()
    kubectl(world, """patch ingress site -p '{"spec": {"ingressClassName": "other"}}'""")
    world.run(6)
    view = replace(view_of(world), hidden={CAUSES: "hidden"})
    document = document_of(view, Query(["object/ingresses.networking.k8s.io/default/site"]))
    assert ("Users", "shop.example/", "site") in lines_of(document, "broken")


@pytest.mark.parametrize("line", ["create quota cause --hard=pods=1", "delete service closed"])
def test_a_drill_has_no_card_for_its_cause(line: str) -> None:
    world = failing_clients()
    kubectl(world, line)
    view = view_of(world)
    for hidden in ({}, {EXPLANATIONS: "hidden"}):
        cards = document_of(replace(view, hidden=hidden), Query()).cards
        assert any(card.is_missing or card.name == "cause" for card in cards) == (not hidden)


def test_only_a_container_that_may_still_open_its_port_is_polled() -> None:
    world = failing_clients()
    kubectl(world, "run slow --image=busybox:1.36 --port=80 --expose -- sleep 999")
    world.run(5)
    view = view_of(world)
    assert document_of(view, Query()).is_changing
    view.cluster.paused = True
    assert not document_of(view, Query()).is_changing


def test_the_feed_identifies_failed_calls_without_their_names() -> None:
    world = failing_clients()

    def next_batch() -> Batch:
        since = status_at(view_of(world).cluster)
        world.run(12)
        return read_batch(world.host.server, since)

    first = next_batch()
    assert first["failed_calls"] == next_batch()["failed_calls"]
    assert SECRET_HOST not in repr(first)
    LabRun.objects.create(cluster=world.cluster, fog={EXPLANATIONS: "hidden"})
    assert "failed_calls" not in next_batch()


def test_request_to_a_cluster_ip_needs_no_lookup() -> None:
    view = view_of(failing_clients())
    address = view.find("services", "default", "web")["spec"]["clusterIP"]
    by_name = document_of(view, Query(("packet/pod/default/good,service/default/web",)))
    by_address = document_of(view, Query((f"packet/pod/default/good,{address}",)))
    lookup, *connection = lines_of(by_name, "active")
    assert lookup == ("good", "web.default", "web.default")
    assert lines_of(by_address, "active") == connection
    assert by_address.cards[0].request == f"pod/default/good,{address},80,2"


def test_a_steady_rate_stays_exact_while_the_pods_change() -> None:
    world = World("demo", members=1, workers=2)
    kubectl(world, "create deployment web --image=nginx:1.27")
    kubectl(world, "expose deployment web --port=80")
    world.run(15)
    act(world.cluster, "load", "service/default/web", "100", now=lambda _: world.now)
    world.run(20)
    rates = set()
    for replicas in range(2, 12):
        kubectl(world, f"scale deployment web --replicas={replicas}")
        world.run(2.3)
        rates |= {round(rate) for _, rate in flows_of(view_of(world))}
    assert rates == {100}


def test_a_policy_is_not_named_for_the_last_packets_to_a_deleted_pod():
    count = EdgeCount("api", "", "db", requests=50, failed=50, millis=0, policy="default/deny", refused=48)
    assert list(call_problems(SimpleNamespace(hidden=()), count)) == ["100 % fail"]
