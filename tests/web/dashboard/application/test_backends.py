"""Each Pod has its own shape and values, and requests flow as far as they get."""

from contextlib import closing
from dataclasses import replace

import orjson
import pytest

from core.analysis.readmodel.secrecy import CAUSES
from core.lib.kube.gateways import GATEWAYS, GROUP, HTTP_ROUTES
from core.terminal.workstation.virtual_shell import VirtualShell
from core.web.common import hooks
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.traffic_map import traffic_map
from core.web.dashboard.matrices.model import Filters
from core.web.dashboard.matrices.selection import matrix_of
from core.web.dashboard.outlook import report_of
from tests.support.kubernetes.cloud.gateway.builders import gateway, path, route, rule
from tests.support.traffic.clusters import add_client, blocked_database, kubectl, view_of
from tests.support.web.dashboard.recorded_site import responses_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db


@played_once
def two_backends():
    world = World("demo", members=1, workers=1)
    kubectl(world, "create deployment web --image=nginx:1.27 --replicas=2")
    kubectl(world, "expose deployment web --port=80")
    world.run(15)
    add_client(world, "client", "http://web")
    world.run(20)
    return world


def web_pods(view):
    return {pod["metadata"]["name"]: pod for pod in view.objects.all("pods") if "web" in pod["metadata"]["name"]}


def requests_to(view, name):
    return sum(path.requests for path in view.recent_traffic.paths if path.pod == f"default/{name}")


def test_a_stack_has_a_shape_and_the_named_values_for_each_pod():
    view = view_of(two_backends())
    pods = web_pods(view)
    (stack,) = document_of(view, Query(["pod/default/web-*#podIP+served"])).cards
    assert [(row.note, row.value) for row in stack.rows] == [
        *((name[-5:], pod["status"]["podIP"]) for name, pod in pods.items()),
        *((name[-5:], str(requests_to(view, name))) for name in pods),
    ]
    assert [(pod.subject, pod.state) for pod in stack.pods] == [(f"pod/default/{name}", "ready") for name in pods]


def test_the_pod_that_fails_requests_leaves_its_stack_and_counts_them():
    world = two_backends()
    broken, healthy = web_pods(view_of(world))
    kubectl(world, f"exec {broken} -- rm /usr/share/nginx/html/index.html")
    world.run(15)
    view = view_of(world)
    document = document_of(view, Query())
    cards = {card.name: card for card in document.cards}
    row = cards[broken].rows[-1]
    assert (row.value, row.note, row.tone) == ("0", f"{requests_to(view, broken)} failed", "bad")
    shares = {edge.target: edge.failed for edge in document.edges if edge.source == cards["web"].id and edge.rate}
    assert shares == {cards[broken].id: 1, cards[healthy].id: 0}

    prediction = responses_of(world, "application.json?hide_fields=true")["/clusters/demo/application.json"]
    assert sorted(card["count"] for card in orjson.loads(prediction)["cards"]) == [1, 1, 2]

    exercise = document_of(replace(view, hidden={CAUSES: "hidden"}), Query())
    assert sorted(card.count for card in exercise.cards) == [1, 1, 2]
    assert [edge.target for edge in exercise.edges if edge.rate] == ["service/default/web"]


def test_requests_pass_an_ingress_and_end_at_a_policy():
    document = document_of(view_of(blocked_database()), Query())
    names = {card.id: f"{card.kind} {card.name}" for card in document.cards}
    reached = {names[edge.target]: edge.failed for edge in document.edges if edge.rate}
    assert reached == {"Ingress site": 0, "Service web": 0, "Pod web": 0, "NetworkPolicy deny-all": 1}


def test_an_incident_names_its_cards_unless_a_lab_withholds_it(monkeypatch):
    world = two_backends()
    for name in ("one", "two"):
        kubectl(world, f"autoscale deployment web --name={name} --max=3")
    world.run(130)
    view = view_of(world)
    marked = report_of(view, may_work=False)["marked"]
    cards = document_of(view, Query()).cards
    assert {card.name for card in cards if marked.keys() & card.subjects} >= {"one", "two"}
    monkeypatch.setattr(hooks, "withheld_incidents", lambda _, found: found)
    assert not report_of(view, may_work=False).get("marked")


def test_a_workload_has_its_color_on_its_service_and_in_the_access_view():
    view = view_of(two_backends())
    assert [card.workload for card in document_of(view, Query()).cards if card.name == "web"] == ["web", "web"]
    assert ("Deployment", "web") in [(row.icon, row.workload) for row in matrix_of(view, "connections", Filters()).rows]
    assert {"Pod", "Deployment"} <= {column.icon for column in matrix_of(view, "permissions", Filters()).columns}


def test_a_shared_service_has_a_flow_to_each_workload():
    world = two_backends()
    kubectl(world, "run canary --image=busybox:1.36 --labels=app=web -- sleep 1000")
    world.run(25)
    view = view_of(world)
    flows = {edge.target: edge.failed for edge in traffic_map(view).edges if edge.rate and not edge.label}
    assert flows == {"Deployment/default/web": 0, "Pod/default/canary": 1}
    exercise = traffic_map(replace(view, hidden={CAUSES: "hidden"}))
    assert [edge.target for edge in exercise.edges if edge.rate] == ["Service/default/web"]


def stuck_rollout():
    world = two_backends()
    kubectl(world, "set image deployment/web nginx=nginx:does-not-exist")
    world.run(40)
    return view_of(world)


def test_a_stuck_rollout_has_the_count_of_its_incident():
    view = stuck_rollout()
    (card,) = [card for card in document_of(view, Query()).cards if card.kind == "Deployment"]
    (problem,) = report_of(view, may_work=False)["problems"]
    assert problem["symptom"].startswith("2 of 3 Pods ready")
    assert card.status == "2 of 3 ready"


def test_an_opened_workload_has_lines_to_the_pods_of_each_revision():
    workload = "object/deployments.apps/default/web"
    document = document_of(stuck_rollout(), Query([workload], workload=workload))
    revisions = {edge.target for edge in document.edges if edge.source == workload}
    pods = {card.id for card in document.cards if card.pods and card.workload == "web"}
    assert len(pods) == 2
    assert {edge.target for edge in document.edges if edge.source in revisions} == pods


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(
    ("names", "expected"), [("a", {("public", "a"), ("a", "web")}), ("ab", {("public", "web")})], ids=["one", "two"]
)
def test_requests_flow_from_a_gateway_to_the_service_of_its_routes(names, expected):
    world = two_backends()
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        shell.run("kubectl apply -f /usr/share/addons/gateway-api.yaml; sleep 2")
    world.create(GATEWAYS, gateway())
    for name in names:
        world.create(HTTP_ROUTES, route(rule("web", path(f"/{name}")), name=name))
    world.run(15)
    address = world.get(GATEWAYS, "default", "public")["status"]["addresses"][0]["value"]
    add_client(world, "visitor", f"http://{address}/a")
    world.run(20)
    edges = [edge for edge in document_of(view_of(world), Query()).edges if edge.rate and GROUP in edge.source]
    assert {(edge.source.split("/")[-1], edge.target.split("/")[-1]) for edge in edges} == expected
